/** Pulls the images that the engine lacks. An image that it has needs no registry. */
import { get, textAt } from "../../../view/node.ts";
import { currentText } from "../../../view/value.ts";
import type { Workload } from "../../../view/view.ts";
import type { Engine } from "../../cluster/docker/engine.ts";
import { Failure } from "../../cluster/tools.ts";
import type { Refusal } from "../installer.ts";

/** Podman asks for the registry of a short name, and fails without a terminal (containers/podman#11530). */
export const shortNameRemedy =
  'Add `registry "docker.io" "docker.io"` to the cluster file. See `milvusc explain podman`.';

/** Returns whether the name of an image lacks its registry. */
export function isShortName(image: string): boolean {
  return !/^(?:localhost|[^/]*[.:][^/]*)\//.test(image);
}

/** Returns the images of these services, each once. Those that Compose builds are left out. */
export function listImages(services: readonly Workload[]): readonly string[] {
  const pulled = services.filter(({ node }) => get(node, "build") === undefined);
  // A name that starts otherwise could be taken for an option.
  return [...new Set(pulled.map(({ image }) => currentText(image)))].filter((name) =>
    /^\w/.test(name),
  );
}

/** Returns the refusal for an image that could not be pulled, with the engine's reason. */
function refuseImage(image: string, { details, message }: Failure): Refusal {
  const errors = details.filter((line) => /error|denied|invalid/i.test(line));
  const cause = errors.at(-1) ?? details.at(-1) ?? message;
  const usualRemedy = /manifest unknown|not found/i.test(cause)
    ? "The registry doesn't have this image or tag. Check the `milvus` version and any `image` or `registry` " +
      "line in the cluster file."
    : "Check the image name, and check that Docker or Podman can reach the registry and is logged in.";
  const remedy = details.some((line) => line.includes("short-name"))
    ? shortNameRemedy
    : usualRemedy;
  return {
    code: "unpullable-image",
    reason: `couldn't pull image ${image}`,
    remedy: [cause, remedy],
  };
}

/** Returns a refusal for the first missing image that cannot be pulled. */
export async function pullMissingImages(
  engine: Engine,
  services: readonly Workload[],
): Promise<readonly Refusal[]> {
  for (const image of await engine.findMissingImages(listImages(services))) {
    const platform = textAt(
      services.find((service) => currentText(service.image) === image)?.node,
      "platform",
    );
    const options =
      platform === undefined || platform.includes("$") ? [] : [`--platform=${platform}`];
    const refusal = await pullImage(engine, image, options);
    if (refusal) return [refusal];
  }
  return [];
}

/** Returns a refusal if the image cannot be pulled. */
export async function pullImage(
  { tools, program }: Engine,
  image: string,
  options: readonly string[] = [],
): Promise<Refusal | undefined> {
  try {
    await tools.change([program, "pull", ...options, image]);
    return undefined;
  } catch (error) {
    if (error instanceof Failure) return refuseImage(image, error);
    throw error;
  }
}

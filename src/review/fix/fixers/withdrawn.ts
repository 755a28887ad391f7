/** Replaces a withdrawn image, of the cluster or of another service in its project. */

import { overlapsInUpdate } from "../../../advice/yaml-rules/containers/overlapping-update.ts";
import { namesOf } from "../../../advice/yaml-rules/view-queries.ts";
import { originOf } from "../../../catalog/image-traits.ts";
import { releaseOf } from "../../../catalog/images.ts";
import { hasRelease } from "../../../catalog/stores/store-releases.ts";
import {
  formerClientCommands,
  isClientImage,
  siloClientImage,
  siloImage,
} from "../../../catalog/stores/withdrawn-images.ts";
import { listWithdrawnImages, type WithdrawnImage } from "../../../view/images.ts";
import { get, itemsAt, textAt } from "../../../view/node.ts";
import { currentText } from "../../../view/value.ts";
import type { View, Workload } from "../../../view/view.ts";
import { Unfixable } from "../editor.ts";
import { type FieldEdit, type Fixer, isSameSpan } from "../fixer.ts";
import { refuseLostNeighbour } from "../guards.ts";
import { changeContainer } from "./containers.ts";
import { changeImage, changeImageValues } from "./images.ts";
import { chooseSuccessor, describeOperators, describeRisk } from "./successors.ts";

export const fixUnavailableImage: Fixer = ({ view, finding, marks, isDisposable }) => {
  // The defaults of a chart have no lines, so several of them are reported at one place.
  const withdrawn = listWithdrawnImages(view);
  const marked = withdrawn.find(
    ({ image, at, workload }) =>
      marks(at) && workload.component === finding.component && finding.params?.image === image,
  );
  if (marked === undefined) return undefined;

  // The members of a store need one release, and an anchor can only change for all who use it.
  const { image } = marked;
  const store = view.stores.find(({ workloads }) => workloads.includes(marked.workload.name));
  const users = withdrawn
    .filter((user) => user.image === image)
    .filter(
      ({ workload, at }) => store?.workloads.includes(workload.name) || isSameSpan(at, marked.at),
    );

  const successor = chooseSuccessor(view, marked, users);
  for (const user of users) {
    const { workload } = user;
    if (successor === siloImage) refuseMisfitOfSilo(user);
    if (successor === siloClientImage) refuseFormerCommands(user);
    if (!hasRelease(image)) refuseKafkaWithZookeeper(workload);

    const isClientOfApplication = isClientImage(image) && workload.product === undefined;
    if (!isClientOfApplication) refuseLostNeighbour(view, workload, isDisposable);
  }

  const names = namesOf([...new Set(users.map(({ workload }) => workload))]);
  const isOperatorsMinio = view.target === "operator" && originOf(image) === "minio";
  const strategy = users.some(({ workload }) => overlapsInUpdate(view, workload))
    ? ", with the strategy Recreate"
    : "";
  return {
    title: `use ${successor} for ${names}${isOperatorsMinio ? describeOperators(successor) : strategy}`,
    warning: describeRisk(view, marked, successor),
    fields: users.flatMap((user) => replaceImage(view, user, successor)),
  };
};

function replaceImage(view: View, user: WithdrawnImage, successor: string): readonly FieldEdit[] {
  const { image, workload, container, valuesPath } = user;
  if (image.includes("@"))
    throw new Unfixable(`the image for "${workload.name}" is pinned to a digest`);
  if (container) return changeContainer(view, user, successor);
  if (valuesPath === undefined) return [changeImage(view, workload, successor)];

  if (textAt(view.root, ...valuesPath, "pullPolicy") === "Never")
    throw new Unfixable(`the image for "${workload.name}" isn't pulled from a registry`);
  return [changeImageValues(view, workload, valuesPath, successor)];
}

/** Silo's image has no program `minio`, and another home folder. Its entry point translates only the first word. */
function refuseMisfitOfSilo({ workload, container }: WithdrawnImage): void {
  const { name, node, command, mounts, isInstalled } = workload;
  if (isInstalled) return;

  const isPlain = /^(?:minio )?server\b/.test(command.map(currentText).join(" "));
  if (!container && (!isPlain || get(node, "entrypoint")))
    throw new Unfixable(
      `"${name}" has a custom start command, so you need to switch it to ` +
        `${siloImage} yourself and run \`silo\` instead of \`minio\``,
    );

  const inHome = mounts.find(({ path }) => path.startsWith("/root/"));
  if (inHome)
    throw new Unfixable(
      `${siloImage} can read the data of "${name}", but may ignore ${inHome.path} since its home folder is /tmp`,
    );
}

function refuseFormerCommands({ workload, container, valuesPath }: WithdrawnImage): void {
  const { name, command } = workload;
  if (valuesPath)
    throw new Unfixable(
      "the jobs in MinIO's Helm chart run `mc config`, which current clients no longer have, so you need " +
        "to turn off the chart's buckets and monitors or copy the image to your own registry",
    );

  const words = container
    ? ["command", "args"].flatMap((key) => itemsAt(container, key)).map((word) => textAt(word))
    : command.map(currentText);
  const script = ` ${words.join(" ")}`.replace(/\s+/g, " ");
  const former = formerClientCommands.find(({ old }) => script.includes(` ${old}`));
  if (former)
    throw new Unfixable(
      `"${name}" runs \`mc ${former.old}\`, which current clients no ` +
        `longer have, so change it to \`mc ${former.now}\` first`,
    );
}

function refuseKafkaWithZookeeper({ name, image, variables }: Workload): void {
  const needsZookeeper = [...variables.keys()].some((key) => key.endsWith("ZOOKEEPER_CONNECT"));
  if (needsZookeeper && !/\d/.test(releaseOf(currentText(image))))
    throw new Unfixable(
      `the newest Kafka can't use ZooKeeper, so first pin "${name}" to the release that it's running now`,
    );
}

/** Replaces a withdrawn image, of the cluster or of another service in its project. */
import { firstSiloOperator } from "../../../compiler/catalog/charts/silo.ts";
import { originOf } from "../../../compiler/catalog/image-traits.ts";
import { isReleaseAtLeast, releaseOf } from "../../../compiler/catalog/images.ts";
import { hasRelease, minioWithoutFiles } from "../../../compiler/catalog/stores/store-releases.ts";
import {
  findWithdrawal,
  formerClientCommands,
  isClientImage,
  siloClientImage,
  siloImage,
} from "../../../compiler/catalog/stores/withdrawn-images.ts";
import { isLasting } from "../../../compiler/read/cluster/disks.ts";
import { get } from "../../../compiler/read/node.ts";
import { currentText } from "../../../compiler/read/value.ts";
import type { Workload } from "../../../compiler/read/view.ts";
import { membersOf, namesOf } from "../../../compiler/rules/view-queries.ts";
import { Unfixable } from "../editor.ts";
import { type FixContext, type Fixer, isSameSpan } from "../fixer.ts";
import { refuseLostNeighbour } from "../guards.ts";
import { changeImage } from "./images.ts";

export const fixUnavailableImage: Fixer = (context) => {
  const { view, marks, isDisposable } = context;
  const services = [...view.workloads, ...view.neighbours];
  const marked = services.find(
    ({ image, at }) => marks(image?.at ?? at) && findWithdrawal(currentText(image)),
  );
  if (marked === undefined) return undefined;

  // The members of a store need one release, and an anchor can only change for all who use it.
  const image = currentText(marked.image);
  const store = view.stores.find(({ workloads }) => workloads.includes(marked.name));
  const users = services
    .filter((service) => currentText(service.image) === image)
    .filter(
      (service) =>
        store?.workloads.includes(service.name) ||
        isSameSpan(service.image?.at ?? service.at, marked.image?.at ?? marked.at),
    );

  const successor = chooseSuccessor(context, marked, users);
  for (const user of users) {
    if (successor === siloImage) refuseMisfitOfSilo(user);
    if (successor === siloClientImage) refuseFormerCommands(user);
    if (!hasRelease(image)) refuseKafkaWithZookeeper(user);
    refuseLostNeighbour(view, user, isDisposable);
  }

  const isOperatorsMinio = view.target === "operator" && originOf(image) === "minio";
  return {
    title: `use ${successor} for ${namesOf(users)}${isOperatorsMinio ? describeOperators(successor) : ""}`,
    warning: describeRisk(image, successor, membersOf(view, marked)),
    fields: users.map((user) => changeImage(view, user, successor)),
  };
};

function chooseSuccessor(
  { view }: FixContext,
  service: Workload,
  users: readonly Workload[],
): string {
  const image = currentText(service.image);
  const successor = findWithdrawal(image)?.to(image, membersOf(view, service));
  if (successor && (originOf(image) !== "minio" || isSameRelease(image, successor)))
    return successor;

  // The guards then ask whether the data in the container is disposable.
  const keepsNothing = users.every((user) => !user.mounts.some(isLasting));
  if (keepsNothing && successor === undefined) return siloImage;

  if (successor === undefined)
    throw new Unfixable(
      `no public image is known to read the data of ${image}: copy the objects into a new store`,
    );
  if (!keepsNothing && !isReleaseAtLeast(releaseOf(image), minioWithoutFiles))
    throw new Unfixable(`${image} is too old for an upgrade without a test`);
  return view.target === "operator" ? siloImage : successor;
}

function isSameRelease(image: string, successor: string): boolean {
  return /\d/.test(releaseOf(image)) && releaseOf(image) === releaseOf(successor);
}

/** Silo's image has no program `minio`, and another home folder. Its entry point translates only the first word. */
function refuseMisfitOfSilo({ name, node, command, mounts, isInstalled }: Workload): void {
  if (isInstalled) return;

  const isPlain = /^(?:minio )?server\b/.test(command.map(currentText).join(" "));
  if (!isPlain || get(node, "entrypoint"))
    throw new Unfixable(
      `${name} has its own start command: write ${siloImage}, and call \`silo\` in place of \`minio\``,
    );

  const inHome = mounts.find(({ path }) => path.startsWith("/root/"));
  if (inHome)
    throw new Unfixable(
      `${siloImage} reads the data of ${name}, but may ignore ${inHome.path}: its home folder is /tmp`,
    );
}

function refuseFormerCommands({ name, command }: Workload): void {
  const script = command.map(currentText).join(" ").replace(/\s+/g, " ");
  const former = formerClientCommands.find(({ old }) => script.includes(` ${old}`));
  if (former)
    throw new Unfixable(
      `${name} runs \`mc ${former.old}\`, which current clients lack: change it to \`mc ${former.now}\` first`,
    );
}

function refuseKafkaWithZookeeper({ name, image, variables }: Workload): void {
  const needsZookeeper = [...variables.keys()].some((key) => key.endsWith("ZOOKEEPER_CONNECT"));
  if (needsZookeeper && !/\d/.test(releaseOf(currentText(image))))
    throw new Unfixable(
      `the newest Kafka cannot use ZooKeeper: first write the release that ${name} runs`,
    );
}

function describeOperators(successor: string): string {
  return successor === siloImage
    ? `; it fits operators before and since ${firstSiloOperator}`
    : `; it fits operators before ${firstSiloOperator} and the stores that they installed, ` +
        `but a new store of a later one needs ${siloImage}`;
}

/** Returns undefined for a copy of the same release. */
function describeRisk(image: string, successor: string, members: number): string | undefined {
  if (isSameRelease(image, successor)) return undefined;
  if (isClientImage(image))
    return "Try your scripts: this client is newer, and lacks `mc config` and `mc policy`.";

  const old = hasRelease(image) ? releaseOf(image) : "the release that you ran";
  const writer = successor === siloImage ? "Silo, a fork of MinIO," : "the newer release";
  const mayHaveOldFormat = successor === siloImage && !hasRelease(image);
  return [
    `Make a backup first: ${old} may not read what ${writer} writes.`,
    mayHaveOldFormat && `Silo may refuse a disk that MinIO set up before ${minioWithoutFiles}.`,
    members > 1 && originOf(image) === "minio" && "Restart all members together.",
  ]
    .filter(Boolean)
    .join(" ");
}

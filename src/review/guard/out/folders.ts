import type { Host } from "../../../base/host/host.ts";
import { commonFolder, followLinks, staysInside } from "../../../base/host/paths.ts";
import { pathWord } from "../../../base/text/shell.ts";
import type { Span } from "../../../base/text/source.ts";
import { outOf } from "../../../ir/target-settings.ts";
import type { Sources } from "../../repository/files/sources.ts";
import {
  type Destination,
  destinationsOf,
  fromHere,
  isSameFolder,
  placeText,
} from "../destinations.ts";
import type { BuildRequest } from "../request.ts";

type Request = Pick<BuildRequest, "host" | "sources" | "program"> & {
  readonly cluster?: string | undefined;
};

export function folderErrors(request: Request): readonly string[] {
  return findFolderProblems(request).map(({ at, text }) => `${placeText(at)}: ${text}`);
}

/** Each text has two lines: the problem and its help. */
export function findFolderProblems({
  host,
  sources,
  program,
  cluster,
}: Request): readonly { at: Span; text: string }[] {
  const all = destinationsOf(host, program);
  const own = all.filter(
    ({ resolved: { deployment } }) => deployment.name === (cluster ?? deployment.name),
  );
  const others = all.filter((destination) => !own.includes(destination));
  return own.flatMap((destination, index) => {
    const text = problemOf(host, sources, destination, [...others, ...own.slice(0, index)]);
    return text === undefined ? [] : { at: destination.at, text };
  });
}

function problemOf(
  host: Host,
  sources: Sources,
  { resolved, target, folder, at }: Destination,
  earlier: readonly Destination[],
): string | undefined {
  const { name } = resolved.deployment;
  const written = outOf(resolved.deployment, target.name) ?? "";
  if (/^~(?:\/|$)|\$[{A-Z]/.test(written))
    return (
      "`out` doesn't expand ~ or environment variables, " +
      `as in "${written}"\nUse a path relative to the cluster file, such as "deploy".`
    );
  const root = sources.rootOf(at.source);
  if (!staysInside(host, folder, [root])) {
    const real = followLinks(host, folder).real ?? root;
    const common = commonFolder(host, root, real);
    const [shown, wider] = host.paths.isAbsolute(written)
      ? [written, common]
      : [folder, fromHere(host, common)];
    return `${shown} is outside the root folder, ${root}\nChoose a folder inside it, or add --root ${pathWord(wider)}`;
  }
  const kind = host.kindFollowingLinks(folder);
  const nameFolder = "Set `out` to a folder. milvusc chooses the file names itself.";
  if (kind !== "directory" && kind !== "nothing") return `${folder} is a file\n${nameFolder}`;
  if (kind === "nothing" && /\.ya?ml$/.test(folder))
    return `${folder} looks like a file name\n${nameFolder}`;
  const other = earlier.find((one) => isSameFolder(host, one.folder, folder));
  if (other === undefined) return undefined;
  const isOneCluster = other.resolved === resolved;
  const both = isOneCluster
    ? `targets ${other.target.name} and ${target.name} of cluster "${name}"`
    : `clusters "${other.resolved.deployment.name}" and "${name}"`;
  const proposal = `deploy/${isOneCluster ? target.name : name}`;
  return (
    `${both} have the same output folder, "${folder}"\nThe other \`out\` is at ${placeText(other.at)}. ` +
    `Give each its own folder, such as \`out "${proposal}"\`.`
  );
}

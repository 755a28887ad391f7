/** Other images: a patch release of Milvus, and the Attu that fits. */
import { imageOf, isPlainRelease, releaseOf } from "../../../catalog/images.ts";
import { formatChangeBetween } from "../../../catalog/milvus/format-changes.ts";
import { lineName, lineOf, vulnerabilitiesOf } from "../../../catalog/version.ts";
import { findOwnerJobs } from "../../../view/cluster/owner-jobs.ts";
import { get, textAt } from "../../../view/node.ts";
import { currentText } from "../../../view/value.ts";
import type { View, Workload } from "../../../view/view.ts";
import { type NewEntries, noCaution, replaceWithin, Unfixable } from "../editor.ts";
import {
  type FieldEdit,
  type Fixer,
  pathOfScalar,
  refuseVariable,
  serviceEdit,
  setEntries,
} from "../fixer.ts";

export const fixKnownVulnerability: Fixer = ({ view, version, marks }) => {
  if (version === undefined || !marks(view.milvus.at)) return undefined;

  const { name: series, newest } = lineOf(version);
  if (vulnerabilitiesOf(version).every(({ fixedIn }) => fixedIn === undefined))
    throw new Unfixable(
      `no Milvus ${series} release has the fix (see \`milvusc explain upgrades\`)`,
      noCaution,
    );
  if (view.values?.take("components", "version"))
    throw new Unfixable("`components.version` also sets the version");

  const roles = view.workloads.filter(({ product }) => product === "milvus");
  const fields = [...roles, ...findOwnerJobs(view)].map((role) => {
    const image = currentText(role.image);
    if (!isPlainRelease(image, version))
      throw new Unfixable(
        `"${role.name}" doesn't use the standard image tag for Milvus ${version}`,
        noCaution,
      );
    return changeImage(view, role, withRelease(image, releaseOf(image).replace(version, newest)));
  });

  const formatChange = formatChangeBetween(version, newest);
  const reason = formatChange
    ? `${formatChange}, so you won't be able to downgrade`
    : "Milvus doesn't guarantee that you can downgrade";
  return {
    title: `upgrade Milvus from ${version} to ${newest}`,
    warning: `Make a backup first: ${reason}.`,
    fields,
  };
};

export const fixAttuVersion: Fixer = ({ view, servers, version, marks }) => {
  const attu = servers.find(({ image }) => marks(image?.at));
  if (attu === undefined || version === undefined) return undefined;

  const release = releaseOf(imageOf("attu", lineName(version)));
  if (lineName(release) !== lineName(version) || !release.startsWith("2."))
    throw new Unfixable(`Attu ${release} needs different settings from your current version`);

  return {
    title: `use Attu ${release}`,
    warning: `Attu ${release} may not work with other Milvus instances that you open in it.`,
    fields: [changeImage(view, attu, withRelease(currentText(attu.image), release))],
  };
};

function withRelease(image: string, release: string): string {
  return image.replace(/(?<=:v?)\d[^:/]*$/, release);
}

export function changeImage(view: View, workload: Workload, image: string): FieldEdit {
  const { name, node } = workload;
  const [old, at] = [currentText(workload.image), workload.image?.at];
  const isDefaultOfVariable = workload.image?.text.replace(/^\$\{\w+:?-/, "") === `${old}}`;
  if (at && !isDefaultOfVariable) refuseVariable(at);
  if (old.includes("@")) throw new Unfixable(`the image for "${name}" is pinned to a digest`);
  if (get(node, "build") || textAt(node, "pull_policy") === "never")
    throw new Unfixable(`the image for "${name}" isn't pulled from a registry`);

  if (at && view.target === "compose")
    return serviceEdit(workload, "image", at, replaceWithin(at, old, image));

  const path = at && pathOfScalar(view, at);
  if (at && path?.at(-1) === "image")
    return { path, replaces: [workload], at, edits: [replaceWithin(at, old, image)] };

  return changeImageValues(view, workload, path?.slice(0, -1) ?? [name, "image"], image);
}

/** A chart has an image in two values. A new repository gets its tag too: it may lack that of a later chart. */
export function changeImageValues(
  view: View,
  workload: Workload,
  path: readonly string[],
  image: string,
): FieldEdit {
  const colon = image.lastIndexOf(":");
  const [repository, tag] = [
    image.slice(0, colon).replace(/^docker\.io\//, ""),
    image.slice(colon + 1),
  ];
  const isSameRepository = currentText(workload.image).startsWith(image.slice(0, colon + 1));

  const values = isSameRepository ? { tag } : { repository, tag };
  const entries = path.reduceRight<NewEntries>((inner, key) => ({ [key]: inner }), values);
  // The innermost node that is written gets the edit, and an anchor may share that one.
  const written = [...path, "tag"].map((_, depth, keys) =>
    get(view.root, ...keys.slice(0, depth + 1)),
  );
  const { at } = written.findLast(Boolean) ?? view.root;
  return { path, replaces: [workload], at, edits: setEntries(view.root, entries) };
}

/** Signs that values belong to another chart than that of zilliztech/milvus-helm, whatever `--chart` says. */

import { entriesAt, get, itemsAt, textAt, type YamlNode } from "../../../view/node.ts";
import { documentsIn, ownerOf } from "../../../view/readers/helm/recognize.ts";
import type { Given, View } from "../../../view/view.ts";
import { loadYaml } from "../../../view/yaml.ts";
import type { Obstacle } from "../../import/draft.ts";

const onlyOfficial =
  "milvusc can only import values for the official chart, from zilliztech/milvus-helm.";

export function otherChart(view: View, given: Given): Obstacle[] {
  const found = [wrapped, ownChart, installedFromElsewhere, nothingRead]
    .map((sign) => sign(view, given))
    .find(Boolean);
  return found ? [found] : [];
}

/** The first document of a file beside the first file of values. */
export function beside(
  { files: [first] }: View,
  { load }: Given,
  name: string,
): YamlNode | undefined {
  const source = first && load?.(name, first.source);
  return source && "name" in source ? loadYaml(source).value?.documents[0] : undefined;
}

const usualChartFolders = ["", "../", "milvus/", "charts/milvus/"];

/** Returns the folder of a copy of Milvus' chart near the values, such as `ours/`. A parent keeps its copy. */
export function findCopiedChart(view: View, given: Given): string | undefined {
  const charts = (view.hasParent ? [] : view.files).flatMap((file) =>
    usualChartFolders.flatMap(
      (folder) => beside({ ...view, files: [file] }, given, `${folder}Chart.yaml`) ?? [],
    ),
  );
  const copy = charts.find((chart) => textAt(chart, "name")?.includes("milvus"));
  return copy && (copy.at.source.name.replace(/Chart\.yaml$/, "") || "./");
}

/** A chart called `milvus` may only wrap the real one. A program's values would then be one level too high. */
function wrapped(view: View, given: Given): Obstacle | undefined {
  const inner = documentsIn(view.files)
    .map((one) => get(one, "milvus", "milvus"))
    .find((one) => one?.fields);
  const dependency = itemsAt(beside(view, given, "charts/milvus/Chart.yaml"), "dependencies").find(
    (one) => textAt(one, "name") === "milvus",
  );
  if (inner === undefined && dependency === undefined) return undefined;
  return {
    what:
      "here the Milvus chart reads its values under `milvus.milvus`, " +
      "but a cluster file can only generate them under `milvus`",
    span: inner?.keyAt ?? dependency?.at,
    help: "First make the Milvus chart from zilliztech/milvus-helm a direct dependency.",
  };
}

function ownChart(view: View, given: Given): Obstacle | undefined {
  if (view.hasParent || !ownerOf(view.files, given)?.isOther) return undefined;
  const name = get(beside(view, given, "Chart.yaml"), "name");
  return {
    what: `these values belong to the chart ${name?.value} in this folder`,
    span: name?.at,
    help: onlyOfficial,
  };
}

/** Files of tools that name a chart together with its files of values. */
const installers = ["fleet.yaml", "helmfile.yaml", "kustomization.yaml", "skaffold.yaml"];

function installedFromElsewhere(view: View, given: Given): Obstacle | undefined {
  const names = view.files.map(({ source }) => source.name.split(/[\\/]/).at(-1));
  const isOurs = (one: YamlNode) => names.includes(textAt(one)?.replace(/^\.\//, ""));
  const origin = (view.hasParent ? [] : installers)
    .flatMap((name) => beside(view, given, name) ?? [])
    .flatMap((root) =>
      mapsIn(root)
        .filter((map) => entriesAt(map).some(([, one]) => (one.items ?? [one]).some(isOurs)))
        .flatMap((release) => originOf(release, root) ?? []),
    )
    .find(({ value }) => !String(value).includes("milvus-helm"));
  return (
    origin && {
      // The address is left out, because it may have a login.
      what: "these values are installed with a chart from another repository",
      span: origin.at,
      help:
        `${onlyOfficial} If that repository is a mirror of it, ` +
        "copy the values to a file with a different name, and import that.",
    }
  );
}

function mapsIn(node: YamlNode): readonly YamlNode[] {
  const children = node.items ?? entriesAt(node).map(([, one]) => one);
  return [...(node.fields ? [node] : []), ...children.flatMap(mapsIn)];
}

/** The address of a release's chart or of its repository. Helmfile has a list of named repositories. */
function originOf(release: YamlNode, root: YamlNode): YamlNode | undefined {
  const chart = get(release, "chart") ?? get(release, "remoteChart");
  const repository = itemsAt(root, "repositories").find((one) =>
    textAt(chart)?.startsWith(`${textAt(one, "name")}/`),
  );
  const address = textAt(chart)?.includes("://") ? chart : undefined;
  return get(release, "repo") ?? get(repository, "url") ?? address;
}

/** Such values would be imported as the chart's defaults. */
function nothingRead({ root, ignored, chart }: View): Obstacle | undefined {
  const keys = entriesAt(root).map(([key]) => key);
  const isIgnored = (key: string) => ignored.some(({ path }) => path.join(".") === key);
  if (keys.length === 0 || !keys.every(isIgnored)) return undefined;
  return {
    what: `version ${chart?.text} of the Milvus chart doesn't use any of these values`,
    span: ignored[0]?.at,
    help: `${onlyOfficial} For a release with its defaults, pass \`{}\`.`,
  };
}

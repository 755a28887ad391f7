/** What the checks of one deployment share: its view, and how much of it could be read. */

import { isWhole } from "../../advice/yaml-rules/pods.ts";
import type { LintContext } from "../../advice/yaml-rules/rule.ts";
import { originOf } from "../../catalog/image-traits.ts";
import { lineName, lineNamed } from "../../catalog/version.ts";
import type { Environment } from "../../compiler/passes/rule.ts";
import { listPrereleases } from "../../view/cluster/cluster.ts";
import { get } from "../../view/node.ts";
import { projectsAround } from "../../view/other-projects.ts";
import { currentText } from "../../view/value.ts";
import type { Given, Reader, Store, Unread, View, Workload } from "../../view/view.ts";
import { mountedFile } from "./mounted.ts";

export function contextOf(
  view: View,
  reader: Reader,
  environment: Environment,
  load?: Given["load"],
): LintContext {
  const { spell, mainFiles = [] } = reader;
  const name = view.files[0]?.source.name.split(/[\\/]/).at(-1) ?? "";
  const namesProject = mainFiles.includes(name) || get(view.root, "name") !== undefined;
  const isMain = namesProject && !view.isVariant;
  const milvus = view.workloads.filter(({ product }) => product === "milvus");
  const isWholeFile =
    namesProject || view.isPlain || view.workloads.some(({ command }) => command.length > 0);
  const commands = milvus.flatMap((one) => unreadCommand(one, isWholeFile) ?? []);
  const fragment = commands.find(({ hides }) => hides === "all");
  const unread = [...view.unread, ...(fragment ? [fragment] : commands)];
  const about = ({ name }: Workload) =>
    unread.filter((one) => (one.workload ?? name) === name && one.hides !== "clusters");
  // A Milvus that is scaled to zero is checked as it would run.
  const isPaused = milvus.every(({ count, isInstalled }) => count === 0 && !isInstalled);
  const servers = view.workloads.filter(
    (one) =>
      !one.isTask &&
      (one.count > 0 || isPaused) &&
      about(one).every(({ hides }) => hides !== "all"),
  );
  const readable = fragment ? [] : view.stores;
  const isRead = (store: Store) =>
    [...store.unread, ...commands].every(({ hides }) => hides === "clusters");
  // What Milvus reads at its start cannot change how a store of the files is set up.
  const isLocated = ({ placement, unread: own, workloads }: Store) =>
    placement === "deployed" &&
    own.every(({ hides, workload = "" }) => hides !== "all" && !workloads.includes(workload));
  const isKnownRelease =
    lineNamed(lineName(view.milvus.text)) && listPrereleases(view).length === 0;
  return {
    view,
    spell,
    environment,
    version: isKnownRelease ? view.milvus.text : undefined,
    unread,
    isMain,
    servers,
    roles: servers.filter(({ product }) => product === "milvus"),
    hasSettings: milvus.every((one) => about(one).length === 0),
    stores: readable.filter((store) => isRead(store) || isLocated(store)),
    earlier: [],
    planned: [],
    beside: [],
    projects: () => (load ? projectsAround(view, { reader, load }) : []),
    fileAt: (workload, path) => mountedFile(view, load, workload, path),
  };
}

/** A service or object without a command may only add to one in another file. An image of one's own may have any. */
function unreadCommand(
  { name, at, command, image, isInstalled, node }: Workload,
  isWholeFile: boolean,
): Unread | undefined {
  if (isInstalled || (image && command.length > 0)) return undefined;
  const has = (key: string) => get(node, key) !== undefined;
  const isComplete =
    isWhole(node) || isWholeFile || (has("ports") && (has("volumes") || has("environment")));
  const why = `"${name}" has no ${image ? "command" : "image"}`;
  if (has("extends") || !isComplete || !(image || has("build"))) return { why, at, hides: "all" };
  if (has("build") || originOf(currentText(image)) === "milvus") return undefined;
  return { why, at, workload: name, hides: "settings" };
}

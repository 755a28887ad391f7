/** `log-files`: a folder of the machine or a claim that holds Milvus' logs, and none of its data. */

import { logFolderKey } from "../../../catalog/keys/log-files.ts";
import { absolutePath } from "../../../catalog/keys/needs.ts";
import { formatBytes, parseBytes } from "../../../ir/quantity.ts";
import { resolvedOf } from "../../../view/value.ts";
import { type Mount, settingOf, type View } from "../../../view/view.ts";
import type { Draft } from "../draft.ts";
import { type Maybe, optional, quoted, statement, word } from "../statement.ts";
import { fixedSetting } from "./values.ts";

/** One for each role that has it. */
export function logMounts(view: View): readonly Mount[] {
  const folder = settingOf(view, logFolderKey);
  // The last part of the path may be open, as in `/var/log/milvus/$(POD_NAME)`.
  const inner = `${absolutePath((resolvedOf(folder) ?? folder?.text) || "/")}/`;
  const holders = view.stores.flatMap(({ disks }) => disks.map(({ source }) => source.text));
  // A claim over Milvus' data folder is the `disk` of its role, even if no store is in it.
  const isApart = ({ kind, path }: Mount): boolean =>
    kind === "folder" || (kind === "claim" && !"/var/lib/milvus/data/".startsWith(`${path}/`));
  return view.workloads
    .flatMap(({ product, mounts }) => (product === "milvus" ? mounts : []))
    .filter((mount) => isApart(mount) && inner.startsWith(`${mount.path}/`))
    .filter(({ source }) => source.kind === "known" && !holders.includes(source.text));
}

export function logFiles(draft: Draft): Maybe {
  const { view, isCheck } = draft;
  const [mount] = logMounts(view);
  if (isCheck || mount === undefined) return undefined;
  return optional(
    statement("log-files", settingOf(view, logFolderKey)?.at, settingsOf(draft, mount)),
  );
}

function settingsOf(draft: Draft, mount: Mount): readonly Maybe[] {
  const { kind, source, isExternal, size, storageClass, at } = mount;
  if (kind === "folder") return [statement(`folder ${quoted(source.text)}`, at)];
  if (isExternal) return [statement(`claim ${word(source.text)}`, at)];
  const bytes = parseBytes(resolvedOf(size) ?? "");
  return [
    bytes !== undefined && statement(`disk ${formatBytes(bytes)}`, size?.at),
    fixedSetting(draft, "storage-class", storageClass),
  ];
}

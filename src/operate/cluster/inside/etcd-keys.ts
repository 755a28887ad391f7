/** Reads Milvus' keys from etcd, with the etcdctl of its own container. */

import { currentText } from "../../../view/value.ts";
import { type Store, settingOf, unreadReasonsOf, type View } from "../../../view/view.ts";
import { filled, insideCommands } from "../commands.ts";
import type { Container } from "../observations/observations.ts";
import { storeOf } from "../system.ts";
import type { Inside } from "./fetch.ts";

/** Milvus' part of an etcd. The three prefixes end with a slash. */
export interface Keys {
  readonly root: string;
  readonly meta: string;
  readonly kv: string;
  /** Undefined if etcdctl fails. */
  read(command: readonly string[], key: string): Promise<string | undefined>;
}

/** Undefined if the root path is not certain. */
export function keysOf(
  { exec }: Pick<Inside, "exec">,
  etcd: Container,
  view: View | undefined,
): Keys | undefined {
  const store = storeOf(view, "metadata");
  if (view === undefined || store?.placement !== "deployed" || !isCertain(store)) return undefined;
  const root = `${currentText(store.names.prefix)}/`;
  return {
    root,
    meta: `${root}${currentText(settingOf(view, "etcd.metaSubPath")) || "meta"}/`,
    kv: `${root}${currentText(settingOf(view, "etcd.kvSubPath")) || "kv"}/`,
    async read(command, key) {
      const { status, output } = await exec(etcd, filled(command, [key]));
      return status === 0 ? output.trim() : undefined;
    },
  };
}

/** A second Milvus in the files does not change where the first has its data. */
export function isCertain(store: Store): boolean {
  return (
    unreadReasonsOf({ ...store, unread: store.unread.filter(({ hides }) => hides !== "clusters") })
      .length === 0
  );
}

/** The names of Milvus' databases. Undefined if etcd cannot be read. */
export async function databasesIn(
  inside: Pick<Inside, "exec">,
  etcd: Container | undefined,
  view: View | undefined,
): Promise<readonly string[] | undefined> {
  const keys = etcd && keysOf(inside, etcd, view);
  const values = await keys?.read(
    insideCommands.values,
    `${keys.meta}root-coord/database/db-info/`,
  );
  // Each value is a protobuf message, in which the name follows the tag of field 2 and its length.
  // biome-ignore lint/suspicious/noControlCharactersInRegex: these bytes are the tags
  const names = [...(values ?? "").matchAll(/\x12.{1,2}?([a-z_]\w*)\x18/gis)].map(
    ([, name = ""]) => name,
  );
  return names.includes("default") ? names : undefined;
}

/** Two clusters of the same YAML files that keep their data in one place. */

import type { Span } from "../../../base/text/source.ts";
import type { YamlExample } from "../../../compiler/passes/yaml.ts";
import { isOwnHost } from "../../../ir/hosts.ts";
import { hostOf } from "../../../view/cluster/stores.ts";
import { currentText } from "../../../view/value.ts";
import { type Store, storeOf, type View } from "../../../view/view.ts";
import type { LintContext } from "../rule.ts";
import { sharesLoopback } from "../view-queries.ts";

export interface Shared {
  readonly at: Span;
  readonly other: View;
  readonly store: Store;
  readonly params: { readonly names: string; readonly address: string };
  readonly severity: "warning";
}

/** The earlier clusters that use the same server of this kind. */
export function sharersOf(
  { view, earlier, roles: [role] }: LintContext,
  kind: Store["kind"],
): readonly Shared[] {
  const store = storeOf(view, kind);
  if (role === undefined || store === undefined) return [];
  // The operator installs stores for each resource, and they have the same names in all views.
  if (role.isInstalled && store.placement === "deployed") return [];
  // `loopback-external` reports an address at which each cluster dials its own container.
  const servers = serversOf(store).filter(
    (server) => !isOwnHost(hostOf(server)) || sharesLoopback(role),
  );
  return earlier.flatMap((other) => {
    const theirs = storeOf(other, kind);
    const isSameNamespace = view.place.namespace?.text === other.place.namespace?.text;
    const address = servers
      .filter(
        (server) => isSameNamespace || (store.placement === "external" && isQualified(server)),
      )
      .find((server) => theirs && serversOf(theirs).includes(server));
    if (address === undefined) return [];
    const names = [other, view].map(
      ({ workloads, place }) =>
        place.release?.text ?? workloads.find(({ product }) => product === "milvus")?.name,
    );
    // Only a warning, because the two may never run at the same time.
    return {
      at: role.at,
      other,
      store,
      params: { names: names.map((name) => `"${name}"`).join(" and "), address },
      severity: "warning",
    };
  });
}

/** Empty for a store that belongs to one cluster by its nature. */
function serversOf({ placement, workloads, addresses, at }: Store): readonly string[] {
  if (placement === "external")
    return addresses.flatMap((address) => currentText(address).split(",")).filter(Boolean);
  return placement === "deployed" && at !== undefined ? workloads.slice(0, 1) : [];
}

/** Whether an address leads to the same server from every namespace. `etcd` and `etcd-0.etcd-headless` do not. */
function isQualified(address: string): boolean {
  return address.includes(".") && !/^[\w-]+-\d+\.[\w-]+(?::\d+)?$/.test(address);
}

export function hasSameNames({ store, other }: Shared): boolean {
  const theirs = other.stores.find(({ kind }) => kind === store.kind)?.names ?? {};
  return Object.entries(store.names).every(
    ([name, value]) => value.kind !== "unknown" && value.text === theirs[name]?.text,
  );
}

/** An example with a second standalone. Both have the first lines, and only the second has the others. */
export function twoStandalones(
  both: readonly string[],
  ...own: readonly string[]
): Exclude<YamlExample, string> {
  const second = [
    "image: milvusdb/milvus:v2.6.15",
    "command: milvus run standalone",
    "ETCD_ENDPOINTS: etcd:2379",
    "MINIO_ADDRESS: minio:9000",
  ];
  return { ...(both.length > 0 && { standalone: both }), second: [...second, ...both, ...own] };
}

/** The hosts at which Milvus looks for its stores. */

import type { Span } from "../../base/text/source.ts";
import { productOf } from "../../catalog/products.ts";
import { isOwnHost } from "../../ir/hosts.ts";
import { splitAddresses } from "../../view/cluster/dialled.ts";
import { hostOf } from "../../view/cluster/stores.ts";
import { itemsAt } from "../../view/node.ts";
import { currentText, resolvedOf, type Value } from "../../view/value.ts";
import { type Store, settingOf, type View, type Workload } from "../../view/view.ts";
import { podOf } from "./pods.ts";
import type { LintContext } from "./rule.ts";
import { sharesLoopback } from "./view-queries.ts";

export interface Dialled {
  readonly role: Workload;
  readonly store: Store;
  readonly address: Value | undefined;
  readonly host: string;
  /** The store as messages name it. */
  readonly what: string;
}

/** Only for stores that the files do not deploy. */
export function dialledHosts({ view, stores, roles: [role] }: LintContext): readonly Dialled[] {
  if (role === undefined || (sharesLoopback(role) && !isPodKnown(view, role))) return [];
  return stores.map((store) => {
    const hostsOf = (value: Value | undefined) =>
      splitAddresses(resolvedOf(value) ?? "").map(hostOf);
    // The first address stands for all, unless a later one leads to Milvus' own container.
    const address =
      store.addresses.find((value) => hostsOf(value).some(isOwnHost)) ?? store.addresses[0];
    const host = hostsOf(address).find(isOwnHost) ?? hostsOf(address)[0] ?? "";
    const what = store.kind === "objects" ? "the object store" : store.product;
    return { role, store, address, host, what };
  });
}

/** Whether each container of the pod runs Milvus or a store, so that none can be a proxy to a store. */
function isPodKnown({ workloads, neighbours }: View, role: Workload): boolean {
  const known = [...workloads, ...neighbours].filter(
    ({ node, product }) => node === role.node && product !== undefined,
  );
  return (
    role.networks.every(({ key }) => key !== "host") &&
    known.length === itemsAt(podOf(role), "containers").length
  );
}

export interface Written {
  readonly key: string;
  readonly value: Value;
  readonly at: Span;
  /** The first address of the list, as it is written. */
  readonly text: string;
  readonly host: string;
  /** From the address, or else from the key for the port. NaN if neither is known. */
  readonly port: number;
}

export const usualPorts = { etcd: "2379", minio: "9000", pulsar: "6650", kafka: "9092" };

/** The address of a store in Milvus' settings, whether or not it leads to a workload of the files. */
export function writtenAddress(
  view: View,
  { kind, product, placement }: Store,
): Written | undefined {
  const section = kind === "objects" ? "minio" : product;
  const key = productOf(section)?.addressKey ?? "";
  const value = settingOf(view, key);
  const [text] = resolvedOf(value)?.split(",") ?? [];
  if (placement === "inside" || !text || value?.at === undefined) return undefined;
  const [address = ""] = splitAddresses(text);
  const usual =
    currentText(settingOf(view, `${section}.port`)) ||
    usualPorts[section as keyof typeof usualPorts];
  const port = Number(/:(\d+)$/.exec(address)?.[1] ?? usual);
  return { key, value, at: value.at, text, host: address.replace(/:\d+$/, ""), port };
}

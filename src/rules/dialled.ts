/** The hosts at which Milvus looks for its stores. */
import { splitAddresses } from "../read/cluster/dialled.ts";
import { hostOf } from "../read/cluster/stores.ts";
import { resolvedOf, type Value } from "../read/value.ts";
import type { Store, Workload } from "../read/view.ts";
import { sharesLoopback } from "./view-queries.ts";
import type { Viewed } from "./yaml.ts";

export interface Dialled {
  readonly role: Workload;
  readonly store: Store;
  readonly address: Value | undefined;
  readonly host: string;
  /** The store as messages name it. */
  readonly what: string;
}

/** Only for stores that the files do not deploy. */
export function dialledHosts({ stores, roles: [role] }: Viewed): readonly Dialled[] {
  if (role === undefined || sharesLoopback(role)) return [];
  return stores.map((store) => {
    const [address] = store.addresses;
    const host = hostOf(splitAddresses(resolvedOf(address) ?? "")[0] ?? "");
    const what = store.kind === "objects" ? "its object store" : store.product;
    return { role, store, address, host, what };
  });
}

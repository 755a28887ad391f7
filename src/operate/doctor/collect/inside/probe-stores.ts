/** Asks each store the way Milvus does: from its container, at the address that it has. */

import { isSame } from "../../../../base/fields.ts";
import { hostOf } from "../../../../view/cluster/stores.ts";
import type { View } from "../../../../view/view.ts";
import { fetchFrom, type Inside, noteReply, type Reply } from "../../../cluster/inside/fetch.ts";
import type { Container, StoreProbe } from "../../../cluster/observations/observations.ts";
import { subject } from "../../../cluster/observations/skipped-checks.ts";
import { nameOf } from "../../../cluster/system.ts";
import { namesOf } from "../../evidence/clients.ts";
import { type DialledStore, listStores, storesDialledBy } from "./store-addresses.ts";

/** Fills in `probes`. The replicas of a workload have one configuration and one set of labels, so one of them asks. */
export async function probeStores(
  access: Inside,
  all: readonly Container[],
  view: View | undefined,
): Promise<void> {
  const inside: Inside = {
    ...access,
    exec: (from, words) => access.exec(from, words, { isUrgent: true }),
  };
  const workloads = [...Map.groupBy(all, ({ service }) => service).values()];
  const askers = workloads.flatMap(
    (own) => own.find((one) => inside.running.includes(one)) ?? own[0] ?? [],
  );
  await Promise.all(askers.map((milvus) => probeFrom(inside, milvus, view)));
}

async function probeFrom(inside: Inside, milvus: Container, view: View | undefined): Promise<void> {
  // An `exec` is slow, so the expected stores are asked in the one that reads the configuration.
  const expected = listStores(milvus, view).filter((store) => isOwnContainer(inside, store));
  const early = expected.map((store) => probeStore(inside, milvus, store));
  const stores = await storesDialledBy(inside, milvus, view);

  const probes = stores.map((store) => {
    const index = expected.findIndex((other) => isSame(other, store));
    return early[index] ?? probeStore(inside, milvus, store);
  });
  await Promise.all([...early, ...probes]);
  milvus.probes = await Promise.all(probes);
}

/** No other server gets a request before the configuration has confirmed its address. */
function isOwnContainer({ running }: Inside, { addresses }: DialledStore): boolean {
  const names = running.flatMap((container) => (container.pod ? [] : namesOf(container)));
  return addresses.every((address) => names.includes(hostOf(address)));
}

/** Milvus needs only one of a store's addresses. A failure counts after a second try, of all addresses. */
async function probeStore(
  inside: Inside,
  milvus: Container,
  store: DialledStore,
): Promise<StoreProbe> {
  const { kind, addresses } = store;
  const [address] = addresses;
  // While an init container waits for a store, it can ask in place of Milvus.
  const from = [milvus, ...inside.running].find(
    (one) => one.name === milvus.name && inside.running.includes(one),
  );
  if (address === undefined || from === undefined) return { kind, address, outcome: "unasked" };
  const ask = async (address: string): Promise<readonly [StoreProbe, Reply]> => {
    const reply = await fetchFrom(
      inside,
      from,
      `http://${address}${kind === "metadata" ? "/health" : "/"}`,
    );
    return [{ kind, address, outcome: outcomeOf(reply, store) }, reply];
  };
  const [first, reply] = await ask(address);
  if (first.outcome === "unasked")
    noteReply(inside, subject("connection", { member: nameOf(milvus), address }), reply);
  if (first.outcome === "answers" || first.outcome === "unasked") return first;
  const again = await Promise.all(addresses.map(ask));
  const answered = again.find(([{ outcome }]) => outcome === "answers");
  const unfinished = again.find(([, { ended }]) => ended.status === "late");
  return (answered ?? unfinished)?.[0] ?? first;
}

/** The request has no credentials and no TLS, so a refusal or a closed connection is an answer too. */
function outcomeOf(
  { status, body }: Reply,
  { kind, product }: DialledStore,
): StoreProbe["outcome"] {
  if (typeof status !== "number") return status === "other" ? "answers" : status;
  if (status >= 500) return "failing";
  // The port for etcd's peers, the web UI of an object store, and the HTTP port of a broker.
  const isForeign = {
    metadata: status === 404,
    objects: status === 200 && /^\s*<(?:!doctype )?html/i.test(body),
    queue: product === "pulsar" && status !== 400,
  };
  return isForeign[kind] ? "foreign" : "answers";
}

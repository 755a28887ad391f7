/**
 * Finds stores whose name may have led Milvus to a container of another project, on a network that the two share. The
 * new files lead it to its own store, which then lacks what Milvus wrote to the other.
 */

import { listed, uniqueBy } from "../../../base/text/lists.ts";
import { once } from "../../../base/text/once.ts";
import {
  type Dial,
  dialsOf,
  isOn,
  isUsualName,
  type Rival,
  rivalOf,
  sharedNetworksOf,
} from "../../../view/shared-names.ts";
import { currentText } from "../../../view/value.ts";
import type { Network, Store } from "../../../view/view.ts";
import { defineChange } from "../kind.ts";
import { type Comparison, checksData } from "../pair.ts";
import { quoteObject } from "../sentences.ts";
import { contentsOf } from "../stores.ts";
import { partsNamed, topic } from "../subject.ts";

export interface DoubtfulStore {
  readonly store: Store;
  readonly dial: Dial;
  readonly network: Network;
  /** The service with the store's name, if a file shows one. */
  readonly rival: Rival | undefined;
}

export const doubtfulStoresOf = once((comparison: Comparison): readonly DoubtfulStore[] => {
  const { before, after, kept, isOtherInstallation } = comparison;
  if (isOtherInstallation) return [];

  const stores = dialsOf(before).flatMap((dial): DoubtfulStore[] => {
    const { store } = dial;
    if (store === undefined || !kept.some(({ kind }) => kind === store.kind)) return [];

    const later = dialsOf(after).filter((other) => other.store?.kind === store.kind);
    const isGivenUp = (network: Network) =>
      !later.some(({ host, caller }) => host === dial.host && isOn(caller, network));
    const networks = dial.caller.networks.filter(isGivenUp);
    if (networks.length === 0 || later.length === 0) return [];

    const shared = sharedNetworksOf(dial).filter(isGivenUp);
    const projects = [before, ...(shared.length > 0 ? (after.projects?.() ?? []) : [])];
    const rival = rivalOf({ ...dial, caller: { ...dial.caller, networks } }, before, projects);
    if (rival !== undefined) return [{ store, dial, network: rival.network, rival }];

    const hasOwnAlias = later.some(({ host }) => host.startsWith(`${dial.host}-of-`));
    const network = shared.find(({ isExternal }) => isExternal || hasOwnAlias);
    return network && isUsualName(dial.host) ? [{ store, dial, network, rival }] : [];
  });

  const provenFirst = stores.toSorted((one, other) => Number(!one.rival) - Number(!other.rival));
  return uniqueBy(provenFirst, ({ store }) => store.kind);
});

const causes = [
  ["targets", "compose", "join:"],
  ["targets", "compose", "network:"],
] as const;

const exampleProject = (address: string, more = ""): string =>
  `{ name: a, networks: { shop: { external: true } }, services: { ${more}` +
  "minio: { image: minio/minio, command: server /data, volumes: [./objects:/data], container_name: a-minio }, " +
  "milvus: { image: milvusdb/milvus:v2.6.27, command: milvus run standalone, volumes: [./m:/var/lib/milvus], " +
  `networks: [default, shop], environment: { ETCD_ENDPOINTS: "meta:2379", MINIO_ADDRESS: "${address}:9000" } } } }`;

const exampleRival = "files: { image: example/s3, networks: { shop: { aliases: [minio] } } }, ";

const source =
  "measured: milvusc explain verification; moby/moby libnetwork/sandbox.go, ResolveName";

export const foreignStore = defineChange({
  code: "foreign-store",
  rank: "data",
  summary:
    "Milvus switches back to its own data store from another project's service with the same name",
  why:
    "Milvus used that other service whenever it was running, " +
    "so the cluster's own data store is missing some or all of the data.",
  help: "First copy the data into the cluster's own data store. See `milvusc explain application`.",
  source,
  example: {
    target: "compose",
    before: exampleProject("minio", exampleRival),
    after: exampleProject("a-minio", exampleRival),
  },
  find: (comparison) =>
    doubtfulStoresOf(comparison).flatMap(({ store, dial, network, rival }) => {
      if (rival === undefined) return [];
      const { name, at } = rival.workload;
      return {
        subjects: topic(contentsOf(store)),
        message:
          `Milvus will stop using the host "${dial.host}" on network "${currentText(network.name)}", ` +
          `which leads to service "${name}" in ${at.source.name}`,
        causes,
        store: store.product,
        ...(store.kind === "queue" && {
          help:
            "Queued messages can't be copied. Flush all collections first, " +
            "or keep using that message queue with `external`.",
        }),
      };
    }),
});

export const ambiguousStore = defineChange({
  code: "ambiguous-store",
  rank: "outage",
  needsManualStep: true,
  summary: "Milvus stops using a host name that a container of another project may have too",
  why:
    "If a container on that network has or had such a name, Milvus has stored data in it. After this change, " +
    "Milvus will only use its own data store.",
  help:
    "Before you apply this change, run `milvusc doctor`. It looks for such a container, " +
    "and explains how to copy the data.",
  source,
  example: { target: "compose", before: exampleProject("minio"), after: exampleProject("a-minio") },
  find(comparison) {
    const unproven = doubtfulStoresOf(comparison).filter(({ rival }) => rival === undefined);
    const [first] = unproven;
    if (first === undefined) return [];

    const hosts = listed(unproven.map(({ dial }) => `"${dial.host}"`));
    const risk = checksData(comparison.after)
      ? ""
      : " Because milvusc's startup data check is off, Milvus will start even if that data store is empty.";
    return [
      {
        subjects: partsNamed(first.dial.caller.name),
        message:
          `${quoteObject(first.dial.caller.name)} may have been connecting to another project's ${hosts} ` +
          `on the shared network "${currentText(first.network.name)}"`,
        why: `${ambiguousStore.why}${risk}`,
        causes,
      },
    ];
  },
});

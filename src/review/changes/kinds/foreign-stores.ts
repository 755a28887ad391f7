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
} from "../../../compiler/read/shared-names.ts";
import { currentText } from "../../../compiler/read/value.ts";
import type { Network, Store } from "../../../compiler/read/view.ts";
import { defineChange } from "../kind.ts";
import { type Comparison, checksData } from "../pair.ts";
import { contentsOf } from "../stores.ts";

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
  summary: "Milvus returns to its own store from another project's store of the same name",
  why: "Milvus has used the other service while that ran, so its own store lacks some or all of the data.",
  help: "Copy the data into the cluster's own store first: see `milvusc explain application`.",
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
        object: contentsOf(store),
        message: `on network ${currentText(network.name)}, "${dial.host}" is the service ${name} of ${at.source.name}`,
        causes,
        store: store.product,
        ...(store.kind === "queue" && {
          help: "Messages cannot be copied. Flush all collections first, or keep that queue with `external`.",
        }),
      };
    }),
});

export const ambiguousStore = defineChange({
  code: "ambiguous-store",
  rank: "outage",
  needsManualStep: true,
  summary: "Milvus stops using a host name that a container of another project may have too",
  why: "If a container there has or had such a name, Milvus has kept data in it. Now Milvus gets its own store.",
  help: "Before you apply this, run `milvusc doctor`: it finds such a container, and says how to copy the data.",
  source,
  example: { target: "compose", before: exampleProject("minio"), after: exampleProject("a-minio") },
  find(comparison) {
    const unproven = doubtfulStoresOf(comparison).filter(({ rival }) => rival === undefined);
    const [first] = unproven;
    if (first === undefined) return [];

    const hosts = listed(unproven.map(({ dial }) => `"${dial.host}"`));
    const risk = checksData(comparison.after)
      ? ""
      : " Without the data check, Milvus would start even if that store is empty.";
    return [
      {
        object: first.dial.caller.name,
        message: `may have found ${hosts} on the network ${currentText(first.network.name)}`,
        why: `${ambiguousStore.why}${risk}`,
        causes,
      },
    ];
  },
});

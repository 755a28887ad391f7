/** The place of the data: which stores Milvus uses, and under which names. */
import type { IrPath } from "../../ir/origins.ts";
import { dependencyOf } from "../../ir/queries.ts";
import type { Deployment } from "../../ir/schema.ts";
import { compareStores } from "../../view/compare-stores.ts";
import { type Store, storeOf } from "../../view/view.ts";
import { type Difference, quoted, type StatedAndMerged } from "./difference.ts";
import { isGiven } from "./read-back.ts";

const titles = {
  metadata: "the metadata store",
  objects: "the object store",
  queue: "the message queue",
};

export function storeDifferences(comparison: StatedAndMerged): readonly Difference[] {
  const { deployment, stated, merged } = comparison;
  if (stated.mode !== merged.mode) {
    const modes = { stated: quoted(stated.mode), deployed: quoted(merged.mode) };
    return [
      { subject: "the deployment mode", ...modes, isVital: true, statement: [], at: undefined },
    ];
  }

  return stated.stores.flatMap((wanted) => {
    const store = storeOf(merged, wanted.kind);
    // The rules for YAML files note what could not be read.
    if (store === undefined || store.unread.length > 0) return [];

    const statement = statementOf(wanted, deployment);
    const differences = compareStores(wanted, store, stated, merged);
    const isOtherStore =
      differences.some((difference) => difference.kind === "product" && !difference.isDialect) ||
      (wanted.placement === "external") !== (store.placement === "external");
    if (isOtherStore) {
      const kinds = { stated: kindOf(wanted), deployed: kindOf(store) };
      return { subject: titles[store.kind], ...kinds, isVital: true, statement, at: store.at };
    }

    return differences
      .flatMap((difference) => {
        if (difference.kind === "address") return describeAddresses(wanted, store);
        return difference.kind === "name" ? describeName(difference.name, wanted, store) : [];
      })
      .map((values) => ({ ...values, isVital: true, statement }));
  });
}

function statementOf({ kind, placement }: Store, deployment: Deployment): IrPath {
  const { product } = dependencyOf(deployment, kind);
  return placement === "external" ? ["externals", product] : ["dependencies", kind];
}

function kindOf({ kind, product, placement }: Store): string {
  if (placement !== "external") return product;
  return kind === "objects" ? "an external object store" : `an external ${product}`;
}

type Values = Omit<Difference, "isVital" | "statement">;

function describeAddresses(wanted: Store, store: Store): readonly Values[] {
  const listOf = ({ addresses }: Store) => addresses.map(({ text }) => text).toSorted();
  const [stated, deployed] = [listOf(wanted).join(), listOf(store).join()];
  const isOpen = store.addresses.some(({ kind, at }) => kind !== "known" || isGiven(at));
  if (stated === deployed || isOpen) return [];

  const subject = `${titles[store.kind]}'s address`;
  return [{ subject, stated: quoted(stated), deployed: quoted(deployed), at: store.at }];
}

function describeName(name: string, wanted: Store, store: Store): readonly Values[] {
  const [stated, deployed] = [wanted.names[name], store.names[name]];
  if (stated === undefined || deployed === undefined) return [];

  // The IR has a rare key such as `etcd.metaSubPath` only if the program sets it, and never the layout of disks.
  const isStated = name in nameTitles || (name.includes(".") && stated.at !== undefined);
  if (!isStated || deployed.kind === "unknown" || isGiven(deployed.at)) return [];

  const subject = name.includes(".") ? name : `the ${nameTitles[name]} in ${titles[store.kind]}`;
  return [
    { subject, stated: quoted(stated.text), deployed: quoted(deployed.text), at: deployed.at },
  ];
}

const nameTitles: Readonly<Record<string, string>> = {
  prefix: "root path",
  bucket: "bucket",
  channels: "channel name prefix",
};

/** The place of the data: which stores Milvus uses, and under which names. */
import type { IrPath } from "../../compiler/model/origins.ts";
import { dependencyOf } from "../../compiler/model/queries.ts";
import type { Deployment } from "../../compiler/model/schema.ts";
import { type Store, storeOf } from "../../compiler/read/view.ts";
import { type Comparison, type Difference, quoted } from "./difference.ts";
import { isGiven } from "./read-back.ts";

const titles = {
  metadata: "the metadata store",
  objects: "the object store",
  queue: "the message queue",
};

export function storeDifferences(comparison: Comparison): readonly Difference[] {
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
    if (kindOf(wanted) === kindOf(store))
      return [...addressDifference(wanted, store), ...nameDifferences(wanted, store)].map(
        (difference) => ({ ...difference, isVital: true, statement }),
      );
    const kinds = { stated: kindOf(wanted), deployed: kindOf(store) };
    return { subject: titles[store.kind], ...kinds, isVital: true, statement, at: store.at };
  });
}

function statementOf({ kind, placement }: Store, deployment: Deployment): IrPath {
  const { product } = dependencyOf(deployment, kind);
  return placement === "external" ? ["externals", product] : ["dependencies", kind];
}

/** The provider of an external object store is only a dialect. Its address says where the objects are. */
function kindOf({ kind, product, placement }: Store): string {
  if (placement !== "external") return product;
  return kind === "objects" ? "an external object store" : `an external ${product}`;
}

type Values = Omit<Difference, "isVital" | "statement">;

function addressDifference(wanted: Store, store: Store): readonly Values[] {
  const listOf = ({ addresses }: Store) => addresses.map(({ text }) => text).toSorted();
  const [stated, deployed] = [listOf(wanted).join(), listOf(store).join()];
  const isOpen = store.addresses.some(({ kind, at }) => kind !== "known" || isGiven(at));
  if (stated === deployed || isOpen) return [];

  const subject = `${titles[store.kind]}'s address`;
  return [{ subject, stated: quoted(stated), deployed: quoted(deployed), at: store.at }];
}

function nameDifferences(wanted: Store, store: Store): readonly Values[] {
  return Object.entries(wanted.names).flatMap(([name, { text, at }]) => {
    // The IR has a rare key such as `etcd.metaSubPath` only if the program sets it, and never the layout of disks.
    const isStated = name in nameTitles || (name.includes(".") && at !== undefined);
    const value = store.names[name];
    if (!isStated || value === undefined || value.kind === "unknown") return [];
    if (value.text === text || isGiven(value.at)) return [];
    const subject = name.includes(".") ? name : `the ${nameTitles[name]} in ${titles[store.kind]}`;
    return { subject, stated: quoted(text), deployed: quoted(value.text), at: value.at };
  });
}

const nameTitles: Readonly<Record<string, string>> = {
  prefix: "root path",
  bucket: "bucket",
  channels: "channel name prefix",
};

/** New credentials of a deployed store. */

import { findKey } from "../../../compiler/catalog/configuration.ts";
import { isLikeMinio } from "../../../compiler/catalog/products.ts";
import { findUnsafeLogStore } from "../../../compiler/catalog/stores/woodpecker-log.ts";
import { catalogVersion } from "../../../compiler/read/cluster/cluster.ts";
import { known } from "../../../compiler/read/value.ts";
import type { Store, View, Workload } from "../../../compiler/read/view.ts";
import { defineChange, type FoundChange } from "../kind.ts";
import type { Comparison } from "../pair.ts";
import type { Platform } from "../platform.ts";
import { isSameResolved } from "../stores.ts";

export const changedStoreLogin = defineChange({
  code: "changed-store-login",
  rank: "outage",
  summary: "Milvus and its store get other credentials",
  why: "Both sides must change together. Until all their containers are replaced, the store refuses Milvus.",
  help: "`milvusc explain passwords` has the steps.",
  source: "min.io/docs, Root Credentials",
  example: {
    target: "helm",
    before: "distributed < milvus 2.6.27; storage pulsar, minio(4) >",
    after:
      "distributed < milvus 2.6.27; " +
      'storage pulsar, minio(4) { credentials { access-key "ops"; secret-key "password2" } } >',
  },
  find: (comparison, platform) =>
    findStoresWithNewLogin(comparison).map(({ kind, product }) => ({
      object: product,
      message: "credentials changed",
      causes: [["dependencies", kind, "credentials"]],
      ...(kind === "objects" && adviseJointRestart(comparison, platform)),
    })),
});

/** Returns the workload of a MinIO whose members must all restart at once, because they get new credentials. */
export function findJointRestart(comparison: Comparison): Workload | undefined {
  const store = findStoresWithNewLogin(comparison).find(({ product }) => isLikeMinio(product));
  return comparison.components
    .flatMap(({ replaced }) => replaced)
    .find(({ name, count }) => count > 1 && store?.workloads.includes(name));
}

function adviseJointRestart(comparison: Comparison, platform: Platform): Partial<FoundChange> {
  const members = findJointRestart(comparison);
  const command = members && platform.restartTogether?.(comparison.after, members);
  // Under Woodpecker's log, `unsafe-store-restart` says to stop the whole cluster.
  if (command === undefined || findUnsafeLogStore(comparison.before.stores)) return {};

  return {
    message: "credentials changed, so all members must restart together",
    consequence: "all members restart together",
    why:
      "The members accept each other and Milvus only with the same credentials. " +
      "Milvus is down for a minute or two if they restart together, and for much longer if they restart in turn.",
    help: `Without \`milvusc apply\`, run \`${command}\` as soon as the StatefulSet has the new credentials.`,
  };
}

function findStoresWithNewLogin(comparison: Comparison): readonly Store[] {
  const { kept, isOtherInstallation, before, after } = comparison;
  if (isOtherInstallation) return [];

  return kept.flatMap((store) => {
    const [old, now] = [loginOf(store.before, before), loginOf(store.after, after)];
    const isSameLogin =
      isSameResolved(old.user, now.user) && isSameResolved(old.password, now.password);
    return store.after.placement !== "deployed" || isSameLogin ? [] : store.after;
  });
}

/** The login of a store. An object store gets Milvus' defaults, so that writing them out does not count as a change. */
function loginOf({ kind, login }: Store, { milvus }: View): NonNullable<Store["login"]> {
  if (kind !== "objects") return login ?? {};
  const defaultValueOf = (key: string) =>
    known(String(findKey(catalogVersion(milvus), key)?.key.default));
  return {
    user: login?.user ?? defaultValueOf("minio.accessKeyID"),
    password: login?.password ?? defaultValueOf("minio.secretAccessKey"),
  };
}

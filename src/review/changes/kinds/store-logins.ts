/** New credentials of a deployed store. */

import { findKey } from "../../../catalog/configuration.ts";
import { isLikeMinio } from "../../../catalog/products.ts";
import { findUnsafeLogStore } from "../../../catalog/stores/woodpecker-log.ts";
import { catalogVersion } from "../../../view/cluster/cluster.ts";
import { isSameResolved, known } from "../../../view/value.ts";
import { type Store, storeOf, type View, type Workload } from "../../../view/view.ts";
import { isReachable } from "../access/table.ts";
import { defineChange, type FoundChange } from "../kind.ts";
import type { Comparison } from "../pair.ts";
import type { Platform } from "../platform.ts";
import { partsNamed } from "../subject.ts";

export const changedStoreLogin = defineChange({
  code: "changed-store-login",
  rank: "outage",
  summary: "the credentials that Milvus uses for a data store change",
  why:
    "Milvus and the data store must switch at the same time. Until the containers of both are replaced, " +
    "the data store will reject Milvus.",
  help: "For the steps, see `milvusc explain passwords`.",
  source: "min.io/docs, Root Credentials",
  example: {
    target: "helm",
    before: "distributed < milvus 2.6.27; storage pulsar, minio(4) >",
    after:
      "distributed < milvus 2.6.27; " +
      'storage pulsar, minio(4) { credentials { access-key "ops"; secret-key "password2" } } >',
  },
  find: (comparison, platform) =>
    findStoresWithNewLogin(comparison).map((store) => ({
      subjects: partsNamed(store.product),
      message: `the credentials for ${store.product} will change`,
      causes: [["dependencies", store.kind, "credentials"]],
      ...(store.kind === "objects" && adviseJointRestart(comparison, platform)),
      ...(opensStore(store, comparison) && { opensAccess: true }),
    })),
});

/** Returns whether a store that others can reach goes back to having no password, or the one that everybody knows. */
function opensStore(store: Store, { before, after }: Comparison): boolean {
  const hasOwnPassword = (view: View): boolean => {
    const own = storeOf(view, store.kind) ?? store;
    const standard = loginOf({ ...own, login: {} }, view).password;
    return !isSameResolved(loginOf(own, view).password, standard);
  };
  if (!hasOwnPassword(before) || hasOwnPassword(after)) return false;

  return after.workloads.some(
    (workload) => store.workloads.includes(workload.name) && isReachable(workload, after),
  );
}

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
    message:
      "the object store's credentials will change, so all of its servers must restart at the same time",
    consequence: "all of the object store's servers will restart at the same time",
    why:
      "The servers only accept each other and Milvus if all use the same credentials. Milvus will be down for " +
      "a minute or two if they restart together, and for much longer if they restart one at a time.",
    help: `If you don't use \`milvusc apply\`, run \`${command}\` as soon as the StatefulSet has the new credentials.`,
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

/** Explains a queue that moves because some Milvus releases ignore Pulsar's tenant and namespace. */

import { listed } from "../../../base/text/lists.ts";
import {
  firstWithPulsarTenant,
  ignoredPulsarKeys,
  ignoresPulsarTenant,
} from "../../../catalog/milvus/pulsar-tenant.ts";
import type { FoundChange } from "../kind.ts";
import type { Comparison } from "../pair.ts";
import { versionOf } from "./versions.ts";

/** Returns the help and the cause, if the new Milvus version is what changes these names of the queue. */
export function explainIgnoredTenant(
  { before, after }: Comparison,
  names: readonly string[],
): Partial<FoundChange> | undefined {
  const [wasIgnored, isIgnored] = [before, after].map((view) =>
    ignoresPulsarTenant(versionOf(view) ?? firstWithPulsarTenant),
  );
  const isOnlyTenant = names.length > 0 && names.every((name) => name in ignoredPulsarKeys);
  if (wasIgnored === isIgnored || !isOnlyTenant) return undefined;

  const remedy = wasIgnored
    ? `To keep the messages, remove ${listed(names)} from your settings.`
    : `To keep the messages, use Milvus ${firstWithPulsarTenant} or later.`;
  return {
    help: `Milvus 2.6.0 to 2.6.8 ignore Pulsar's tenant and namespace, and always use \`public/default\`. ${remedy}`,
    causes: [["milvusVersion"]],
    at: after.milvus.at,
  };
}

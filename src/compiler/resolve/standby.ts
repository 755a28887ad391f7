/** What `standby-of` adds to one cluster of a pair. pairs.ts adds what depends on the other. */

import type { Span } from "../../base/text/source.ts";
import type { ClusterContext, Plan } from "../../catalog/catalog.ts";
import { normalizeKey } from "../../catalog/configuration.ts";
import { nameKeys } from "../../catalog/data-names.ts";
import { cdcFiles, cdcVariables } from "../../catalog/milvus/replication.ts";
import { isReplicator, peerName, replicatorRole } from "../../ir/replication.ts";
import { type Bound, entriesOf, textArgument } from "../bind/bound.ts";
import { type DeployContext, requireSetting } from "./context.ts";
import { addSecret } from "./secrets.ts";

/** The channel prefix of a standby that sets none. The primary may run already, so it keeps Milvus' default. */
export function standbyPrefix(
  { cluster }: DeployContext,
  config: ClusterContext["config"],
): string | undefined {
  const isSet = nameKeys.channelPrefix.keys.some((key) => config.has(normalizeKey(key)));
  return cluster.pair?.isStandby && !isSet ? cluster.name : undefined;
}

/** The words that add a role. For cdc, that may be `standby-of`. */
export function wordsOfRole(
  { cluster }: DeployContext,
  name: string,
  bound: Bound | undefined,
): Span | undefined {
  return (bound ?? (name === replicatorRole ? cluster.pair?.statement : undefined))?.words;
}

const notice = {
  text: "replication won't start until you run `python3 standby.py pair`. See `milvusc explain standby`.",
  unless: [],
};

/** Gives cdc its certificates. */
export function withStandby(context: DeployContext, plan: Plan): Plan {
  const { cluster, record } = context;
  if (cluster.pair === undefined) return plan;
  const { statement, isStandby } = cluster.pair;
  const { settings, words } = statement;
  record.written(["replication"], words);
  record.written(["externals", peerName], words);
  for (const address of entriesOf(settings, "address"))
    record.written(["replication", `address ${textArgument(address, "cluster")}`], address.words);
  for (const name of ["ca", "certificate"])
    record.written(["replication", name], settings.get(name)?.words);
  if (isStandby && settings.has("certificate")) requireSetting(context, statement, "ca");
  const secrets = {
    ca: textArgument(settings.get("ca"), "secret"),
    certificate: textArgument(settings.get("certificate"), "secret"),
  };
  const files = cdcFiles(secrets);
  for (const { secret, key } of files) {
    const hint =
      key === "ca.crt"
        ? "CA that signed the certificate of the other cluster"
        : `client certificate and key that ${replicatorRole} presents to the other cluster`;
    addSecret(context, secret, hint, [{ key, file: true, hint }]);
  }
  const components = plan.components.map((one) =>
    isReplicator(one)
      ? {
          ...one,
          variables: [...one.variables, ...cdcVariables(secrets)],
          secretFiles: [...one.secretFiles, ...files],
          notice,
        }
      : one,
  );
  return { ...plan, components };
}

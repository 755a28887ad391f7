import { advising, toWrite } from "../../../base/diagnostics/advice.ts";
import { showsCertificate } from "../../../catalog/milvus/replication.ts";
import { isLoopback } from "../../../compiler/passes/queries.ts";
import { defineWorkspaceRule, message, type RuleReport } from "../../../compiler/passes/rule.ts";
import { replicatorOf } from "../../../ir/replication.ts";
import { addressPath, pairExample, pairsIn, type Side } from "./pairs.ts";

const messages = {
  id: message`primary cluster "${"primary"}" and its standby "${"standby"}" have the same cluster ID, "${"id"}"`,
  unknown: message`milvusc can't determine the cluster ID or the channels of "${"name"}" before it starts`,
  channels: message`primary cluster "${"primary"}" has ${"ours"} channels, but its standby "${"standby"}" has
    ${"theirs"}`,
  logins: message`cluster "${"name"}" has \`authorization on\`, but "${"other"}" doesn't`,
  address: message`cluster "${"other"}" has no address at which to reach "${"name"}"`,
  form: message`the address of cluster "${"name"}" must consist of only a scheme, a host and a port`,
  local: message`cluster "${"other"}" would resolve "${"host"}" to itself, not to "${"name"}"`,
  same: message`primary cluster "${"primary"}" and its standby "${"standby"}" have the same address, ${"url"}`,
  plain: message`cluster "${"name"}" only accepts TLS, but its address starts with http://`,
  certificate: message`cluster "${"name"}" has \`tls mutual\`, but "${"other"}" has no client certificate`,
};

type Report = RuleReport<typeof messages>;

export const invalidStandby = defineWorkspaceRule({
  code: "invalid-standby",
  severity: "error",
  summary: "a cluster and its standby are incompatible, or can't reach each other",
  why: "Milvus will refuse to set up the standby, or will accept it and not replicate any data.",
  help: "See `milvusc explain standby` for what both clusters need.",
  source:
    "milvus-io/milvus pkg/util/replicateutil/config_validator.go, internal/cdc/cluster/milvus_client.go @3.0.0",
  messages,
  examples: {
    wrong: pairExample(
      "; config { rootCoord.dmlChannelNum 32 }",
      "; authorization off; expose client 19530",
    ),
    right: pairExample("", "; authorization off; expose client 19530"),
  },
  check({ resolved, report }) {
    for (const [primary, standby] of pairsIn(resolved)) {
      checkNames(primary, standby, report);
      for (const [one, other] of [
        [primary, standby],
        [standby, primary],
      ] as const) {
        checkAddress(one, other, report);
        checkAccess(one, other, report);
      }
    }
  },
  yaml: {
    via: "never",
    reason: "Clusters are paired through an API call, which doesn't show up in any file.",
  },
});

function checkNames(primary: Side, standby: Side, report: Report): void {
  const names = { primary: primary.site.name, standby: standby.site.name };
  const place = { at: ["replication"], in: standby.resolved } as const;
  const { id, channels: ours, url } = primary.site;
  const theirs = standby.site.channels;
  const unknown = [primary, standby].find(({ site }) => !site.channels || /\s/.test(site.id ?? ""));
  if (unknown !== undefined)
    report("unknown", {
      ...place,
      params: { name: unknown.site.name },
      help:
        "Set `msgChannel.chanNamePrefix` and `rootCoord.dmlChannelNum` to literal " +
        "values without spaces, and don't use `common.preCreatedTopic`.",
    });
  else if (id !== undefined && id === standby.site.id)
    report("id", {
      ...place,
      params: { ...names, id },
      help:
        `The cluster ID is the prefix of its channel names. Before "${names.standby}" first starts, give ` +
        "it its own `root-path` or a different `msgChannel.chanNamePrefix.cluster`.",
    });
  if (ours && theirs && ours.count !== theirs.count)
    report("channels", {
      ...place,
      params: { ...names, ours: ours.count, theirs: theirs.count },
      ...advising`Add ${toWrite(`config { rootCoord.dmlChannelNum ${ours.count} }`)} in "${names.standby}" before
        that cluster first starts.`,
    });
  if (url !== undefined && url === standby.site.url)
    report("same", {
      at: addressPath(standby),
      in: standby.resolved,
      params: { ...names, url },
      help: "Give each cluster an address that always points to that cluster, whichever one is the primary.",
    });
}

function checkAddress(one: Side, other: Side, report: Report): void {
  const { name, url } = one.site;
  const params = { name, other: other.site.name };
  const advice = advising`Add ${toWrite(`address ${name} "http://HOST:PORT"`)} in the block of \`standby-of\`, with an
    address that "${params.other}" can reach.`;
  if (url === undefined) {
    report("address", { at: ["replication"], in: one.resolved, params, ...advice });
    return;
  }
  const place = { at: addressPath(one), in: one.resolved, params };
  const { hostname: host, protocol, port } = new URL(url);
  const isOwn = other.deployment.components.some((own) => own.name === host);
  // Milvus takes a path for a database, and knows no default port for http.
  if (
    !/^https?:\/\/[^/?#@]+\/?$/.test(url) ||
    (protocol === "http:" && !port && !/:80\/?$/.test(url))
  )
    report("form", {
      ...place,
      help: 'Use an address such as "https://milvus.example.com:19530".',
    });
  else if (isOwn || isLoopback(host) || /^(?:(?:.*\.)?localhost|0\.0\.0\.0|\[::\])$/.test(host))
    report("local", { ...place, params: { ...params, host }, ...advice });
  else if (protocol === "http:" && one.deployment.tls !== "off")
    report("plain", { ...place, help: "Start the address with https://." });
}

function checkAccess(one: Side, other: Side, report: Report): void {
  const params = { name: one.site.name, other: other.site.name };
  const cdc = replicatorOf(other.deployment);
  if (one.site.authorization && !other.site.authorization)
    report("logins", {
      at: ["authorization"],
      in: one.resolved,
      params,
      why: `Anyone could read the same data from cluster "${params.other}".`,
      help: "Give both clusters the same `authorization`, for example in a parent that they both extend.",
    });
  // One `certificate` serves both clusters, so it is asked for once.
  const isAsked =
    other.deployment.tls === "mutual" &&
    params.other === other.deployment.replication?.primary.name;
  if (one.deployment.tls === "mutual" && cdc && !showsCertificate(cdc) && !isAsked)
    report("certificate", {
      at: ["tls"],
      in: one.resolved,
      params,
      help: "Add `certificate secret NAME` and `ca secret NAME` in the block of `standby-of`.",
    });
}

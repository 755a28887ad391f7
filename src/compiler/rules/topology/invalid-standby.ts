import { showsCertificate } from "../../catalog/milvus/replication.ts";
import { replicatorOf } from "../../model/replication.ts";
import { isLoopback } from "../queries.ts";
import { defineWorkspaceRule, message, type RuleReport } from "../rule.ts";
import { addressPath, pairExample, pairsIn, type Side } from "./pairs.ts";

const messages = {
  id: message`${"primary"} and ${"standby"} have the same cluster ID, "${"id"}"`,
  unknown: message`the ID or the channels of ${"name"} are not known before it starts`,
  channels: message`${"primary"} has ${"ours"} channels, but ${"standby"} has ${"theirs"}`,
  logins: message`${"name"} has \`authorization on\`, but ${"other"} has not`,
  address: message`${"other"} has no address for ${"name"}`,
  form: message`the address of ${"name"} must be only a scheme, a host and a port`,
  local: message`for ${"other"}, "${"host"}" is ${"other"} itself, not ${"name"}`,
  same: message`${"primary"} and ${"standby"} have the same address, ${"url"}`,
  plain: message`${"name"} accepts only TLS, but its address starts with http://`,
  certificate: message`${"name"} has \`tls mutual\`, but ${"other"} has no certificate to show`,
};

type Report = RuleReport<typeof messages>;

export const invalidStandby = defineWorkspaceRule({
  code: "invalid-standby",
  severity: "error",
  summary: "a cluster and its standby do not fit together, or cannot reach each other",
  why: "Milvus refuses to set up the standby, or accepts it and replicates no data.",
  help: "See `milvusc explain standby` for what both clusters need.",
  source:
    "milvus-io/milvus pkg/util/replicateutil/config_validator.go, internal/cdc/cluster/milvus_client.go @3.0.0",
  messages,
  examples: {
    wrong: pairExample("; config { rootCoord.dmlChannelNum 32 }", "; expose client 19530"),
    right: pairExample("", "; expose client 19530"),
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
  yaml: { via: "never", reason: "Clusters are paired by an API call, which no file shows." },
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
        "Write `msgChannel.chanNamePrefix` and `rootCoord.dmlChannelNum` as plain values without spaces, " +
        "and do not use `common.preCreatedTopic`.",
    });
  else if (id !== undefined && id === standby.site.id)
    report("id", {
      ...place,
      params: { ...names, id },
      help:
        `The ID is the prefix of the channels. Before its first start, give ${names.standby} a \`root-path\` of ` +
        "its own, or another `msgChannel.chanNamePrefix.cluster`.",
    });
  if (ours && theirs && ours.count !== theirs.count)
    report("channels", {
      ...place,
      params: { ...names, ours: ours.count, theirs: theirs.count },
      help: `Write \`config { rootCoord.dmlChannelNum ${ours.count} }\` in ${names.standby}, before its first start.`,
    });
  if (url !== undefined && url === standby.site.url)
    report("same", {
      at: addressPath(standby),
      in: standby.resolved,
      params: { ...names, url },
      help: "Give each cluster an address that always leads to it, whichever is the primary.",
    });
}

function checkAddress(one: Side, other: Side, report: Report): void {
  const { name, url } = one.site;
  const params = { name, other: other.site.name };
  const help = `Write \`address ${name} "http://HOST:PORT"\` in the block of \`standby-of\`, as ${params.other} reaches it.`;
  if (url === undefined) {
    report("address", { at: ["replication"], in: one.resolved, params, help });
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
    report("form", { ...place, help: 'Write it as "https://milvus.example.com:19530".' });
  else if (isOwn || isLoopback(host) || /^(?:(?:.*\.)?localhost|0\.0\.0\.0|\[::\])$/.test(host))
    report("local", { ...place, params: { ...params, host }, help });
  else if (protocol === "http:" && one.deployment.tls !== "off")
    report("plain", { ...place, help: "Write https://." });
}

function checkAccess(one: Side, other: Side, report: Report): void {
  const params = { name: one.site.name, other: other.site.name };
  const cdc = replicatorOf(other.deployment);
  if (one.site.authorization && !other.site.authorization)
    report("logins", {
      at: ["authorization"],
      in: one.resolved,
      params,
      why: `Anybody could read the same data from ${params.other}.`,
      help: "Write the same `authorization` for both, for example in a common parent.",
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
      help: "Write `certificate secret NAME` and `ca secret NAME` in the block of `standby-of`.",
    });
}

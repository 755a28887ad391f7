/** What is true of Milvus' replication: the role `cdc`, its certificates, and the alerts. */
import type { Component, Endpoint, MetricRule } from "../../ir/schema.ts";
import type { Call } from "../lines.ts";
import { tcpEndpoint } from "../processes.ts";
import { roleNamed, rootCoordPort } from "./roles.ts";

/** The first release with the role (milvus-io/milvus cmd/milvus/util.go). */
export const firstWithCdc = "2.6.6";
/** Failover came with 2.6.14. From 2.6.17, clients can ask for the direction (`GetReplicateConfiguration`). */
export const firstWithStandby = "2.6.17";

/** cdc reads the log as a client of the streaming nodes (internal/cdc/replication/replicatemanager @3.0.0). */
export const cdcCalls: readonly Call[] = [
  { from: "cdc", to: "mixcoord", why: "gets the locations of log channels" },
  { from: "cdc", to: "streamingnode", why: "reads the log" },
];

/** A standalone always listens on these ports, but only cdc connects to them from outside its process. */
export function endpointsForCdc(version: string): readonly Endpoint[] {
  return [
    tcpEndpoint("mixcoord", rootCoordPort(version), "grpc"),
    tcpEndpoint("streamingnode", roleNamed("streamingnode").port as number, "grpc"),
  ];
}

const folder = "/milvus/standby";
const [authority, certificate, key] = ["ca.crt", "tls.crt", "tls.key"] as const;

/** The Secrets with which cdc connects to the other cluster over TLS. */
export interface CdcSecrets {
  readonly ca: string | undefined;
  readonly certificate: string | undefined;
}

export function cdcFiles({ ca, certificate: own }: CdcSecrets): Component["secretFiles"] {
  const files = [
    [ca, authority],
    [own, certificate],
    [own, key],
  ] as const;
  return files.flatMap(([secret, name]) =>
    secret === undefined ? [] : { secret, key: name, path: `${folder}/${name}` },
  );
}

/** Milvus reads `caPemPath` only together with a client certificate (internal/cdc/cluster/milvus_client.go @3.0.0). */
export function cdcVariables({ ca, certificate: own }: CdcSecrets): Component["variables"] {
  const isNeeded = ca !== undefined && own === undefined;
  return isNeeded ? [{ name: "SSL_CERT_FILE", value: `${folder}/${authority}` }] : [];
}

export function showsCertificate({ secretFiles }: Component): boolean {
  return secretFiles.some(({ path }) => path === `${folder}/${certificate}`);
}

/** The keys that make cdc show its certificate to the cluster with this ID. */
export function certificateSettings(id: string): { key: string; value: string }[] {
  const files = { caPemPath: authority, clientKeyPath: key, clientPemPath: certificate };
  return Object.entries(files).map(([name, file]) => ({
    key: `tls.clusters.${id}.${name}`,
    value: `${folder}/${file}`,
  }));
}

/** Only the cdc of the current primary has these series. `MilvusProcessMissing` reports a cdc that is absent. */
export const replicationAlerts: readonly MetricRule[] = [
  {
    alert: "MilvusStandbyBehind",
    expr: "time() - last_over_time(min(milvus_cdc_last_replicated_time_tick{$cluster})[4m:]) > 60",
    for: "5m",
    labels: { severity: "critical" },
    annotations: {
      summary: "the standby lacks the writes of the last {{ $value | humanizeDuration }}",
      description: "A failover would lose them. Run `standby.py status`, and read the log of cdc.",
    },
  },
  {
    alert: "MilvusStandbyDisconnected",
    expr: 'sum(milvus_cdc_stream_rpc_connections{connection_status="disconnected", $cluster}) > 0',
    for: "2m",
    labels: { severity: "critical" },
    annotations: {
      summary: "{{ $value }} channels have no connection to the standby",
      description: "New writes are not copied. Look at the standby, and at the network to it.",
    },
  },
];

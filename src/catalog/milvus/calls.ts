/** Connections inside a distributed Milvus, shared by several release lines. */
import type { Call } from "../lines.ts";

const log = "reads and writes the log";
const files = "reads and writes segment files";

/**
 * Milvus 2.3 to 2.5. Read from the gRPC clients and message streams that each role creates: milvus-io/milvus
 * internal/distributed/<role>/service.go, internal/{proxy,rootcoord,querycoordv2,datacoord,querynodev2,datanode} @2.4.0
 * and @2.5.27.
 */
export const separateCalls: readonly Call[] = [
  { from: "rootcoord", to: "queue", why: "publishes collection changes" },
  { from: "rootcoord", to: "datacoord", why: "flushes and drops segments" },
  { from: "rootcoord", to: "querycoord", why: "releases dropped collections" },
  { from: "rootcoord", to: "proxy", why: "clears its caches" },
  { from: "datacoord", to: "objects", why: "deletes unused files" },
  { from: "datacoord", to: "queue", why: "reads time ticks" },
  { from: "datacoord", to: "rootcoord", why: "gets timestamps and schemas" },
  { from: "datacoord", to: "datanode", why: "assigns channels and tasks" },
  { from: "datacoord", to: "indexnode", why: "assigns index builds" },
  { from: "querycoord", to: "rootcoord", why: "gets collections and partitions" },
  { from: "querycoord", to: "datacoord", why: "gets segments and indexes" },
  { from: "querycoord", to: "querynode", why: "assigns channels and segments" },
  { from: "proxy", to: "queue", why: "writes inserts and deletes to the log" },
  { from: "proxy", to: "rootcoord", why: "manages collections and users, gets timestamps" },
  { from: "proxy", to: "datacoord", why: "gets segments for inserts" },
  { from: "proxy", to: "querycoord", why: "gets shard locations" },
  { from: "proxy", to: "querynode", why: "searches" },
  { from: "querynode", to: "objects", why: "loads segments and indexes" },
  { from: "querynode", to: "queue", why: "reads newly inserted data" },
  { from: "querynode", to: "querynode", why: "searches segments on other query nodes" },
  { from: "datanode", to: "objects", why: files },
  { from: "datanode", to: "queue", why: "reads inserted data to store it" },
  { from: "datanode", to: "rootcoord", why: "gets timestamps and ids" },
  { from: "datanode", to: "datacoord", why: "reports segments" },
  { from: "indexnode", to: "objects", why: "reads segments and writes indexes" },
];

/** Added in 2.5: internal/querycoordv2 @2.5.27. */
export const querycoordToProxy: Call = {
  from: "querycoord",
  to: "proxy",
  why: "clears its cache of shard leaders",
};

/**
 * Milvus 2.2, where indexcoord is a separate server. Only "drops indexes" was verified in the source (milvus-io/milvus
 * internal/rootcoord/broker.go of 2.2). The other connections are based on general knowledge.
 */
export const indexcoordCalls: readonly Call[] = [
  { from: "rootcoord", to: "indexcoord", why: "drops indexes" },
  { from: "datacoord", to: "indexcoord", why: "gets index states" },
  { from: "querycoord", to: "indexcoord", why: "gets index files" },
  { from: "proxy", to: "indexcoord", why: "creates and drops indexes" },
  { from: "indexcoord", to: "objects", why: "deletes unused index files" },
  { from: "indexcoord", to: "rootcoord", why: "gets timestamps" },
  { from: "indexcoord", to: "datacoord", why: "gets segments" },
  { from: "indexcoord", to: "indexnode", why: "assigns index builds" },
];

/** The query node inside a streaming node: it holds growing segments, the data that is not flushed yet. */
const growing = { to: "streamingnode", endpoint: "querynode" } as const;

/**
 * Milvus 2.6 and 3.0. Every process except a plain datanode starts the streaming client, which connects to mixcoord and
 * the streaming nodes: milvus-io/milvus cmd/roles/roles.go, internal/distributed/streaming/wal.go,
 * internal/streamingcoord/client/client.go @2.6.19. mixcoord writes to the message queue directly only until streaming
 * is enabled: internal/rootcoord/dml_channels.go @2.6.19.
 */
export const streamingCalls: readonly Call[] = [
  { from: "mixcoord", to: "objects", why: "deletes unused files" },
  {
    from: "mixcoord",
    to: "queue",
    why: "writes to the log on first start, before streaming is enabled",
  },
  { from: "mixcoord", to: "mixcoord", why: "connects its coordinators and its standby" },
  { from: "mixcoord", to: "proxy", why: "clears its caches" },
  { from: "mixcoord", to: "streamingnode", why: "assigns log channels" },
  { from: "mixcoord", ...growing, why: "assigns channels to search" },
  { from: "mixcoord", to: "querynode", why: "assigns segments" },
  { from: "mixcoord", to: "datanode", why: "assigns compactions, imports and index builds" },
  {
    from: "proxy",
    to: "mixcoord",
    why: "manages collections and users, gets timestamps and shard locations",
  },
  { from: "proxy", to: "streamingnode", why: "writes inserts and deletes to the log" },
  { from: "proxy", ...growing, why: "searches newly inserted data" },
  { from: "proxy", to: "querynode", why: "searches" },
  { from: "streamingnode", to: "objects", why: files },
  { from: "streamingnode", to: "queue", why: log },
  { from: "streamingnode", to: "mixcoord", why: "gets timestamps and its channels" },
  {
    from: "streamingnode",
    to: "streamingnode",
    why: "writes to channels on other streaming nodes",
  },
  { from: "streamingnode", ...growing, why: "searches its channels on other streaming nodes" },
  { from: "streamingnode", to: "querynode", why: "searches sealed segments" },
  { from: "querynode", to: "objects", why: "loads segments and indexes" },
  { from: "querynode", to: "mixcoord", why: "gets the locations of log channels" },
  { from: "querynode", to: "streamingnode", why: "reads the log" },
  { from: "querynode", ...growing, why: "searches newly inserted data" },
  { from: "querynode", to: "querynode", why: "searches segments on other query nodes" },
  { from: "datanode", to: "objects", why: files },
];

/**
 * What configuration keys need from the surroundings of Milvus: connections, folders and limits. Read from
 * milvus-io/milvus configs/milvus.yaml and pkg/tracer/tracer.go @2.6.16.
 */
import { isLoopback, isMilvus } from "../../ir/queries.ts";
import type { Component, Connection, External } from "../../ir/schema.ts";
import type { ClusterContext } from "../catalog.ts";
import { localFolderBytes } from "../milvus/milvus.ts";
import { connectionsTo, emptyFolder, gibibyte, mebibyte } from "../processes.ts";
import type { Provider } from "./functions.ts";
import { isTrue, type KeyValues } from "./values.ts";

interface Service {
  readonly key: string;
  readonly name: string;
  readonly why: string;
  /** The usual ports, for an address that is not known before the start. */
  readonly ports: readonly number[];
  readonly isUsed?: (values: KeyValues) => boolean;
  /** Addresses that the service tells its clients. */
  readonly further?: External["addresses"];
}

const services: readonly Service[] = [
  { key: "trace.otlp.endpoint", name: "otlp", why: "sends traces", ports: [4317, 4318] },
  { key: "trace.jaeger.url", name: "jaeger", why: "sends traces", ports: [14268] },
  {
    key: "tikv.endpoints",
    name: "tikv",
    why: "stores metadata",
    ports: [2379],
    isUsed: ({ get }) => get("metastore.type") === "tikv",
    further: [{ host: "*", port: 20160 }],
  },
];

/** The services outside the cluster that keys name. */
export function configuredServices(
  values: KeyValues,
  components: readonly Component[],
): Provider[] {
  return services.flatMap(({ key, name, why, ports, isUsed, further = [] }) => {
    if (!values.has(key) || isUsed?.(values) === false) return [];
    const text = values.get(key);
    const named = text?.split(",").flatMap(addressOf) ?? ports.map((port) => ({ host: "*", port }));
    if (named.length === 0) return [];
    const tls = named.every(({ port }) => port === 443) || text?.startsWith("https:") === true;
    const connections = components
      .filter(isMilvus)
      .map((one) => ({ from: one.name, to: name, why }));
    return [
      { external: { name, addresses: [...named, ...further], tls }, connections, because: key },
    ];
  });
}

/** gRPC dials 443 if an address has no port. A loopback address is a sidecar, which needs no rule. */
function addressOf(text: string): External["addresses"] {
  const url = /^https?:/.test(text) ? text : `https://${text.trim().replace(/^dns:\/+/, "")}`;
  if (!URL.canParse(url)) return [];
  const { hostname: host, port, protocol } = new URL(url);
  return host === "localhost" || isLoopback(host)
    ? []
    : [{ host, port: Number(port) || (protocol === "http:" ? 80 : 443) }];
}

const proxyUses = [
  { key: "proxy.accessLog.minioEnable", off: "false", why: "uploads access logs" },
  { key: "common.fileResource.mode.proxy", off: "close", why: "downloads file resources" },
];

/** The proxy only uses the object store with one of these keys (milvus-io/milvus#52174). */
export function proxyUseOfObjects({ has, get }: KeyValues): (typeof proxyUses)[number] | undefined {
  return proxyUses.find(({ key, off }) => has(key) && get(key) !== off);
}

export function proxyToObjects(values: KeyValues, { mode, objects }: ClusterContext): Connection[] {
  const use = proxyUseOfObjects(values);
  return mode === "distributed" && use ? connectionsTo("proxy", objects, use.why) : [];
}

interface Folder {
  readonly key: string;
  /** The roles that write there, besides a standalone. By default, all. */
  readonly roles?: readonly string[];
  /** A key that must be true. */
  readonly enabledBy?: string;
  /** The section whose `maxSize` (MiB) and `maxBackups` limit the files. */
  readonly rotatedBy?: string;
  /** The folder holds segments, in place of the role's disk. */
  readonly isCache?: true;
}

const searching = ["querynode", "streamingnode"];
const folders: readonly Folder[] = [
  { key: "log.file.rootPath", rotatedBy: "log.file" },
  {
    key: "proxy.accessLog.localPath",
    roles: ["proxy"],
    enabledBy: "proxy.accessLog.enable",
    rotatedBy: "proxy.accessLog",
  },
  { key: "queryNode.mmap.mmapDirPath", roles: searching, isCache: true },
  { key: "queryNode.mmapDirPath", roles: searching, isCache: true },
  { key: "profile.pprof.path" },
  { key: "holmes.dumpPath" },
  { key: "function.analyzer.local_resource_path" },
];

/** An empty folder at one of these paths would hide what Milvus needs to run. */
const ofImage =
  /^\/(?:|milvus|milvus\/(?:bin|lib|configs|tls)|bin|lib|etc|usr|var|var\/lib|(?:dev|proc|sys)(?:\/.*)?)$/;

/** Milvus runs in /milvus. */
export function absolutePath(path: string, base = "/milvus"): string {
  const parts: string[] = [];
  for (const part of (path.startsWith("/") ? path : `${base}/${path}`).split("/"))
    if (part === "..") parts.pop();
    else if (part !== "" && part !== ".") parts.push(part);
  return `/${parts.join("/")}`;
}

function sizeOf(
  { rotatedBy, isCache }: Folder,
  { get }: KeyValues,
  { volumes }: Component,
): number {
  if (isCache) return volumes[0]?.sizeBytes ?? localFolderBytes;
  if (rotatedBy === undefined) return gibibyte;
  // The current file, and one more while the oldest is being deleted.
  const files = Number(get(`${rotatedBy}.maxBackups`)) + 2;
  return (
    Math.max(1, Math.ceil((files * Number(get(`${rotatedBy}.maxSize`))) / 1024) || 1) * gibibyte
  );
}

/** Returns the folders to which the keys make this role write. */
export function listConfiguredFolders(
  role: string,
  values: KeyValues,
): readonly (Folder & { readonly path: string })[] {
  return folders.flatMap((folder) => {
    const { key, roles = [role], enabledBy } = folder;
    const isOn =
      enabledBy === undefined
        ? values.has(key)
        : values.has(enabledBy) && isTrue(values.get(enabledBy));
    if (!isOn || !(role === "standalone" || roles.includes(role))) return [];
    return { ...folder, path: absolutePath(values.get(key) ?? "") };
  });
}

function writableFolders(
  component: Component,
  values: KeyValues,
): Component["confinement"]["writable"] {
  const { role, confinement } = component;
  const byPath = new Map(confinement.writable?.map((one) => [one.path, one]));
  for (const folder of listConfiguredFolders(role, values)) {
    const { path } = folder;
    if (ofImage.test(path)) continue;
    const earlier = byPath.get(path) ?? emptyFolder(path, 0);
    byPath.set(path, {
      ...earlier,
      sizeBytes: earlier.sizeBytes + sizeOf(folder, values, component),
    });
  }
  return [...byPath.values()];
}

const requestLimit = "proxy.grpc.serverMaxRecvSize";

/** Adds the folders that a Milvus role writes to, and the size of the largest request. */
export function withNeeds(component: Component, values: KeyValues): Component {
  const limit = values.has(requestLimit) ? Number(values.get(requestLimit)) : 0;
  const maxRequestBytes = limit > 0 ? limit : 64 * mebibyte;
  return {
    ...component,
    confinement: { ...component.confinement, writable: writableFolders(component, values) },
    endpoints: component.endpoints.map((one) =>
      one.name === "client" || one.name === "rest" ? { ...one, maxRequestBytes } : one,
    ),
  };
}

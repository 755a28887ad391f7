/**
 * What the command of a SeaweedFS container means. Its image is one program with many subcommands, and its entry point
 * adds `-dir=/data` (seaweedfs/seaweedfs weed/command, docker/entrypoint.sh and docker/filer.toml @4.18 and @4.44).
 */

import { uniqueBy } from "../../base/text/lists.ts";
import { isWithin } from "../../base/text/posix-paths.ts";
import { isOwnHost } from "../../ir/hosts.ts";
import { mountOf } from "../paths.ts";
import { currentText, known, unknown, type Value } from "../value.ts";
import type { Workload } from "../view.ts";
import { flagOf, type Process, programOf, weedCommandOf } from "./commands.ts";
import type { Layer } from "./settings.ts";

type FileAt = (workload: Workload, path: string) => Layer | undefined;

type Part = "master" | "volume" | "filer" | "s3" | "webdav" | "admin";

const usualPorts: Readonly<Record<Part, number>> = {
  master: 9333,
  volume: 8080,
  filer: 8888,
  s3: 8333,
  webdav: 7333,
  admin: 23_646,
};

/** Whether a flag without a value, such as `-s3` or `-s3=false`, is on. */
function isOn({ command }: Process, name: string, usually: boolean): boolean {
  const words = programOf(command).words.map((word) => currentText(word).replace(/^--/, "-"));
  const word = words.findLast((one) => one === `-${name}` || one.startsWith(`-${name}=`));
  return word === undefined ? usually : !/=(?:f|false|0)$/i.test(word);
}

/** The servers that run in the container. */
function partsOf(workload: Process): readonly Part[] {
  const command = weedCommandOf(workload.command);
  const chosen = (parts: readonly Part[], usually: boolean) =>
    parts.filter((part) => isOn(workload, part, usually));
  switch (command) {
    case "mini":
      return ["master", "volume", "filer", "admin", ...chosen(["s3", "webdav"], true)];
    case "server": {
      const gateways = chosen(["s3", "webdav"], false);
      const hasFiler = gateways.length > 0 || isOn(workload, "filer", false);
      return [
        ...chosen(["master", "volume"], true),
        ...(hasFiler ? ["filer" as const] : []),
        ...gateways,
      ];
    }
    case "filer":
      return ["filer", ...chosen(["s3", "webdav"], false)];
    default:
      return Object.hasOwn(usualPorts, command ?? "") ? [command as Part] : [];
  }
}

/** A flag of one server: `weed s3 -port` is `weed server -s3.port`. */
function optionOf(workload: Process, part: Part, name: string): Value | undefined {
  return flagOf(workload, weedCommandOf(workload.command) === part ? name : `${part}.${name}`);
}

/** Whether the container is a SeaweedFS that certainly starts no S3 API. */
export function lacksS3(workload: Workload): boolean {
  if (workload.product !== "seaweedfs" || programOf(workload.command).script !== undefined)
    return false;
  const parts = partsOf(workload);
  return parts.length > 0 && !parts.includes("s3") && flagOf(workload, "options") === undefined;
}

/** Whether these containers are a SeaweedFS whose servers run apart, which no program can describe. */
export function isSplitSeaweed([first, ...others]: readonly Workload[]): boolean {
  if (first?.product !== "seaweedfs") return false;
  const parts = partsOf(first);
  const isIncomplete = !parts.includes("master") || !parts.includes("volume");
  return (isIncomplete && !isScriptedSeaweed(first)) || others.some(holdsSeaweedData);
}

/** Whether a file of the user starts SeaweedFS, so that its servers, folders and peers are unknown. */
export function isScriptedSeaweed({ product, command }: Workload): boolean {
  return product === "seaweedfs" && weedCommandOf(command) === undefined;
}

/** Whether a container stores objects or their names. A master learns its state from the volume servers. */
export function holdsSeaweedData(workload: Workload): boolean {
  return (
    workload.product === "seaweedfs" &&
    partsOf(workload).some((part) => part === "volume" || part === "filer")
  );
}

/** Leaves out the container that Milvus dials, if a script starts it and the others store all data. */
export function withoutScriptedGateway(
  dialled: Workload,
  all: readonly Workload[],
): readonly Workload[] {
  const parts = all.flatMap(partsOf);
  const isGateway =
    isScriptedSeaweed(dialled) && parts.includes("volume") && parts.includes("filer");
  return isGateway ? all.filter((workload) => workload !== dialled) : all;
}

/**
 * The contents of the objects are in the folders of `-dir`. Their names are in that of the filer, which `-dir` does not
 * move.
 */
export function seaweedFolders(workload: Workload): readonly Value[] {
  if (isScriptedSeaweed(workload))
    return [
      unknown(`a script decides whether and where ${workload.name} stores data`, workload.at),
    ];
  const options = flagOf(workload, "options");
  if (options !== undefined)
    return [unknown(`${workload.name} reads its data folders from ${options.text}`, options.at)];
  const parts = partsOf(workload);
  const hasMaster = parts.includes("master");
  const all = [
    ...(parts.includes("volume") ? volumeFolders(workload) : []),
    ...(hasMaster ? [flagOf(workload, "master.dir") ?? flagOf(workload, "mdir") ?? []].flat() : []),
    ...(parts.includes("filer") ? filerFolders(workload) : []),
  ];
  const isInner = (one: Value) =>
    one.kind === "known" &&
    all.some((other) => other.text !== one.text && isWithin(one.text, other.text));
  return uniqueBy(
    all.filter((one) => !isInner(one)),
    ({ text }) => text,
  );
}

function volumeFolders(workload: Workload): readonly Value[] {
  const list = flagOf(workload, "dir") ?? defaultFolder(workload);
  const index = optionOf(workload, "volume", "dir.idx") ?? [];
  const folders = list.text.includes(",")
    ? currentText(list)
        .split(",")
        .map((one) => known(one, list.at))
    : [list];
  return [folders, index].flat().map((one) => (one.text === "." ? known("/data", one.at) : one));
}

/** Without the image's entry point, only `mini` writes to the working directory, /data. */
function defaultFolder({ command }: Workload): Value {
  const isDirect = programOf(command).words.some(({ text }) => /(?:^|\/)weed$/.test(text));
  return known(isDirect && weedCommandOf(command) !== "mini" ? "/tmp" : "/data");
}

const otherDatabase =
  /^WEED_(?!LEVELDB2_)(?:MYSQL|POSTGRES|REDIS|ETCD|MONGO|CASSANDRA|SQLITE|LEVELDB|TIKV)\w*_ENABLED$/;

const settingsFolder = "/etc/seaweedfs";

function filerFolders(workload: Workload): readonly Value[] {
  const { name, mounts, variables } = workload;
  const file = mounts.find(({ path }) => path.endsWith("/filer.toml"));
  if (file !== undefined)
    return [unknown(`${name} reads its database settings from a filer.toml`, file.at)];
  const [, database] =
    [...variables].find(([key, { value }]) => otherDatabase.test(key) && value.text !== "false") ??
    [];
  // Such a filer has no disk, so that those of the volume servers can still be compared.
  if (database !== undefined && !partsOf(workload).includes("volume")) return [];
  if (database !== undefined)
    return [unknown(`${name} stores its object names in a separate database`, database.value.at)];
  const written = variables.get("WEED_LEVELDB2_DIR")?.value;
  if (written !== undefined) return [written];
  if (mountOf(mounts, settingsFolder) === undefined) return [known("/data/filerldb2")];
  // The mount hides the image's filer.toml. Without one, the database is in `-dir`. With one, it may be on any disk.
  return mounts
    .filter(
      ({ kind, path, isReadOnly }) =>
        kind !== "file" && kind !== "none" && !isReadOnly && path !== settingsFolder,
    )
    .map(({ path }) => known(path));
}

export interface SeaweedPort {
  /** NaN if the files do not tell. */
  readonly port: number;
  readonly part: Part;
  readonly isGrpc: boolean;
  /** The flag that makes it listen on loopback only. */
  readonly loopback: Value | undefined;
}

/** Each server but WebDAV has a second port for gRPC, 10000 higher. */
export function seaweedPorts(workload: Process): readonly SeaweedPort[] {
  const isMini = weedCommandOf(workload.command) === "mini";
  return partsOf(workload).flatMap((part) => {
    const usual = isMini && part === "volume" ? 9340 : usualPorts[part];
    const port = Number(currentText(optionOf(workload, part, "port")) || usual);
    const grpc = Number(currentText(optionOf(workload, part, "port.grpc"))) || port + 10_000;
    const bound =
      optionOf(workload, part, "ip.bind") ??
      flagOf(workload, "ip.bind") ??
      (isMini ? undefined : flagOf(workload, "ip"));
    const text = currentText(bound);
    const loopback = text !== "0.0.0.0" && text !== "" && isOwnHost(text) ? bound : undefined;
    const own = { part, port, loopback, isGrpc: false };
    return part === "webdav" ? [own] : [own, { ...own, port: grpc, isGrpc: true }];
  });
}

/** The ports that give access to the objects without credentials. Empty if a security.toml may demand tokens or TLS. */
export function unprotectedPorts(workload: Workload, fileAt: FileAt): readonly SeaweedPort[] {
  const { variables } = workload;
  if (fileAt(workload, `${settingsFolder}/security.toml`) !== undefined) return [];
  const isProtected = ({ part, isGrpc }: SeaweedPort): boolean => {
    if (isGrpc) return variables.has(`WEED_GRPC_${part.toUpperCase()}_CERT`);
    if (part === "filer") return variables.has("WEED_JWT_FILER_SIGNING_READ_KEY");
    if (part === "volume") return variables.has("WEED_JWT_SIGNING_READ_KEY");
    if (part !== "admin") return part === "s3";
    const password = flagOf(workload, "admin.password") ?? flagOf(workload, "adminPassword");
    return password !== undefined || variables.has("WEED_ADMIN_PASSWORD");
  };
  return seaweedPorts(workload).filter((one) => one.loopback === undefined && !isProtected(one));
}

export interface SeaweedUser {
  readonly user: Value;
  readonly password: Value;
}

/** The users of the S3 API, from the variables and the file of `-s3.config`. Undefined if that cannot be read. */
export function seaweedUsers(
  workload: Workload,
  fileAt: FileAt,
): readonly SeaweedUser[] | undefined {
  if (optionOf(workload, "s3", "iam.config") ?? flagOf(workload, "iam.config")) return undefined;
  const [user, password] = ["AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY"].map(
    (name) => workload.variables.get(name)?.value,
  );
  const own = user?.text && password?.text ? [{ user, password }] : [];
  const path = optionOf(workload, "s3", "config");
  if (path === undefined) return own;
  const file = fileAt(workload, currentText(path));
  if (file === undefined || "why" in file) return undefined;
  const list = file.find(({ key }) => key === "identities")?.value.text;
  const inFile = credentialsIn(list, path.at);
  return inFile && [...own, ...inFile];
}

function credentialsIn(json: string | undefined, at: Value["at"]): SeaweedUser[] | undefined {
  const fieldsIn = (list: unknown): Record<string, unknown>[] =>
    Array.isArray(list) ? list.filter((one) => typeof one === "object" && one !== null) : [];
  let identities: unknown;
  try {
    identities = JSON.parse(json ?? "");
  } catch {
    return undefined;
  }
  return fieldsIn(identities)
    .flatMap(({ credentials }) => fieldsIn(credentials))
    .map((one) => ({
      user: known(String(one.accessKey ?? one.access_key ?? ""), at),
      password: known(String(one.secretKey ?? one.secret_key ?? ""), at),
    }));
}

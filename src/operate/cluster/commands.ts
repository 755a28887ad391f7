/**
 * Every command that `doctor` can run. Only `requests` can write, and it does so only for `--write`. A word in capitals
 * is replaced by one argument, or with `…` by several. src/operate/doctor/README.md has the same lists,
 * and a test compares them.
 */
import { listings } from "./docker/choice.ts";
import { loginWords } from "./kubernetes/login.ts";

/** For `docker` and `podman`. */
export const engineCommands = {
  info: ["info", "--format", "{{json .}}"],
  composeVersion: ["compose", "version", "--short"],
  list: ["ps", "--all", "--quiet", "--no-trunc"],
  inspect: ["container", "inspect", "ID…"],
  images: ["image", "inspect", "ID…"],
  volumes: ["volume", "ls", "--quiet"],
  projectContainers: [...listings.containers, "FILTER"],
  projectVolumes: [...listings.volumes, "FILTER"],
  logs: ["logs", "--timestamps", "--tail", "LINES", "ID"],
  memory: ["stats", "--no-stream", "--format", "{{.MemPerc}}", "ID"],
  events: [
    "events",
    "--since",
    "24h",
    "--until",
    "0s",
    "--filter",
    "event=oom",
    "--filter",
    "event=die",
    "--format",
    "{{json .}}",
  ],
  exec: ["exec", "ID", "INSIDE…"],
  execWithInput: ["exec", "--interactive", "ID", "INSIDE…"],
} as const;

/** For an engine on this machine. A rootless one adds `--user`. */
export const systemctlCommands = {
  unit: ["show", "--property=LoadState,ActiveState,UnitFileState,WantedBy,RequiredBy", "UNIT"],
} as const;

export const loginctlCommands = {
  user: ["show-user", "--property=Linger", "--property=TimestampMonotonic", "--", "USER"],
} as const;

const podLogs = ["logs", "POD", "--container", "NAME", "--timestamps", "--tail", "LINES"] as const;

export const kubernetesCommands = {
  context: ["config", "view", "--minify", "--output=json"],
  login: loginWords,
  get: ["get", "KIND", "--output=json"],
  warnings: ["get", "events", "--field-selector=type=Warning", "--output=json"],
  bindings: ["get", "events", "--field-selector=reason=FailedBinding", "--output=json"],
  locks: ["get", "configmaps", "--selector=milvusc/lock", "--output=json"],
  volumes: ["get", "persistentvolumes", "--ignore-not-found", "--output=json", "--", "NAME…"],
  namespace: ["get", "namespaces", "--ignore-not-found", "--output=json", "--", "NAME"],
  secrets: ["get", "secrets", "--ignore-not-found", "--output=json", "--", "NAME…"],
  logs: podLogs,
  formerLogs: [...podLogs, "--previous"],
  // An application may be in another namespace. Of two `--namespace`, the last one counts.
  getIn: ["get", "KIND", "--namespace", "NAMESPACE", "--output=json"],
  configMapsIn: [
    "get",
    "configmaps",
    "--namespace",
    "NAMESPACE",
    "--ignore-not-found",
    "--output=json",
    "--",
    "NAME…",
  ],
  logsIn: [...podLogs, "--namespace", "NAMESPACE"],
  formerLogsIn: [...podLogs, "--namespace", "NAMESPACE", "--previous"],
  exec: ["exec", "POD", "--container", "NAME", "--", "INSIDE…"],
  execWithInput: ["exec", "--stdin", "POD", "--container", "NAME", "--", "INSIDE…"],
} as const;

export const helmCommands = {
  history: ["history", "RELEASE", "--output=json"],
  values: ["get", "values", "RELEASE", "--revision", "NUMBER", "--output=json"],
  allValues: ["get", "values", "RELEASE", "--revision", "NUMBER", "--all", "--output=json"],
} as const;

/** What `exec` runs in the cluster's containers. */
export const insideCommands = {
  /** The script runs several of the commands below. */
  batch: ["sh", "-c", "COMMANDS"],
  fetch: ["curl", "--silent", "--include", "--max-time", "5", "--noproxy", "*", "URL"],
  connect: [
    "curl",
    "-so",
    "/dev/null",
    "-w",
    "%{http_code},%{time_connect}",
    "--connect-timeout",
    "1",
    "--max-time",
    "5",
    "--noproxy",
    "*",
    "URL",
  ],
  handshake: ["curl", "-skvI", "--stderr", "-", "--max-time", "5", "--noproxy", "*", "URL"],
  requests: ["curl", "--disable", "--silent", "--fail-early", "--config", "-"],
  /** Its standard input has a `curl` for each call over gRPC. */
  calls: ["sh", "-s"],
  space: ["df", "-Pk", "PATH…"],
  inodes: ["df", "-Pi", "PATH…"],
  folderSpace: ["timeout", "2", "df", "-Pk", "--", "PATH…"],
  folderSize: ["timeout", "2", "du", "-sk", "--", "PATH"],
  mounts: ["cat", "/proc/self/mounts"],
  /** A process can end before it is read, which is no failure. */
  processes: ["sh", "-c", "cat /proc/[0-9]*/cmdline 2>/dev/null | tr -c '[:print:]' ' '"],
  attributes: ["lsattr", "-d", "PATH…"],
  list: ["ls", "-A", "--", "PATH…"],
  listWithTimes: ["ls", "-l", "--time-style=+%s", "--", "PATH…"],
  read: ["cat", "--", "PATH"],
  /** It stops by itself: a process goes on in its container when `exec` is ended. */
  listObjects: [
    "sh",
    "-c",
    'cd "$0" && { LC_ALL=C timeout "$1" ls -Rr; echo "status $?"; } | head -c 60000000',
    "PATH",
    "SECONDS",
  ],
  etcdPort: ["grep", "^listen-client-urls", "--", "PATH"],
  addressVariables: [
    "grep",
    "-ziE",
    "^[^=]*(endpoints|embed|address|port|provider|list|type|path|pools|conf|_proxy)=",
    "/proc/self/environ",
  ],
  configuration: ["grep", "-Hsv", "^ *#", "--", "PATH…"],
  alarms: ["etcdctl", "--command-timeout=2s", "alarm", "list"],
  connectFromEtcd: ["etcdctl", "--command-timeout=2s", "--endpoints", "URL", "member", "list"],
  values: ["etcdctl", "--command-timeout=2s", "get", "--prefix", "--print-value-only", "--", "KEY"],
  binaryValue: ["etcdctl", "--command-timeout=2s", "get", "--write-out=json", "--", "KEY"],
  firstKey: [
    "etcdctl",
    "--command-timeout=2s",
    "get",
    "--prefix",
    "--keys-only",
    "--limit=1",
    "--",
    "KEY",
  ],
} as const;

export type Values = readonly (string | number | readonly string[])[];

export function filled(command: readonly string[], values: Values): string[] {
  const left = [...values];
  return command.flatMap((word) =>
    /^[A-Z]+\u2026?$/.test(word) ? [left.shift() ?? []].flat().map(String) : word,
  );
}

/**
 * Some parts of a deployment cannot be read, such as a start script or a missing `env_file`. If the old and the new
 * files have the same such part, it can move data only if its inputs change: commands, variables, mounts or settings.
 * This file compares those inputs.
 */

import { fieldsOf, isSame } from "../../base/fields.ts";
import { familyOf, productOf } from "../../catalog/products.ts";
import { instructionsFor } from "../../view/dockerfile.ts";
import { get } from "../../view/node.ts";
import { mountOf } from "../../view/paths.ts";
import { currentText, resolvedOf, type Value } from "../../view/value.ts";
import { type UnreadReason, unreadReasonsOf, type View, type Workload } from "../../view/view.ts";
import { configurationKeyOf, keyWeight } from "./harmless.ts";
import { startLineOf, type ViewWithFiles } from "./start-scripts.ts";

export function unreadOnBothSides(before: View, after: View): readonly UnreadReason[] {
  const later = after.stores.flatMap(unreadReasonsOf);
  return before.stores
    .flatMap(unreadReasonsOf)
    .filter((one) => later.some(({ why, cause }) => why === one.why && isSame(cause, one.cause)));
}

/** The unread parts that both sides have, and whose inputs stay the same. */
export function harmlessUnread(
  before: ViewWithFiles,
  after: ViewWithFiles,
): readonly UnreadReason[] {
  const reasons = unreadOnBothSides(before.view, after.view);
  const hasSameInputs = (
    some: readonly UnreadReason[],
    isInvolved: (workload: Workload) => boolean,
  ) =>
    isSame(
      inputsOfUnreadParts(before, some, isInvolved),
      inputsOfUnreadParts(after, some, isInvolved),
    );
  if (reasons.length === 0 || hasSameInputs(reasons, () => true)) return reasons;

  // A store's script only sees its own container.
  return reasons.filter((reason) => {
    const isOwner = ({ name, product }: Workload) =>
      name === reason.cause?.subject && product !== "milvus";
    return (
      reason.cause?.kind === "script" &&
      after.view.workloads.some(isOwner) &&
      hasSameInputs([reason], isOwner)
    );
  });
}

/** All that the unread parts could use to find a store. Limits, ports, health checks and labels are not among it. */
function inputsOfUnreadParts(
  side: ViewWithFiles,
  reasons: readonly UnreadReason[],
  isInvolved: (workload: Workload) => boolean,
): unknown {
  const { view, read } = side;
  const causes = reasons.flatMap(({ cause }) => cause ?? []);
  const builds = causes.filter(({ kind, subject }) => kind === "field" && subject === "build");
  const named = causes
    .filter((cause) => !builds.includes(cause))
    .flatMap(({ kind, subject, written }) => (kind === "file" ? subject : stringsWithin(written)));
  const startOf = (server: Workload) => (isStore(server) ? startLineOf(server, side) : undefined);
  const isScripted = (server: Workload) =>
    causes.some(({ kind, subject }) => kind === "script" && subject === server.name) &&
    startOf(server) === undefined;
  // An unread address may lead to any server in the files, and `volumes_from` to any service that it names.
  const involved = [...view.workloads, ...view.neighbours].filter(
    (one) => isServer(one) || named.some((text) => text.split(":")[0] === one.name),
  );
  const workloads = involved.filter(isInvolved).map((one) => {
    const isNeighbour = view.neighbours.includes(one);
    const files = isScripted(one) || isNeighbour ? mountedFiles(one, view, read) : [];
    const script = isScripted(one) ? JSON.stringify([one.command.map(currentText), files]) : "";
    const mayReadAny = isScripted(one) && hasHiddenScript(one, script, view, read);
    const variables = [...one.variables]
      .filter(
        ([name]) =>
          script.includes(name) ||
          (mayLocateData(one, name) && (mayReadAny || isForServer(one, name))),
      )
      .map(([name, { value }]) => [name, withServiceNames(value, view)]);
    const inputs = {
      // A variable in the command may get another value on the machine that runs it.
      command:
        (!one.command.some(isSymbolic) && startOf(one)) ||
        withoutInit(one.command).map(writtenAndResolved),
      variables: Object.fromEntries(variables),
      mounts: sortedMounts(one)
        .filter(({ isReadOnly, kind }) => kind === "file" || !isReadOnly)
        .filter(({ path }) => !(path.endsWith(".sh") && startOf(one)))
        .map(({ path, source, subPath, backing }) => [
          path,
          writtenAndResolved(source),
          subPath,
          backing,
        ]),
      hosts: one.hostsFile?.map(([host, address]) => [host, writtenAndResolved(address)]),
      files,
      // A neighbour is a service outside the cluster. No other check compares its image and its replicas.
      ...(isNeighbour && { image: one.image?.text, count: one.count }),
    };
    return [one.name, inputs];
  });
  const settings = [...view.settings]
    .filter(([, { key }]) => keyWeight(key.split(".")) === "unknown")
    .map(([name, { value }]) => [name, withServiceNames(value, view)]);
  return {
    workloads: Object.fromEntries(workloads),
    settings:
      involved.some((one) => isInvolved(one) && one.product === "milvus") &&
      Object.fromEntries(settings),
    files: named.flatMap((path) => [path, `${path}/Dockerfile`].map(read)),
    builds: builds.map(({ written }) => readBuild(written, read)),
  };
}

/** The order in which a service lists its mounts has no effect. */
function sortedMounts({ mounts }: Workload): Workload["mounts"] {
  return mounts.toSorted((one, other) => (one.path < other.path ? -1 : 1));
}

/** An init process only passes signals on to the program after it. */
function withoutInit(command: readonly Value[]): readonly Value[] {
  const [program = "", separator] = command.map(currentText);
  const isInit = /(?:^|\/)(?:tini|dumb-init)$/.test(program) && separator === "--";
  return isInit ? command.slice(2) : command;
}

/** Returns the instructions that build a service's image. The other stages of its Dockerfile don't reach it. */
function readBuild(build: unknown, read: ViewWithFiles["read"]): unknown {
  const {
    context = ".",
    dockerfile = "Dockerfile",
    target,
  } = typeof build === "string" ? { context: build } : fieldsOf(build);
  const text = read(`${context}/${dockerfile}`);
  return instructionsFor(text ?? "", target === undefined ? undefined : String(target)).map(
    ({ name, text }) => [name, text],
  );
}

/** The other stores take any key of their configuration as a variable. */
const variablesOfStores = new Map([
  ["etcd", /^(?:ETCD|BITNAMI)/],
  ["minio", /^(?:_?MINIO|SILO|BITNAMI)/],
]);

function isStore({ product }: Workload): boolean {
  return variablesOfStores.has(familyOf(product) ?? "");
}

function isSymbolic({ kind }: Value): boolean {
  return kind === "symbolic";
}

/** An `env_file` often serves a whole project, so most of its variables are for other services. */
function isForServer({ product }: Workload, variable: string): boolean {
  return variablesOfStores.get(familyOf(product) ?? "")?.test(variable) ?? true;
}

/** Whether a start script may use variables that its text doesn't name, because it runs code that wasn't read. */
function hasHiddenScript(
  server: Workload,
  script: string,
  view: View,
  read: ViewWithFiles["read"],
): boolean {
  if (get(server.node, "build") || /\b(?:eval|printenv|envsubst)\b|\$\{!/.test(script)) return true;

  // The script of an official image only reads the variables of its product.
  const isOfImage = (path: string) => /docker-entrypoint\.sh$|^\/opt\/bitnami\//.test(path);
  const [program = ""] = server.command.map(currentText);
  const called = [
    ...(script.match(/[\w./-]+\.(?:sh|bash|py)\b/g) ?? []),
    ...(/(?:^|\/)(?:(?:ba|a|da)?sh|env|tini|minio|etcd)$/.test(program) ? [] : [program]),
  ];
  const isRead = (path: string): boolean =>
    server.command.some((word) => currentText(word).includes(path)) &&
    mountedFile(server, path, view, read) !== undefined;
  return called.some((path) => !isOfImage(path) && !isRead(path));
}

/**
 * Whether an environment variable may decide where the data is. One that is set to Milvus' default counts too,
 * because it overrides what the unread part says. Milvus reads only the variables that spell one of its keys.
 */
export function mayLocateData({ product }: Workload, variable: string): boolean {
  const isRead =
    product !== "milvus" || variable === "MILVUSCONF" || configurationKeyOf(variable) !== undefined;
  return isRead && keyWeight([variable]) === "unknown";
}

function isServer({ product, isTask }: Workload): boolean {
  return product !== undefined && !isTask && productOf(product)?.kind !== "console";
}

function writtenAndResolved(value: Value): readonly unknown[] {
  return [value.text, resolvedOf(value)];
}

/** An address may name a service by its container or an alias. All of these lead to the same server. */
function withServiceNames(value: Value, { workloads }: View): readonly unknown[] {
  const serviceOf = (host: string) => {
    const [server, another] = workloads.filter(({ hosts }) => hosts.includes(host));
    return server && !another ? server.name : host;
  };
  return [value.text, resolvedOf(value)].map((text) => text?.replace(/[\w.-]+(?=:\d)/g, serviceOf));
}

function stringsWithin(value: unknown): readonly string[] {
  if (typeof value === "string") return [value];
  return typeof value === "object" && value !== null
    ? Object.values(value).flatMap(stringsWithin)
    : [];
}

/** What is mounted as a single file, and the files of mounted folders that the command names. */
function mountedFiles(
  server: Workload,
  view: View,
  read: ViewWithFiles["read"],
): readonly unknown[] {
  const words = withoutInit(server.command);
  const paths = words.flatMap((word) => currentText(word).match(/\/[\w./-]+/g) ?? []);
  return [...sortedMounts(server).map(({ path }) => path), ...paths].map((path) =>
    mountedFile(server, path, view, read),
  );
}

function mountedFile(
  { mounts }: Workload,
  path: string,
  { others }: View,
  read: ViewWithFiles["read"],
): unknown {
  const { mount, below } = mountOf(mounts, path) ?? {};
  const source = currentText(mount?.source);
  if (mount?.kind === "file") return others[source] ?? others.configs;
  return mount?.kind === "folder" ? read(below ? `${source}/${below}` : source) : undefined;
}

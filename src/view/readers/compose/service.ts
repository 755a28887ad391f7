/** Reads one Compose service. */

import { parseDuration } from "../../../ir/quantity.ts";
import { serviceLabel } from "../../../ir/service-names.ts";
import { identify, mayRunServer, splitWords, withoutScript } from "../../cluster/commands.ts";
import { withoutCheck, withoutCheckSettings } from "../../cluster/data-check.ts";
import { withoutHealing } from "../../cluster/healing.ts";
import { entriesAt, flagAt, get, itemsAt, spanOfNode, textAt, type YamlNode } from "../../node.ts";
import { splitAtColons } from "../../project/variables.ts";
import { amountOf, type Cause, currentText, known, type Value } from "../../value.ts";
import type { Network, Port, Resources, Variable, Wait, Workload } from "../../view.ts";
import { withoutAdditions, withoutLogScript, withoutSettingsScript } from "./additions.ts";
import { definitionOf } from "./definition.ts";
import { bytesOf, longestRange } from "./forms.ts";
import { mountsOf } from "./mounts.ts";
import { declared, interpolated, type Project, valueAt } from "./project.ts";
import { readVariableFiles, type VariableFiles } from "./variable-files.ts";

export function readService(name: string, node: YamlNode, project: Project): Workload {
  const value = (...path: readonly string[]) => valueAt(project, node, ...path);
  const image = value("image");
  const whole = withoutCheck(
    withoutHealing(["entrypoint", "command"].flatMap((key) => wordsOf(get(node, key), project))),
  );
  const written = withoutLogScript(withoutSettingsScript(whole));
  const stated = project.given.scripts?.get(name);
  const command = stated ? withoutScript(written) : written;
  const policy = get(node, "deploy", "restart_policy");
  const restart =
    value("restart") ??
    known(policy && textAt(policy, "condition") !== "none" ? "always" : "no", policy?.at);
  // Servers can have `restart: no` too, but `identify` knows them by their command.
  const mayEnd =
    name.startsWith("data-check") ||
    (textAt(node, "restart") === "no" &&
      !get(node, "healthcheck") &&
      !mayRunServer(image, command));
  const isRenamed = textAt(node, "labels", serviceLabel) === name;
  const identity = project.given.external?.includes(name)
    ? { component: name }
    : identify(
        name,
        { image: image ?? builtImage(name, node), command, isTask: mayEnd },
        isRenamed,
      );
  const replicas = value("scale") ?? value("deploy", "replicas");
  const networks = networksOf(node, project);
  const mounts = mountsOf(node, project);
  const field = (subject: string): Cause => ({
    kind: "field",
    subject,
    written: get(node, subject)?.value,
  });
  const hidden = [
    ...["extends", "volumes_from"].map(
      (key) =>
        [
          key,
          `milvusc doesn't follow \`${key}\` in service "${name}"`,
          get(node, key)?.keyAt,
        ] as const,
    ),
    [
      "volumes",
      `the path of a mount in service "${name}" is unknown`,
      mounts.find(({ path }) => path.includes("${"))?.at,
    ] as const,
  ];
  for (const [key, why, at] of hidden)
    if (at) project.unread.push({ why, cause: field(key), at, workload: name, hides: "all" });
  const built = get(node, "build");
  if (built && identity.product === "milvus" && !stated)
    project.unread.push({
      why: `the image of service "${name}" is built from a Dockerfile`,
      cause: field("build"),
      at: spanOfNode(built),
      workload: name,
      hides: "settings",
    });
  const aliases = entriesAt(node, "networks").flatMap(([, one]) => [
    ...itemsAt(one, "aliases"),
    get(one, "ipv4_address"),
  ]);
  const hosts = [get(node, "container_name"), get(node, "hostname"), ...aliases].map((one) =>
    currentText(valueAt(project, one)),
  );
  const envFiles = readVariableFiles(itemsAt(node, "env_file"), project);
  const ports = itemsAt(node, "ports").flatMap((one) => portsOf(one, project));
  // Docker publishes no port of a container that is only on internal networks.
  const isCutOff = networks.length > 0 && networks.every(({ isInternal }) => isInternal);
  const workload = {
    name,
    ...identity,
    at: spanOfNode(node),
    node,
    count: /^\d+$/.test(currentText(replicas)) ? Number(currentText(replicas)) : 1,
    countAt: replicas?.at,
    image,
    command,
    ...withoutCheckSettings({
      variables: withoutAdditions(
        variablesOf(name, node, envFiles, project),
        written !== whole,
        identity.product === "milvus",
      ),
      mounts,
    }),
    ports,
    limits: { ...resourcesOf(node, project, "limits"), gpu: gpusOf(node) },
    requests: resourcesOf(node, project, "reservations"),
    containerName: value("container_name"),
    hosts: [...new Set([name, ...hosts.filter(Boolean)])],
    hostsFile: extraHosts(get(node, "extra_hosts"), project),
    networks,
    hasHealthCheck: hasHealthCheck(get(node, "healthcheck")),
    startSeconds: startSeconds(get(node, "healthcheck")),
    stopSeconds: parseDuration(textAt(node, "stop_grace_period") ?? "") ?? 10,
    restart,
    waitsFor: entriesAt(node, "depends_on").map(([workload, one]) => waitOf(workload, one)),
    // All replicas of a service are recreated at the same time.
    isRolling: false,
    isTask: mayEnd && identity.product === undefined,
  };
  return {
    ...workload,
    ...(isCutOff && { ports: [], unreachablePorts: ports }),
    definition: definitionOf(workload, envFiles, project),
  };
}

/** A service that is built here is Milvus if its name and its variables say so. */
function builtImage(name: string, node: YamlNode): Value | undefined {
  const isNamed = /^(?:milvus|(?:milvus[-_])?standalone)$/.test(name);
  const dials = ["ETCD_USE_EMBED", "ETCD_ENDPOINTS"].some((one) => get(node, "environment", one));
  return get(node, "build") && isNamed && dials ? known("milvus") : undefined;
}

function wordsOf(node: YamlNode | undefined, project: Project): readonly Value[] {
  if (node?.items !== undefined) return node.items.flatMap((item) => valueAt(project, item) ?? []);
  return splitWords(textAt(node) ?? "").map((word) => interpolated(project, word, node?.at));
}

function variablesOf(
  workload: string,
  node: YamlNode,
  envFiles: VariableFiles,
  project: Project,
): ReadonlyMap<string, Variable> {
  for (const { why, cause, at } of envFiles.unread)
    project.unread.push({ why: `the env_file ${why}`, cause, at, workload, hides: "settings" });

  const variables = new Map(envFiles.variables);
  for (const [name, one] of entriesAt(node, "environment")) {
    const at = one.keyAt ?? one.at;
    // A name without a value passes the variable of the shell on.
    variables.set(name, {
      value: valueAt(project, one) ?? interpolated(project, `\${${name}}`, at),
      at,
    });
  }
  const at = spanOfNode(get(node, "command") ?? get(node, "entrypoint") ?? node);
  for (const [name, text] of Object.entries(project.given.scripts?.get(workload) ?? {}))
    variables.set(name, { value: interpolated(project, text, at), at });
  return variables;
}

function portsOf(node: YamlNode, project: Project): readonly Port[] {
  const text = textAt(node);
  if (text?.endsWith("/udp") || textAt(node, "protocol") === "udp") return [];
  const [target, published, address] =
    text === undefined
      ? ["target", "published", "host_ip"].map((key) => valueAt(project, node, key))
      : shortPort(text, node, project);
  const [first = NaN, last = first] = currentText(target).split("-").map(Number);
  const isEmpty = target?.kind === "symbolic" && target.resolved === "";
  const length = Math.min(last - first + 1, longestRange);
  return Array.from({ length }, (_, offset) => ({
    target: first + offset,
    published:
      published && length > 1
        ? known(String(parseInt(currentText(published), 10) + offset), node.at)
        : published,
    address: address?.text === "0.0.0.0" ? undefined : address,
    via: "host",
    ...(isEmpty && { emptyTarget: target }),
    at: published?.at ?? node.at,
  }));
}

/** Container port, host port and address of `[ADDRESS:][HOST:]CONTAINER`. */
function shortPort(
  text: string,
  { at }: YamlNode,
  project: Project,
): readonly (Value | undefined)[] {
  const written = splitAtColons(text);
  // A variable can hold an address together with a port.
  const resolved = splitAtColons(currentText(interpolated(project, text, at)));
  const parts = resolved.length > written.length ? resolved : written;
  return [
    parts.pop()?.replace(/\/tcp$/, ""),
    parts.pop(),
    parts.join(":").replace(/^\[|\]$/g, ""),
  ].map((part) => (part ? interpolated(project, part, at) : undefined));
}

function resourcesOf(node: YamlNode, project: Project, side: "limits" | "reservations"): Resources {
  const section = get(node, "deploy", "resources", side);
  const memory =
    get(section, "memory") ?? get(node, side === "limits" ? "mem_limit" : "mem_reservation");
  const cpus = get(section, "cpus") ?? (side === "limits" ? get(node, "cpus") : undefined);
  return {
    memory: amountOf(valueAt(project, memory), bytesOf),
    cpu: amountOf(valueAt(project, cpus), Number),
  };
}

function gpusOf(node: YamlNode): Value | undefined {
  const runtime = textAt(node, "runtime") === "nvidia" ? get(node, "runtime") : undefined;
  const device =
    itemsAt(node, "deploy", "resources", "reservations", "devices")[0] ??
    get(node, "gpus") ??
    runtime;
  const count = itemsAt(device, "device_ids").length || Number(textAt(device, "count"));
  return device && known(String(count > 0 ? count : 1), device.at);
}

function networksOf(node: YamlNode, project: Project): readonly Network[] {
  const mode = valueAt(project, node, "network_mode");
  if (mode !== undefined)
    return mode.text === "none"
      ? []
      : [{ key: currentText(mode), name: mode, isExternal: true, isInternal: false }];
  const keys = entriesAt(node, "networks").map(([key]) => key);
  return (keys.length === 0 ? ["default"] : keys).map((key) => ({
    key,
    ...declared(project, "networks", key),
    isInternal: flagAt(project.root, "networks", key, "internal") === true,
  }));
}

/** `host-gateway` is left out: it is the same machine as Docker Desktop gives without it. */
function extraHosts(
  node: YamlNode | undefined,
  project: Project,
): NonNullable<Workload["hostsFile"]> {
  return itemsAt(node).flatMap(({ value, at }) => {
    const [host = "", address = ""] = String(value).split(/[:=](.*)/);
    return address === "host-gateway" ? [] : [[host, interpolated(project, address, at)] as const];
  });
}

function hasHealthCheck(check: YamlNode | undefined): boolean {
  return (
    check !== undefined &&
    flagAt(check, "disable") !== true &&
    String(get(check, "test")?.value) !== "NONE"
  );
}

function startSeconds(check: YamlNode | undefined): Value | undefined {
  const seconds = (key: string, standard: string) =>
    parseDuration(textAt(check, key) ?? standard) ?? NaN;
  const total =
    seconds("start_period", "0s") +
    seconds("interval", "30s") * Number(textAt(check, "retries") ?? 3);
  return hasHealthCheck(check) && total > 0 ? known(String(total), check?.keyAt) : undefined;
}

function waitOf(workload: string, node: YamlNode): Wait {
  const condition = textAt(node, "condition") ?? "";
  const until =
    (["healthy", "completed"] as const).find((one) => condition.includes(one)) ?? "started";
  return { workload, until, at: spanOfNode(node) };
}

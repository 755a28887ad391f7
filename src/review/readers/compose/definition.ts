/** Services and their surroundings in one spelling, so that the output of `docker compose config` is no change. */

import { parseDuration } from "../../../compiler/model/quantity.ts";
import { splitWords } from "../../../compiler/read/cluster/commands.ts";
import { type Fields, fieldsOf, isSame, without } from "../../../compiler/read/fields.ts";
import { entriesAt, get, type YamlNode } from "../../../compiler/read/node.ts";
import { currentText } from "../../../compiler/read/value.ts";
import type { Workload } from "../../../compiler/read/view.ts";
import { declared, interpolated, type Project } from "./project.ts";

/** Without the fields that do not make Compose recreate a service (docker/compose pkg/compose/hash.go @5.3.1). */
export function definitionOf(
  { node, mounts, ports, networks }: Pick<Workload, "node" | "mounts" | "ports" | "networks">,
  project: Project,
): Fields {
  const service = fieldsOf(plainOf(node, project));
  const { deploy, volumes } = service;
  const options = new Set(
    JSON.stringify(volumes ?? "").match(/(?<=[:,]|"selinux":")[zZ](?=[,"])/g),
  );
  // The hash has the key of a volume, so another key for the same name replaces the container.
  const keyOf = (name: string): string | undefined =>
    entriesAt(project.root, "volumes")
      .map(([key]) => key)
      .find((key) => currentText(declared(project, "volumes", key).name) === name);
  const keys = mounts.flatMap(
    ({ kind, source }) => (kind === "volume" && keyOf(currentText(source))) || [],
  );

  return pruned({
    ...inLongForm(without(service, "depends_on", "scale", "pull_policy", "profiles")),
    deploy: pruned(without(fieldsOf(deploy), "replicas")),
    // The hash leaves out the number of replicas, but not the section that holds it.
    ...(get(node, "deploy")?.fields && { "deploy section": true }),
    volumes: [
      ...options,
      ...keys,
      ...mounts.map(({ path, kind, source, subPath, isReadOnly }) =>
        [kind, currentText(source), subPath, path, isReadOnly ? "ro" : ""].join(" "),
      ),
    ],
    ports: [
      ...ports.map(({ address, published, target }) =>
        [currentText(address), currentText(published), target].join(":"),
      ),
      ...(JSON.stringify(service.ports ?? "").match(/udp/g) ?? []),
    ],
    networkDefinitions: networks.map(({ key }) => [key, declarationOf(project, "networks", key)]),
  });
}

/** Switches for which `false` is the same as nothing. */
const switches = ["privileged", "read_only", "stdin_open", "tty", "oom_kill_disable"];

/** Compose hashes a service after it has expanded the short forms and dropped the extensions. */
function inLongForm(service: Fields): Fields {
  const extensions = Object.keys(service).filter((key) => key.startsWith("x-"));
  const off = switches.filter((key) => service[key] === "false");
  const usual = isSame(service.networks, { default: null }) ? ["networks"] : [];
  const commands = ["entrypoint", "command"].flatMap((key) => {
    const line = service[key];
    return typeof line === "string" ? [[key, splitWords(line)] as const] : [];
  });
  const check = fieldsOf(service.healthcheck);
  return {
    ...without(service, ...extensions, ...off, ...usual),
    ...Object.fromEntries(commands),
    ...(typeof check.test === "string" && {
      healthcheck: { ...check, test: ["CMD-SHELL", check.test] },
    }),
  };
}

/** The top-level sections. */
export function othersOf(project: Project, services: readonly Workload[]): Fields {
  const { root } = project;
  const used = services.flatMap(({ networks }) => networks.map(({ key }) => key));
  const all = (section: Section, keys = entriesAt(root, section).map(([key]) => key)) =>
    Object.fromEntries(keys.map((key) => [key, declarationOf(project, section, key)]));
  return {
    networks: all("networks", used),
    volumes: all("volumes"),
    configs: all("configs"),
    secrets: all("secrets"),
  };
}

type Section = "networks" | "volumes" | "configs" | "secrets";

function declarationOf(project: Project, section: Section, key: string): Fields {
  const own = fieldsOf(plainOf(get(project.root, section, key), project));
  return { ...own, name: currentText(declared(project, section, key).name) };
}

const sizes = /^(?:memory|mem_limit|mem_reservation|memswap_limit|shm_size)$/;
const durations = /^(?:interval|timeout|start_period|start_interval|stop_grace_period)$/;
/** Their values are the user's own texts. */
const verbatim = /^(?:environment|labels|options)$/;

/** The value with variables filled in, amounts as numbers, and all scalars as text. */
function plainOf(node: YamlNode | undefined, project: Project, key = "", isText = false): unknown {
  if (node === undefined || node.value === null) return null;
  if (node.items) return node.items.map((one) => plainOf(one, project, key, isText));
  if (node.fields) {
    const isOwn = isText || verbatim.test(key);
    const all = entriesAt(node).map(([name, one]) => [name, plainOf(one, project, name, isOwn)]);
    // A network without options is still joined.
    return isOwn || key === "networks" ? Object.fromEntries(all) : pruned(Object.fromEntries(all));
  }
  const text = currentText(interpolated(project, String(node.value), node.at));
  if (isText) return text;
  const amount = amountOf(key, text);
  return Number.isFinite(amount) ? String(amount) : text;
}

function amountOf(key: string, text: string): number | undefined {
  if (sizes.test(key)) return bytesOf(text);
  if (durations.test(key)) return parseDuration(text);
  return key === "cpus" ? Number(text) : undefined;
}

function pruned(fields: Fields): Fields {
  const isEmpty = (value: unknown) =>
    typeof value === "object" && Object.keys(value ?? {}).length === 0;
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => !isEmpty(value)));
}

/** All of Docker's units are powers of 1024. */
export function bytesOf(text: string): number {
  const [, number, unit = "b"] = /^([\d.]+) ?([kmgtp])?i?b?$/.exec(text.toLowerCase()) ?? [];
  return Math.round(Number(number) * 1024 ** "bkmgtp".indexOf(unit));
}

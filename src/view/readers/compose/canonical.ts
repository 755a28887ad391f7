/**
 * The one table of the spellings that Compose takes for the same value (compose-spec/compose-go transform/ and types/).
 * A field without a row is compared as text, so an edit of an unknown option counts as a change.
 */

import { type Fields, fieldsOf, isEmptyValue } from "../../../base/fields.ts";
import { textOfSpan } from "../../../base/text/source.ts";
import { type Entry, entriesAt, listNode, mapNode, type YamlNode } from "../../node.ts";
import { currentText } from "../../value.ts";
import * as forms from "./forms.ts";
import { interpolated, type Project } from "./project.ts";

/** Each form, and its paths. `*` is any key or item, and `a|b` either key. */
type Row = readonly [form: forms.Form, ...paths: string[]];

const hook = "post_start|pre_start|pre_stop.*";
const rollout = "deploy.update_config|rollback_config";
const resources = "deploy.resources.limits|reservations";

const serviceRows: readonly Row[] = [
  [forms.unhashed, "depends_on|profiles|pull_policy|pull_refresh_after|scale", "deploy.replicas"],
  [forms.namesAndValues, "depends_on|networks|models", "build.args|ssh|additional_contexts"],
  [forms.namesAndValues, "environment", `${hook}.environment`, "develop.watch.*.exec.environment"],
  [forms.labels, "labels|annotations|sysctls", "build|deploy.labels", "volumes.*.volume.labels"],
  [forms.labels, "gpus.*.options", `${resources}.devices.*.options`],
  [forms.options, "storage_opt", "logging|provider.options", "networks.*.driver_opts"],
  [forms.oneOrMore, "env_file|label_file|dns|dns_search|tmpfs", "build.no_cache_filter"],
  [forms.oneOrMore, "develop.watch.*.ignore|include"],
  [forms.distinct, "cap_add|cap_drop|dns_opt|dns_search|expose|links|tmpfs", "build.tags"],
  [forms.distinct, "networks.*.aliases|link_local_ips", "volumes|devices|configs|secrets"],
  [forms.nameServers, "dns"],
  [forms.hosts, "extra_hosts", "build.extra_hosts"],
  [forms.words, "command|entrypoint", `${hook}.command`, "develop.watch.*.exec.command"],
  [forms.healthTest, "healthcheck.test"],
  [forms.build, "build"],
  [forms.path, "label_file.*", "build.context", "develop.watch.*.path"],
  [forms.ports, "ports"],
  [forms.mount, "volumes.*"],
  [forms.device, "devices.*"],
  [forms.config, "configs.*", "build.secrets.*"],
  [forms.secret, "secrets.*"],
  [forms.gpus, "gpus", `${resources}.devices`],
  [forms.flag, "attach|init|oom_kill_disable|privileged|read_only|stdin_open|tty|use_api_socket"],
  [
    forms.flag,
    "healthcheck.disable",
    "build.no_cache|privileged|pull",
    `${hook}.privileged|per_replica`,
  ],
  [forms.flag, "volumes.*.read_only", "volumes.*.volume.nocopy", "volumes.*.bind.create_host_path"],
  [forms.flag, "develop.watch.*.initial_sync", "develop.watch.*.exec.privileged"],
  [forms.number, "cpus|cpu_count|cpu_percent|cpu_period|cpu_quota|cpu_rt_period|cpu_rt_runtime"],
  [forms.number, "cpu_shares|mem_swappiness|oom_score_adj|pids_limit", `${resources}.cpus|pids`],
  [
    forms.number,
    "blkio_config.weight",
    "blkio_config.*.*.weight",
    "networks.*.priority|gw_priority",
  ],
  [forms.number, `${rollout}.max_failure_ratio`, "deploy.placement.max_replicas_per_node"],
  [forms.number, "volumes.*.tmpfs.mode", `${resources}.generic_resources.*.*.value`],
  [forms.fileMode, "configs|secrets.*.mode", "build.secrets.*.mode"],
  [forms.bytes, "mem_limit|mem_reservation|memswap_limit|shm_size", `${resources}.memory`],
  [forms.bytes, "build.shm_size", "volumes.*.tmpfs.size", "blkio_config.*.*.rate"],
  [forms.duration, "stop_grace_period", "healthcheck.interval|timeout|start_period|start_interval"],
  [forms.duration, "deploy.restart_policy.delay|window", `${rollout}.delay|monitor`],
  [forms.countsIfEmpty, "ports.*.mode|protocol", "secrets.*.target", "pre_start.*.image"],
  [forms.countsIfEmpty, "gpus.*.device_ids", `${resources}.devices.*.device_ids`],
  [forms.countsIfEmpty, "attach|init|command|entrypoint", "volumes.*.bind.create_host_path"],
  [forms.countsIfEmpty, "blkio_config|credential_spec|deploy|develop|healthcheck|logging"],
  [
    forms.countsIfEmpty,
    rollout,
    resources,
    "deploy.restart_policy",
    "volumes.*.bind|volume|tmpfs|image",
  ],
  [
    forms.countsIfEmpty,
    `${resources}.generic_resources.*.*`,
    `${hook}.command`,
    "develop.watch.*.exec.command",
  ],
];

const declarationRows: readonly Row[] = [
  [forms.labels, "labels"],
  [forms.options, "driver_opts", "ipam.options", "ipam.config.*.aux_addresses"],
  [forms.flag, "external|internal|attachable|enable_ipv4|enable_ipv6"],
  [forms.countsIfEmpty, "enable_ipv4|enable_ipv6"],
];

/** The rows as a tree, which is walked along with the YAML. */
export interface FormTree extends forms.Form {
  readonly below: Map<string, FormTree>;
}

export const serviceForms = buildTree(serviceRows);

/** For an entry of the top-level `volumes`, `networks`, `configs` or `secrets`. */
export const declarationForms = buildTree(declarationRows);

/** The same from the top of a file. */
export const topLevelForms = buildTree(declarationRows, "volumes|networks|configs|secrets.*.");

function buildTree(rows: readonly Row[], prefix = ""): FormTree {
  const root: FormTree = { below: new Map() };
  for (const [form, ...paths] of rows)
    for (const path of paths) addForm(root, (prefix + path).split("."), form);
  return root;
}

function addForm(tree: FormTree, [keys, ...rest]: readonly string[], form: forms.Form): void {
  if (keys === undefined) Object.assign(tree, form);

  for (const key of keys?.split("|") ?? []) {
    const branch = tree.below.get(key) ?? { below: new Map() };
    tree.below.set(key, branch);
    addForm(branch, rest, form);
  }
}

function findBranch(tree: FormTree | undefined, key = "*"): FormTree | undefined {
  return tree?.below.get(key) ?? tree?.below.get("*");
}

/** Returns the node with each list and map in one shape, so that files can be merged. Positions and variables stay. */
export function expandShapes(node: YamlNode, tree: FormTree | undefined): YamlNode {
  if (tree === undefined) return node;

  const expanded = tree.expand?.(node) ?? node;
  const { at, keyAt, items, fields } = expanded;
  if (tree.below.size === 0 || !(items ?? fields)) return expanded;

  if (items) {
    const children = items.map((item) => expandShapes(item, findBranch(tree)));
    return { ...expanded, ...listNode(children, at, keyAt) };
  }
  const entries = entriesAt(expanded).map(
    ([key, child]): Entry => [key, expandShapes(child, findBranch(tree, key))],
  );
  return { ...expanded, ...mapNode(entries, at, keyAt) };
}

/** Returns an expanded map as plain data with its variables filled in, equal for all spellings of it. */
export function canonicalize(node: YamlNode | undefined, tree: FormTree, project: Project): Fields {
  return fieldsOf(node && readValue(node, tree, project));
}

function readValue(node: YamlNode, tree: FormTree | undefined, project: Project): unknown {
  if (node.value === null) return null;

  const value = node.fields
    ? readFields(node, tree, project)
    : (node.items?.map((item) => readValue(item, findBranch(tree), project)) ??
      readScalar(node, project));
  return tree?.normalize ? tree.normalize(value, node, project) : value;
}

function readFields(node: YamlNode, tree: FormTree | undefined, project: Project): Fields {
  const entries = entriesAt(node).flatMap(([key, child]) => {
    const branch = findBranch(tree, key);
    const value = readValue(child, branch, project);

    // Compose fills variables into `- NAME=value`, but not into the key of a map.
    const name = child.keyAt === child.at ? currentText(interpolated(project, key, child.at)) : key;
    if (tree?.hasUserKeys) return [[name, value]];

    const isUnset = branch?.countsIfEmpty ? value === null : !value || isEmptyValue(value);
    return isUnset || key.startsWith("x-") ? [] : [[key, value]];
  });
  return Object.fromEntries(entries);
}

/** Go reads `010` as 8, and keeps the digits of a long number. */
function readScalar({ value, at }: YamlNode, project: Project): string {
  if (typeof value !== "number") return currentText(interpolated(project, String(value), at));

  const written = textOfSpan(at);
  if (/^0[0-7]+$/.test(written)) return String(Number.parseInt(written, 8));
  return /^-?[1-9]\d*$/.test(written) ? written : String(value);
}

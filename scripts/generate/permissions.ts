/** Generates docs/reference/permissions.md from the kubectl commands in the source of `apply` and `doctor`. */
import { readdirSync, readFileSync } from "node:fs";
import { emittedResources } from "../../src/operate/apply/kubernetes/pruning/leftovers.ts";
import { kubernetesCommands } from "../../src/operate/cluster/commands.ts";
import { page, table } from "./pages.ts";

const clusterWideResources = ["namespaces", "nodes", "persistentvolumes", "storageclasses"];

/** The ways in which the source names what it lists. The first group of each is a comma-separated list. */
const listings = [
  /\b(?:list|tryList)\(\s*(?:[\w.]+,\s*)?["`]([\w.,${}]+)["`]/g,
  /Kinds = ["`]([\w.,${}]+)["`]/g,
  /kubectl\(\s*"get",\s*"([a-z,]+)"/g,
  /kubernetesCommands\.get,\s*\[\s*"([a-z]+)"/g,
];
const listingsInOtherNamespaces = [/kubernetesCommands\.getIn,\s*\[\s*"([a-z]+)"/g];

/** Each kubectl subcommand that `apply` runs must be in one of these rows, or among those that need no row. */
const applyPermissions = [
  {
    subcommands: ["apply", "create", "patch", "label", "annotate", "delete"],
    permission: `\`get\`, \`list\`, \`create\`, \`patch\` and \`delete\` on ${listNames(emittedResources)}`,
    use: "Managing the generated objects. Helm and the operator may need other kinds.",
  },
  {
    subcommands: ["create", "replace", "delete"],
    permission: "`get`, `create`, `update`, `patch` and `delete` on `configmaps`",
    use: "[The lock and saved state](../operate/teams.md#saved-state).",
  },
  {
    subcommands: ["create", "replace"],
    permission: "`get`, `create` and `update` on `secrets`",
    use: "Checking your Secrets, and storing generated passwords and the files of revisions.",
  },
  {
    subcommands: ["create", "delete"],
    permission: "`create` and `delete` on `pods`",
    use: "Testing whether pods are admitted and images can be pulled, and replacing stuck pods.",
  },
  {
    subcommands: ["scale"],
    permission: "`patch` on `deployments/scale` and `statefulsets/scale`",
    use: "Changing the number of replicas directly.",
  },
  {
    subcommands: ["logs"],
    permission: "`get` on `pods/log`",
    use: "Explaining why a pod doesn't start.",
  },
  {
    subcommands: ["exec"],
    permission: "`create` on `pods/exec`",
    use:
      "Test searches, users, upgrades, and measuring a PVC before shrinking it. It also lets milvusc stop Milvus in 15 seconds " +
      "instead of waiting for the whole grace period.",
  },
];

/** `get` has its own rows, all users may list the APIs, `kustomize` runs locally, and `rollout` is only advice. */
const subcommandsWithoutRow = ["get", "api-versions", "kustomize", "rollout"];

export function permissionsPage(): string {
  return page([
    "# Kubernetes permissions\n<!-- keywords: permissions, RBAC, rights, forbidden -->",
    "milvusc runs `kubectl` and `helm` with your own credentials, and ignores your kuberc preferences. If kubectl asks " +
      "you to log in, `apply`, `destroy` and `doctor` wait for that.",
    "## status and logs",
    "The built-in `view` role in the cluster's namespace is enough. To hide the values of the pods' Secrets, `logs` " +
      "also needs `get` on `secrets`. Without it, `logs` prints a note, and only hides the values that the log " +
      "labels as passwords.",
    "## apply",
    "The built-in `admin` or `edit` role is enough, except for installing the Helm chart's Pulsar, which creates " +
      "a Role with wider permissions. With only `view`, a dry run misses most drift and can't read Helm releases.",
    "If you write your own role, include these permissions, and [those for `doctor`](#doctor), whose checks " +
      "`apply` runs at the end:",
    table(["Permission", "Used for"], listApplyRows()),
    "## doctor",
    "`milvusc doctor` needs `list` on `pods`. It also uses the following permissions, and if one is missing, the " +
      "report says what couldn't be checked.",
    table(["Where", "Verb", "Resources"], listDoctorRows()),
    "It reads Secrets so that it can mask their values in log lines. **Without access to Secrets, it only masks " +
      "obvious text** such as `password=…`.",
  ]);
}

function listApplyRows(): string[][] {
  const source = readSource("src/operate/apply");
  const known = [...applyPermissions.flatMap((row) => row.subcommands), ...subcommandsWithoutRow];
  for (const [, subcommand = ""] of source.matchAll(/kubectl(?:\(|",)\s*"([a-z][a-z-]*)"/g))
    if (!known.includes(subcommand))
      throw new Error(`add the permission for \`kubectl ${subcommand}\` to applyPermissions`);

  const listed = findResources(source, listings);
  const namespaced = listed.filter((name) => !clusterWideResources.includes(name));
  const clusterWide = listed.filter((name) => clusterWideResources.includes(name));
  return [
    ...applyPermissions.map(({ permission, use }) => [permission, use]),
    [
      `\`get\` and \`list\` on ${listNames(namespaced)}`,
      "Comparing the cluster with the generated files, and following a rollout.",
    ],
    [
      `\`list\` on ${listNames(clusterWide)}, cluster-wide`,
      "Optional. Checking that new pods can be scheduled and get their disks.",
    ],
    [
      "`list` on `namespaces`, and on workloads and `configmaps` in other namespaces",
      "Optional. Finding the operator's version, and other clusters that use the same external data.",
    ],
  ];
}

type Permission = readonly [where: string, verb: string, resource: string];

const ownNamespace = "the cluster's namespace";
const clientNamespaces = "each `clients` namespace";

function listDoctorRows(): string[][] {
  const source = readSource("src/operate/doctor/collect");
  const permissions: Permission[] = [
    ...Object.values(kubernetesCommands).flatMap((words) => permissionsFor(words, source)),
    // `kubectl logs` and `exec` look up the pod first, and Helm stores its releases in Secrets.
    [ownNamespace, "get", "pods"],
    [ownNamespace, "list", "secrets"],
  ];
  // Applications can also run in the cluster's own namespace.
  for (const [where, verb, resource] of [...permissions])
    if (where === clientNamespaces) permissions.push([ownNamespace, verb, resource]);

  const rows = Map.groupBy(permissions, ([where, verb]) => `${where}\n\`${verb}\``);
  return [...rows]
    .map(([cells, row]) => [...cells.split("\n"), listNames(row.map(([, , name]) => name))])
    .sort((one, other) => other.join().localeCompare(one.join(), "en"));
}

function permissionsFor(words: readonly string[], source: string): readonly Permission[] {
  const [subcommand, resource = ""] = words;
  const isElsewhere = words.includes("NAMESPACE");
  const where = isElsewhere ? clientNamespaces : ownNamespace;
  if (subcommand === "config" || subcommand === "version") return [];
  if (subcommand === "logs") return [[where, "get", "pods/log"]];
  if (subcommand === "exec") return [[where, "create", "pods/exec"]];
  if (subcommand !== "get") throw new Error(`add the permission for \`kubectl ${subcommand}\``);

  const verb = words.includes("NAME") || words.includes("NAME…") ? "get" : "list";
  const resources =
    resource === "KIND"
      ? findResources(source, isElsewhere ? listingsInOtherNamespaces : listings)
      : [resource];
  // A Role may allow reading its own Namespace object.
  const isClusterWide = (name: string): boolean =>
    clusterWideResources.includes(name) && name !== "namespaces";
  return resources.map((name) => [isClusterWide(name) ? "cluster-wide" : where, verb, name]);
}

function readSource(folder: string): string {
  return readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((path) => path.endsWith(".ts"))
    .map((path) => readFileSync(`${folder}/${path}`, "utf8"))
    .join("\n");
}

function findResources(source: string, patterns: readonly RegExp[]): readonly string[] {
  return patterns
    .flatMap((pattern) => [...source.matchAll(pattern)])
    .flatMap(([, list = ""]) => list.split(","))
    .filter((name) => /^[a-z]+s(?:\.|$)/.test(name));
}

/** Leaves out API groups, as in `jobs.batch`. */
function listNames(resources: readonly string[]): string {
  const names = new Set(resources.map((resource) => `\`${resource.replace(/\..*/, "")}\``));
  return [...names].sort().join(", ");
}

/**
 * Writes the program for a view. It first resolves an outline with only version, roles and stores. The rest is written
 * where the view differs from that outline, which keeps the program short without repeating the catalog here.
 */

import * as adviser from "../../advice/adviser.ts";
import { compareText } from "../../base/text/lists.ts";
import type { SourceFile, Span } from "../../base/text/source.ts";
import { withoutGroup } from "../../catalog/milvus/groups.ts";
import { roleNames } from "../../catalog/products.ts";
import { findLine, isNewerSeries, stableVersion } from "../../catalog/version.ts";
import { type Resolution, resolve } from "../../compiler/compile.ts";
import type { Deployment } from "../../ir/schema.ts";
import { flagAt, get } from "../../view/node.ts";
import { resolvedOf } from "../../view/value.ts";
import type { Given, View, Workload } from "../../view/view.ts";
import type { Dialect, Draft, Note, Obstacle, Sharing } from "./draft.ts";
import {
  block,
  joinCluster,
  type Maybe,
  present,
  type Statement,
  statement,
  word,
} from "./statement.ts";
import { componentSettings, monitorSettings } from "./statements/components.ts";
import { config, security } from "./statements/config.ts";
import { nestedInGroups } from "./statements/groups.ts";
import { logFiles } from "./statements/log-files.ts";
import { publications } from "./statements/ports.ts";
import { serversOf, storeStatement } from "./statements/stores.ts";

export interface DecompilePlan {
  /** Any text. It is made a valid name of a cluster. */
  readonly name: string;
  readonly given?: Given;
  readonly purpose: "check" | "import";
  readonly importer?: Dialect | undefined;
  readonly sharing?: Sharing | undefined;
  readonly isInGit?: Draft["isInGit"];
}

export interface Decompiled {
  readonly source: SourceFile;
  readonly cluster: Statement;
  /** The place in the YAML that a span of the program comes from. */
  origin(span: Span): Span | undefined;
  readonly omitted: readonly Note[];
  readonly obstacles: readonly Obstacle[];
  readonly tasks: readonly Note[];
}

/** A statement of the outline, with the workloads that it stands for. */
interface Part {
  readonly head: Statement;
  readonly workloads: readonly Workload[];
}

/** The view must have Milvus. If its version is unknown, the program has the default version. */
export function decompile(read: View, plan: DecompilePlan): Decompiled {
  const view = plan.purpose === "import" ? withSortedRoles(read) : read;
  const version = resolvedOf(view.milvus) ?? stableVersion;
  const draft: Draft = {
    view,
    given: plan.given ?? {},
    name: clusterName(plan.name),
    version: findLine(version) === undefined ? stableVersion : version,
    isCheck: plan.purpose === "check",
    isAdoption: plan.purpose === "import" && plan.importer?.kind === "adoption",
    importer: plan.importer,
    sharing: plan.sharing,
    isInGit: plan.isInGit,
    omitted: [],
    obstacles: [],
    tasks: [],
  };
  const roles = roleParts(draft);
  const others = [...storeParts(draft), ...consoleParts(view)];
  const access = [...security(draft), logFiles(draft)];
  const clusterOf = (statements: readonly Maybe[]): Statement =>
    statement(`cluster ${draft.name} ${view.mode}`, roles[0]?.workloads[0]?.at, [
      statement(`milvus ${word(version)}`, view.milvus.at),
      isNewerSeries(version)
        ? statement('allow invalid-version "it runs already"', view.milvus.at)
        : undefined,
      ...statements,
    ]);
  const file = `${view.root.at.source.name}.mvs`;
  const headsOf = (parts: readonly Part[]): Statement[] => parts.map(({ head }) => head);
  const outline = clusterOf([
    ...nestedInGroups(view, headsOf(roles)),
    ...headsOf(others),
    ...access,
  ]);
  const plain = resolveCached(joinCluster(outline, file).source, view).resolved[0]?.deployment;
  const cluster =
    plain === undefined
      ? outline
      : clusterOf([
          ...nestedInGroups(
            view,
            hoistSharedSettings(
              draft,
              roles.map((part) => completed(draft, part, plain)),
            ),
          ),
          ...others.map((part) => completed(draft, part, plain)),
          ...publications(draft, plain),
          ...access,
          config(draft, plain),

          ...(plan.importer?.statements(draft, plain) ?? []),
        ]);
  const { source, around } = joinCluster(cluster, file);
  const { omitted, obstacles, tasks } = draft;
  const origin = (span: Span) => around(span).find(({ at }) => at !== undefined)?.at;
  return { source, cluster, origin, omitted, obstacles, tasks };
}

/** The first service of a role stands for all. Its ports and variables choose it, not its name or its place. */
function withSortedRoles(view: View): View {
  const keyOf = ({ product, ports, variables }: Workload): string =>
    product === "milvus"
      ? JSON.stringify([
          ports.map(({ published }) => published?.text).sort(),
          [...variables].map(([name, { value }]) => `${name}=${value.text}`).sort(),
        ])
      : "";
  const workloads = [...Map.groupBy(view.workloads, ({ component }) => component).values()].flatMap(
    (all) => all.sort((one, other) => compareText(keyOf(one), keyOf(other))),
  );
  return { ...view, workloads };
}

/** Findings about the result call each component as the view does, unless several workloads stand for it. */
export function resolveProgram(
  source: SourceFile,
  view: View,
  knownCodes: readonly string[] = [],
): Resolution {
  return withNames(resolveAlone(source, knownCodes), view);
}

/** The latest resolutions by their text, the least recently used first. */
const resolutions = new Map<string, Resolution>();
const mostResolutions = 32;

/**
 * Returns what `resolveProgram` does, but its spans may belong to an earlier source with the same text. Trying other
 * chart versions and trying fixes write the same text for a YAML file again and again, and so do similar deployments.
 */
export function resolveCached(source: SourceFile, view: View): Resolution {
  const resolution = resolutions.get(source.text) ?? resolveAlone(source, []);
  resolutions.delete(source.text);
  resolutions.set(source.text, resolution);
  if (resolutions.size > mostResolutions)
    resolutions.delete(resolutions.keys().next().value as string);
  return withNames(resolution, view);
}

function resolveAlone(source: SourceFile, knownCodes: readonly string[]): Resolution {
  const load = () => ({ problem: "missing", text: "" }) as const;
  return resolve([source], {
    adviser,
    load,
    knownCodes: [...knownCodes, "invalid-version", "unclaimed-attu"],
  });
}

function withNames({ resolved, diagnostics }: Resolution, { workloads }: View): Resolution {
  const names = new Map<string, string>();
  for (const [component, [only, second]] of Map.groupBy(workloads, (one) => one.component))
    if (only && !second) names.set(component, only.name);
  return { resolved: resolved.map((one) => ({ ...one, names })), diagnostics };
}

function clusterName(text: string): string {
  const words = text.toLowerCase().replace(/[^a-z0-9]+/g, "-");
  const name = words
    .replace(/^[^a-z]+/, "")
    .slice(0, 40)
    .replace(/-$/, "");
  return /^(?:|cluster|import|standalone|distributed|extends)$/.test(name) ? "milvus" : name;
}

function roleParts({ view, isAdoption }: Draft): Part[] {
  const all = view.workloads.filter(
    ({ component, count, product }) =>
      product === "milvus" && roleNames.includes(withoutGroup(component)) && count !== 0,
  );
  return [...Map.groupBy(all, ({ component }) => component)].map(([role, workloads]) => {
    const count = workloads.reduce((sum, one) => sum + one.count, 0);
    const at = workloads[0]?.countAt ?? workloads[0]?.at;
    const hpa = get(workloads[0]?.node, "hpa");
    const isScaled = isAdoption && (view.chart ? flagAt(hpa, "enabled") : hpa !== undefined);
    return { head: statement(count > 1 && !isScaled ? `${role} x${count}` : role, at), workloads };
  });
}

function storeParts(draft: Draft): Part[] {
  return draft.view.stores.map((store) => ({
    head: storeStatement(draft, store),
    workloads: serversOf(draft.view, store),
  }));
}

function consoleParts({ workloads }: View): Part[] {
  const attu = workloads.find(({ product }) => product === "attu");
  // Only the Prometheus that milvusc wrote belongs to a cluster. Any other is a neighbour.
  const monitor = workloads.find(({ product }) => product === "prometheus");
  return [
    ...(attu ? [{ head: statement("attu", attu.at), workloads: [attu] }] : []),
    ...(monitor ? [{ head: statement("monitor", monitor.at), workloads: [] }] : []),
  ];
}

function completed(draft: Draft, { head, workloads }: Part, { components }: Deployment): Statement {
  if (head.keyword === "monitor") return { ...head, settings: monitorSettings(draft, components) };
  // Pulsar's processes share one block, in which `disk` is that of the bookies.
  const workload = workloads.find(({ component }) => component.endsWith("bookie")) ?? workloads[0];
  const plain =
    components.find(({ name }) => name === workload?.component) ??
    components.find(({ group }) => group === workload?.product);
  if (workload === undefined || plain === undefined) return head;
  const settings = [...componentSettings(draft, workload, plain), ...head.settings];
  return { ...head, settings };
}

/** Moves what all roles have in common to `roles`, and leaves out a standalone without settings. */
function hoistSharedSettings(
  { isCheck }: Draft,
  roles: readonly Statement[],
): readonly Statement[] {
  const [first, second] = roles;
  if (isCheck || first === undefined) return roles;
  if (second === undefined) return first.words === "standalone" && !first.settings[0] ? [] : roles;
  const statementKey = ({ words, settings }: Statement): string =>
    `${words}{${settings.map(statementKey)}}`;
  const isShared = (setting: Statement): boolean =>
    !["gpu", "disk"].includes(setting.keyword) &&
    roles.every(({ settings }) => settings.map(statementKey).includes(statementKey(setting)));
  return present([
    block("roles", first.settings.filter(isShared)),
    ...roles.map((role) => ({ ...role, settings: role.settings.filter((one) => !isShared(one)) })),
  ]);
}

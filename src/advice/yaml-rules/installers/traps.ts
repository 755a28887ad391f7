/** Rules about Helm values and the operator's resource are tables of traps. This file runs such a table. */

import { dataWarnings } from "../../../base/diagnostics/data-warnings.ts";
import { once } from "../../../base/text/once.ts";
import type { Span } from "../../../base/text/source.ts";
import { isDataField } from "../../../catalog/charts/data-fields.ts";
import { normalizeKey } from "../../../catalog/configuration.ts";
import { message } from "../../../compiler/passes/rule.ts";
import type { Section } from "../../../view/kubernetes/section.ts";
import { entriesAt, itemsAt, textAt, type YamlNode } from "../../../view/node.ts";
import { currentText } from "../../../view/value.ts";
import { settingOf, type View } from "../../../view/view.ts";
import type { LintContext, ViewContext } from "../rule.ts";

/**
 * `chart` is all values, and `operator` the resource's `spec`. `pods` are the settings of Milvus' pods, shared or of a
 * deployed role. A product stands for the values of that subchart if it is deployed, by either installer.
 */
type Scope = "chart" | "operator" | "pods" | "etcd" | "minio" | "pulsar" | "kafka" | "woodpecker";

export interface Trap {
  readonly in: readonly Scope[];
  /** Matches the dotted path of a written value within the scope. An item of a list is `*`. */
  readonly at: RegExp;
  readonly when: (found: Found) => unknown;
  /** What follows the key in the message. */
  readonly says: Text;
  readonly help: Text;
  readonly why?: string;
  /** The cluster starts all the same. */
  readonly isHarmless?: true;
  readonly isSolvedByOpenShift?: true;
  /** Whether to follow the help can change where a running cluster keeps its data. */
  readonly movesData?: true | ((found: Found) => boolean);
}

type Text = string | ((found: Found) => string);

export interface Found extends LintContext {
  readonly path: readonly string[];
  readonly node: YamlNode;
  /** Empty for a map or list. */
  readonly text: string;
  /** The scope, the map that has the value, and the value itself, each with its defaults. */
  readonly scope: Section;
  readonly above: Section;
  readonly own: Section;
}

export const stores: readonly Scope[] = ["etcd", "minio", "pulsar", "kafka", "woodpecker"];

export const messages = { found: message`"${"key"}" ${"problem"}` };

export function reportTraps(traps: readonly Trap[], context: ViewContext<typeof messages>): void {
  for (const trap of traps) {
    const hits = scopesOf(context.view)
      .filter(({ name }) => trap.in.includes(name as Scope))
      .flatMap(({ prefix, scope, written }) =>
        written.flatMap(({ path, dotted, node }) => {
          if (!trap.at.test(dotted)) return [];
          const [above, own] = [scope.part(...path.slice(0, -1)), scope.part(...path)];
          const found = { ...context, path, node, text: textAt(node) ?? "", scope, above, own };
          if (!trap.when(found)) return [];
          const worded = (text: Text) => (typeof text === "string" ? text : text(found));
          const key = prefix + dotted.replaceAll(".*", "");
          const movesData = trap.movesData === true || trap.movesData?.(found);
          return {
            key,
            at: node.keyAt ?? node.at,
            problem: worded(trap.says),
            help: worded(trap.help),
            dataWarning: movesData ? dataWarnings.takesEffect : undefined,
          };
        }),
      );
    // The same mistake in several roles is one finding.
    for (const [first, ...more] of Map.groupBy(hits, ({ problem }) => problem).values()) {
      if (first === undefined) continue;
      const { at, help, dataWarning, ...params } = first;
      const see = more.slice(0, 5).map((one) => ({ span: one.at, message: "and here" }));
      context.report("found", {
        at,
        params,
        see,
        help,
        dataWarning,
        why: trap.why,
        isSolvedByOpenShift: trap.isSolvedByOpenShift,
        harm: trap.isHarmless && "none",
      });
    }
  }
}

interface Written {
  readonly path: readonly string[];
  readonly dotted: string;
  readonly node: YamlNode;
}

interface Scoped {
  readonly name: string;
  readonly prefix: string;
  readonly scope: Section;
  readonly written: readonly Written[];
}

const scopesOf = once(({ values, chart, workloads, ignored }: View): readonly Scoped[] => {
  if (values === undefined) return [];
  const unread = new Set<Span | undefined>(ignored.map(({ at }) => at));
  const scoped = (name: string, prefix: string, scope: Section): Scoped => ({
    name,
    prefix,
    scope,
    written: writtenIn(scope.node, [], unread),
  });
  const [shared, start] = chart ? [values, ""] : [values.part("components"), "components."];
  return [
    scoped(chart ? "chart" : "operator", "", values),
    scoped("pods", start, shared),
    ...workloads.map(({ name, product = "", values: own }) =>
      own
        ? scoped(product, chart ? `${name}.` : `${name}.inCluster.values.`, own)
        : scoped("pods", `${start}${name}.`, shared.part(name)),
    ),
  ];
});

/** Without the keys that `unknown-chart-key` reports. */
function writtenIn(
  node: YamlNode | undefined,
  above: readonly string[],
  unread: ReadonlySet<Span | undefined>,
): readonly Written[] {
  const children = [...entriesAt(node), ...itemsAt(node).map((item) => ["*", item] as const)];
  return children.flatMap(([key, one]) => {
    const path = [...above, key];
    return one.value === null || unread.has(one.keyAt)
      ? []
      : [{ path, dotted: path.join("."), node: one }, ...writtenIn(one, path, unread)];
  });
}

/** The value of a configuration key as Milvus gets it, or empty. */
export function setting({ view }: LintContext, key: string): string {
  return currentText(settingOf(view, key));
}

/** Whether the key surely has the value that the installer derives, and none from user.yaml or a variable. */
export function isDerived({ view, hasSettings }: LintContext, key: string): boolean {
  return hasSettings && (view.settings.get(normalizeKey(key))?.from ?? "installer") === "installer";
}

/** For a trap that many keys can have. */
export function isAboutData({ path }: Found): boolean {
  return isDataField(path.join("."));
}

export function isOn({ above, path }: Found): boolean {
  return above.isOn(path.at(-1) ?? "");
}

/** Whether the value differs from the installer's default. */
export function isChanged({ own, text }: Found): boolean {
  return text !== "" && text !== String(own.defaults());
}

export function numberAt(section: Section, ...path: readonly string[]): number {
  return Number(section.value(...path)?.text);
}

/** Output of `milvusc explain` for the values of a cluster, with their origins. */
import { own } from "../../../grammar/entry.ts";
import { statements } from "../../../grammar/vocabulary.ts";
import { excerpt, gutterOf } from "../../base/diagnostics/render/excerpt.ts";
import type { PrettyStyle } from "../../base/diagnostics/render/style.ts";
import { inMasked } from "../../base/diagnostics/secrets/hide.ts";
import { uniqueBy } from "../../base/text/lists.ts";
import { type Span, textOfSpan } from "../../base/text/source.ts";
import { lineOf } from "../../catalog/version.ts";
import {
  allValues,
  componentValues,
  type NamedValue,
  shownValue,
  valuesAt,
} from "../../editor/values.ts";
import type { IrPath, Resolved } from "../../ir/origins.ts";
import type { Deployment } from "../../ir/schema.ts";
import { phaseOf } from "../../review/program-codes.ts";
import { unknownName } from "../arguments.ts";
import { type Call, exitCodes, UsageError } from "../command.ts";
import { clustersOf, selectClusters, styleOf } from "../compiler.ts";
import { calculationText } from "./calculation.ts";

export async function explainPath(call: Call, file: string, path: string): Promise<number> {
  const { host } = call;
  // Report only syntax and binding errors. Values can be explained even if they violate a rule.
  const { resolved, exit } = await clustersOf(call, [file], (code) => phaseOf(code) < 2);
  if (resolved.length > 0 || exit === exitCodes.success)
    host.writeOutput(explainValue(resolved, path, styleOf(host, host.output)), "report");
  return exit;
}

const depthLimit = 4;

function explainValue(resolved: readonly Resolved[], path: string, style: PrettyStyle): string {
  const [cluster = "", ...rest] = path.split(".");
  const [found] = selectClusters(resolved, cluster);
  const all = [...valuesAt(found.deployment, rest), ...writtenValues(found, rest.join("."))];
  const values = uniqueBy(all, ({ name }) => name).map((value) => shownValue(value, found));
  if (values.length === 0) throw unknownPath(found.deployment, rest);
  const [only] = values;
  const text =
    values.length === 1 && only !== undefined
      ? `${cluster}.${only.name} = ${only.text}\n${originText(found, only, style)}`
      : listText(found, cluster, values);
  return text + calculationText(found, rest, style);
}

/** The blocks whose settings have their own names in the origins. */
const statementsBySection: Readonly<Record<string, string>> = {
  logFiles: "log-files",
  targets: "target",
};

/** Settings that the IR does not keep as they are written, such as `log-files.keep` or `target.compose.out`. */
function writtenValues({ origins }: Resolved, wanted: string): readonly NamedValue[] {
  return [...origins.entries()].flatMap(([key, origin]) => {
    const [section = "", ...rest] = key.split("/");
    const statement = own(statementsBySection, section);
    if (statement === undefined || origin.kind !== "written") return [];
    const [word, ...values] = textOfSpan(inMasked(origin.span)).split(/\s+/);
    if (word === statement) return [];
    const name = [statement, ...rest].join(".").replaceAll(":", ".").replace(/\.+$/, "");
    const path = [section, ...rest] as unknown as IrPath;
    // In `data etcd "./etcd"`, the first value is part of the name.
    const text = values
      .slice(values.length > 1 && name.endsWith(`.${values[0]}`) ? 1 : 0)
      .join(" ");
    return `${name}.`.startsWith(`${wanted}.`) ? { name, path, text } : [];
  });
}

function unknownPath(deployment: Deployment, [first = "", ...rest]: readonly string[]): UsageError {
  if (first === "config") {
    const line = lineOf(deployment.milvusVersion).name;
    return new UsageError(
      rest.length === 0
        ? "this cluster sets no configuration keys"
        : `Milvus ${line} has no configuration key "${rest.join(".")}"`,
    );
  }
  const { components } = deployment;
  const owner = components.find(({ name, group }) => name === first || group === first);
  if (owner === undefined) {
    const heads = allValues(deployment).map(({ name }) => name.split(".")[0] as string);
    const below = valuesAt(deployment, [first]).map(({ name }) => name);
    if (below.length > 0 || own(statements, first) !== undefined)
      return new UsageError(
        `there is no value at ${[deployment.name, first, ...rest].join(".")}`,
        (below.length > 0 ? `Available values: ${below.join(", ")}.\n` : "") +
          `\`milvusc explain ${first}\` shows the settings and their defaults.`,
      );
    return unknownName("component or setting", first, [...new Set(heads), "config"]);
  }
  const settings = componentValues(owner, deployment);
  const known = settings.map(({ name }) => name.slice(owner.name.length + 1));
  return unknownName(`setting of ${owner.name}`, rest.join("."), known);
}

function originText(resolved: Resolved, value: NamedValue, style: PrettyStyle): string {
  const lines = value.isDerived
    ? ["derived from:", ...excerptLines(resolved.origins.placeOf(value.path), style)]
    : describe(resolved, value.path, style, 0, value.source);
  return `${lines.map((line) => (line === "" ? "" : `  ${line}`)).join("\n")}\n`;
}

function describe(
  resolved: Resolved,
  path: IrPath,
  style: PrettyStyle,
  depth: number,
  source?: string,
): string[] {
  const origin = resolved.origins.get(path);
  const near = ["because of:", ...excerptLines(resolved.origins.placeOf(path), style)];
  if (origin === undefined)
    return source === undefined
      ? ["not set: the built-in value applies", ...near]
      : [`not set: ${source}`];
  switch (origin.kind) {
    case "written":
      return ["set here:", ...excerptLines(origin.span, style)];
    case "default":
      return [`default: ${origin.source}`, ...near];
    case "derived": {
      const reasons = depth >= depthLimit ? [] : origin.from;
      return [
        `derived: ${origin.because}`,
        ...reasons.flatMap((from) => [
          `from ${from.join("/")}:`,
          ...describe(resolved, from, style, depth + 1).map((line) => `  ${line}`),
        ]),
      ];
    }
  }
}

function excerptLines(span: Span, style: PrettyStyle): string[] {
  return excerpt(
    [{ span: inMasked(span), message: "", primary: true }],
    "note",
    style,
    gutterOf([span]),
  );
}

/** Lists one value per line, marked as written, default or derived. */
function listText(resolved: Resolved, cluster: string, values: readonly NamedValue[]): string {
  const names = values.map(({ name }) => `${cluster}.${name}`);
  const width = Math.max(...names.map((name) => name.length));
  return values
    .map(({ path, text, isDerived }, index) => {
      const origin = isDerived ? "derived" : resolved.origins.get(path)?.kind;
      const kind = origin === undefined ? "" : `  (${origin})`;
      return `${(names[index] as string).padEnd(width)} = ${text}${kind}\n`;
    })
    .join("");
}

/** Reads the JSON that `build --emit ir` of any release wrote, so that the rules can check it. */
import * as z from "zod/mini";
import { createReport } from "../../base/diagnostics/define.ts";
import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import { type SourceFile, type Span, spanOf } from "../../base/text/source.ts";
import { irCodes } from "../../ir/ir-files.ts";
import {
  allowancePath,
  type IrPath,
  Origins,
  publicationPath,
  type Resolved,
} from "../../ir/origins.ts";
import { Deployment } from "../../ir/schema.ts";
import { entriesAt, get, itemsAt, spanOfNode, type YamlNode } from "../../view/node.ts";
import { parseYaml, YamlProblem } from "../../view/yaml.ts";
import { inconsistencies, type JsonPath, type Problem } from "./consistency.ts";
import { deriveFields, formerFields, isFormat1, renameFields } from "./migrations/format-1.ts";

const IrFile = z.strictObject({ irVersion: z.literal(1), deployments: z.array(z.unknown()) });

export function readIr(source: SourceFile): {
  readonly resolved: readonly Resolved[];
  readonly diagnostics: readonly Diagnostic[];
} {
  const diagnostics: Diagnostic[] = [];
  const report = createReport(irCodes, (diagnostic) => diagnostics.push(diagnostic));
  // JSON is YAML, and that loader knows the position of each value.
  const file = parseYaml(source, "1.2");
  if (file instanceof YamlProblem) {
    report("invalid-ir", "json", { at: file.at, params: { problem: file.message } });
    return { resolved: [], diagnostics };
  }
  const root = file.documents[0] as YamlNode;
  const refuse = (problems: readonly Problem[], ...parent: JsonPath): [] => {
    for (const { path, problem } of problems) {
      const full = [...parent, ...path];
      const params = { path: full.join("/") || "the IR", problem };
      report("invalid-ir", "value", { at: spanAt(root, full), params });
    }
    return [];
  };
  const whole = IrFile.safeParse(root.value, { reportInput: true });
  if (!whole.success) return { resolved: refuse(whole.error.issues.map(problemOf)), diagnostics };
  const resolved = whole.data.deployments.flatMap((written, index): Resolved[] => {
    const at = ["deployments", index];
    const isOld = isFormat1(written);
    const parsed = Deployment.safeParse(isOld ? renameFields(written) : written, {
      reportInput: true,
    });
    if (!parsed.success) return refuse(parsed.error.issues.map(problemOf), ...at);
    const problems = inconsistencies(parsed.data);
    if (problems.length > 0) return refuse(problems, ...at);
    const deployment = isOld ? deriveFields(parsed.data) : parsed.data;
    const origins = originsOf(deployment, (path) => spanAt(root, [...at, ...path]));
    const own = entriesAt(itemsAt(root, "deployments")[index], "ownValues").map(
      ([target, node]) =>
        [target, { root: get(node, "values") ?? node, config: new Map() }] as const,
    );
    return [{ deployment, origins, ownPlaces: new Map(own) }];
  });
  return { resolved, diagnostics };
}

/**
 * An IR does not say which values are defaults. Variables, sizes and health checks are taken as defaults, because
 * rules for what users write would otherwise report the compiler's own wiring.
 */
function originsOf(deployment: Deployment, find: (path: JsonPath) => Span): Origins {
  const origins = new Origins();
  const record = (path: IrPath, ...json: JsonPath): void => origins.written(path, find(json));
  record([], "name");
  for (const name of ["mode", "milvusVersion", "environment", "authorization", "tls"] as const)
    record([name], name);
  for (const list of ["components", "externals", "secrets"] as const)
    for (const [index, { name }] of deployment[list].entries())
      record([list, name] as IrPath, list, index, "name");
  for (const { name } of deployment.networks)
    origins.set(["networks", name], { kind: "default", source: "the IR file" });
  for (const [index, { kind }] of deployment.dependencies.entries())
    record(["dependencies", kind], "dependencies", index, "product");
  for (const [index, one] of deployment.publications.entries())
    record(publicationPath(one), "publications", index, "port");
  for (const [index, one] of deployment.allowances.entries())
    record(allowancePath(one), "allowances", index, "code");
  for (const [index, { key }] of deployment.configuration.settings.entries())
    record(["configuration", key], "configuration", "settings", index, "key");
  for (const name of Object.keys(deployment.targets)) record(["targets", name], "targets", name);
  return origins;
}

/** The place of a value, or of its nearest parent if it is missing. */
function spanAt(node: YamlNode, [first, ...rest]: JsonPath): Span {
  const name = String(first);
  const inner =
    node.items?.[Number(name)] ??
    node.fields?.get(name) ??
    node.fields?.get(formerFields.get(name) ?? name);
  if (first !== undefined && inner !== undefined) return spanAt(inner, rest);
  const { source, start } = node.at;
  return node.fields && !node.keyAt ? spanOf(source, start, start + 1) : spanOfNode(node);
}

function problemOf(issue: z.core.$ZodIssue): Problem {
  const { path } = issue;
  if (issue.input === undefined) return { path, problem: "is missing" };
  switch (issue.code) {
    case "unrecognized_keys":
      return { path: [...path, issue.keys[0] as string], problem: "unknown field" };
    case "invalid_type":
      return { path, problem: `expected ${issue.expected}` };
    case "invalid_value":
      return {
        path,
        problem: `expected ${issue.values.map((one) => JSON.stringify(one)).join(" or ")}`,
      };
    case "too_small":
    case "too_big":
      return { path, problem: issue.origin === "number" ? "is out of range" : "must not be empty" };
    default:
      return { path, problem: "doesn't match ir.schema.json" };
  }
}

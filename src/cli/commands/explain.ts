/** `milvusc explain`: describes statements, diagnostic codes and the origins of values, and prints the manual. */
import { lineOf } from "../../catalog/version.ts";
import { excerpt, gutterOf } from "../../diagnostics/render/excerpt.ts";
import type { PrettyStyle } from "../../diagnostics/render/style.ts";
import type { IrPath, Resolved } from "../../model/origins.ts";
import type { Deployment } from "../../model/schema.ts";
import { phaseOf } from "../../program-codes.ts";
import { allValues, componentValues, type NamedValue, valuesAt } from "../../service/values.ts";
import type { Span } from "../../text/source.ts";
import { unknownName } from "../arguments.ts";
import { type Call, type Command, exitCodes, rootOption, UsageError } from "../command.ts";
import { clustersOf, selectClusters, styleOf } from "../compiler.ts";
import { pageText } from "../explain-page.ts";
import { topicList, topicNames, topicText } from "../explain-topic.ts";

export const explain: Command = {
  name: "explain",
  summary: "explain a statement, a code or a value, or print a page of the manual",
  usage: [
    "",
    "STATEMENT [SETTING…]",
    "CODE",
    "PAGE",
    "FILE CLUSTER.COMPONENT.SETTING",
    "FILE CLUSTER.config.KEY",
    "FILE CLUSTER.SETTING",
  ],
  about: [
    "Without arguments, lists all statements, diagnostic codes and pages of the manual. For a " +
      "name of both a statement and a page, such as data-check, prints both.",
    "With a file and a path, shows the value and whether it is written in the file, a default " +
      "or derived from other values.",
    "Settings of a component: replicas (or members), cpu, memory, disk, gpu, image, " +
      "spread, alias, variables, healthcheck, logging, stop-timeout, ports, restart. Of a cluster: mode, " +
      "milvus, environment, storage, expose, network, authorization, tls, registry, host, " +
      "workload, config. A shorter path lists all values below it.",
  ],
  operands: { least: 0, most: 4, choices: "topics", what: "NAME" },
  options: [rootOption],
  examples: {
    "show the form, settings and default of a statement": "milvusc explain storage",
    "show what can be set for Docker Compose": "milvusc explain target compose",
    "explain one code, with examples": "milvusc explain duplicate-host-port",
    "read a page of the manual": "milvusc explain backups | less",
    "show why a query node has this much memory":
      "milvusc explain cluster.mvs prod.querynode.memory",
    "list all values of a component": "milvusc explain cluster.mvs prod.querynode",
  },
  run: explainOperands,
};

async function explainOperands(call: Call): Promise<number> {
  const { host, operands } = call;
  const [first, path] = operands;
  const texts = [
    first === undefined ? topicList() : topicText(operands),
    first !== undefined && path === undefined ? pageText(first) : undefined,
  ].filter((text) => text !== undefined);
  if (texts.length > 0) {
    host.writeOutput(texts.join("\n"));
    return exitCodes.success;
  }
  if (path !== undefined) return await explainPath(call, first as string, path);
  if (host.kindFollowingLinks(first as string) === "file" || first === "-")
    throw new UsageError(
      "missing path of a value",
      `Use \`milvusc explain ${first} CLUSTER.COMPONENT.SETTING\`.`,
    );
  throw unknownName(
    "name",
    first as string,
    topicNames(),
    "Run `milvusc explain` for a list of names.",
  );
}

async function explainPath(call: Call, file: string, path: string): Promise<number> {
  const { host } = call;
  // Report only syntax and binding errors. Values can be explained even if they violate a rule.
  const { resolved, exit } = await clustersOf(call, file, (code) => phaseOf(code) < 2);
  if (resolved.length > 0 || exit === exitCodes.success)
    host.writeOutput(explainValue(resolved, path, styleOf(host, host.output)));
  return exit;
}

const depthLimit = 4;

function explainValue(resolved: readonly Resolved[], path: string, style: PrettyStyle): string {
  const [cluster = "", ...rest] = path.split(".");
  const [found] = selectClusters(resolved, cluster);
  const values = valuesAt(found.deployment, rest);
  if (values.length === 0) throw unknownPath(found.deployment, rest);
  const [only] = values;
  if (values.length === 1 && only !== undefined)
    return `${cluster}.${only.name} = ${only.text}\n${originText(found, only, style)}`;
  return listText(found, cluster, values);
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
    return unknownName("component or setting", first, [...new Set(heads), "config"]);
  }
  const settings = componentValues(owner, deployment);
  const known = settings.map(({ name }) => name.slice(owner.name.length + 1));
  return unknownName(`setting of ${owner.name}`, rest.join("."), known);
}

function originText(resolved: Resolved, value: NamedValue, style: PrettyStyle): string {
  const lines = describe(resolved, value.path, style, 0, value.source);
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
  const near = ["because of:", ...lines(resolved.origins.placeOf(path), style)];
  if (origin === undefined)
    return source === undefined ? ["not set: built-in value", ...near] : [`not set: ${source}`];
  switch (origin.kind) {
    case "written":
      return ["written here:", ...lines(origin.span, style)];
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

function lines(span: Span, style: PrettyStyle): string[] {
  return excerpt([{ span, message: "", primary: true }], "note", style, gutterOf([span]));
}

/** Lists one value per line, marked as written, default or derived. */
function listText(resolved: Resolved, cluster: string, values: readonly NamedValue[]): string {
  const names = values.map(({ name }) => `${cluster}.${name}`);
  const width = Math.max(...names.map((name) => name.length));
  return values
    .map(({ path, text }, index) => {
      const origin = resolved.origins.get(path);
      const kind = origin === undefined ? "" : `  (${origin.kind})`;
      return `${(names[index] as string).padEnd(width)} = ${text}${kind}\n`;
    })
    .join("");
}

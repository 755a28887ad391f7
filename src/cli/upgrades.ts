/** Reads the program and the wanted version for `milvusc upgrade`, and prints the plan or why there is none. */
import { targetEntries } from "../../targets/index.ts";
import type { Load } from "../bind/load.ts";
import { lines } from "../catalog/lines.ts";
import { compareVersions, lineName, lineNamed, readVersion } from "../catalog/version.ts";
import { buildCommand } from "../changes/shell.ts";
import { knownCodes } from "../codes.ts";
import { check, resolve } from "../compile.ts";
import { type Diagnostic, isError } from "../diagnostics/diagnostic.ts";
import type { Target } from "../emit/target.ts";
import { readYamlKeys } from "../emit/yaml-keys.ts";
import { loadTargets } from "../index.ts";
import type { Resolved } from "../model/origins.ts";
import { rules } from "../rules/index.ts";
import { type SourceFile, textOf } from "../text/source.ts";
import { type Plan, planUpgrade, type Refusal } from "../upgrade/plan.ts";
import { renderJson, renderMarkdown, renderPretty } from "../upgrade/render.ts";
import type { Compile } from "../upgrade/rewrite.ts";
import { type Call, exitCodes, UsageError } from "./command.ts";
import { chosen, namedTargets } from "./compiler.ts";
import { unifiedDifference } from "./difference.ts";
import { report, styleOf } from "./report.ts";
import { Sources, standardInput } from "./sources.ts";

export async function printUpgrade(call: Call): Promise<number> {
  const { host, operands } = call;
  const to = wantedVersion(call.value("to"));
  if (operands.includes(standardInput)) throw new UsageError("cannot plan for standard input");
  const opened = new Sources(host, call.value("root"));
  const sources = opened.open(operands);
  const load: Load = (file, from) => {
    const found = opened.load(file, from);
    if (!("problem" in found) && !sources.includes(found)) sources.push(found);
    return found;
  };
  const targets = await loadTargets(targetEntries);
  const first = compilerFor(load, targets, undefined)(sources);
  if (await reportErrors(call, [...opened.diagnostics, ...first.diagnostics]))
    return exitCodes.errors;
  const selected = selectCluster(call, first.resolved);
  const { name } = selected.deployment;
  const target = selectTarget(call, targets, selected);
  const compile = compilerFor(load, targets, target);
  const { resolved, diagnostics } = compile(sources);
  if (await reportErrors(call, diagnostics)) return exitCodes.errors;
  const build = buildCommand(operands, {
    root: call.values("root"),
    cluster: resolved.length > 1 ? [name] : [],
    target: [target.name],
    out: ["."],
  });
  const [cluster] = chosen(resolved, name) as [Resolved];
  const plan =
    lineNamed(lineName(to)) === undefined
      ? unknownLine(to)
      : planUpgrade({ sources, cluster, to, target, compile }, { build, difference });
  return "reason" in plan ? await refuse(call, plan) : print(call, plan);
}

/** Checks the first source as `check --target` does. The other sources replace the files that it imports. */
function compilerFor(load: Load, targets: readonly Target[], named: Target | undefined): Compile {
  return (sources: readonly SourceFile[]) => {
    const replaced: Load = (file, from) => {
      const found = load(file, from);
      return "problem" in found
        ? found
        : (sources.find(({ name }) => name === found.name) ?? found);
    };
    const plan = { load: replaced, knownCodes: knownCodes(), readKeys: readYamlKeys };
    return check(resolve(sources.slice(0, 1), plan), {
      rules,
      targets: ({ targets: blocks }) =>
        targets.filter((target) => target === named || Object.hasOwn(blocks, target.name)),
    });
  };
}

function difference(before: string, after: string, file: string): string {
  return unifiedDifference(before, after, file, file);
}

function wantedVersion(text: string | undefined): string {
  const newest = lines.map((line) => line.newest).join(", ");
  if (text === undefined) throw new UsageError("missing --to X.Y.Z", `Such as: ${newest}.`);
  const { kind, releases } = readVersion(text);
  const [release] = releases;
  if (kind === "version" && release !== undefined) return release;
  const help = release === undefined ? `Use one such as: ${newest}.` : `Use --to ${release}.`;
  throw new UsageError(`"${text}" is not a released version`, help);
}

function unknownLine(version: string): Refusal {
  const known = lines.map(({ name }) => name).join(", ");
  return {
    reason: `Milvus ${lineName(version)} is unknown, so there is no plan for it`,
    help: `Known are ${known}.`,
  };
}

const oldest = lines[0]?.oldest ?? "";

/** Prints the errors, and returns whether there are any. */
async function reportErrors({ host }: Call, all: readonly Diagnostic[]): Promise<boolean> {
  const errors = all.filter(isError);
  await report(host, errors);
  const isOld = ({ code, primary }: Diagnostic) => {
    const { kind, releases } = readVersion(textOf(primary));
    const isVersion = code === "invalid-version" && kind === "version";
    return isVersion && compareVersions(releases[0] ?? oldest, oldest) < 0;
  };
  if (errors.some(isOld))
    host.writeError(
      `milvusc: upgrades start at Milvus ${oldest}. From 2.1, first migrate its metadata: ` +
        "milvus.io/docs/v2.2.x/upgrade_milvus_standalone-docker.md\n",
    );
  return errors.length > 0;
}

function selectCluster(call: Call, resolved: readonly Resolved[]): Resolved {
  const [cluster, ...others] = chosen(resolved, call.value("cluster"));
  if (cluster === undefined)
    throw new UsageError(
      "no cluster to upgrade",
      "Clusters without `standalone` or `distributed` are templates, which are not deployed.",
    );
  if (others.length === 0) return cluster;
  const names = resolved.map(({ deployment }) => deployment.name).join(", ");
  throw new UsageError("the file has several clusters", `Select one with --cluster: ${names}.`);
}

function selectTarget(call: Call, targets: readonly Target[], { deployment }: Resolved): Target {
  const named = namedTargets(call).map(({ name }) => name);
  const [name, ...others] = named.length > 0 ? named : Object.keys(deployment.targets);
  if (others.length > 0)
    throw new UsageError(
      `cluster ${deployment.name} has several targets`,
      `Select the one that runs with --target: ${[name, ...others].join(", ")}.`,
    );
  if (name === undefined)
    call.host.writeError(
      "milvusc: this plan is for Docker Compose. Use --target for another format.\n",
    );
  return targets.find((target) => target.name === (name ?? "compose")) as Target;
}

async function refuse({ host }: Call, { reason, help, diagnostics = [] }: Refusal) {
  await report(host, diagnostics);
  host.writeError(`milvusc: ${reason}\n${help === undefined ? "" : `${help}\n`}`);
  return exitCodes.errors;
}

function print({ host, value }: Call, plan: Plan): number {
  const format = value("format") ?? "pretty";
  if (format === "json") host.writeOutput(renderJson(plan));
  else if (format === "markdown") host.writeOutput(renderMarkdown(plan));
  else host.writeOutput(renderPretty(plan, styleOf(host, host.output)));
  return exitCodes.fine;
}

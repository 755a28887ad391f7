/** `milvusc diff`: shows what a change would do to a running cluster. */
import { targetEntries } from "../../../targets/index.ts";
import { compareEmitted, worstRank } from "../../changes/compare.ts";
import { isAtLeastRank, type Rank, ranks } from "../../changes/kind.ts";
import type { Rebuild } from "../../changes/procedure.ts";
import { type Difference, renderJson, renderMarkdown, renderPretty } from "../../changes/render.ts";
import { allowanceFor, causeOf } from "../../changes/report.ts";
import { phaseOf } from "../../codes.ts";
import { hasErrors } from "../../diagnostics/diagnostic.ts";
import type { OutputFile } from "../../emit/artifact.ts";
import { type Emitted, emittedFor, isOriginal, readEmitted } from "../../emit/emitted.ts";
import type { Target } from "../../emit/target.ts";
import { createGitHost } from "../../host/git.ts";
import type { Host } from "../../host/host.ts";
import { loadTargets } from "../../index.ts";
import type { Resolved } from "../../model/origins.ts";
import {
  type Call,
  type Command,
  exitCodes,
  formatOption,
  rootOption,
  targetsOption,
  UsageError,
} from "../command.ts";
import { clustersOf, namedTargets, report, selectClusters, styleOf } from "../compiler.ts";

/** The ranks that `--fail-on` accepts. */
const failures = ranks.filter((rank) => rank !== "nothing");

export const diff: Command = {
  name: "diff",
  summary: "show what a change does to a running cluster",
  usage: ["OLD NEW", "FILE --against REF"],
  about: [
    "Compares the deployment files of two .mvs files and ranks each change: rolling restart, outage, refused (a " +
      "part is not applied) or data at risk (Milvus would not find its data). Where data can be moved, it prints " +
      "the commands.",
    "OLD is a .mvs file, git:REF:FILE, or a folder with files that `milvusc build --out` wrote. --against REF " +
      "compares a file with its version in a Git commit, branch or tag; its imports come from there too.",
  ],
  operands: { least: 1, most: 2, choices: "files", what: "OLD and NEW" },
  options: [
    {
      name: "against",
      value: "REF",
      summary: "compare with the file as it is in this Git commit, branch or tag",
    },
    targetsOption("compare for this output format (default: each `target` block, else compose)"),
    { name: "cluster", value: "NAME", summary: "compare only this cluster" },
    {
      name: "fail-on",
      value: "RANK",
      choices: failures,
      summary: `exit code 1 if a change is at least this bad: ${failures.join(", ")}`,
    },
    formatOption(["pretty", "json", "markdown"]),
    rootOption,
  ],
  examples: {
    "stop a pull request that would leave data behind":
      "milvusc diff cluster.mvs --against main --fail-on data",
    "compare with the files in a folder": "milvusc diff deploy cluster.mvs",
    "compare two files for Kubernetes": "milvusc diff old.mvs new.mvs --target k8s",
  },
  run: diffFiles,
};

async function diffFiles(call: Call): Promise<number> {
  const [first = "", second] = call.operands;
  const ref = call.value("against");
  if (ref !== undefined && second !== undefined)
    throw new UsageError("--against compares one file", "Use `milvusc diff FILE --against REF`.");
  if (ref === undefined && second === undefined)
    throw new UsageError(
      "missing NEW",
      "Use `milvusc diff OLD NEW` or `milvusc diff FILE --against REF`.",
    );
  const old = ref === undefined ? first : `git:${ref}:${first}`;
  const differences = await compareFiles(call, old, second ?? first);
  if (differences === undefined) return exitCodes.errors;
  print(call, differences);
  const limit = call.value("fail-on") as Rank | undefined;
  const isBad = differences.some(({ changes, reasonFor }) =>
    changes.some(
      (change) =>
        limit !== undefined && isAtLeastRank(change.rank, limit) && reasonFor(change) === undefined,
    ),
  );
  return isBad ? exitCodes.errors : exitCodes.success;
}

/** Compares the old and new versions. If either has errors, prints them and returns undefined. */
async function compareFiles(
  call: Call,
  old: string,
  now: string,
): Promise<readonly Difference[] | undefined> {
  const { resolved: after, exit } = await clustersOf(call, now);
  if (exit !== exitCodes.success) return undefined;
  const before = await readOld(call, old);
  if (before === undefined) return undefined;
  const targets = await targetsFor(call, [...after, ...(before.resolved ?? [])], before.emitted);
  const name = call.value("cluster");
  const resolved = selectClusters(after, name);
  const limits = targets.flatMap((target) => resolved.flatMap((one) => target.supports(one)));
  if (hasErrors(limits)) {
    await report(call.host, limits);
    return undefined;
  }
  const rebuildOf = ({ folder, cluster, target }: Emitted, name: string): Rebuild => ({
    files: [now],
    // Choose `build` options that put the new files in the same subfolders as the old files.
    options: {
      root: call.values("root"),
      cluster: after.length > 1 && !folder.startsWith(`${cluster}/`) ? [name] : [],
      target: folder.endsWith(`${target}/`)
        ? [...new Set(before.emitted?.map((one) => one.target))]
        : [target],
    },
    out: before.emitted === undefined ? "." : old,
  });
  return targets.flatMap((target) => {
    const earlier =
      before.emitted?.filter((one) => one.target === target.name) ??
      supported(target, before.resolved ?? []).map((one) => emittedFor(one, target));
    const pairs = pairClusters(earlier, supported(target, after));
    const gone = earlier.filter((one) => ![...pairs.values()].includes(one));
    return [
      ...supported(target, resolved).map((one) =>
        differenceOf(one, target, pairs.get(one.deployment.name), rebuildOf),
      ),
      ...(name === undefined ? gone : []).map(({ cluster }) => ({
        ...nothing,
        cluster,
        target: target.name,
        note: "no longer built. The running cluster is not changed",
      })),
    ];
  });
}

const nothing = {
  changes: [],
  rank: "nothing",
  placeOf: () => undefined,
  reasonFor: () => undefined,
} as const;

/** Maps each cluster name to its earlier files. Exactly one removed name plus one new name counts as a rename. */
function pairClusters(
  earlier: readonly Emitted[],
  all: readonly Resolved[],
): ReadonlyMap<string, Emitted | undefined> {
  const names = all.map(({ deployment }) => deployment.name);
  const pairs = new Map(
    names.map((name) => [name, earlier.find(({ cluster }) => cluster === name)]),
  );
  const gone = earlier.filter(({ cluster }) => !names.includes(cluster));
  const fresh = names.filter((name) => pairs.get(name) === undefined);
  const [renamed] = fresh;
  if (renamed !== undefined && fresh.length === 1 && gone.length === 1) pairs.set(renamed, gone[0]);
  return pairs;
}

function print({ host, value }: Call, differences: readonly Difference[]): void {
  const format = value("format") ?? "pretty";
  if (format === "json") host.writeOutput(renderJson(differences));
  else if (format === "markdown") host.writeOutput(renderMarkdown(differences));
  else host.writeOutput(renderPretty(differences, styleOf(host, host.output)));
}

interface Old {
  readonly resolved?: readonly Resolved[];
  /** Set if the earlier version is a folder of emitted files. */
  readonly emitted?: readonly Emitted[];
}

async function readOld(call: Call, old: string): Promise<Old | undefined> {
  const { host } = call;
  const git = /^git:([^:]+):(.+)$/.exec(old);
  if (git === null && host.kindFollowingLinks(old) === "directory")
    return { emitted: readFolder(host, old) };
  const [, ref = "", file = old] = git ?? [];
  // Report only syntax and binding errors. Rule violations in the old version do not prevent a comparison.
  const isReported = (code: string) => phaseOf(code) < 2;
  const from = git === null ? host : createGitHost(host, ref);
  const { resolved, exit } = await clustersOf(call, file, isReported, from);
  if (exit === exitCodes.success) return { resolved };
  host.writeError(`milvusc: ${old} has errors\n`);
  return undefined;
}

/** Reads the files that `build --out` wrote, including those in subfolders for clusters and targets. */
function readFolder(host: Host, folder: string): readonly Emitted[] {
  const files: OutputFile[] = [];
  const walk = (place: string, depth: number) => {
    for (const name of host.list(host.paths.join(folder, place))) {
      const path = place + name;
      const full = host.paths.join(folder, path);
      const kind = host.kindFollowingLinks(full);
      if (kind === "directory" && depth < 2) walk(`${path}/`, depth + 1);
      if (kind !== "file" || !name.endsWith(".yaml")) continue;
      const reading = host.read(full);
      if (reading.kind === "text") files.push({ path, text: reading.text });
    }
  };
  walk("", 0);
  // Ignore copies such as compose.old.yaml, unless there is no original: output saved with `>` can have any name.
  const emitted = readEmitted(files.some(isOriginal) ? files.filter(isOriginal) : files);
  if (emitted.length > 0) return emitted;
  throw new UsageError(`milvusc wrote no files in ${folder}`, "Build into it with --out first.");
}

/** Loads the targets named by `--target`. Defaults to those that the folder or the programs use, then to Compose. */
function targetsFor(
  call: Call,
  resolved: readonly Resolved[],
  emitted: readonly Emitted[] | undefined,
): Promise<readonly Target[]> {
  const named = namedTargets(call);
  if (named.length > 0) return loadTargets(named);
  const used = new Set(
    emitted?.map(({ target }) => target) ??
      resolved.flatMap(({ deployment }) => Object.keys(deployment.targets)),
  );
  if (used.size === 0) used.add("compose");
  return loadTargets(targetEntries.filter(({ name }) => used.has(name)));
}

function supported(target: Target, resolved: readonly Resolved[]): readonly Resolved[] {
  return resolved.filter((one) => !hasErrors(target.supports(one)));
}

function differenceOf(
  resolved: Resolved,
  target: Target,
  before: Emitted | undefined,
  rebuildOf: (before: Emitted, cluster: string) => Rebuild,
): Difference {
  const { name } = resolved.deployment;
  const about = { cluster: name, target: target.name };
  if (before === undefined) return { ...nothing, ...about, note: "new" };
  const folder = before.folder.replace(/^[^/]+/, (first) =>
    first === before.cluster ? name : first,
  );
  const compared = compareEmitted(
    before,
    emittedFor(resolved, target, folder),
    rebuildOf(before, name),
  );
  return {
    ...compared,
    ...about,
    rank: worstRank(compared.changes),
    placeOf: (change) => causeOf(change, resolved),
    reasonFor: (change) => allowanceFor(change, resolved)?.reason,
  };
}

/** `milvusc diff`: shows what a change would do to a running cluster. */

import { renderNotice } from "../../base/diagnostics/notice.ts";
import { wrapLine } from "../../base/diagnostics/render/wrap.ts";
import { isMerging, isUnborn } from "../../base/host/git.ts";
import { withTrackedFiles } from "../../base/host/git-tracked.ts";
import { escaped } from "../../base/text/markdown.ts";
import { noteOf } from "../../review/changes/headings.ts";
import { ranks } from "../../review/changes/kind.ts";
import {
  acceptanceLine,
  notFollowedClause,
  renderJson,
  renderMarkdown,
  renderPretty,
  titleOfUnchanged,
  withCode,
  withoutUnchanged,
} from "../../review/changes/render.ts";
import {
  hasOnlyUnchecked,
  uncheckedAdvice,
  uncheckedLines,
} from "../../review/changes/unchecked.ts";
import { describeResult, reachesLimit, verdictOf } from "../../review/changes/verdict.ts";
import { isUnrelatedCommit } from "../../review/check/unrelated.ts";
import type { Outcome } from "../../review/repository/pipeline.ts";
import {
  type Call,
  type Command,
  exitCodeOf,
  exitCodes,
  formatOption,
  isInHook,
  rootOption,
  scriptOption,
  targetsOption,
  trackedOption,
  UsageError,
} from "../command.ts";
import { report, styleOf } from "../compiler.ts";
import { outcomeOf } from "../diff/engine.ts";
import { failOnOption, limitsOf } from "../diff/fail-on.ts";
import { givenOptions } from "../given.ts";
import { briefReport, explainEmptyRun, findUndoneByMerge } from "../hooks/diff.ts";
import { reportOnce } from "../hooks/errors.ts";
import { renderRefusal } from "../hooks/refusal.ts";
import { withShownMove, writeMoves } from "../script.ts";

export const diff: Command = {
  name: "diff",
  summary: "show how a change will affect a running cluster",
  usage: ["[FILE]", "OLD NEW", "FILE --against REF", "[DIR] --against REF"],
  about: [
    "Compares two versions of a deployment, and reports the impact of each change: no interruption, rolling " +
      "restart, outage, refused (by the platform or by `apply`) or data at risk (Milvus would no longer find " +
      "its data). If the data can be migrated, it prints the commands.",
    "If you pass only a cluster file, or no argument, it shows what `milvusc build` would change, by " +
      "comparing the cluster file with the generated files in its `out` folders.",
    "OLD and NEW can each be a cluster file, a YAML file (Compose, Helm values, a Milvus Operator resource or " +
      "manifests), or a folder of such files, for example from `milvusc build --out`. OLD can also be " +
      "git:REF:FILE. With --against REF, a file is compared with its version in a Git commit, branch or tag, " +
      "even if it was renamed, and the old version's imports are read from there too. For a branch, diff uses " +
      "the commit where your checkout branched off.",
    "If you pass a folder, --against compares every deployment that `milvusc check --all DIR` finds in either " +
      "version, including those managed by Flux and Argo CD. A change to your own files only fails if a " +
      "comparison shows its effect. Any other change to a deployment's files, such as a template or a Terraform " +
      'file, is listed as "not checked". To fail on those too, use --fail-on unchecked.',
  ],
  operands: { least: 0, most: 2, choices: "files", what: "OLD and NEW" },
  options: [
    {
      name: "against",
      value: "REF",
      summary: "compare with the files in this Git commit, branch or tag",
    },
    trackedOption,
    targetsOption(
      "the output format to compare (default: the `target` blocks with `out`, or else all `target` blocks, or " +
        "else those of the committed files, or else compose)",
    ),
    { name: "cluster", value: "NAME", summary: "compare only this cluster" },
    failOnOption,
    {
      name: "no-render",
      summary: "never run kustomize or helm to determine the effect of a change",
    },
    formatOption(["pretty", "json", "markdown"]),
    scriptOption("write the data migration script to this file"),
    ...givenOptions,
    rootOption,
  ],
  examples: {
    "see what the next build would do": "milvusc diff",
    "fail on changes that `apply` would refuse": "milvusc diff . --against main --fail-on refused",
    "also fail on changes that open Milvus to more people":
      "milvusc diff . --against main --fail-on refused,access",
    "fail a pull request that puts data at risk":
      "milvusc diff cluster.mvs --against main --fail-on data",
    "also fail if a change couldn't be checked":
      "milvusc diff . --against main --fail-on unchecked",
    "compare with the files in a folder": "milvusc diff deploy cluster.mvs",
    "protect the data of your existing Compose deployment":
      "milvusc diff docker-compose.yml --against main --fail-on data",
    "compare two files for Kubernetes": "milvusc diff old.mvs new.mvs --target k8s",
  },
  run: (call) => (call.has("tracked") ? diffTracked(call) : diffFiles(call)),
};

async function diffTracked(call: Call): Promise<number> {
  const { host, operands } = call;
  const ref = call.value("against");
  if (ref === undefined) throw new UsageError("--tracked needs --against");

  // The other formats list each deployment.
  const isPretty = (call.value("format") ?? "pretty") === "pretty";
  const isWhole = operands.join() === "." && !call.has("cluster") && !call.has("script");
  const isHook = isPretty && isInHook(host);
  if (isUnborn(host, ref)) {
    host.writeError("the repository has no commits yet, so nothing was compared\n");
    return exitCodes.success;
  }

  const emptyRun = isHook ? explainEmptyRun(host, ref) : undefined;
  if (emptyRun !== undefined) host.writeError(`${emptyRun}\n`);

  const isForCommit = isPretty && isWhole && (ref === "HEAD" || isHook);
  if (isForCommit && isUnrelatedCommit(host, ref) && !isMerging(host)) {
    if (!isHook) host.writeOutput("nothing changes: no deployment uses the changed files\n");
    return exitCodes.success;
  }

  const tracked = { ...call, host: withTrackedFiles(host, operands) };
  return isHook ? await diffInHook(tracked) : await diffFiles(tracked);
}

/** pre-commit shows all that this prints, so it names only the worst, and the command for the rest. */
async function diffInHook(call: Call): Promise<number> {
  const outcome = await outcomeOf(call);
  if (outcome.broken) return await finish(call, outcome);

  await reportOnce(call.host, outcome.errors);
  const shown = reachesLimit(outcome, limitsOf(call)) ? outcome : await findUndoneByMerge(call);
  if (shown && reachesLimit(shown, limitsOf(call))) {
    if (call.has("script")) return await finish(call, { ...shown, errors: [] });

    const base = shown === outcome ? undefined : "MERGE_HEAD";
    call.host.writeOutput(renderRefusal(call, shown, base), "report");
    return exitCodes.errors;
  }

  call.host.writeOutput(briefReport(call, outcome), "report");
  return exitCodeOf(verdictOf(outcome, limitsOf(call)));
}

async function diffFiles(call: Call): Promise<number> {
  return await finish(call, await outcomeOf(call));
}

async function finish(call: Call, outcome: Outcome): Promise<number> {
  await report(call.host, outcome.errors);
  if (outcome.broken) call.host.writeError(`milvusc: ${outcome.broken} has errors\n`);
  if (outcome.differences.length > 0) {
    const written = await writeMoves(call, outcome.differences);
    print(call, outcome);
    call.host.writeError(written);
  }
  return exitCodeOf(verdictOf(outcome, limitsOf(call)));
}

function print(call: Call, outcome: Outcome): void {
  const { differences, warnings, isSearch, files } = outcome;
  const { host } = call;
  const format = call.value("format") ?? "pretty";
  const title = titleOfUnchanged(files ?? []);
  const headed = differences.filter((one) => format === "json" || !hasOnlyUnchecked(one));
  const { shown, rest } =
    isSearch && format !== "json"
      ? withoutUnchanged(headed, title, differences.length)
      : { shown: headed };
  const all = shown.map((one) => ({ ...one, warnings: [...warnings, ...one.warnings] }));
  // Without any heading, the warnings about the whole comparison follow the last line.
  const remarks =
    all.length > 0 ? [] : warnings.map((warning) => `warning: ${renderNotice(warning)}`);
  const notFollowed = notFollowedClause(files ?? []);
  const titled = all.map((one) => {
    // "Its files are unchanged" claims too much while other files were not followed.
    const note = notFollowed && one.unread?.length ? undefined : one.note;
    return { ...one, note: note ?? noteOf(one, title) };
  });
  const lastLine = describeResult(outcome);
  const hasTitle = rest !== undefined || titled.some(({ note }) => note === title);
  const lines = [
    ...(rest === undefined ? [] : [rest]),
    ...remarks,
    ...(hasTitle || lastLine || notFollowed === undefined ? [] : [notFollowed]),
  ];
  const unchecked = [
    ...uncheckedLines(differences),
    ...uncheckedAdvice(differences, limitsOf(call)),
  ];
  const last = lastLine === undefined ? [] : [lastLine];
  const advice = call.has("fail-on") ? acceptanceLine(all) : [];
  const short = titled
    .toSorted((first, second) => ranks.indexOf(second.rank) - ranks.indexOf(first.rank))
    .map((difference) => withShownMove(call, difference));
  const write = (...parts: string[]) => host.writeOutput(parts.filter(Boolean).join("\n"));
  if (format === "json") write(renderJson(all, files));
  else if (format === "markdown")
    write(
      renderMarkdown(short),
      ...[
        ...advice.map(withCode),
        ...lines.map(escaped),
        ...unchecked.map(withCode),
        ...last.map(escaped),
      ].map((line) => `${line}\n`),
    );
  else {
    write(
      renderPretty(short, styleOf(host, host.output)),
      [...advice, ...lines, ...unchecked, ...last]
        .map((line) => `${wrapLine(line, host.output)}\n`)
        .join(""),
    );
  }
}

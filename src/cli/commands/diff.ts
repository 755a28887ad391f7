/** `milvusc diff`: shows what a change would do to a running cluster. */

import { renderNotice } from "../../base/diagnostics/notice.ts";
import { isMerging, isUnborn } from "../../base/host/git.ts";
import { withTrackedFiles } from "../../base/host/git-tracked.ts";
import { escaped } from "../../base/text/markdown.ts";
import { noteOf } from "../../review/changes/headings.ts";
import { ranks } from "../../review/changes/kind.ts";
import {
  acceptanceLine,
  notFollowedClause,
  perhapsInputsLine,
  renderJson,
  renderMarkdown,
  renderPretty,
  titleOfUnchanged,
  withCode,
  withoutUnchanged,
} from "../../review/changes/render.ts";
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
  summary: "show what a change does to a running cluster",
  usage: ["[FILE]", "OLD NEW", "FILE --against REF", "[DIR] --against REF"],
  about: [
    "Compares the deployment files of two versions and ranks each change: no interruption, rolling restart, " +
      "outage, refused (by the platform or by `apply`) or data at risk (Milvus would not find its data). " +
      "Where data can be moved, it prints the commands.",
    "With only a program, or nothing, it shows what `milvusc build` would change: it compares the program with the " +
      "files in its `out` folders.",
    "Each side is a .mvs file, a YAML file (Compose, Helm values, the operator's resource, manifests), or a folder " +
      "of such files, for example from `milvusc build --out`. OLD can also be git:REF:FILE. --against REF compares " +
      "a file with its version in a Git commit, branch or tag, also after a rename; its imports come from there too. " +
      "A branch counts from where your checkout left it.",
    "With a folder, --against compares each deployment that `milvusc check --all DIR` finds on either side, also " +
      "those of Flux and Argo CD. A deleted deployment is data at risk. So is an edit of an overlay, of " +
      "Terraform or of another input whose effect is unknown: see `milvusc explain unexplained-change`.",
  ],
  operands: { least: 0, most: 2, choices: "files", what: "OLD and NEW" },
  options: [
    {
      name: "against",
      value: "REF",
      summary: "compare with the files as they are in this Git commit, branch or tag",
    },
    trackedOption,
    targetsOption(
      "compare for this output format (default: those with `out`, or each block, or compose)",
    ),
    { name: "cluster", value: "NAME", summary: "compare only this cluster" },
    failOnOption,
    {
      name: "no-render",
      summary: "never start kustomize or helm to find out what an edit does",
    },
    formatOption(["pretty", "json", "markdown"]),
    scriptOption("write the commands that move data to this file"),
    ...givenOptions,
    rootOption,
  ],
  examples: {
    "see what the next build would do": "milvusc diff",
    "stop what `apply` would refuse": "milvusc diff . --against main --fail-on refused",
    "also stop a change that opens Milvus to more people":
      "milvusc diff . --against main --fail-on refused,access",
    "stop a pull request that would leave data behind":
      "milvusc diff cluster.mvs --against main --fail-on data",
    "compare with the files in a folder": "milvusc diff deploy cluster.mvs",
    "protect a hand-written file": "milvusc diff docker-compose.yml --against main --fail-on data",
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
    host.writeError("there is no commit yet, so nothing was compared\n");
    return exitCodes.success;
  }

  const emptyRun = isHook ? explainEmptyRun(host, ref) : undefined;
  if (emptyRun !== undefined) host.writeError(`${emptyRun}\n`);

  if (ref === "HEAD" && isPretty && isWhole && isUnrelatedCommit(host) && !isMerging(host)) {
    if (!isHook) host.writeOutput("nothing changes: no deployment reads the changed files\n");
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
    call.host.writeOutput(renderRefusal(call, shown, base));
    return exitCodes.errors;
  }

  call.host.writeOutput(briefReport(call, outcome));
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
  const { shown, rest } =
    isSearch && format !== "json" ? withoutUnchanged(differences, title) : { shown: differences };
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
    ...(rest === undefined ? [] : [rest, ...remarks]),
    ...(hasTitle || lastLine || notFollowed === undefined ? [] : [notFollowed]),
    ...perhapsInputsLine(files ?? []),
    ...(lastLine === undefined ? [] : [lastLine]),
  ];
  const advice = call.has("fail-on") ? acceptanceLine(all) : [];
  const short = titled
    .toSorted((first, second) => ranks.indexOf(second.rank) - ranks.indexOf(first.rank))
    .map((difference) => withShownMove(call, difference));
  const write = (...parts: string[]) => host.writeOutput(parts.filter(Boolean).join("\n"));
  if (format === "json") write(renderJson(all, files));
  else if (format === "markdown")
    write(
      renderMarkdown(short),
      ...[...advice.map(withCode), ...lines.map(escaped)].map((line) => `${line}\n`),
    );
  else {
    write(
      renderPretty(short, styleOf(host, host.output)),
      [...advice, ...lines].map((line) => `${line}\n`).join(""),
    );
  }
}

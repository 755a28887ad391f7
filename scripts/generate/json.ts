/** Generates docs/reference/json.md: the fields that each command prints with `--format json`. */
import type { DiagnosticsJson } from "../../src/base/diagnostics/render/json.ts";
import { limits } from "../../src/base/diagnostics/render/limit.ts";
import type { Outcome, ReportJson } from "../../src/operate/apply/report.ts";
import type { HistoryJson } from "../../src/operate/apply/status/history.ts";
import type { OverviewJson } from "../../src/operate/apply/status/overview.ts";
import type { StatusJson } from "../../src/operate/apply/status/render.ts";
import type { Diagnosis, Gap } from "../../src/operate/doctor/diagnosis.ts";
import {
  type FileClass,
  type ReportedDifference,
  type ReportedFile,
  ranks,
} from "../../src/review/changes/reported.ts";
import { type Fields, fieldTable, valueTable } from "./json-fields.ts";
import { page } from "./pages.ts";

const introduction = `# JSON output

With \`--format json\`, a command prints its report to standard output, and any progress to standard error. Match on codes
and field names, which are [kept compatible](compatibility.md), rather than on the wording of messages.

In the tables, \`a.b\` means the field \`b\` of the object \`a\`, or of each item in the list \`a\`. Fields that don't apply are
usually left out. A \`range\` has a \`start\` and an \`end\`, each with a \`line\` and a \`column\` that count from 1.`;

const place = { file: "The file.", range: "The location in that file." };
const subject = "The project or namespace, and the context, as text.";

const diagnostic: Fields<DiagnosticsJson["diagnostics"][number]> = {
  code: "The [diagnostic code](rules.md).",
  severity: "`error`, `warning` or `note`.",
  message: "The problem.",
  why: "Its consequence.",
  help: "What to do.",
  ...place,
  harm: "`data` if the problem can lose data, or `start` if it can prevent startup.",
  labels: ["Related locations.", { ...place, message: "What is at that location." }],
  seen: "Only from `doctor`: the evidence, line by line.",
  commands: "Only from `doctor`: the commands that `help` refers to.",
  fixes: [
    "Suggested fixes.",
    {
      title: "What the fix does.",
      safe: "Whether the fix can be applied without a review.",
      warning: "How the fix affects a running cluster.",
      edits: ["The changes to make.", { ...place, text: "The text that replaces the range." }],
    },
  ],
};

const check: Record<keyof DiagnosticsJson, string> = {
  version: "The version of the report's format, currently 1.",
  diagnostics: "The findings, with the fields in the next table.",
  omitted: `How many findings were left out, if there are more than ${limits.programs.toLocaleString("en")}.`,
};

const difference: Fields<Omit<ReportedDifference, "unchecked">> & { unchecked: string } = {
  cluster: "The cluster that was compared.",
  target: "The target that was compared.",
  rank: `The worst [impact](impact.md): ${ranks.map((rank) => `\`${rank}\``).join(", ")}.`,
  note: "Why nothing was compared, such as `new` for a new cluster.",
  changes: [
    "The changes, worst first.",
    {
      code: "The [kind of change](rules.md#kinds-of-change).",
      rank: "The impact of this change.",
      opensAccess: "`true` if more clients will be able to reach the cluster.",
      object: "What changes.",
      message: "What will happen.",
      why: "Its consequence.",
      help: "What to do.",
      allowed: "Your reason, if an `allow` statement accepts the change.",
      gaps: "Anything that the impact depends on, but that the files don't show.",
      file: "The file that causes the change, if it's known.",
      range: place.range,
    },
  ],
  unchecked:
    "The changes to your own files that [weren't checked](../existing/changes.md#changes-that-diff-cant-evaluate), " +
    "with the same fields as `changes`. They don't count for `rank`.",
  procedure: [
    "How to make the change without losing data.",
    {
      title: "What the steps do.",
      commands: "The steps.",
      accept:
        "A command that confirms the data's new location. Milvus won't start until you run it.",
    },
  ],
  removal: [
    "How to remove a cluster that's no longer in the files.",
    {
      cluster: "The cluster's name.",
      stop: "Commands that remove its containers and keep its data.",
      erase: "Commands that permanently delete its data.",
      external: "External data stores, which those commands don't touch.",
    },
  ],
  warnings: "Warnings, as text.",
  size: [
    "The cluster's total cores, memory, disk and GPUs, if they change.",
    { before: "The old totals, as text.", after: "The new totals, as text." },
  ],
  keptNodes: [
    "Present if a new `workload` changes the number or size of nodes.",
    {
      statements:
        "The statements that would [keep the current nodes](../operate/scaling.md#when-your-data-grows).",
      outgrown:
        "The roles whose current nodes are too small for the data, so their statement adds nodes.",
    },
  ],
};

const file: Fields<ReportedFile> = {
  path: "The changed file.",
  class: "What milvusc knows about the change, as listed below.",
  kind: "`link` or `submodule`, unless it's an ordinary file.",
};

const fileClasses: Record<FileClass, string> = {
  unrelated: "The change doesn't affect a Milvus deployment.",
  compared: "The file was compared, and its effects are in `differences`.",
  "not-followed": "The effect is unknown, for example because a chart couldn't be rendered.",
  "perhaps-input":
    "The file mentions a deployment, as a script does, and its change wasn't checked.",
  "not-understood": "A deployment uses the file, and its change wasn't checked.",
};

const apply: Fields<Omit<ReportJson, "differences">> & { differences: string } = {
  version: check.version,
  outcome: "The result, as listed below.",
  subject,
  differences: "The same as for [`diff`](#diff).",
  fields: "Every changed field, by its path in the generated files.",
  removed: "Objects that will be removed, because they're no longer in the cluster file.",
  kept: "Objects that are no longer in the cluster file but will be kept, each with the reason.",
  unchecked: "Skipped checks, each with the reason.",
  warnings: "The plan's warnings.",
  notes: "The plan's notes.",
  steps: "The commands that `apply` runs. Empty if the change is refused.",
  basis: [
    "What the plan was made from. `--plan` compares it.",
    {
      milvusc: "The version of milvusc.",
      revision: [
        "The cluster's last revision, or `null`.",
        { number: "Its number.", time: "When it began." },
      ],
      files: [
        "A hash of each generated file, by its name. It leaves out any value that could be a secret.",
        {},
      ],
      localSteps: "Those of `steps` that only change this checkout.",
    },
  ],
  refusals: [
    "Why `apply` refuses the change.",
    {
      code: "The [refusal's code](rules.md#refusals).",
      reason: "The problem.",
      remedy: "What to do.",
    },
  ],
  failure: "Why the run failed.",
  revision: "The number of the revision that this run added to the history.",
  revertedTo: "The revision that is running again, if the change failed and was reverted.",
};

const outcomes: Record<Outcome, string> = {
  planned: "`--dry-run` made a plan, and changed nothing.",
  unchanged: "The cluster already matches the cluster file.",
  applied: "The changes were applied.",
  refused: "`apply` refused the change. See `refusals`.",
  declined: "You didn't confirm the plan.",
  failed: "The run failed.",
  interrupted: "The run was interrupted, for example with Ctrl-C.",
};

const status: Fields<StatusJson> = {
  cluster: "The cluster's name.",
  target: "Its target.",
  subject,
  state: "One of [the five states](../operate/status.md#check-the-status).",
  components: [
    "The Milvus roles, data stores and other components.",
    {
      name: "The component's name.",
      state: "`ready`, `starting`, `failing` or `stopped`.",
      ready: "The number of ready replicas.",
      replicas: "The number of replicas that it should have.",
      versions: "Its image tags. There can be several during an upgrade.",
      restarts: "How often its containers have restarted.",
      problems: [
        "What is wrong with its replicas.",
        {
          code:
            "One of `crash`, `out-of-memory`, `unready`, `stopped`, `paused`, `unstarted`, `refused-start`, " +
            "`unpullable-image`, `unschedulable`, `lost-node`, `ended-pod`, `undeleted`, `leaving`, " +
            "`orphan` or `missing`.",
          message: "The problem, as text.",
        },
      ],
    },
  ],
  missing: "Components that were applied, but no longer exist.",
  data: [
    "For a stopped cluster, what has become of its data. Otherwise `null`.",
    {
      state: "`kept`, `incomplete`, or `unknown` if milvusc can't see all of its disks.",
      missing: "The volumes, folders and PVCs that don't exist.",
    },
  ],
  operation: [
    "An unfinished upgrade, rollback, migration or restore, or `null`. While there is one, `data.state` is `unknown`.",
    {
      name: "What it is, such as `migration`.",
      step: "The step that it has reached, or `null`.",
      finish: "How to finish it, or `null`.",
    },
  ],
  address: "Where clients connect, as `host:port`, or `null`.",
  startedFrom: "On Compose, the folder that Milvus was started from, if it's a different one.",
  lastApply: [
    "The last `apply` that changed the cluster, or `null` if none is recorded.",
    {
      time: "When it ran.",
      commit: "The Git commit, or `null`.",
      hasUncommittedChanges: "Whether there were uncommitted changes.",
      isFinished: "Whether it finished successfully.",
    },
  ],
  revision: [
    "The last revision in the cluster's history, or `null` if there is none.",
    {
      number: "Its number.",
      action: "What it did, such as `apply`, `revert` or `stop`.",
      outcome: "`succeeded`, `failed` or `unfinished`.",
    },
  ],
};

const overview: Fields<OverviewJson> = {
  clusters: [
    "One item for each cluster and target.",
    {
      cluster: status.cluster,
      target: status.target,
      file: "Its cluster file.",
      hasChanges:
        "Whether the cluster file has changes that aren't applied, or `null` if that is unknown.",
      error: "Why its state couldn't be read, or `null`.",
      // The type would ask for all of those fields again.
      status: "The fields above, or `null` after an error." as never,
    },
  ],
};

const history: Fields<HistoryJson> = {
  cluster: status.cluster,
  target: status.target,
  subject,
  revisions: [
    "The last runs that changed the cluster, oldest first.",
    {
      number: "The number that `apply --revision` accepts.",
      time: "When the run began.",
      commit: "The Git commit of the cluster file, or `null`.",
      hasUncommittedChanges: "Whether the cluster file differed from that commit.",
      milvusc: "The version of milvusc.",
      action: "`apply`, `revert`, `stop`, `upgrade`, `rollback`, `migration` or `password`.",
      outcome:
        "`succeeded`, `failed`, or `unfinished` if the run is still going, was interrupted or stopped waiting.",
      summary: "What changed, as text.",
      restores: "The revision that a revert or `--revision` applied again, or `null`.",
    },
  ],
};

const skippedCheck: Fields<Gap> = {
  code: "A stable code for the check.",
  what: "What wasn't checked.",
  why: "The reason.",
};

const result = {
  outcome: "`passed`, `failed` or `unknown`.",
  text: "The explanation.",
  gap: "The part that couldn't be checked, if the rest could.",
};

const doctor: Fields<Omit<Diagnosis, "diagnostics">> & Record<"version" | "diagnostics", string> = {
  version: check.version,
  status: "The overall result, as listed below.",
  clusterStatus: "The status of the cluster alone, if all errors are about applications.",
  subject,
  environment: "The cluster file's `environment`, if it's known.",
  diagnostics: "The problems, causes first, with the same fields as for [`check`](#check).",
  checks: [
    "The result of each [health check](../troubleshoot/doctor.md#health-checks).",
    { name: "The check's name.", ...result },
  ],
  gaps: ["The skipped checks that make `--strict` and `--before-drain` fail.", skippedCheck],
  notLookedAt: ["Anything that `doctor` couldn't inspect.", skippedCheck],
  ranOutOfTime: "`true` if a command timed out, so a problem may have been missed.",
  mayBeServing: "`true` if the test request didn't succeed, but nothing shows that Milvus is down.",
  containers: [
    "The cluster's containers.",
    {
      name: "The container's name.",
      condition:
        "`ready`, `starting`, `waiting` (never started), `failing` (should be ready by now) or `down`.",
      restarts: "How often it has restarted.",
    },
  ],
  stopping:
    "Milvus pods that are being deleted but are still running. If no other pods are left, data stores too.",
  missingDisks: "For a stopped cluster, the volumes, folders and PVCs that don't exist.",
  missingPods: "Which workloads have too few ready pods, as text.",
  collections: [
    "The collections, if Milvus listed them. Outside the default database, a name is `DATABASE.COLLECTION`.",
    {
      loaded: "The names of loaded collections.",
      loading: [
        "Collections that are still loading.",
        { name: "The collection's name.", percent: "How much is loaded." },
      ],
      incomplete: [
        "Loaded collections with an in-memory replica that isn't fully loaded.",
        { name: "The collection's name.", why: "What's missing." },
      ],
      mostReplicas: "The highest number of in-memory replicas of any collection.",
      isComplete: "`false` if only some collections were queried.",
    },
  ],
  room: [
    "The memory and disk use of each container that loads data. Sizes are in bytes.",
    {
      name: "The container's name.",
      service: "Its service or workload.",
      role: "`querynode`, `streamingnode` or `standalone`.",
      group: "Its resource group.",
      memory: [
        "Its memory.",
        {
          used: "Memory that the kernel can't reclaim, including swap.",
          swap: "Swap in use.",
          limit: "The container's limit.",
          host: "The host's total memory.",
        },
      ],
      disk: ["Its local disk.", { used: "Space in use.", size: "Total space." }],
    },
  ],
  applications: [
    "The result for each application, worst first.",
    { name: "The application's name.", ...result },
  ],
  address: "Where clients connect, as `host:port`.",
  hasTls: "`true` if that address only accepts TLS.",
  access: "Who can connect, as text, if that's more than the address suggests.",
};

const doctorStatuses: Record<Diagnosis["status"], string> = {
  ready: "Every check has passed, and there are no errors.",
  running: "No check has failed, but some are `unknown`.",
  starting:
    "A container, channel, collection or in-memory replica isn't ready yet, but may become ready.",
  stopped: "The whole cluster was shut down, and its data is still there.",
  absent: "There are no containers and no data yet.",
  failing: "There's an error.",
  unseen: "The containers couldn't be listed.",
};

export function jsonPage(): string {
  return page([
    introduction,
    "## check",
    fieldTable(check),
    "Each diagnostic has these fields:",
    fieldTable(diagnostic),
    "## diff\n<!-- keywords: keptNodes, opensAccess -->",
    "The report has `version` and `differences`, with one entry for each cluster and target:",
    fieldTable(difference),
    "If you compare a folder with `--against`, the report also has `files`, with one entry for each changed file:",
    fieldTable(file),
    valueTable("class", fileClasses),
    "## apply",
    "Use `--format json` with `--dry-run` or `--yes`.",
    fieldTable(apply),
    valueTable("outcome", outcomes),
    "## status",
    fieldTable(status),
    "For several clusters, it prints these fields instead:",
    fieldTable(overview),
    "## history",
    fieldTable(history),
    "## doctor",
    fieldTable(doctor),
    valueTable("status", doctorStatuses),
  ]);
}

/** `milvusc compare`: shows two clusters side by side. */
import { compareSides, type Side } from "../../advice/diagram/comparison.ts";
import { comparisonMarkdown, comparisonText } from "../../advice/diagram/comparison-text.ts";
import type { Resolved } from "../../ir/origins.ts";
import { deployedBy, isKubernetes } from "../../ir/queries.ts";
import {
  type Call,
  type Command,
  exitCodes,
  formatOption,
  rootOption,
  targetOption,
  UsageError,
} from "../command.ts";
import { clustersOf, namedTargets, selectClusters, styleOf } from "../compiler.ts";
import { templateHelp } from "../selection.ts";

const formats = ["text", "markdown", "json"] as const;

export const compare: Command = {
  name: "compare",
  summary: "show two clusters side by side",
  usage: ["FILE[#CLUSTER] FILE[#CLUSTER]"],
  about: [
    "Compares CPU, memory and disk, how many vectors fit, what happens if a process, node or zone fails, open " +
      "ports, versions, and any configuration that differs.",
    "Vector capacity is estimated from memory and disk, using each cluster's `workload`. If a cluster has no " +
      "`workload`, the estimate uses the other cluster's, or else assumes 768 dimensions and an HNSW index.",
    "Failures are evaluated the same way as for `survive`. See `milvusc explain high-availability`.",
  ],
  operands: { least: 2, most: 2, choices: "files", what: "FILE" },
  options: [
    targetOption("where the clusters run (default: their `target` blocks, else compose)"),
    formatOption(formats),
    rootOption,
  ],
  examples: {
    "compare two clusters in the same file": "milvusc compare cluster.mvs#dev cluster.mvs#prod",
    "write a table for a wiki":
      "milvusc compare small.mvs large.mvs --target k8s --format markdown",
  },
  run: compareClusters,
};

async function compareClusters(call: Call): Promise<number> {
  const [one, other] = call.operands.map((operand) => splitOperand(call, operand));
  if (one === undefined || other === undefined) return exitCodes.usage;
  const first = await clustersOf(call, [one.file]);
  if (first.exit !== exitCodes.success) return first.exit;
  const second = other.file === one.file ? first : await clustersOf(call, [other.file]);
  if (second.exit !== exitCodes.success) return second.exit;
  const sides = [sideOf(call, one, first.resolved), sideOf(call, other, second.resolved)] as const;
  const isAmbiguous = sides[0].deployment.name === sides[1].deployment.name;
  const [left, right] = sides;
  const comparison = isAmbiguous
    ? compareSides({ ...left, name: one.text }, { ...right, name: other.text })
    : compareSides(left, right);
  const format = call.value("format") ?? "text";
  const { host } = call;
  if (format === "json")
    host.writeOutput(`${JSON.stringify({ version: 1, ...comparison }, null, 2)}\n`);
  else if (format === "markdown") host.writeOutput(comparisonMarkdown(comparison));
  else host.writeOutput(comparisonText(comparison, styleOf(host, host.output).columns));
  return exitCodes.success;
}

interface Operand {
  readonly text: string;
  readonly file: string;
  readonly cluster: string | undefined;
}

/** Splits `FILE#CLUSTER`. The file name itself may contain `#`, too. */
function splitOperand({ host }: Call, text: string): Operand {
  const [, file = text, cluster] = /^(.+)#([^#/\\]+)$/.exec(text) ?? [];
  const isFile = cluster === undefined || host.kindFollowingLinks(text) !== "nothing";
  return isFile ? { text, file: text, cluster: undefined } : { text, file, cluster };
}

function sideOf(call: Call, operand: Operand, resolved: readonly Resolved[]): Side {
  if (resolved.length === 0) throw new UsageError(`no cluster in ${operand.file}`, templateHelp);
  const found = selectClusters(resolved, operand.cluster);
  const [{ deployment }] = found;
  if (found.length > 1) {
    const names = found.map((one) => one.deployment.name).join(", ");
    throw new UsageError(
      `${operand.file} has several clusters: ${names}`,
      `Select one of them, for example: ${operand.file}#${deployment.name}`,
    );
  }
  const [target] = namedTargets(call);
  const blocks = Object.keys(deployment.targets);
  const names = target === undefined ? blocks : [target.name];
  const isOnOneMachine = names.length === 0 || !names.every(isKubernetes);
  return {
    name: deployment.name,
    deployment: deployedBy(isOnOneMachine ? undefined : names[0], deployment),
    machines: isOnOneMachine ? "one" : "several",
    target: names[0],
  };
}

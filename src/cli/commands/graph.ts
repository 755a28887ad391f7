/** `milvusc graph`: shows components, their connections and their start order. */

import { graphDot } from "../../advice/diagram/dot.ts";
import { type Deployed, type Graph, graphOf } from "../../advice/diagram/graph.ts";
import { graphMermaid } from "../../advice/diagram/mermaid.ts";
import { pictureOf } from "../../advice/diagram/picture/picture.ts";
import { pictureSvg } from "../../advice/diagram/picture/svg.ts";
import { graphText } from "../../advice/diagram/text.ts";
import type { Target } from "../../compiler/target.ts";
import type { Resolved } from "../../ir/origins.ts";
import { deployedBy, isKubernetes } from "../../ir/queries.ts";
import { findOwnTarget } from "../../ir/target-choice.ts";
import { withDeployedNetworks } from "../../review/programs.ts";
import { targetEntries } from "../../review/targets.ts";
import {
  type Call,
  type Command,
  exitCodes,
  formatOption,
  rootOption,
  targetOption,
} from "../command.ts";
import { clustersOf, namedTargets, selectClusters } from "../compiler.ts";
import { withPrograms } from "../selection.ts";

const formats = ["text", "svg", "mermaid", "dot", "json"] as const;

export const graph: Command = {
  name: "graph",
  summary: "show components, their connections and their startup order",
  usage: ["[FILE]", "[FILE] --target NAME", "[FILE] --format mermaid"],
  about: [
    "Shows the connections that Milvus and its dependencies need. A target may allow more than that, for " +
      "example because Docker doesn't filter connections within a network. For the cluster's own target, or the " +
      "one you pass with --target, graph also shows these extra connections, what other traffic is allowed in " +
      "and out, and what is blocked.",
    "The first lines show the total CPU, memory and disk of all containers, except load balancers and jobs. " +
      "Containers without a limit can use more.",
  ],
  operands: { least: 0, most: 1, choices: "files", what: "FILE" },
  options: [
    { name: "cluster", value: "NAME", summary: "show only this cluster" },
    targetOption("show this target instead of the one in the cluster file"),
    formatOption(formats),
    rootOption,
  ],
  examples: {
    "show who connects to the object store": "milvusc graph",
    "draw a picture": "milvusc graph --format svg > cluster.svg",
  },
  run: async (call) => showGraph(await withPrograms(call)),
};

async function showGraph(call: Call): Promise<number> {
  const [named] = namedTargets(call);
  const { resolved, diagnostics, exit } = await clustersOf(call, call.operands);
  if (resolved.length === 0 && exit !== exitCodes.success) return exit;
  const found = selectClusters(resolved, call.value("cluster"));
  const shown = await Promise.all(
    found.map(async (cluster) => {
      const own = findOwnTarget(cluster.deployment);
      const target = await (named ?? targetEntries.find(({ name }) => name === own))?.load();
      return {
        ...cluster,
        deployment: target
          ? deployedBy(target.name, cluster.deployment)
          : await withDeployedNetworks(cluster),
        deployed: target && (await deployedOn(target, cluster, call, exit === exitCodes.success)),
      };
    }),
  );
  const format = call.value("format") ?? "text";
  const text =
    format === "svg"
      ? pictureSvg(shown.map((one) => pictureOf(one, { diagnostics, target: one.deployed })))
      : print(
          shown.map(({ deployment, deployed }) => graphOf(deployment, deployed)),
          format,
        );
  call.host.writeOutput(text);
  return exit;
}

/** The application's files are read with the emitted one, which only a valid program has. */
async function deployedOn(
  target: Target,
  cluster: Resolved,
  call: Call,
  isValid: boolean,
): Promise<Deployed> {
  const order = {
    startsInstead: target.startsInstead,
    startDependencies: target.startDependencies?.(cluster),
  };
  if (!isValid || isKubernetes(target.name)) return { table: target.reach(cluster), ...order };

  const { outputsBesideApplications } = await import("../../review/check/applications.ts");
  const { mergedProjectOf } = await import("../../review/guard/merged-project.ts");
  const [output] = await outputsBesideApplications(call.host, cluster, call.value("root"));
  const project = output && (await mergedProjectOf(output));
  return { table: target.reach(cluster, project), ...order };
}

function print(graphs: readonly Graph[], format: string): string {
  if (format === "json") return `${JSON.stringify({ version: 1, clusters: graphs }, null, 2)}\n`;
  if (format === "mermaid") return graphMermaid(graphs);
  return format === "dot" ? graphDot(graphs) : graphs.map(graphText).join("\n");
}

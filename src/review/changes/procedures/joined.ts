/** Joins the moves of several clusters into one script. */
import { type Commands, indented } from "../shell.ts";
import type { MoveScript } from "../step.ts";
import type { Script } from "./script.ts";

export interface ClusterMove {
  readonly cluster: string;
  readonly summary: readonly string[];
  readonly script: MoveScript;
  /** Those of the new files. The main file comes first. */
  readonly hashes: readonly string[];
}

export function joinMoves(moves: readonly ClusterMove[]): Script {
  const jobs = moves.map((move, index) => {
    // Two programs can each have a cluster of one name.
    const isTaken = moves.slice(0, index).some(({ cluster }) => cluster === move.cluster);
    return functionsOf(move, move.cluster.replaceAll("-", "_") + (isTaken ? `__${index + 1}` : ""));
  });

  return {
    helpers: jobs.flatMap(({ helpers }) => helpers),
    parts: jobs.flatMap(({ parts }) => parts),
    back: {
      name: "go_back",
      summary: ["That abandons an unfinished migration, and starts Milvus as it was before."],
      commands: jobs.flatMap(({ back }) =>
        jobs.length > 1 ? ["(", ...indented(back), ")"] : back,
      ),
    },
    platforms: moves.flatMap(({ script }) => script.platforms),
  };
}

interface Job extends Required<Pick<Script, "helpers" | "parts">> {
  readonly back: Commands;
}

function functionsOf({ cluster, summary, script, hashes }: ClusterMove, name: string): Job {
  const helpers = script.variables
    ? [{ name: `variables_of_${name}`, commands: script.variables }]
    : [];
  const start = helpers.map((helper) => helper.name);

  // With a plain `move_`, a cluster named `etcd` would have the name of a function of the library.
  const part = {
    name: `move_cluster_${name}`,
    summary: [
      `This script applies a change to cluster "${cluster}" and migrates its data.`,
      ...summary,
    ],
    commands: [...start, ...script.commands(hashes[0] ?? "", hashes)],
  };
  return { helpers, parts: [part], back: [...start, ...script.back] };
}

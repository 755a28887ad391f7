/** The situation before a job, on a machine in memory. */
import { expect } from "vitest";
import { stableVersion } from "../../src/catalog/version.ts";
import { milvuscOn } from "../support/command-line.ts";
import { createMemoryHost } from "../support/memory-host.ts";
import { edited } from "./recipes.ts";

export const programOf = (mode, ...lines) => `cluster dev ${mode} <\n${lines.join("\n")}\n>\n`;
/** Two lines of the program of `milvusc init`. */
export const [version, stores] = [`milvus ${stableVersion}`, "storage woodpecker, etcd, minio"];
export const [compose, k8s] = [
  'target compose { out "."; project shop }',
  'target k8s { out "." }',
];

/** A folder in which `milvusc build` has run, for `program` or for that of `milvusc init`. */
export async function builtFolder(program?: string) {
  const host = createMemoryHost({ isTerminal: true, columns: 1000, variables: { NO_COLOR: "1" } });
  const read = (name) => host.files()[name];
  const edit = (diff) => host.writeFile("cluster.mvs", edited(read("cluster.mvs"), diff));
  const run = (line) => milvuscOn(host, line.split(" ").slice(1));
  await run("milvusc init");
  host.writeFile(
    "cluster.mvs",
    program ?? read("cluster.mvs").replace(/project work\b/, "project shop"),
  );
  if (program !== "") expect(await run("milvusc build")).toMatchObject({ exit: 0 });
  return { host, read, edit, run };
}

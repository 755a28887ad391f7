/** Tells the upstream projects apart, and prints what their new releases leave for a person to do. */
import { execFileSync } from "node:child_process";
import { updateBackup } from "./backup.ts";
import { updateCharts } from "./chart.ts";
import { Clone } from "./clone.ts";
import { updateMilvus } from "./milvus.ts";
import { updateOperator } from "./operator.ts";
import { headings, type Update } from "./review.ts";

const projects = [
  { file: "configs/milvus.yaml", tags: "v", update: updateMilvus },
  { file: "charts/milvus/Chart.yaml", tags: "milvus-", update: updateCharts },
  { file: "config/crd/bases/milvus.io_milvuses.yaml", tags: "v", update: updateOperator },
  { file: "configs/backup.yaml", tags: "v", update: updateBackup },
];

/** Throws unless the folder is a clone of one of the projects. */
export function findUpdater(folder: string): () => Update {
  const files = projects.map(({ file }) => file);
  const present = execFileSync("git", ["-C", folder, "ls-tree", "--name-only", "HEAD", ...files], {
    encoding: "utf8",
    stdio: "pipe",
  }).split("\n");

  const project = projects.find(({ file }) => present.includes(file));
  if (project === undefined)
    throw new Error(
      `${folder} is no clone of milvus, milvus-helm, milvus-operator or milvus-backup`,
    );
  return () => project.update(new Clone(folder, project.tags));
}

export function printReview(updates: readonly Update[]): string {
  const sections = Object.entries(headings).flatMap(([topic, heading]) => {
    const lines = updates.flatMap(({ review }) => review[topic as keyof typeof headings] ?? []);
    return lines.length === 0 ? [] : [`${[heading, ...lines].join("\n  ")}\n`];
  });
  return sections.join("\n") || "The catalog already has the newest releases.\n";
}

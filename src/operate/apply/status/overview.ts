/** Reads and prints the rows that `milvusc status` shows for several clusters. */

import { isSame } from "../../../base/fields.ts";
import { oneLine } from "../../../base/text/lines.ts";
import { readUsers } from "../../../ir/users.ts";
import type { YamlFile } from "../../../view/node.ts";
import { nameProcedure } from "../../cluster/unfinished.ts";
import { restoreTrees, unpackArchive } from "../record/archive.ts";
import { alignColumns, describeOutcome, toStatusJson } from "./render.ts";
import { type ReadableCluster, readStatus, type Status } from "./status.ts";

export interface Row {
  readonly cluster: string;
  readonly target: string;
  readonly file: string;
  readonly status?: Status;
  /** Whether the cluster file generates other YAML than the last revision has. Undefined if that isn't known. */
  readonly hasChanges?: boolean | undefined;
  /** Why there is no status. */
  readonly error?: string;
}

/** `generate` returns the files that the cluster file generates now. */
export async function readRow(
  cluster: ReadableCluster,
  generate: () => readonly YamlFile[],
): Promise<Pick<Row, "status" | "hasChanges">> {
  const status = await readStatus(cluster);
  if (status.state === "not-installed") return { status, hasChanges: true };
  if (status.revision === undefined) return { status };

  const { number: last } = status.revision;
  const stored = await cluster.records.readArchive();
  // The revision of a stop has no files.
  const applied = Object.entries(unpackArchive(stored?.packed)).findLast(
    ([number]) => Number(number) <= last,
  )?.[1];
  const hasChanges = applied && !isSame(contentOf(restoreTrees(applied)), contentOf(generate()));
  return { status, hasChanges };
}

function contentOf(files: readonly YamlFile[]): unknown {
  const documents = files.map((file) => file.documents.map(({ value }) => value));
  return JSON.parse(JSON.stringify([documents, readUsers(files)]));
}

/** A cluster may be stopped or not installed on purpose. */
export function isFine({ status }: Row): boolean {
  if (status === undefined || status.procedure !== undefined) return false;
  return status.state !== "unhealthy" && status.data?.state !== "incomplete";
}

export function renderOverview(rows: readonly Row[]): string {
  const table = rows.map(({ cluster, target, status, hasChanges }) => [
    cluster,
    target,
    (status?.state ?? "unknown") + (status?.data?.state === "incomplete" ? ", data missing" : ""),
    listVersions(status).join(", ") || "-",
    status?.revision ? status.revision.number + describeOutcome(status.revision) : "-",
    status?.procedure ? nameProcedure(status.procedure) : "-",
    hasChanges === undefined ? "unknown" : hasChanges ? "not applied" : "applied",
  ]);
  const header = ["CLUSTER", "TARGET", "STATE", "MILVUS", "REVISION", "UNFINISHED", "FILES"];
  const errors = rows.flatMap(({ cluster, error }) =>
    error === undefined ? [] : oneLine(`Couldn't read ${cluster}: ${error}`).replace(/\.?$/, "."),
  );

  const paragraphs = [
    alignColumns([header, ...table]),
    errors,
    ["For one cluster's details, add `--cluster NAME`."],
  ];
  return `${paragraphs
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join("\n"))
    .join("\n\n")}\n`;
}

function listVersions(status: Status | undefined): readonly string[] {
  const roles = status?.components.filter(({ role }) => role === "milvus") ?? [];
  return [...new Set(roles.flatMap(({ versions }) => versions))];
}

export type OverviewJson = ReturnType<typeof toOverviewJson>;

/** Returns the document of `--format json`. Later releases only add fields to it. */
export function renderJsonOverview(rows: readonly Row[]): string {
  return `${JSON.stringify(toOverviewJson(rows), null, 2)}\n`;
}

function toOverviewJson(rows: readonly Row[]) {
  const clusters = rows.map(({ cluster, target, file, status, hasChanges, error }) => ({
    cluster,
    target,
    file,
    hasChanges: hasChanges ?? null,
    error: error ?? null,
    status: status ? toStatusJson(status) : null,
  }));
  return { clusters };
}

/** Runs `milvusc doctor` on a live cluster. With `UPDATE=1`, what it saw becomes an offline test in fixtures/observations/. */
import { existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import type { Cluster } from "./cluster.ts";
import { milvusVersion } from "./smoke.ts";

const observations = join(import.meta.dirname, "../../fixtures/observations");

export const password = "test-password-1";
export const otherPassword = "test-password-2";

export interface Report {
  status: string;
  diagnostics: {
    code: string;
    severity: string;
    message: string;
    seen: string[];
    help: string;
    commands: string[];
  }[];
  checks: { name: string; outcome: string }[];
  address?: string;
  notLookedAt: { what: string; why: string }[];
}

export async function examine(cluster: Cluster, options = ""): Promise<Report> {
  const { output, errors } = await cluster.tryShell(
    `milvusc doctor ${options} --format json --save seen.json`,
  );
  if (output === "") throw new Error(errors);
  expect(output + (await cluster.shell("cat seen.json"))).not.toMatch(/test-password/);
  return JSON.parse(output);
}

/**
 * Waits until `expected` is the first finding, or the status if there is no error, and keeps the observations as
 * `name`. A fault takes some seconds to show.
 */
export async function expectFirst(
  cluster: Cluster,
  name: string,
  expected: string,
  options = "",
  seconds = 120,
): Promise<Report> {
  const end = performance.now() + seconds * 1000;
  for (;;) {
    const report = await examine(cluster, options);
    // A finding of `check` has no evidence, and may come before.
    const first = report.diagnostics.find(({ seen }) => seen.length > 0);
    const isExpected = first?.code === expected || report.status === expected;
    if (isExpected) await keep(cluster, name);
    if (isExpected) return report;
    if (performance.now() > end)
      throw new Error(
        `expected ${expected}:\n${(await cluster.tryShell("milvusc doctor --from seen.json")).output}`,
      );
    await new Promise((resolve) => setTimeout(resolve, 4000));
  }
}

async function keep(cluster: Cluster, name: string): Promise<void> {
  // A fault that release 0.4 saved needs no second file.
  const isKnown = existsSync(join(observations, `0.4/${name}.json`));
  if (process.env.UPDATE !== "1" || isKnown) return;
  const folder = (await cluster.shell("pwd")).trim();
  const seen = JSON.parse((await cluster.shell("cat seen.json")).replaceAll(folder, "/srv/shop"));
  for (const one of [...(seen.containers ?? []), ...(seen.outsiders ?? [])])
    if (one.folder && !one.folder.startsWith("/srv/shop")) one.folder = "/srv/other";
  // Each role has the script of the data check, which no rule reads without the files.
  if (name.endsWith("distributed")) {
    seen.files = undefined;
    for (const one of seen.containers)
      one.command = one.command.map((word: string) => word.slice(0, 200));
  }
  // One line for each container keeps the files small, and their changes readable.
  const text = JSON.stringify(seen).replace(
    /\{"name":"[^"]*","service"|"(?:files|machine|objects)":/g,
    "\n$&",
  );
  writeFileSync(join(observations, `${name}.json`), `${text}\n`);
}

/** A Compose file as people write it. */
export function handWritten(project: string, port: number): string {
  return `name: ${project}
services:
  etcd:
    image: quay.io/coreos/etcd:v3.5.18
    command: etcd -advertise-client-urls=http://etcd:2379 -listen-client-urls http://0.0.0.0:2379 --data-dir /etcd
    environment:
      - ETCD_QUOTA_BACKEND_BYTES=4294967296
    volumes:
      - ./volumes/etcd:/etcd
    healthcheck: {test: [CMD, etcdctl, endpoint, health], interval: 10s}
  minio:
    image: minio/minio:RELEASE.2024-12-18T13-15-44Z
    command: minio server /minio_data --console-address ":9001"
    environment:
      MINIO_ROOT_USER: shop-user
      MINIO_ROOT_PASSWORD: ${password}
    volumes:
      - ./volumes/minio:/minio_data
  standalone:
    image: milvusdb/milvus:v${milvusVersion}
    command: [milvus, run, standalone]
    restart: on-failure
    stop_grace_period: 2s
    environment:
      ETCD_ENDPOINTS: etcd:2379
      MINIO_ADDRESS: minio:9000
      MINIO_ACCESS_KEY_ID: shop-user
      MINIO_SECRET_ACCESS_KEY: ${password}
      COMMON_SESSION_TTL: "15"
    volumes:
      - ./volumes/milvus:/var/lib/milvus
    ports:
      - 127.0.0.1:${port}:19530
    healthcheck: {test: [CMD, curl, -f, "http://localhost:9091/healthz"], interval: 10s, start_period: 90s}
    depends_on: [etcd, minio]
`;
}

export function writeFile(cluster: Cluster, name: string, text: string): Promise<string> {
  return cluster.shell(`cat >${name} <<'END'\n${text}END`);
}

/** Examines a cluster that starts or works, and returns its status. */
export async function expectNoError(cluster: Cluster, options = ""): Promise<string> {
  const { status } = await examine(cluster, options);
  if (status === "failing")
    throw new Error((await cluster.tryShell("milvusc doctor --from seen.json")).output);
  return status;
}

/** Examines the cluster again and again until the work is done. */
export async function watch(cluster: Cluster, work: Promise<unknown>): Promise<void> {
  let isDone = false;
  const ended = work.finally(() => {
    isDone = true;
  });
  while (!isDone) {
    await expectNoError(cluster);
    await cluster.shell("sleep 4");
  }
  await ended;
}

/** Runs `milvusc doctor` on a live cluster. With `UPDATE=1`, what it saw becomes an offline test in fixtures/observations/. */
import { existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { command } from "../support/command.ts";
import type { Cluster } from "./cluster.ts";
import { milvusVersion, type Place, smoke, smokeWords } from "./smoke.ts";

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
  checks: { name: string; outcome: string; text: string }[];
  address?: string;
  notLookedAt: { what: string; why: string }[];
}

/** On a busy machine, the engine may miss the doctor's deadline. The report says so, and the test asks again. */
function wasTooSlow({ notLookedAt = [] }: Report): boolean {
  return notLookedAt.some(({ why }) => why.endsWith("did not answer in time"));
}

export async function examine(cluster: Cluster, options = "", tries = 3): Promise<Report> {
  const { output, errors } = await cluster.tryShell(
    `milvusc doctor ${options} --format json --save seen.json`,
  );
  if (output === "") throw new Error(errors);
  expect(output + (await cluster.shell("cat seen.json"))).not.toMatch(/test-password/);
  const report = JSON.parse(output);
  const isRepeated = report.status !== "failing" && wasTooSlow(report) && tries > 1;
  return isRepeated ? await examine(cluster, options, tries - 1) : report;
}

const clients = new Map<Cluster, Place>();

/** From now on, `expectFirst` holds each state of the cluster against a client at this place. */
export function useClient(cluster: Cluster, place: Place): void {
  clients.set(cluster, place);
}

/** The findings that may stand while a client works: they name a collection, or a danger to data. */
const beyondClients = [
  "unloaded-collection",
  "missing-data",
  "missing-objects",
  "shared-metadata",
  "drifted-data",
  "foreign-project",
  "moved-project",
  "full-disk",
  "unwritable-folder",
  // The disk quota of Milvus 2.3 spares a new collection, so its test writes into a filled one.
  "denied-writes",
  // The client that fails is the application's.
  "misdirected-client",
];

export async function examineWithWrite(
  cluster: Cluster,
  options = "",
  tries = 3,
): Promise<Report & { exit: number }> {
  const { output, errors } = await cluster.tryShell(
    `milvusc doctor ${options} --write --format json --save written.json; echo "exit $?" >&2`,
  );
  const exit = Number(/exit (\d+)\s*$/.exec(errors)?.[1]);
  const report = { ...(output ? JSON.parse(output) : { diagnostics: [], checks: [] }), exit };
  const isRepeated = exit === 2 && wasTooSlow(report) && tries > 1;
  return isRepeated ? await examineWithWrite(cluster, options, tries - 1) : report;
}

/** `doctor --write` exits with 0 only if pymilvus can connect, insert and search, and otherwise needs a reason. */
export async function judge(cluster: Cluster, options = ""): Promise<Report & { exit: number }> {
  const place = clients.get(cluster) as Place;
  const report = await examineWithWrite(cluster, options);
  const codes = report.diagnostics.map(({ code }) => code);
  if (report.exit === 0) await smoke(place, "--collection", "judge");
  // A client would write into stores that the doctor has just warned of.
  else if (!codes.some((code) => beyondClients.includes(code))) {
    const client = await command(smokeWords(place, ["--collection", "judge"]), {
      timeoutSeconds: 25,
    });
    // The cluster may have finished its start since the doctor looked.
    const again = client.isGood ? await examineWithWrite(cluster, options) : undefined;
    expect(again?.exit ?? 0, `the client works, and the doctor says ${JSON.stringify(again)}`).toBe(
      0,
    );
  }
  return report;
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
    if (isExpected && clients.has(cluster)) await judge(cluster, options);
    if (isExpected) return report;
    if (performance.now() > end)
      throw new Error(
        `expected ${expected}:\n${(await cluster.tryShell("milvusc doctor --from seen.json")).output}`,
      );
    await new Promise((resolve) => setTimeout(resolve, 4000));
  }
}

async function keep(cluster: Cluster, name: string): Promise<void> {
  // What an earlier release saved must go on opening, so it stays as it is.
  const isKnown = ["0.4/", ""].some((folder) =>
    existsSync(join(observations, `${folder}${name}.json`)),
  );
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

/** Waits for a status, while findings of the fault before may still show. */
export async function until(cluster: Cluster, status: string, options = ""): Promise<void> {
  await expect
    .poll(async () => (await examine(cluster, options)).status, {
      timeout: 300_000,
      interval: 4000,
    })
    .toBe(status);
}

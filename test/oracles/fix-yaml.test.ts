/** Compose judges what `check --fix-yaml` changes in drawn projects, and Git applies the patch of `--diff`. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { expect, onTestFinished, test } from "vitest";
import { runs } from "../generator/runs.ts";
import { drawnProjects } from "../review/fix/drawn.ts";
import { commandOrThrow } from "../support/command.ts";
import { milvusc } from "../support/command-line.ts";
import { findCompose, findOldestCompose } from "./compose-tool.ts";
import { oracleFolder, withOracle } from "./support.ts";

const { numRuns, seed } = runs(60);

const checkWith = (line) => expect.objectContaining({ test: ["CMD", ...line.split(" ")] });
const onLoopback = (service) => {
  for (const port of service.ports) port.host_ip = "127.0.0.1";
};

/** For each fault: the code that announces its fix, and what that does to the services as Compose reads them. */
const effects = {
  restart: [
    "missing-restart-policy",
    ({ etcd, minio, milvus }) => {
      for (const service of [etcd, minio, milvus]) service.restart = "unless-stopped";
    },
  ],
  health: [
    "missing-health-check",
    ({ milvus }) => {
      milvus.healthcheck = checkWith("curl -f http://localhost:9091/healthz");
    },
  ],
  order: [
    "unordered-start",
    ({ etcd, minio, milvus }) => {
      const wait = { condition: "service_healthy", required: true };
      milvus.depends_on = { ...milvus.depends_on, etcd: wait, minio: wait };
      etcd.healthcheck = checkWith("etcdctl endpoint health");
      minio.healthcheck = minio.healthcheck
        ? { ...minio.healthcheck, interval: "5s", retries: 18 }
        : checkWith("curl -f http://localhost:9000/minio/health/live");
    },
  ],
  compaction: [
    "unbounded-etcd",
    ({ etcd }) => {
      etcd.environment.ETCD_AUTO_COMPACTION_MODE = "revision";
      etcd.environment.ETCD_AUTO_COMPACTION_RETENTION = "1000";
    },
  ],
  advertised: [
    "advertised-loopback",
    ({ etcd }) => {
      etcd.command[2] = "http://etcd:2379";
    },
  ],
  image: [
    "unavailable-image",
    ({ minio }) => {
      minio.image = "milvusdb/minio:RELEASE.2024-12-18T13-15-44Z";
    },
  ],
  metrics: ["exposed-metrics", ({ milvus }) => onLoopback(milvus)],
  store: ["exposed-store", ({ minio }) => onLoopback(minio)],
  patch: [
    "known-vulnerability",
    ({ milvus }) => {
      milvus.image = "milvusdb/milvus:v2.5.27";
    },
  ],
};
const unsafeFaults = ["metrics", "store", "patch"];

const [newest, oldest] = [await findCompose(), await findOldestCompose()];
withOracle(
  "compose",
  () => newest,
  (tool) => judge(tool, seed),
);
withOracle(
  "compose-oldest",
  () => oldest,
  (tool) => judge(tool, seed + 1),
);

async function judge(tool, seed) {
  const projects = await fc.sample(drawnProjects, { numRuns, seed, plugins: [fc.unbiased()] });

  test.each([...projects.entries()])(
    `project %i of seed ${seed}`,
    { timeout: 120_000 },
    async (index, { faults, files }) => {
      const cwd = mkdtempSync(join(oracleFolder(), "fix-yaml-"));
      onTestFinished(() => rmSync(cwd, { recursive: true }));
      for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
      const config = async (...options) => {
        const { output } = await commandOrThrow(
          [...tool.words, ...options, "config", "--format=json"],
          { cwd },
        );
        // An extension only holds an anchor, which changes with its service.
        return JSON.parse(output, (key, value) => (key.startsWith("x-") ? undefined : value));
      };

      const isUnsafe = index % 3 > 0;
      const words = ["check", "--fix-yaml", ...(isUnsafe ? ["--unsafe-fixes"] : [])];
      const wanted = Object.keys(effects).filter(
        (fault) => faults[fault] && (isUnsafe || !unsafeFaults.includes(fault)),
      );
      const codes = wanted.map((fault) => effects[fault][0]).sort();
      const expected = await config();
      for (const fault of wanted) effects[fault][1](expected.services);

      const fixed = await milvusc(words, { files });
      const context = [...Object.values(files), fixed.errors].join("\n");
      expect((fixed.errors.match(/(?<=^ {2}fixed )[\w-]+/gm) ?? []).sort(), context).toEqual(codes);

      writeFileSync(join(cwd, "patch"), (await milvusc([...words, "--diff"], { files })).output);
      await commandOrThrow(["git", "apply", "--allow-empty", "patch"], { cwd });
      expect(await config(), context).toEqual(expected);
      await config("--file=compose.yaml");

      for (const [name, before] of Object.entries(files)) {
        const after = fixed.files[name];
        expect(readFileSync(join(cwd, name), "utf8")).toBe(after);
        expect(after.match(/#.*/g)).toEqual(before.match(/#.*/g));
        expect(new Set(after.match(/\r?\n/g))).toEqual(new Set(before.match(/\r?\n/g)));
        expect(after.endsWith("\n")).toBe(before.endsWith("\n"));
      }

      const again = await milvusc([...words, "--format=json"], { files: fixed.files });
      expect(again.files).toEqual(fixed.files);
      expect(
        JSON.parse(again.output).diagnostics.filter(({ code }) => codes.includes(code)),
      ).toEqual([]);
    },
  );
}

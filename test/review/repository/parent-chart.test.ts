/** Values under a parent chart. A stand-in for Helm prints a proxy whose pods depend on the parent's own value `team`. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, afterEach, beforeEach, expect, test, vi } from "vitest";
import { createRepository } from "../../support/repository.ts";

const { git, write, edit, remove, commit, milvusc } = createRepository();
const bin = mkdtempSync(join(tmpdir(), "milvusc-tools-"));

const helm = `#!/bin/sh
cat <<END
apiVersion: apps/v1
kind: Deployment
metadata: { name: shop-proxy }
spec:
  template:
    metadata: { labels: { $(grep ^team chart/values.yaml) } }
    spec: { containers: [{ name: proxy, image: "milvusdb/milvus:v2.6.15", args: [milvus, run, proxy] }] }
END
`;
writeFileSync(join(bin, "helm"), helm, { mode: 0o755 });

const dependency = "{ name: milvus, version: 5.0.16, condition: milvus.enabled }";
write("Chart.yaml", `apiVersion: v2\nname: shop\nversion: 1.0.0\ndependencies: [${dependency}]\n`);
write("charts/milvus-5.0.16.tgz", "an archive");
write("values.yaml", "team: red\nmilvus:\n  enabled: true\n  log: { level: info }\n");
commit();
git("tag", "first");

beforeEach(() => {
  git("checkout", "--force", "--quiet", "-B", "main", "first");
  vi.stubEnv("PATH", `${bin}:/usr/bin:/bin`);
});
afterEach(() => vi.unstubAllEnvs());
afterAll(() => {
  remove(".");
  rmSync(bin, { recursive: true });
});

async function listChanges(...flags: string[]) {
  const output = await milvusc("diff", ".", "--against", "HEAD", "--format", "json", ...flags);
  return JSON.parse(output.slice(2)).differences.flatMap(({ changes }) => changes);
}

test("a render decides which pods restart, and the table names the edit where it agrees", async () => {
  edit("values.yaml", "info", "warn");
  expect(await listChanges("--no-render")).toHaveLength(5);
  expect(await listChanges()).toEqual([]);

  edit("values.yaml", "red", "blue");
  expect(await listChanges()).toMatchObject([{ code: "rolling-restart", object: "proxy" }]);

  edit("values.yaml", "warn", "info");
  expect(await listChanges()).toMatchObject([{ object: "Deployment shop-proxy" }]);
});

test("a patch of a dependency that is switched off puts no data at risk", async () => {
  edit("values.yaml", "enabled: true", "enabled: false");
  commit();
  edit("Chart.yaml", "5.0.16", "5.0.17");
  expect(await listChanges("--no-render")).toEqual([]);
});

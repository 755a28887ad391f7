/** Runs Helm, and keeps its answers on disk. */
import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync, gzipSync } from "node:zlib";
import { cacheFolder } from "../folder.ts";

const flags = [
  "--is-upgrade",
  "--kube-version=1.34.0",
  "--api-versions=networking.k8s.io/v1/Ingress",
  "--api-versions=policy/v1/PodDisruptionBudget",
  "--api-versions=monitoring.coreos.com/v1",
];

export interface Render {
  readonly output: string;
  /** Set if Helm has failed. */
  readonly error?: string;
}

export function listFiles(folder: string): readonly string[] {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name))
    .sort();
}

export function renderChart(folder: string, values: unknown): Render {
  const input = JSON.stringify(values);
  const hash = createHash("sha256").update(input + flags.join());
  for (const file of listFiles(folder))
    hash.update(file.slice(folder.length)).update(readFileSync(file));
  const cached = join(cacheFolder, hash.digest("hex"));
  if (existsSync(cached)) return JSON.parse(gunzipSync(readFileSync(cached)).toString());

  const helm = process.env.MILVUSC_HELM ?? "helm";
  const result = spawnSync(helm, ["template", "shop", folder, "--values=-", ...flags], {
    input,
    encoding: "utf8",
    maxBuffer: 2 ** 28,
  });
  if (result.error || result.signal)
    throw new Error(`cannot run ${helm}: ${result.error?.message ?? result.signal}`);

  const render = { output: result.stdout, ...(result.status !== 0 && { error: result.stderr }) };
  mkdirSync(cacheFolder, { recursive: true });
  writeFileSync(cached, gzipSync(JSON.stringify(render), { level: 1 }));
  return render;
}

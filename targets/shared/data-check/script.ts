/**
 * Makes the script of the data check for one cluster. targets/shared/data-check/README.md has its rules.
 *
 * The script is the numbered files of this folder, in their order. Of them it keeps the parts between `#if` and `#end`
 * that the cluster needs, and fills in each `@word@`. Two rules hold in these files:
 *
 * - Write no dollar sign before a brace or another dollar sign: Flux would replace them in manifests.
 * - A failed request must end the whole look. So ask a store in a subshell only if any failure there is harmless.
 */
import { isAtLeast, lineName } from "../../../src/catalog/version.ts";
import { lookSeconds, storeParts } from "../../../src/ir/data-check.ts";
import { headlessName } from "../../../src/ir/http-proxy.ts";
import type { Deployment } from "../../../src/ir/schema.ts";
import findings from "./1-findings.sh?raw";
import settings from "./2-settings.sh?raw";
import chartSettings from "./2-settings-of-charts.sh?raw";
import etcd from "./3-etcd.sh?raw";
import objects from "./4-objects.sh?raw";
import queue from "./5-queue.sh?raw";
import marks from "./6-marks.sh?raw";
import record from "./7-record.sh?raw";
import releaseLine from "./7-release-line.sh?raw";
import verdict from "./8-verdict.sh?raw";
import start from "./9-start.sh?raw";

export const sources = [
  findings,
  settings,
  chartSettings,
  etcd,
  objects,
  queue,
  marks,
  record,
  releaseLine,
  verdict,
  start,
];

/** The ConfigMap with which a user on Kubernetes accepts the stores as they are. */
export const afreshName = "data-check-afresh";

/** Where the script runs, with the names that its messages need. These are never users' free text. */
export type CheckPlatform =
  | { readonly kind: "compose"; readonly service: string; readonly hasRecordFolder: boolean }
  | { readonly kind: "k8s" | "chart"; readonly namespace: string };

export function checkScript(deployment: Deployment, platform: CheckPlatform): string {
  const words: Readonly<Record<string, unknown>> = {
    ...platform,
    seconds: lookSeconds(deployment),
    line: lineName(deployment.milvusVersion),
    // What the name of the object store's headless Service adds to that of its usual one.
    headless: platform.kind === "chart" ? "-svc" : headlessName(""),
  };
  const parts = partsOf(deployment, platform);
  const sections = sources.map((source) => withParts(source, parts).trim()).filter(Boolean);
  return `${sections.join("\n\n")}\n`.replace(/@(\w+)@/g, (_, word: string) =>
    String(words[word]).replace(/[^\w.-]/g, "-"),
  );
}

function partsOf(deployment: Deployment, platform: CheckPlatform): ReadonlySet<string> {
  const parts = new Set([platform.kind, ...storeParts(deployment)]);
  if (platform.kind === "chart") parts.add("k8s");
  if (platform.kind === "compose") {
    parts.add(platform.hasRecordFolder ? "record-in-folder" : "record-in-volume");
    if (parts.has("lasting")) parts.add("held");
    // Whether backup.sh is possible, not whether the program has it.
    // A changed script restarts Milvus, and a new `backup` must not.
    if (deployment.dependencies.every(({ placement }) => placement !== "external"))
      parts.add("folder-backup");
  }
  // Marks need both stores. Only Compose has a record that the script writes.
  if (parts.has("objects") || parts.has("compose")) parts.add("keeps");
  if (parts.has("objects") && parts.has("etcd-server")) parts.add("settles");
  // Later releases keep their version in etcd themselves (milvus-io/milvus#46457), but an embedded one can't be asked.
  if (parts.has("embedded") || !isAtLeast(deployment.milvusVersion, "2.6.8"))
    parts.add("writes-line");
  return parts;
}

/** The source without each `#if A|B` … `#end` for which `parts` has neither. `!A` is there if A is not. */
function withParts(source: string, parts: ReadonlySet<string>): string {
  const condition = /^#if (\S+)$/;
  const open: boolean[] = [];
  const has = (name: string) =>
    name.startsWith("!") ? !parts.has(name.slice(1)) : parts.has(name);
  return source
    .split(/\r?\n/)
    .filter((line) => {
      const names = condition.exec(line)?.[1];
      if (names !== undefined) open.push(names.split("|").some(has));
      else if (line === "#end") open.pop();
      else return open.every(Boolean);
      return false;
    })
    .join("\n");
}

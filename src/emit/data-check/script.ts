/** Makes the script of the data check for one cluster from data-check.sh. docs/data-check.md has its rules. */
import { lookSeconds, storeParts } from "../../model/data-check.ts";
import type { Deployment } from "../../model/schema.ts";
import source from "./data-check.sh?raw";

/** Where the script runs, with the names that its messages need. These are never users' free text. */
export type Platform =
  | { readonly kind: "compose"; readonly service: string; readonly hasRecordFolder: boolean }
  | { readonly kind: "k8s"; readonly namespace: string };

export function checkScript(deployment: Deployment, platform: Platform): string {
  const words: Readonly<Record<string, unknown>> = {
    ...platform,
    seconds: lookSeconds(deployment),
  };
  return withParts(partsOf(deployment, platform)).replace(/@(\w+)@/g, (_, word: string) =>
    String(words[word]).replace(/[^\w.-]/g, "-"),
  );
}

function partsOf(deployment: Deployment, platform: Platform): ReadonlySet<string> {
  const parts = new Set([platform.kind, ...storeParts(deployment)]);
  if (platform.kind === "compose") {
    parts.add(platform.hasRecordFolder ? "record-in-folder" : "record-in-volume");
    if (parts.has("lasting")) parts.add("held");
  }
  // Marks need both stores. Only Compose has a record that the script writes.
  if (parts.has("objects") || parts.has("compose")) parts.add("keeps");
  if (parts.has("keeps") || parts.has("queue")) parts.add("etcd");
  return parts;
}

/** The source without its own header, and without each `#if A|B` … `#end` for which `parts` has neither. */
function withParts(parts: ReadonlySet<string>): string {
  const open: boolean[] = [];
  const lines = source.split(/\r?\n/);
  return lines
    .slice(lines.indexOf("") + 1)
    .filter((line) => {
      const [, names] = /^#if (\S+)$/.exec(line) ?? [];
      if (names !== undefined) open.push(names.split("|").some((name) => parts.has(name)));
      else if (line === "#end") open.pop();
      else return open.every(Boolean);
      return false;
    })
    .join("\n");
}

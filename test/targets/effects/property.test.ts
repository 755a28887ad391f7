/** The property of effects on the manifests, and on the record of what the rendered charts leave out. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { kubernetesBlocks } from "../../../grammar/kubernetes-blocks.ts";
import { breaches, built, fingerprint, leftOut, programsFor, recordFile } from "./property.ts";

test.each(programsFor("k8s"))("$title", (program) => {
  const output = built(program);
  expect(breaches(program, output, leftOut(program, output.documents))).toEqual([]);
});

const record = JSON.parse(readFileSync(recordFile, "utf8"));
const stale = "the output has changed: run `UPDATE=1 npm run test:oracles -- charts/effects`";

test.each(["helm", "operator"].flatMap(programsFor))("$title", (program) => {
  const output = built(program);
  const { output: recorded, missed } = record[program.title];
  expect(fingerprint(output.documents), stale).toBe(recorded);
  expect(breaches(program, output, missed)).toEqual([]);
});

test("the property has each setting that all Kubernetes targets share", () => {
  const tried = programsFor("k8s").flatMap(({ statements }) =>
    statements.map(({ text }) => text.split(" ")[0]),
  );
  const { k8s, operator } = kubernetesBlocks;
  const shared = Object.keys(k8s.settings).filter((name) => name in operator.settings);
  // The first four name no object. `identity` is a short form of `annotate serviceaccount`.
  // `tainted-nodes` changes only a store's `spread`, which the scheduler judges in oracles/survival.
  expect(new Set(shared.filter((name) => !tried.includes(name)))).toEqual(
    new Set(["out", "context", "gitops", "network-policies", "identity", "tainted-nodes"]),
  );
});

test("the property fails without the diagnostics", () => {
  const program = programsFor("k8s").find(({ title }) => title.endsWith("one, then all"));
  const missed = leftOut(program, built(program).documents);
  expect(breaches(program, { messagesAt: () => [] }, missed)).toContain(
    "place querynode { node-label fx-pool b }: silently misses Pod querynode",
  );
});

/** The ranks of Helm values agree with what Kubernetes does with the workloads that the chart renders. */
import { expect, test } from "vitest";
import { diff } from "../../../src/index.ts";
import { targets } from "../../../targets/all.ts";
import { rankedEdits, rankOn } from "../../changes/ranked-edits.ts";
import { compileProgram, emitted } from "../../generator/compiled.ts";
import type { Tree } from "../../targets/k8s/manifests.ts";
import { withOracle } from "../support.ts";
import { findHelms, renderRelease } from "./render.ts";

const helm = targets.find(({ name }) => name === "helm");
/** Clients notice these changes however the pods are replaced. */
const forClients = [
  "moved-address",
  "changed-login",
  "changed-encryption",
  "changed-store-login",
  "moved-segments",
];

/** A StatefulSet replaces one pod at a time. Brokers and proxies of Pulsar need no quorum, and its other tools no pod. */
function interrupts({ kind, metadata, spec }: Tree): boolean {
  // A single MinIO has the strategy RollingUpdate, but its new pod needs the claim of the old one.
  const hasClaim = spec.template.spec.volumes?.some((one: Tree) => one.persistentVolumeClaim);
  if (kind === "Deployment") return spec.strategy?.type === "Recreate" || hasClaim === true;
  if (/-(?:recovery|toolset)$/.test(metadata.name)) return false;
  return spec.replicas < (/-(?:broker|proxy)$/.test(metadata.name) ? 2 : 3);
}

withOracle("helm", findHelms, ([tool]) => {
  const edits = rankedEdits.filter((one) => ["restart", "outage"].includes(rankOn("helm", one)));
  test.for(edits)("$before becomes $after", { timeout: 120_000 }, async (edit, { skip }) => {
    const texts = [edit.before, edit.after];
    const [old, now] = texts.map((text) =>
      renderRelease(
        emitted(compileProgram(text).resolved[0], helm).map((file) => file.text),
        tool,
      )?.filter(({ kind }) => kind === "Deployment" || kind === "StatefulSet"),
    );
    if (!old || !now) return skip("the folder has no chart of this version");
    const templateOf = (all: Tree[], { kind, metadata }: Tree) =>
      JSON.stringify(
        all.find((one) => one.kind === kind && one.metadata.name === metadata.name)?.spec.template,
      );
    const stopped = now.filter(
      (one) => templateOf(old, one) !== templateOf(now, one) && interrupts(one),
    );
    const [before, after] = texts.map((text) => [{ name: "a.mvs", text }]);
    const { differences } = await diff(before, after, { targets: ["helm"] });
    const found = differences[0].changes.filter(
      ({ rank, code }) => rank === "outage" && !forClients.includes(code),
    );
    const names = `${edit.after}: ${stopped.map(({ metadata }) => metadata.name)} / ${found.map(({ object }) => object)}`;
    expect(found.length > 0, names).toBe(stopped.length > 0);
  });
});

/** What the folders for Argo CD and Flux must add to the rendered chart. */

import { expect } from "vitest";
import { readPatches } from "../../../src/ir/chart-patches.ts";
import { find, type Tree } from "../../targets/k8s/manifests.ts";

export const placed =
  'place all { node-label pool "milvus"; tolerate "dedicated" }; ' +
  'label object all owner "a"; annotate object all "example.com/owner" "a"';

export const statements = [
  "storage pulsar, minio(4); querynode { stop-timeout 5m }",
  "storage kafka; attu",
  "milvus 3.0.6; storage woodpecker(4), minio { credentials secret keys }",
];

export function expectPatches(objects: Tree[], values: string) {
  const patches = readPatches(values);
  expect(patches.length).toBeGreaterThan(1);
  for (const { deployment, json } of patches)
    expect(find(objects, "Deployment", deployment)).toMatchObject(JSON.parse(json));

  const jobs = objects.filter(({ kind }) => kind === "Job");
  expect(jobs).toHaveLength(values.includes("pulsar_metadata") ? 2 : 0);
  for (const { spec } of jobs)
    expect(spec.template.spec).toMatchObject({
      nodeSelector: { pool: "milvus" },
      tolerations: [{ key: "dedicated" }],
    });
}

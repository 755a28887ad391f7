/** CRI-O refuses an image without a registry. test/oracles/helm.test.ts asks the same of the rendered chart. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { isKubernetes } from "../../../src/ir/queries.ts";
import { withRegistry } from "../../../src/ir/registry.ts";
import { targets } from "../../../targets/all.ts";
import { imagesOf } from "../../../targets/shared/emitted.ts";
import { compileProgram, isSupported } from "../../generator/compiled.ts";
import { resolved } from "../../generator/deployment.ts";
import { patience, runs } from "../../generator/runs.ts";
import { hasRegistry } from "../../oracles/charts/properties.ts";

const kubernetes = targets.filter(({ name }) => isKubernetes(name));

test("each image that a Kubernetes target names has a registry", patience, async () => {
  const judged = new Set<string>();
  await fc.assert(
    fc.property(resolved, (one) => {
      for (const target of kubernetes.filter((each) => isSupported(each, one))) {
        const images = [...imagesOf(one, target)];
        expect(images.filter((image) => !hasRegistry(image))).toEqual([]);
        if (images.length > 0) judged.add(target.name);
      }
    }),
    runs(40, compileProgram("cluster a distributed < milvus 2.6.27 >").resolved[0]),
  );
  expect([...judged].sort()).toEqual(["helm", "k8s", "operator"]);
});

test.each([
  ["an old chart's tool", "milvus 2.3.22", "docker.io/milvusdb/milvus-config-tool:v0.1.2"],
  ["a written image", 'storage minio { image "own/minio:1" }', "docker.io/own/minio:1"],
  ["a mirror", 'milvus 2.6.27; registry "m.example.com"', "m.example.com/milvusdb/milvus:v2.6.27"],
])("the Helm values name %s in full", (_, statement, image) => {
  const [one] = compileProgram(`cluster a standalone < ${statement} >`).resolved;
  const helm = kubernetes.find(({ name }) => name === "helm");
  expect(one && helm && imagesOf(one, helm)).toContain(image);
});

test.each([
  ["haproxy:3", "docker.io/library/haproxy:3"],
  ["docker.io/haproxy:3", "docker.io/library/haproxy:3"],
  ["milvusdb/milvus@sha256:0a", "docker.io/milvusdb/milvus@sha256:0a"],
  ["quay.io/coreos/etcd:v3", "quay.io/coreos/etcd:v3"],
  ["localhost/milvus", "localhost/milvus"],
  ["registry:5000/milvus:1", "registry:5000/milvus:1"],
])("the full name of %s is %s", (image, full) => {
  expect(withRegistry(image)).toBe(full);
});

/** Kinds of commits that were false alarms in public repositories, each beside an edit that must still fail. */
import { expect, test } from "vitest";
import { createMemoryHost } from "../../support/memory-host.ts";
import { diffOn } from "../changes/support.ts";

const release = (
  name: string,
  version: string,
  values: string,
) => `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: { name: ${name}, namespace: shop }
spec:
  chart:
    spec:
      chart: ${name}
      version: ${version}
  values:
    ${values}
`;

const files = {
  "templates/milvus.yaml.j2": release(
    "milvus",
    "5.0.1",
    "image:\n      all:\n        repository: milvusdb/milvus\n        tag: {{ tag }}",
  ),
  "milvus/release.yaml": release(
    "milvus",
    "5.0.19",
    "{ pulsarv3: { enabled: false }, externalKafka: { enabled: true, brokerList: 'redpanda.shop.svc:9093' } }",
  ),
  "redpanda/release.yaml": release(
    "redpanda",
    "5.9.0",
    "{ external: { type: NodePort }, storage: { hostPath: /a } }",
  ),
};

test.each([
  ["templates/milvus.yaml.j2", "5.0.1", "5.0.2", 0],
  ["templates/milvus.yaml.j2", "5.0.1", "4.2.0", 1],
  ["redpanda/release.yaml", "NodePort", "LoadBalancer", 0],
  ["redpanda/release.yaml", "/a }", "/b }", 1],
])("%s: %s becomes %s", async (path, from, to, exit) => {
  const edited = { ...files, [path]: files[path].replace(from, to) };
  const below = (folder: string, texts) =>
    Object.entries(texts).map(([name, text]) => [`${folder}/${name}`, text]);
  const host = createMemoryHost({
    files: Object.fromEntries([...below("old", files), ...below("new", edited)]),
  });
  expect((await diffOn(host, "old", "new")).exit).toBe(exit);
});

/** A version that is newer than the catalog gets the advice to update milvusc. */
import { expect, test } from "vitest";
import { milvusc } from "../../support/command-line.ts";

const program = (statements) => ({ "a.mvs": `cluster a standalone < ${statements} >` });
const compose = (version) => ({
  "compose.yaml": `services:
  standalone: { image: "milvusdb/milvus:v${version}", command: milvus run standalone }
`,
});
const release = (chart, source = "") => ({
  "release.yaml": `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: { name: milvus }
spec:
  chart: { spec: { chart: milvus, version: ${chart}, ${source} } }
  values: { cluster: { enabled: true } }
`,
});

test.each([
  [program("milvus 2.6.99"), true],
  [program("milvus 9.1.0"), true],
  [program("milvus 9.1"), true],
  [program("milvus 2.6.27; target helm { chart 9.0.0 }"), true],
  [compose("2.6.99"), true],
  [compose("9.1.0"), true],
  [release("9.0.0"), true],
  [release("9.0.0", "sourceRef: { kind: HelmRepository, name: mirror }"), true],
  [program("milvus 2.1.4"), false],
  [program("milvus 2.6"), false],
  [compose("2.6.27"), false],
  [program("milvus 3.0.6; target helm { }"), false],
  [release("5.0.33"), false],
  [release("5.0.19"), false],
])("%j: %s", async (files, isNewer) => {
  const { errors } = await milvusc(["check", ...Object.keys(files)], { files });
  expect(/update milvusc/i.test(errors)).toBe(isNewer);
});

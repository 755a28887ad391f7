/** A finding in Kustomize's output is shown in the file that has the value. */
import { expect, test } from "vitest";
import { spanOf, textOfSpan } from "../../../src/base/text/source.ts";
import { findInManifests } from "../../../src/review/repository/render/origin.ts";
import { loadYaml } from "../../../src/view/yaml.ts";

const deployment = (name: string, variables: string): string =>
  `{ apiVersion: apps/v1, kind: Deployment, metadata: { name: ${name} }, spec: { env: [${variables}] } }`;

const manifests = Object.entries({
  "other.yaml": deployment("milvus", "{ name: A, value: one }"),
  "base.yaml": deployment("milvus-minio", "{ name: A, value: one }, { name: B, value: old }"),
  "patch.yaml": deployment("milvus-minio", "{ name: B, value: two }"),
}).flatMap(([name, text]) => loadYaml({ name, text }).value.documents);

const text = deployment("prod-milvus-minio", "{ name: B, value: two }, { name: A, value: one }");

test.each([
  ["one", "base.yaml one"],
  ["two", "patch.yaml two"],
  ["prod-milvus-minio", undefined],
])("%s", (word, place) => {
  const start = text.indexOf(word);
  const span = findInManifests(
    spanOf({ name: "output", text }, start, start + word.length),
    manifests,
  );
  expect(span && `${span.source.name} ${textOfSpan(span)}`).toBe(place);
});

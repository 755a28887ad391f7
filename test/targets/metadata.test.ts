/** `annotate` and `label` change only the objects that they name. */
import { expect, test } from "vitest";
import { parseAllDocuments } from "yaml";
import type { Resolved } from "../../src/ir/origins.ts";
import { k8s } from "../../targets/k8s/target.ts";
import { compileProgram, emitted } from "../generator/compiled.ts";

interface Labelled {
  readonly kind: string;
  readonly metadata?: {
    readonly name: string;
    readonly labels?: Readonly<Record<string, string>>;
    readonly annotations?: Readonly<Record<string, string>>;
  };
}

function changedBy(setting: string): readonly string[] {
  const text = `cluster a distributed < milvus 2.6.27; storage woodpecker, minio(4) { sync on; heal on }, etcd(3)
    target k8s { service load-balancer; ${setting} "example.com/x" "y" } >`;
  const [resolved] = compileProgram(text).resolved;
  const objects = emitted(resolved as Resolved, k8s).flatMap((file) => readYaml(file.text));
  return (objects as readonly Labelled[])
    .filter(({ metadata = { name: "" } }) =>
      [metadata.labels, metadata.annotations].some((all) => all?.["example.com/x"] === "y"),
    )
    .map(({ kind, metadata }) => `${kind} ${metadata?.name}`);
}

test.each([
  ["annotate proxy", ["Service proxy"]],
  ["label service etcd", ["Service etcd"]],
  ["annotate statefulset etcd", ["StatefulSet etcd"]],
  ["annotate networkpolicy minio", ["NetworkPolicy minio"]],
  ["label namespace all", ["Namespace a"]],
  ["annotate pod proxy", []],
  ["label all", ["Service etcd", "Service minio", "Service proxy"]],
])("%s", (setting, objects) => {
  expect(changedBy(setting)).toEqual(objects);
});

test("label object all reaches each object and each template of pods and Jobs", () => {
  const text = `cluster a distributed < milvus 2.5.27; storage pulsar(3); proxy x2..4; monitor; attu
    backup { to s3 "s:443" { bucket dumps; credentials identity } }
    target k8s { ingress "m.example.com"; label pod proxy "team" "edge"; label object all "team" "search" } >`;
  const objects = emitted(compileProgram(text).resolved[0], k8s)
    .filter(({ path }) => path.endsWith(".yaml"))
    .flatMap((file) => readYaml(file.text))
    .filter(({ kind }) => kind !== "Kustomization");
  const others = objects.flatMap(({ kind, metadata, spec }) =>
    [{ metadata }, spec?.template, spec?.jobTemplate, spec?.jobTemplate?.spec.template]
      .filter((one) => one && one.metadata?.labels.team !== "search")
      .map((one) => `${kind} ${metadata.name} ${one.metadata?.labels.team}`),
  );
  expect(objects.map(({ kind }) => kind)).toEqual(
    expect.arrayContaining(["Job", "CronJob", "Namespace"]),
  );
  expect(others).toEqual(["Deployment proxy edge"]);
});

function readYaml(text) {
  return parseAllDocuments(text).map((document) => document.toJS());
}

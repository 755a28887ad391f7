/** The output beside other applications in one namespace. */
import { expect, test } from "vitest";
import type { Resolved } from "../../../src/ir/origins.ts";
import { errorsOf } from "../../generator/compiled.ts";
import { compileText } from "../../support/compile.ts";
import { clusterWith, emit, find, manifests, parse, resolveText, streamOf } from "./manifests.ts";
import { podsOf, resolvesNames, selects } from "./policies.ts";

const policies = (one: Resolved) => manifests(one).filter(({ kind }) => kind === "NetworkPolicy");
const namespaceOf = (one: Resolved) =>
  parse(emit(one, "files").find(({ path }) => path.startsWith("namespace-"))?.text ?? "")[0];
const enforce = "pod-security.kubernetes.io/enforce";

test.each(["", "namespace default", "namespace apps"])(
  "{ %s }: policies select only our pods",
  (settings) => {
    const one = clusterWith(settings, "storage pulsar(3)");
    const lookalike = { "app.kubernetes.io/instance": "p", "app.kubernetes.io/component": "proxy" };
    expect(policies(one).filter(({ spec }) => selects(spec.podSelector, lookalike))).toEqual([]);
    expect(podsOf(manifests(one)).filter((pod) => !resolvesNames(manifests(one), pod))).toEqual([]);
  },
);

test("a named namespace is not restricted, and is not pruned", () => {
  const one = clusterWith("namespace apps");
  expect(emit(one, "files").map(({ text }) => text) + streamOf(one)).not.toContain("pod-security");
  expect(namespaceOf(one).metadata).toMatchObject({
    labels: { "app.kubernetes.io/instance": "p" },
    annotations: { "kustomize.toolkit.fluxcd.io/prune": "disabled" },
  });
});

test("a neighbour's default-deny is not replaced, and file names do not depend on sharing", () => {
  const [shared, own] = [clusterWith("namespace apps"), clusterWith("namespace apps dedicated")];
  expect(
    policies(shared)
      .slice(0, 2)
      .map(({ metadata }) => metadata.name),
  ).toEqual(["p-default-deny", "p-dns"]);
  expect(emit(shared, "files").map(({ path }) => path)).toEqual(
    emit(own, "files").map(({ path }) => path),
  );
});

test("a dedicated namespace is restricted as a whole", () => {
  const one = clusterWith("namespace apps dedicated");
  expect(namespaceOf(one).metadata).toMatchObject({
    name: "apps",
    labels: { [enforce]: "restricted" },
  });
  expect(find(policies(one), "NetworkPolicy", "default-deny").spec.podSelector).toEqual({});
  expect(streamOf(one)).toContain(`kubectl label namespace apps ${enforce}=restricted`);
});

test("the cluster's own namespace has Pod Security, unless it is `default`", () => {
  expect(namespaceOf(clusterWith("")).metadata.labels[enforce]).toBe("restricted");
  const named = resolveText("cluster default standalone < milvus 2.6.27 >");
  expect(namespaceOf(named).metadata.labels[enforce]).toBeUndefined();
});

test("an existing namespace is not written", () => {
  const one = clusterWith("namespace apps existing");
  expect(namespaceOf(one)).toBeUndefined();
  expect(streamOf(one)).not.toContain("create namespace");
});

test.each([
  ["", true],
  ['target k8s { ingress "b.example.com" }', true],
  ['target k8s { ingress off; gateway "r.example.com" { parent g } }', true],
  ['target k8s { ingress off }; target helm { ingress "a.example.com" }', true],
  ['target k8s { ingress "b.example.com" { rest "s.example.com" } }', false],
  ["target k8s { ingress off }", false],
  ['host "west"', false],
])("a child with `%s` has a duplicate public host: %s", (body, isDuplicate) => {
  const checked = compileText(`cluster a standalone < milvus 2.6.27; host "east"; authorization off
    target k8s { ingress "a.example.com" { rest "r.example.com" } } >
    cluster b extends a < expose client 127.0.0.1:19531; ${body} >`);
  expect(errorsOf(checked)).toMatch(isDuplicate ? /^duplicate-public-host.*$/ : /^$/);
});

test("the file name is one word in the start command", () => {
  const one = clusterWith("");
  const renamed = { ...one, deployment: { ...one.deployment, file: "it's $x.mvs" } };
  expect(streamOf(renamed)).toContain(String.raw`milvusc build 'it'\''s $x.mvs' --target k8s`);
});

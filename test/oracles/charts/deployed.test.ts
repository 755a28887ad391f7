/** Helm and the operator are judged by what they install: each Helm renders it, and a real API server applies it. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { stringify } from "yaml";
import type { Target } from "../../../src/compiler/target.ts";
import type { Resolved } from "../../../src/ir/origins.ts";
import { namespaceOf } from "../../../src/ir/target-settings.ts";
import { helm } from "../../../targets/helm/target.ts";
import { operator } from "../../../targets/operator/target.ts";
import { emitted, isSupported } from "../../generator/compiled.ts";
import { programs } from "../../targets/helm/programs.ts";
import { find, resolveText, type Tree } from "../../targets/k8s/manifests.ts";
import {
  type ApiServer,
  addDefinitions,
  findApiServer,
  newest,
  withKnownKinds,
} from "../api-server.ts";
import { examplesFor } from "../examples.ts";
import { type Availability, withOracle } from "../support.ts";
import { gpuPool, platforms, withLogFiles } from "./programs.ts";
import { violations } from "./properties.ts";
import {
  findHelms,
  type Helm,
  renderDependencies,
  renderRelease,
  skipWithoutChart,
  template,
} from "./render.ts";

function findAll(): Availability<{ helms: readonly Helm[]; server: ApiServer }> {
  const helms = findHelms();
  if (helms.reason !== undefined) return helms;
  const server = findApiServer({ ...newest, port: 16643 });
  return server.reason === undefined
    ? { oracle: { helms: helms.oracle, server: server.oracle } }
    : server;
}

function render(one: Resolved, target: Target, tool: Helm) {
  const texts = emitted(one, target).flatMap(({ path, text }) =>
    path.endsWith(".txt") ? [] : text,
  );
  return (target === helm ? renderRelease : renderDependencies)(texts, tool);
}

function judged(one: Resolved, target: Target, objects: readonly Tree[]) {
  const warnings = target.supports(one).map(({ message }) => message);
  return violations({ objects, deployment: one.deployment, target: target.name, warnings });
}

/** What an upgrade cannot change. */
function fixedParts(objects: readonly Tree[]) {
  const kept = objects.filter(({ kind }) => /StatefulSet|Deployment|Claim/.test(kind));
  return Object.fromEntries(
    kept.map(({ kind, metadata, spec }) => [
      `${kind}/${metadata.name}`,
      [spec.selector, spec.serviceName, spec.volumeClaimTemplates, spec.resources],
    ]),
  );
}

const namespace = "charts-oracle";

withOracle("helm", findAll, ({ helms, server }) => {
  beforeAll(() => {
    server.start();
    addDefinitions(server);
    server.kubectl(["create", "namespace", namespace]);
    server.kubectl(["label", "namespace", namespace, "pod-security.kubernetes.io/warn=baseline"]);
  }, 120_000);
  afterAll(() => {
    server.kubectl(["delete", "namespace", namespace, "--wait=false"]);
    server.stop();
  });

  /** Applies on the server's side, as Helm 4 does. */
  function refusals(objects: readonly Tree[]) {
    const moved = objects.map((one) =>
      stringify({ ...one, metadata: { ...one.metadata, namespace } }, { version: "1.1" }),
    );
    const flags = ["--server-side", "--dry-run=server", "--validate=strict"];
    const { status, stderr } = server.kubectl(
      ["apply", ...flags, "-f", "-"],
      withKnownKinds(moved.join("---\n")),
    );
    return status === 0 ? "" : `refused: ${stderr}`;
  }

  const written = Object.entries({ ...platforms, ...programs }).map(
    ([name, text]) => [name, resolveText(text)] as const,
  );
  // The operator has its own Helm, of version 3.
  for (const target of [helm, operator])
    describe.each(target === helm ? helms : helms.slice(0, 1))(
      `${target.name} with $program`,
      (tool) => {
        const all = [...written, ...examplesFor(target.name)].filter(([, one]) =>
          isSupported(target, one),
        );
        test.for(all)("%s", ([, one], context) => {
          const objects = render(one, target, tool) ?? skipWithoutChart(context);
          expect(judged(one, target, objects)).toEqual([]);
          expect(refusals(objects)).toBe("");
        });
      },
    );

  const tool = helms[0] as Helm;

  test.for([
    [helm, "etcd kafka minio zookeeper", "etcd querynode"],
    [operator, "etcd kafka minio zookeeper", "etcd"],
  ] as const)(
    "a GPU pool: classes and labels reach the pods %#",
    ([target, ...classes], context) => {
      const objects = render(resolveText(gpuPool), target, tool) ?? skipWithoutChart(context);
      const workloads = objects.filter(({ kind }) => /StatefulSet|Deployment/.test(kind));
      const having = (field: string) =>
        workloads
          .filter(({ spec }) => spec.template.spec[field])
          .map(({ metadata }) => metadata.name.split("-").at(-1))
          .sort()
          .join(" ");
      expect([having("priorityClassName"), having("runtimeClassName")]).toEqual(classes);
      expect(
        workloads.filter(({ spec }) => spec.template.metadata.labels.team !== "search"),
      ).toEqual([]);
      const plain = render(resolveText(gpuPool.replace(/label .*/, "")), target, tool) ?? [];
      expect(fixedParts(objects)).toEqual(fixedParts(plain));
      if (target === helm)
        expect(
          find(objects, "Deployment", "p-milvus-querynode").spec.strategy.rollingUpdate.maxSurge,
        ).toBe(0);
    },
  );
  test.for([helm, operator])("stop-timeout reaches the stores: $name", (target, context) => {
    const seconds = (queue: string) => {
      const one = resolveText(`cluster p distributed < milvus 2.6.27
        storage etcd { stop-timeout 2m }, ${queue}(3) { stop-timeout 3m } >`);
      const objects = render(one, target, tool) ?? skipWithoutChart(context);
      expect(refusals(objects)).toBe("");
      const sets = objects.filter(({ kind }) => kind === "StatefulSet");
      return Object.fromEntries(
        sets.map(({ metadata, spec }) => [
          metadata.name.replace(/.*-/, ""),
          spec.template.spec.terminationGracePeriodSeconds,
        ]),
      );
    };
    expect(seconds("kafka")).toMatchObject({ etcd: 120, kafka: 180 });
    expect(seconds("pulsar")).toMatchObject({
      etcd: 120,
      bookie: 180,
      broker: 180,
      zookeeper: 180,
    });
  });

  test("log files: each pod of the chart has its own folder in the claim", (context) => {
    const objects =
      render(resolveText(withLogFiles["log files of Milvus 3.0"]), helm, tool) ??
      skipWithoutChart(context);
    expect(find(objects, "PersistentVolumeClaim", "p-milvus-logs").spec).toMatchObject({
      accessModes: ["ReadWriteMany"],
      storageClassName: "nfs",
    });
    for (const role of ["proxy", "mixcoord", "querynode", "datanode", "streamingnode"]) {
      const { containers, securityContext } = find(objects, "Deployment", `p-milvus-${role}`).spec
        .template.spec;
      expect(securityContext.fsGroup).toBe(999);
      expect(containers[0].volumeMounts.map(({ mountPath }) => mountPath)).toContain(
        "/var/log/milvus",
      );
      expect(containers[0].env).toContainEqual({
        name: "LOG_FILE_ROOTPATH",
        value: "/var/log/milvus/$(POD_NAME)",
      });
    }
  });

  test("each property notices its fault", (context) => {
    const one = resolveText(platforms["every setting with Pulsar"] ?? "");
    const objects = render(one, helm, tool) ?? skipWithoutChart(context);
    const { spec, metadata } = find(objects, "StatefulSet", "p-etcd").spec.template;
    Object.assign(spec, {
      nodeSelector: {},
      serviceAccountName: "none",
      securityContext: { fsGroup: 1 },
    });
    Object.assign(metadata, { labels: {}, annotations: {} });
    Object.assign(spec.containers[0], {
      image: "milvusdb/etcd:3.5.25-r1",
      env: [],
      resources: { requests: { cpu: 2 }, limits: { cpu: "500m" } },
    });
    find(objects, "Service", "p-minio").spec = { type: "NodePort", ports: [{ port: 1 }] };
    const found = judged(one, helm, objects).join("\n");
    for (const words of [
      "more cpu",
      "no Service has p-minio:9000",
      "not placed",
      "0 budgets",
      "no ServiceAccount",
      "lacks note/pod",
      "not the written text",
      "leave the cluster",
      "0 policies",
      "names a user",
      "short image name",
    ])
      expect(found).toContain(words);
    expect(refusals(objects)).toContain("less than or equal to cpu limit");
  });

  test("Woodpecker with a Secret is refused as the warning says", (context) => {
    const one = resolveText(
      "cluster p distributed < milvus 3.0.6; storage woodpecker(3), minio { credentials secret o } >",
    );
    expect(refusals(render(one, helm, tool) ?? skipWithoutChart(context))).toContain(
      "duplicate entries",
    );
    expect(
      helm
        .supports(one)
        .map(({ help }) => help)
        .join(),
    ).toContain("--server-side=false");
  });

  test("a program can keep the names, selectors and claims of the chart's defaults", (context) => {
    const one = resolveText(`cluster from-helm distributed < milvus 2.5.27
      storage pulsar(3), minio(4) { disk 500Gi }, etcd(3) { disk 10Gi }
      target helm { release my-release; namespace default; claims { journal 100Gi; ledgers 200Gi; zookeeper 20Gi } } >`);
    const chart = tool.charts.get("4.2.58") ?? skipWithoutChart(context);
    const { objects } = template(
      tool,
      "my-release",
      namespaceOf(one.deployment, "helm"),
      chart,
      "{}",
    );
    expect(fixedParts(render(one, helm, tool) ?? [])).toEqual(fixedParts(objects));
  });
});

/** The emitted objects of small programs. */
import { describe, expect, test } from "vitest";
import {
  emit,
  find,
  fixtureDeployments,
  manifests,
  parse,
  podOf,
  resolveText,
  type Tree,
} from "./manifests.ts";

const production = `milvus 2.6.27; environment production;
  authorization on { root secret "root" }; tls server { certificate secret "tls" };`;
const large = resolveText(`cluster prod distributed < ${production}
  proxy x2; querynode x3 { disk 100Gi; spread zone }; streamingnode x2; datanode x2; mixcoord x2;
  storage pulsar(3), minio(4) { credentials secret "m" }, etcd(3);
  config { quotaAndLimits.dml.enabled true };
  target k8s { namespace vectors; storage-class fast; place querynode { node-label "disk" "ssd"; tolerate "only" "milvus" };
    annotate pod proxy "example.com/team" "search" } >`);
const all = manifests(large);
const fixtures = fixtureDeployments().map(([name, one]) => [name, manifests(one)] as const);

describe("output", () => {
  test("a stream has all objects except the namespace, in an order that can be applied", () => {
    const kinds = [...new Set(all.map(({ kind }) => kind))];
    expect(kinds).toEqual([
      "NetworkPolicy",
      "ServiceAccount",
      "ConfigMap",
      "Service",
      "StatefulSet",
      "Deployment",
      "Job",
      "PodDisruptionBudget",
    ]);
    expect(all.every(({ metadata }) => metadata.namespace === "vectors")).toBe(true);
  });
  test("a folder has one file for each object, and lists them", () => {
    const [main, ...files] = emit(large, "files").filter(({ path }) => path.endsWith(".yaml"));
    expect(main?.path).toBe("kustomization.yaml");
    expect(parse(main?.text ?? "")[0].resources).toEqual(files.map(({ path }) => path));
    expect(files[0]?.path).toBe("namespace-vectors.yaml");
    expect(files.flatMap(({ text }) => parse(text))).toHaveLength(all.length + 1);
  });
  test("names are those of the components, and unique for each kind", () => {
    for (const [fixture, objects] of fixtures) {
      const names = objects.map(({ kind, metadata }) => `${kind}/${metadata.name}`);
      expect(new Set(names).size, fixture).toBe(names.length);
      for (const name of names) expect(name.split("/")[1]?.length).toBeLessThanOrEqual(63);
    }
  });
});

describe("pods", () => {
  test("never have a token, service links or a writable image", () => {
    for (const [, objects] of fixtures)
      for (const { spec } of objects.filter((each) => each.spec?.template)) {
        const pod = spec.template.spec;
        expect(pod).toMatchObject({
          automountServiceAccountToken: false,
          enableServiceLinks: false,
        });
        for (const container of [...(pod.initContainers ?? []), ...pod.containers])
          expect(container.securityContext).toMatchObject({ readOnlyRootFilesystem: true });
      }
  });
  test("mount only existing volumes, and each path once", () => {
    for (const [, objects] of fixtures)
      for (const { spec } of objects.filter((each) => each.spec?.template)) {
        const pod = spec.template.spec;
        const names = [
          ...(pod.volumes ?? []).map(({ name }: Tree) => name),
          ...(spec.volumeClaimTemplates ?? []).map(({ metadata }: Tree) => metadata.name),
        ];
        expect(new Set(names).size).toBe(names.length);
        for (const container of [...(pod.initContainers ?? []), ...pod.containers]) {
          const mounts: Tree[] = container.volumeMounts ?? [];
          for (const { name } of mounts) expect(names).toContain(name);
          expect(new Set(mounts.map(({ mountPath }) => mountPath)).size).toBe(mounts.length);
        }
      }
  });
  test("wait for their dependencies, in an image that they use anyway", () => {
    const wait = podOf(all, "streamingnode").initContainers.find(
      ({ name }: Tree) => name === "wait",
    );
    expect(wait.image).toBe(podOf(all, "streamingnode").containers[0].image);
    expect(wait.args).toEqual(["etcd:2379", "minio:9000", "pulsar-broker:8080"]);
    const bookie = podOf(all, "pulsar-bookie").initContainers.map(({ name }: Tree) => name);
    expect(bookie).toEqual(["wait-for-pulsar-init", "copy-writable-2"]);
    expect(podOf(all, "etcd").initContainers).toBeUndefined();
  });
  test("restart when the configuration changes", () => {
    const hash = (value: boolean) => {
      const one = resolveText(
        `cluster a standalone < milvus 2.6.27; config { quotaAndLimits.dml.enabled ${value} } >`,
      );
      return find(manifests(one), "StatefulSet", "standalone").spec.template.metadata.annotations;
    };
    expect(hash(true)).not.toEqual(hash(false));
    expect(Object.keys(hash(true))).toEqual(["checksum/configuration"]);
  });
  test("have the placement, spread and annotations of the program", () => {
    const pod = podOf(all, "querynode");
    expect(pod.nodeSelector).toEqual({ disk: "ssd" });
    expect(pod.tolerations).toEqual([{ key: "only", operator: "Equal", value: "milvus" }]);
    expect(pod.topologySpreadConstraints[0]).toMatchObject({
      topologyKey: "topology.kubernetes.io/zone",
      whenUnsatisfiable: "DoNotSchedule",
    });
    expect(find(all, "Deployment", "proxy").spec.template.metadata.annotations).toMatchObject({
      "example.com/team": "search",
    });
    expect(podOf(all, "datanode").nodeSelector).toBeUndefined();
  });
  test("have the time to start and stop that the program sets", () => {
    const [milvus] = podOf(all, "proxy").containers;
    const { periodSeconds, failureThreshold } = milvus.startupProbe;
    expect(periodSeconds * failureThreshold).toBeGreaterThanOrEqual(90);
    expect(milvus.lifecycle).toEqual({ preStop: { sleep: { seconds: 10 } } });
    expect(podOf(all, "proxy").terminationGracePeriodSeconds).toBe(70);
    expect(podOf(all, "querynode").containers[0].lifecycle).toBeUndefined();
  });
  test("never use the same check for liveness and readiness", () => {
    for (const [, objects] of fixtures)
      for (const { spec } of objects.filter((each) => each.kind !== "Job" && each.spec?.template)) {
        const [{ livenessProbe, readinessProbe }] = spec.template.spec.containers;
        const {
          periodSeconds: _a,
          timeoutSeconds: _b,
          failureThreshold: _c,
          ...alive
        } = livenessProbe;
        const {
          periodSeconds: _d,
          timeoutSeconds: _e,
          failureThreshold: _f,
          ...ready
        } = readinessProbe;
        expect(alive).not.toEqual(ready);
      }
  });
});

describe("members", () => {
  test("keep their data in claims of the storage class", () => {
    const [claim] = find(all, "StatefulSet", "etcd").spec.volumeClaimTemplates;
    expect(claim.spec.storageClassName).toBe("fast");
  });
  test("that need each other start together, and have DNS names before they are ready", () => {
    expect(find(all, "StatefulSet", "etcd").spec.podManagementPolicy).toBe("Parallel");
    expect(find(all, "Service", "etcd-headless").spec).toMatchObject({
      clusterIP: "None",
      publishNotReadyAddresses: true,
    });
  });
  test("and replicas stop one at a time, and a single one does not block the drain of its node", () => {
    const budgets = all.filter(({ kind }) => kind === "PodDisruptionBudget");
    expect(budgets.map(({ metadata }) => metadata.name)).toEqual(
      large.deployment.components.filter(({ count }) => count > 1).map(({ name }) => name),
    );
    for (const { spec } of budgets) expect(spec.maxUnavailable).toBe(1);
  });
  test("get their number from their pod", () => {
    const one = resolveText(
      "cluster a distributed < milvus 2.6.27; storage kafka(3), minio, etcd >",
    );
    expect(find(manifests(one), "StatefulSet", "kafka").spec.ordinals).toEqual({ start: 1 });
  });
});

test("the disk of a replica is removed with its pod", () => {
  const disk = podOf(all, "querynode").volumes.find(({ name }: Tree) => name === "data");
  expect(disk.ephemeral.volumeClaimTemplate.spec).toMatchObject({
    storageClassName: "fast",
    resources: { requests: { storage: "100Gi" } },
  });
});

describe("services", () => {
  const outside = (settings: string) =>
    manifests(
      resolveText(`cluster a distributed < milvus 2.6.27; expose client 8080; authorization off;
        expose proxy.metrics 127.0.0.1:9091; attu; target k8s { ${settings} } >`),
    );
  test("only the Service for clients has the configured type", () => {
    const service = find(outside("service load-balancer"), "Service", "proxy").spec;
    expect(service.type).toBe("LoadBalancer");
    expect(service.ports.map(({ port, targetPort }: Tree) => [port, targetPort])).toEqual([
      [8080, 19530],
      [19530, 19530],
    ]);
    const inside = find(outside("service load-balancer"), "Service", "proxy-inside").spec;
    expect(inside).toMatchObject({ type: "ClusterIP", ports: [{ port: 9091 }] });
  });
  test("a node port is the written one", () => {
    const { spec } = find(outside("service node-port 30530"), "Service", "proxy");
    expect(spec.ports[0]).toMatchObject({ nodePort: 30530, port: 8080 });
  });
  test("components that find each other through etcd have none", () => {
    expect(
      all.some(({ kind, metadata }) => kind === "Service" && metadata.name === "querynode"),
    ).toBe(false);
  });
  test("an alias for all parts of a product leads to the one that others connect to", () => {
    const one = resolveText(
      `cluster a distributed < milvus 2.6.27; storage pulsar(3) { alias "queue" }, minio, etcd >`,
    );
    const named = one.deployment.components.filter(({ aliases }) => aliases.length > 0);
    expect(named.map(({ name }) => name)).toEqual(["pulsar-broker"]);
    const { spec } = find(manifests(one), "Service", "queue");
    expect(spec.selector["app.kubernetes.io/component"]).toBe("pulsar-broker");
  });
});

test("an Ingress uses gRPC for one host and REST for another", () => {
  const objects = manifests(
    resolveText(`cluster a standalone < milvus 2.6.27; tls server { certificate secret "tls" }; authorization off;
      target k8s { ingress "m.example.com" { class nginx; tls secret "edge"; rest "r.example.com" } } >`),
  );
  const protocol = "nginx.ingress.kubernetes.io/backend-protocol";
  const [grpc, rest] = ["grpc", "rest"].map((name) =>
    find(objects, "Ingress", `standalone-${name}`),
  );
  expect(grpc.metadata.annotations[protocol]).toBe("GRPCS");
  expect(rest.metadata.annotations[protocol]).toBe("HTTPS");
  const ports = find(objects, "Service", "standalone").spec.ports.map(({ port }: Tree) => port);
  for (const { spec } of [grpc, rest])
    expect(ports).toContain(spec.rules[0].http.paths[0].backend.service.port.number);
});

test("secrets are referenced, never created", () => {
  const text = emit(large)[0]?.text ?? "";
  expect(all.some(({ kind }) => kind === "Secret")).toBe(false);
  expect(text).toContain("create secret generic m --from-env-file=/dev/stdin\n");
  expect(text).not.toMatch(/create secret.*--from-literal/);
  expect(text).toContain("create secret generic tls --from-file=tls.crt=tls.crt");
});

test("a Job may run on the same nodes as its component", () => {
  const all = manifests(
    resolveText(`cluster a distributed < milvus 2.6.27; storage pulsar(3);
      target k8s { place all { tolerate "milvus" } } >`),
  );
  expect(find(all, "Job", "pulsar-init").spec.template.spec.tolerations).toEqual([
    { key: "milvus", operator: "Exists" },
  ]);
});

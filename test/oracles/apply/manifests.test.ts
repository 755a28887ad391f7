/** What no pair of programs shows, on a real API server: changes by hand, an overlay, and the order of the steps. */
import "./no-doctor.ts";
import { randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from "vitest";
import { findApiServer, newest } from "../api-server.ts";
import { run, withOracle } from "../support.ts";
import { Checkout } from "./checkout.ts";
import { TestNamespace } from "./namespace.ts";
import { Server } from "./server.ts";

const limit = { timeout: 600_000 };

withOracle(
  "apply",
  () => findApiServer({ ...newest, port: 16563 }),
  (apiServer) => {
    const server = new Server();
    let [cluster, checkout] = [];

    beforeAll(async () => {
      apiServer.start();
      process.env.KUBECONFIG = apiServer.kubeconfig();
      await server.connect(apiServer);
    }, 180_000);
    afterAll(() => {
      server.close();
      apiServer.stop();
    });
    beforeEach(() => {
      cluster = new TestNamespace(server, "k8s", `hand-${randomBytes(4).toString("hex")}`);
      checkout = new Checkout(() => cluster.reconcile());
    });
    afterEach(async () => {
      await cluster.close();
      checkout.remove();
    }, 120_000);

    function kubectl(...words) {
      const { status, stdout, stderr } = run("kubectl", ["--namespace", cluster.name, ...words]);
      expect(status, stderr).toBe(0);
      return stdout;
    }
    const get = (name) => JSON.parse(kubectl("get", name, "--output=json"));

    function write(statements, { mode = "standalone", target = "k8s", block = "" } = {}) {
      const settings = `out "deploy"; namespace ${cluster.name}; ${block}`;
      checkout.write(
        "cluster.mvs",
        `cluster shop ${mode} < milvus 2.6.27\n${statements}\ntarget ${target} { ${settings} } >`,
      );
    }

    async function install(statements, options = {}) {
      write(statements, options);
      await checkout.milvusc("build");
      kubectl("create", "namespace", cluster.name, "--save-config");
      kubectl("apply", options.target ? "-f" : "-k", "deploy");
    }

    async function apply(...words) {
      const { exit, errors, report } = await checkout.apply(...words);
      expect(exit, errors).toBe(0);
      return report;
    }

    async function expectConverged(...words) {
      const { steps, differences } = await apply("--dry-run", ...words);
      expect([steps, differences[0].changes]).toEqual([[], []]);
    }

    test("a widened policy is restored, and a sidecar stays", limit, async () => {
      // Without saved state, an open cluster could be from 0.18, and `apply` would refuse to close it.
      write("");
      await apply();
      kubectl("patch", "networkpolicy/shop-default-deny", "-p", '{"spec":{"ingress":[{}]}}');
      const containers = [{ name: "sidecar", image: "sidecar:1" }];
      kubectl(
        "patch",
        "statefulset/etcd",
        "-p",
        JSON.stringify({ spec: { template: { spec: { containers } } } }),
      );

      expect((await apply()).fields).toEqual([expect.stringContaining("shop-default-deny")]);
      expect(get("networkpolicy/shop-default-deny").spec.ingress).toBeUndefined();
      expect(get("statefulset/etcd").spec.template.spec.containers).toHaveLength(2);
      await expectConverged();
    });

    test(
      "a count that becomes a range keeps its replicas, and a changed Job runs again",
      limit,
      async () => {
        const options = { mode: "distributed", block: "network-policies off" };
        await install('storage pulsar(3); querynode x4 { cpu 1; variables { OLD "1" } }', options);
        const { uid } = get("job/pulsar-init").metadata;

        write('storage pulsar(3); querynode x2..8 { cpu 1 }; registry "mirror.invalid"', options);
        await apply();
        expect(get("deployment/querynode").spec.replicas).toBe(4);
        expect(JSON.stringify(get("deployment/querynode"))).not.toContain('"OLD"');
        expect(get("job/pulsar-init").metadata.uid).not.toBe(uid);
        await expectConverged();
      },
    );

    test(
      "a standalone stops before its successors start, also with --no-prune",
      limit,
      async () => {
        await install("storage kafka");
        write("storage kafka", { mode: "distributed" });

        const { steps, removed } = await apply("--no-prune");
        expect([steps, removed]).toEqual([
          [expect.stringMatching(/scale \S+standalone --replicas=0/), "kubectl apply -k ."],
          [],
        ]);
        await expectConverged("--no-prune");
        expect((await apply("--dry-run")).removed).toContain("Service standalone");
      },
    );

    test(
      "an overlay patches the new files, and its other resources are left alone",
      limit,
      async () => {
        write("");
        checkout.write(
          "patch.yaml",
          "- { op: add, path: /spec/template/spec/containers/0/envFrom, value: [{ configMapRef: { name: tuning } }] }",
        );
        checkout.write(
          "kustomization.yaml",
          `resources: [deploy]
namespace: ${cluster.name}
configMapGenerator: [{ name: tuning, literals: [GOGC=50] }, { name: application }]
patches: [{ path: patch.yaml, target: { kind: StatefulSet, name: etcd } }]
`,
        );
        await apply("--dry-run");
        expect(existsSync("deploy")).toBe(false);

        await apply();
        const [{ configMapRef }] = get("statefulset/etcd").spec.template.spec.containers[0].envFrom;
        expect(get(`configmap/${configMapRef.name}`).data).toEqual({ GOGC: "50" });
        expect(kubectl("get", "configmaps")).not.toContain("application");
        kubectl("apply", "-k", ".");
        await expectConverged();
      },
    );

    test("the operator's Ingress goes when it has left the resource", limit, async () => {
      await install("authorization off", { target: "operator", block: 'ingress "a.invalid"' });
      const { apiVersion, kind, metadata } = get("milvus/shop");
      const ownerReferences = [{ apiVersion, kind, name: "shop", uid: metadata.uid }];
      for (const name of ["shop-milvus", "other"])
        kubectl("create", "ingress", name, "--default-backend=shop-milvus:19530");
      kubectl(
        "patch",
        "ingress/shop-milvus",
        "-p",
        JSON.stringify({ metadata: { ownerReferences } }),
      );

      write("", { target: "operator" });
      expect((await apply()).removed).toEqual(["Ingress shop-milvus"]);
      expect(get("ingresses").items.map((ingress) => ingress.metadata.name)).toEqual(["other"]);
    });
  },
);

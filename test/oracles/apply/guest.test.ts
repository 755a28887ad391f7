/** `apply` on a real API server, beside what others have made: labels, fields, autoscalers, policies and PVCs. */
import "./no-doctor.ts";
import { randomBytes } from "node:crypto";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { findApiServer, newest } from "../api-server.ts";
import { run, withOracle } from "../support.ts";
import { Checkout } from "./checkout.ts";
import { TestNamespace } from "./namespace.ts";
import { Server } from "./server.ts";

const { MILVUSC_HELM_CHART: chart } = process.env;
const limit = { timeout: 900_000 };
const targets = ["k8s", "operator", ...(chart ? ["helm"] : [])];
const admission = "/apis/admissionregistration.k8s.io/v1/validatingadmissionpolic";

withOracle(
  "apply",
  () => findApiServer({ ...newest, port: 16603 }),
  (apiServer) => {
    const server = new Server();
    beforeAll(async () => {
      apiServer.start();
      process.env.KUBECONFIG = apiServer.kubeconfig();
      await server.connect(apiServer);
    }, 180_000);
    afterAll(() => {
      server.close();
      apiServer.stop();
    });
    describe.each(targets)("%s", (target) => testTarget(server, target));
  },
);

function testTarget(server, target) {
  const teamLabels = { "istio-injection": "enabled" };
  let [name, cluster, checkout, created] = [];

  beforeEach(async () => {
    name = `guest-${randomBytes(4).toString("hex")}`;
    cluster = new TestNamespace(server, target, name);
    checkout = new Checkout(() => cluster.reconcile());
    created = [];
    checkout.write(
      "team.json",
      JSON.stringify({
        apiVersion: "v1",
        kind: "Namespace",
        metadata: { name, labels: teamLabels },
      }),
    );
    kubectl("apply", "-f", "team.json");
    await create(`/api/v1/namespaces/${name}/serviceaccounts`, { metadata: { name: "default" } });
    if (target === "helm") run("helm", ["package", chart, "--destination", "deploy"]);
  }, limit.timeout);
  afterEach(async () => {
    for (const path of created) await server.request("DELETE", path);
    await cluster.close();
    checkout.remove();
  }, limit.timeout);

  function kubectl(...words) {
    const { status, stdout, stderr } = run("kubectl", ["--namespace", name, ...words]);
    expect(status, stderr).toBe(0);
    return stdout;
  }
  const get = (object) =>
    JSON.parse(kubectl("get", object, "--output=json", "--show-managed-fields"));

  async function create(path, object) {
    const { metadata } = await server.request("POST", path, { metadata: { name }, ...object });
    created.push(`${path}/${metadata.name}`);
    return created.at(-1);
  }

  function write(statements = "", block = "") {
    const settings = `out "deploy"; namespace ${name}; ${block}`;
    const text = `milvus 2.6.27; registry "127.0.0.1:1/images"\n${statements}\ntarget ${target} { ${settings} }`;
    checkout.write("cluster.mvs", `cluster shop standalone < ${text} >`);
  }

  async function apply(words, ...refusals) {
    const { exit, errors, report } = await checkout.apply(...words);
    expect([exit, report.refusals.map(({ code }) => code)], errors).toEqual([
      Number(refusals.length > 0),
      refusals,
    ]);
    return report;
  }
  const nightly = ["--dry-run", "--fail-on=restart"];

  test("what others have added stays, and is named", limit, async () => {
    write();
    await apply([]);
    expect(get(`namespace/${name}`).metadata.labels).toEqual({
      ...teamLabels,
      "kubernetes.io/metadata.name": name,
    });

    const [kind, workload] = {
      k8s: ["StatefulSet", "standalone"],
      helm: ["Deployment", "shop-milvus-standalone"],
      operator: ["Milvus", "shop"],
    }[target];
    const patch = (fields) => {
      const spec = target === "operator" ? { components: fields } : { template: { spec: fields } };
      kubectl("patch", kind, workload, "--type=merge", "-p", JSON.stringify({ spec }));
    };
    const setVariable = (word) =>
      target === "operator" ||
      kubectl("set", "env", kind, workload, "--containers=standalone", word);
    await create(`/apis/autoscaling/v2/namespaces/${name}/horizontalpodautoscalers`, {
      spec: { maxReplicas: 8, scaleTargetRef: { apiVersion: "apps/v1", kind, name: workload } },
    });
    patch({ schedulerName: "other" });
    setVariable("ADDED=made-up-value");
    if (target !== "operator") kubectl("rollout", "restart", kind, workload);

    const { kept, steps } = await apply(nightly, "exceeded-rank");
    const added = kept.flatMap((line) => /(\w+) was added manually/.exec(line)?.[1] ?? []).sort();
    expect([added, steps]).toEqual([
      [...(target === "operator" ? [] : ["ADDED"]), "schedulerName"],
      [],
    ]);
    expect(kept.join()).toContain(`HorizontalPodAutoscaler ${name}: scales`);

    // The server fills its default in, and records the person as its owner.
    patch({ schedulerName: null });
    setVariable("ADDED-");
    await apply(nightly);
  });

  test("a cap on pods is shown, and a denial is a refusal", limit, async () => {
    await create(`/api/v1/namespaces/${name}/limitranges`, {
      spec: { limits: [{ type: "Container", default: { memory: "60Gi" } }] },
    });
    const rule = {
      apiGroups: [""],
      apiVersions: ["v1"],
      operations: ["CREATE"],
      resources: ["pods"],
    };
    const validations = [
      { expression: "has(object.metadata.ownerReferences)", message: "no bare pods" },
      {
        expression: "object.spec.containers.all(c, !c.image.contains('/other/'))",
        message: "unknown registry",
      },
    ];
    await create(`${admission}ies`, {
      spec: { matchConstraints: { resourceRules: [rule] }, validations },
    });
    const namespaceSelector = { matchLabels: { "kubernetes.io/metadata.name": name } };
    await create(`${admission}ybindings`, {
      spec: {
        policyName: name,
        validationActions: ["Deny"],
        matchResources: { namespaceSelector },
      },
    });
    const tryBarePod = () =>
      run("kubectl", ["run", "bare", "--image=a", "--dry-run=server", `--namespace=${name}`])
        .stderr;
    await expect.poll(tryBarePod, { timeout: 120_000, interval: 1000 }).toContain("no bare pods");

    write();
    expect(JSON.stringify(await apply(["--dry-run"]))).toMatch(
      /limit [^"]*standalone[^"]* to 60Gi of memory/,
    );
    write('standalone { image "127.0.0.1:1/other/milvus:v2.6.27" }');
    const { refusals } = await apply(["--dry-run"], "refused-pod");
    expect(refusals[0].reason).toContain("unknown registry");
  });

  test("a disk grows if its class can expand, and that class can be named", limit, async () => {
    const store = { k8s: "etcd", helm: "shop-etcd", operator: "shop-minio" }[target];
    const template = target === "operator" ? "export" : "data";
    const sized = (size) =>
      target === "operator"
        ? `storage woodpecker, minio(4) { sync on; heal on; disk ${size} }`
        : `storage etcd { disk ${size} }`;
    const storageClass = await create("/apis/storage.k8s.io/v1/storageclasses", {
      provisioner: "example.com/test",
    });
    const spec = { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "10Gi" } } };
    write(sized("10Gi"));
    await apply([]);

    // No controller runs here, so the test makes what they would.
    const labels = { release: store };
    const pod = { metadata: { labels }, spec: { containers: [{ name: "minio", image: "minio" }] } };
    if (target === "operator")
      await create(`/apis/apps/v1/namespaces/${name}/statefulsets`, {
        metadata: { name: store, labels },
        spec: {
          selector: { matchLabels: labels },
          template: pod,
          volumeClaimTemplates: [{ metadata: { name: template }, spec }],
        },
      });
    const claim = await create(`/api/v1/namespaces/${name}/persistentvolumeclaims`, {
      metadata: { name: `${template}-${store}-0`, labels },
      spec: { ...spec, storageClassName: name },
    });
    await server.request("PATCH", `${claim}/status`, { status: { phase: "Bound" } });
    kubectl("rollout", "restart", `statefulset/${store}`);
    const before = get(`statefulset/${store}`);

    write(sized("20Gi"));
    await apply([], "unexpandable-claim");

    await server.request("PATCH", storageClass, { allowVolumeExpansion: true });
    for (const { metadata } of get("pvc").items.filter((item) => !item.spec.storageClassName))
      await server.request("PATCH", claim.replace(/[^/]+$/, metadata.name), {
        spec: { storageClassName: name },
      });
    for (const other of target === "k8s" ? ["minio", "standalone"] : [])
      await create(`/api/v1/namespaces/${name}/persistentvolumeclaims`, {
        metadata: { name: `data-${other}-0` },
        spec: {
          ...get(`statefulset/${other}`).spec.volumeClaimTemplates[0].spec,
          storageClassName: name,
        },
      });
    write(sized("20Gi"), target === "operator" ? "" : `storage-class ${name}`);
    // Each upgrade of Helm 3 removes the mark of the restart from etcd, so the plan must show an outage.
    const losesMark = before.metadata.managedFields.some(
      ({ manager, operation }) => manager === "helm" && operation === "Update",
    );
    if (losesMark) {
      await apply(["--fail-on=outage"], "exceeded-rank");
      delete before.spec.template.metadata.annotations;
    }
    await apply(losesMark ? [] : ["--fail-on=outage"]);

    const after = get(`statefulset/${store}`);
    const sizes = [await server.request("GET", claim), ...after.spec.volumeClaimTemplates].map(
      (disk) => disk.spec.resources.requests.storage,
    );
    expect(sizes).toEqual(["20Gi", "20Gi"]);
    expect(after.spec.template).toEqual(before.spec.template);
    expect(after.metadata.managedFields.map(({ manager }) => manager)).not.toContain(
      "kubectl-create",
    );
    await apply(nightly);
  });
}

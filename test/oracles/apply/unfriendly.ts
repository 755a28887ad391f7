/** What a company's cluster has: a proxy, a login helper, preferences of kubectl, policies and a neighbour. */
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Worker } from "node:worker_threads";
import { oracleFolder, run } from "../support.ts";

export const teamLabel = { team: "search" };
export const labelSetting = "label object all team search";
export const foreignKey = "company.test/foreign";

const preferences = {
  apiVersion: "kubectl.config.k8s.io/v1beta1",
  kind: "Preference",
  defaults: [
    { command: "delete", options: [{ name: "interactive", default: "true" }] },
    { command: "apply", options: [{ name: "server-side", default: "true" }] },
  ],
};

/** Points KUBECONFIG and KUBERC at the unfriendly way to the server. Returns the function that closes it. */
export async function openFront(server) {
  const folder = mkdtempSync(join(oracleFolder(), "front-"));
  const options =
    "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=front -keyout -";
  const pem = run("openssl", options.split(" ")).stdout;
  const [path, token] = ["/k8s/clusters/c-1", "made-up"];
  const workerData = { address: server.address, path, token, pem };
  const worker = new Worker(new URL("front.mjs", import.meta.url), { workerData });
  const [port] = await once(worker, "message");

  const apiVersion = "client.authentication.k8s.io/v1";
  const login = JSON.stringify({ apiVersion, kind: "ExecCredential", status: { token } });
  const args = ["-c", `echo 'Your login expires in 3 days.' >&2; echo '${login}'`];
  const cluster = { server: `https://127.0.0.1:${port}${path}`, "insecure-skip-tls-verify": true };
  const kubeconfig = {
    apiVersion: "v1",
    kind: "Config",
    "current-context": "company",
    contexts: [{ name: "company", context: { cluster: "front", user: "ada" } }],
    clusters: [{ name: "front", cluster }],
    users: [
      {
        name: "ada",
        user: { exec: { apiVersion, command: "sh", args, interactiveMode: "Never" } },
      },
    ],
  };
  for (const [name, content] of Object.entries({ KUBECONFIG: kubeconfig, KUBERC: preferences })) {
    process.env[name] = join(folder, name);
    writeFileSync(process.env[name], JSON.stringify(content), { mode: 0o600 });
  }
  await requireLabel(server);

  return async () => {
    delete process.env.KUBERC;
    await worker.terminate();
    rmSync(folder, { recursive: true });
  };
}

/** The policy spares the chart's objects, because its subcharts take no labels for some of them. */
async function requireLabel(server) {
  const root = "/apis/admissionregistration.k8s.io/v1";
  const metadata = { name: "milvusc-test-team" };
  const resources = ["configmaps", "services", "statefulsets", "deployments"];
  const expression =
    "object.metadata.?labels.team.hasValue() || 'meta.helm.sh/release-name' in object.metadata.?annotations.orValue({})";
  await server.request("POST", `${root}/validatingadmissionpolicies`, {
    metadata,
    spec: {
      matchConstraints: {
        resourceRules: [
          { apiGroups: ["", "apps"], apiVersions: ["v1"], operations: ["CREATE"], resources },
        ],
      },
      validations: [{ expression, message: "needs the label team" }],
    },
  });
  await server.request("POST", `${root}/validatingadmissionpolicybindings`, {
    metadata,
    spec: {
      policyName: metadata.name,
      validationActions: ["Deny"],
      matchResources: { namespaceSelector: { matchLabels: { [foreignKey]: "yes" } } },
    },
  });
}

export function makeClaim(name, labels = {}) {
  const spec = { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1Gi" } } };
  return { kind: "PersistentVolumeClaim", metadata: { name, labels }, spec };
}

export function makeApplication(name, claimName) {
  const labels = { app: name, ...teamLabel };
  const spec = {
    containers: [{ name: "main", image: "application:1" }],
    volumes: [{ name: "data", persistentVolumeClaim: { claimName } }],
  };
  return {
    kind: "Deployment",
    metadata: { name, labels },
    spec: { selector: { matchLabels: labels }, template: { metadata: { labels }, spec } },
  };
}

/** Returns a LimitRange, and the neighbour `p-2`, whose PVCs look like numbered ones of the cluster `p`. */
export function listForeignObjects() {
  const labels = { "app.kubernetes.io/instance": "p-2", "app.kubernetes.io/component": "etcd" };
  const claims = ["p-milvus-2", "p-minio-2", "p-data-2", "data-etcd-20", "data-p-etcd-20"];
  const limits = [
    { type: "Container", default: { memory: "1Ti" }, defaultRequest: { memory: "1Mi" } },
  ];
  return [
    { kind: "LimitRange", metadata: { name: "limits" }, spec: { limits } },
    makeApplication("p-2-milvus-standalone", claims[0]),
    ...claims.map((name) => makeClaim(name, labels)),
  ].map((object) => ({
    ...object,
    metadata: { ...object.metadata, annotations: { [foreignKey]: "yes" } },
  }));
}

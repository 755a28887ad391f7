/** Findings that must be true for the whole file, with advice that fits it. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { userYaml, values, yamlOf } from "../../../src/advice/rules/yaml-examples.ts";
import { milvusc } from "../../support/command-line.ts";

async function findings(files: Record<string, string>, code?: string) {
  const { output } = await milvusc(["check", ".", "--format", "json"], { files });
  return JSON.parse(output).diagnostics.filter(
    (finding) => finding.code === (code ?? finding.code),
  );
}

const distributed = "image: { all: { tag: v2.6.27 } }\n";

test("the address of a queue on one role doesn't stand for all roles", async () => {
  const text = `${distributed}pulsarv3: { enabled: false }
proxy: { extraEnv: [{ name: PULSAR_ADDRESS, value: "pulsar://pulsar.example.com:6650" }] }
`;
  const [{ help }] = await findings({ "milvus/values.yaml": text }, "loopback-external");
  expect(help).toMatch(/streamingNode.*`pulsarv3.enabled: true`/);
});

test("a missing port is reported once, and its host not at all", async () => {
  const text = `${distributed}minio: { enabled: false }
externalS3: { enabled: true, host: s3.example.com, bucketName: vectors, useIAM: true }
`;
  const found = await findings({ "milvus/values.yaml": text });
  expect(found.map(({ code }) => code)).toEqual(["missing-value"]);
});

const onClaim = (volume: string) => `apiVersion: v1
kind: PersistentVolume
metadata: {name: data}
spec: {capacity: {storage: 20Gi}, accessModes: [ReadWriteOnce], ${volume}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {volumeName: data, accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: milvus}
spec:
  selector: {matchLabels: {app: milvus}}
  template:
    metadata: {labels: {app: milvus}}
    spec:
      containers:
        - name: milvus
          image: milvusdb/milvus:v3.0.6
          args: [milvus, run, standalone]
          volumeMounts: [{name: data, mountPath: /var/lib/milvus}]
      volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
`;

test("a hostPath volume needs `chown`, and any other `fsGroup`", async () => {
  const helpsFor = async (text) =>
    (await findings({ "a.yaml": text }, "unwritable-data")).map(({ help }) => help);
  expect(await helpsFor(onClaim("csi: {driver: a, volumeHandle: b}"))).toEqual([
    expect.stringMatching(/^Set `fsGroup/),
  ]);

  const onNode = onClaim("hostPath: {path: /srv/milvus}");
  const [, command] = /`(chown .*?)`/.exec((await helpsFor(onNode))[0]);
  const container = `initContainers: [{name: owner, image: "busybox:1.37", command: [sh, -c, "${command}"]}]`;
  expect(await helpsFor(onNode.replace("containers:", `${container}\n      $&`))).toEqual([]);
});

test("a new image for a Deployment whose update would hang comes with the strategy Recreate", async () => {
  const text = readFileSync("fixtures/hand-written/manifests-careful/manifests.yaml", "utf8")
    .replace(/image: \S*minio:\S+/, "image: minio/minio:RELEASE.2024-12-18T13-15-44Z")
    .replace(/^ {2}strategy:.*\n(?: {4}type:.*\n)?/gm, "");
  const { files } = await milvusc(["check", ".", "--fix-yaml", "--unsafe-fixes"], {
    files: { "a.yaml": text },
  });

  expect(await findings(files, "unavailable-image")).toEqual([]);
  const [{ message }] = await findings(files, "overlapping-update");
  expect(message).not.toContain("minio");
});

test("an Ingress only counts for the release that it leads to", async () => {
  const ingress = `apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: search}
spec:
  rules: [{host: a.example.com, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: search-milvus, port: {number: 19530}}}}]}}]
`;
  const login = userYaml("common: { security: { authorizationEnabled: true } }");
  const withOpen = (open: string, closed: string) =>
    findings(
      {
        [`milvus/values-${open}.yaml`]: values(""),
        [`milvus/values-${closed}.yaml`]: values(login),
        "milvus/ingress.yaml": ingress,
      },
      "missing-authorization",
    );
  expect(await withOpen("search", "wiki")).toHaveLength(1);
  expect(await withOpen("wiki", "search")).toEqual([]);
});

test.each([
  ["compose.yaml", 1],
  ["cdc/compose.yaml", 0],
])("time ticks that are off in %s give %i findings", async (name, count) => {
  const standalone = ["image: milvusdb/milvus:v2.5.27", 'COMMON_TTMSGENABLED: "false"'];
  expect(
    await findings({ [name]: yamlOf({ standalone }) }, "conflicting-config-keys"),
  ).toHaveLength(count);
});

test("an empty quota leaves etcd its own", async () => {
  const text = yamlOf({ etcd: `ETCD_QUOTA_BACKEND_BYTES: "\${QUOTA:-}"` });
  expect(await findings({ "compose.yaml": text }, "unbounded-etcd")).toEqual([]);
});

test("`explain` prefers an exit code to CrashLoopBackOff", async () => {
  const { output } = await milvusc([
    "explain",
    "CrashLoopBackOff: last state terminated with exit code 132",
  ]);
  expect(output.match(/unsuitable-processor|unknown-failure/)[0]).toBe("unsuitable-processor");
});

test("after an import, an address doesn't follow .env while the name that it dials stays", async () => {
  const text = yamlOf({
    etcd: `hostname: \${SITE}-etcd`,
    standalone: ["env_file: .env", "ETCD_ENDPOINTS:"],
  });
  const { files, exit, errors } = await milvusc(
    ["import", "compose.yaml", "--in-place", "--project", "a"],
    {
      files: { "compose.yaml": text, ".env": `SITE=north\nETCD_ENDPOINTS=\${SITE}-etcd:2379\n` },
    },
  );
  expect(exit, errors).toBe(0);
  expect(files["cluster.mvs"]).not.toContain("env ETCD_ENDPOINTS");
});

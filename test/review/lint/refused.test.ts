/** What the consumers refuse, and what they accept although it cannot run. test/oracles/check/ asks them. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { check } from "../../../src/index.ts";
import { acceptedAtUp, fileWith, refusedAtUp } from "./refused-at-up.ts";

const codes = ["invalid-yaml", "unknown-field", "invalid-field", "undefined-reference"];

async function found(name, text) {
  const all = await check([{ name, text }]);
  return all.filter(({ code }) => codes.includes(code));
}

const sample = (name) =>
  readFileSync(join(import.meta.dirname, "../../oracles/check/samples", name), "utf8");
const lineOf = ({ severity, code, message, help }) =>
  `${severity}[${code}]: ${message}${help ? `\nhelp: ${help}` : ""}`;

test.each(refusedAtUp)("Docker refuses %j", async (lines) => {
  const findings = await found("compose.yaml", fileWith(lines));
  expect(findings).toMatchObject([
    {
      code: "invalid-field",
      severity: /max_attempts|o: bind/.test(lines) ? "warning" : "error",
    },
  ]);
  expect(findings[0].why).toMatchSnapshot();
});

test.each(acceptedAtUp)("Docker starts %j", async (lines) => {
  expect(await found("compose.yaml", fileWith(lines))).toEqual([]);
});

test("the jobs of Compose 5.6 and later are no mistake", async () => {
  const job = '{ image: busybox, triggers: { schedule: [{ cron: "0 3 * * *" }] } }';
  const text = `${fileWith("restart: always")}jobs: { report: ${job} }\n`;
  expect(await found("compose.yaml", text)).toEqual([]);
});

test.each(["compose.yaml", "manifests.yaml", "milvus.yaml"])(
  "the sample %s is right",
  async (name) => {
    expect(await found(name, sample(name))).toEqual([]);
  },
);

const mistakes = {
  "compose.yaml": [
    ["      retries: 3\n", "      retries: 3\n      ports: [2379]\n"],
    ["      retries: 3", "    retries: 3"],
    ["- tier=store", "- tier: store"],
    ["- ETCD_AUTO_COMPACTION_MODE=revision", "- ETCD_AUTO_COMPACTION_MODE: revision"],
    ["cpus: 1", "ports:"],
    ['user: "0:0"', "user: 0"],
    ["- milvus:/var", "- data/milvus:/var"],
    ["hostname: minio", "profiles: [stores]"],
    ["hostname: minio", "links: [etcd1]"],
    ["    image: quay.io/coreos/etcd:v3.5.18\n", ""],
  ],
  "manifests.yaml": [
    ['value: "true"', "value: yes"],
    ["containerPort: 9091", 'containerPort: "9091"'],
    ["bWluaW9hZG1pbg==", "minioadmin"],
    ["image: milvusdb/milvus", "imge: milvusdb/milvus"],
    ["kind: Deployment\n", "kind: Deployement\n"],
    ["policy/v1", "policy/v1beta1"],
    ["pathType: Prefix,", ""],
    ["      restartPolicy: Always", "      nodeSelector: { zone: a }"],
    ["key: user } }", "key: username } }"],
    ["claimName: milvus", "claimName: vectors"],
    ["service: { name: milvus,", "service: { name: milvus-proxy,"],
    ["targetPort: 9091", "targetPort: http"],
    ["number: 19530", "number: 80"],
    ["kind: Deployment, name: milvus", "kind: StatefulSet, name: milvus"],
    [
      "Ingress\nmetadata: { name: milvus, namespace: vectors",
      "Ingress\nmetadata: { name: milvus, namespace: web",
    ],
    ["capacity: { storage: 20Gi }", "capacity: { storage: 20G }"],
    ["volumeName: milvus\n  accessModes: [ReadWriteOnce]", "accessModes: [ReadWriteMany]"],
    ["manual\n  volumeName", "standard\n  volumeName"],
  ],
  "milvus.yaml": [
    ["cpu: 500m", "cpu: 0.5"],
    ["replicas: 2", 'replicas: "2"'],
    ["    queryNode:", "    streamNode:"],
  ],
};

test("one mistake is one finding, which says what to write", async () => {
  const parts = [];
  for (const [name, edits] of Object.entries(mistakes))
    for (const [from, to] of edits) {
      const lines = (await found(name, sample(name).replace(from, to))).map(lineOf);
      expect.soft(lines, to).toHaveLength(1);
      parts.push(
        `${name}: ${JSON.stringify(from)} -> ${JSON.stringify(to)}\n${lines.join("\n")}\n`,
      );
    }
  const [text, golden] = [
    parts.join("\n"),
    join(import.meta.dirname, "../../advice/rules/rendered/refused.txt"),
  ];
  if (process.env.UPDATE === "1") writeFileSync(golden, text);
  expect(text).toBe(readFileSync(golden, "utf8"));
});

test("a mistake in an object that the cluster does not use is a warning", async () => {
  const other =
    "---\napiVersion: v1\nkind: ConfigMap\nmetadata: { name: shop }\ndata: { PORT: 80 }\n";
  const [finding, ...more] = await found("manifests.yaml", sample("manifests.yaml") + other);
  expect([finding.severity, finding.harm, more]).toEqual(["warning", undefined, []]);
});

test("what a script or SOPS is yet to replace is no error", async () => {
  const withUser = (text) =>
    found("manifests.yaml", sample("manifests.yaml").replace("bWluaW9hZG1pbg== }", text));
  expect(await withUser('"<user in Base64>" }')).toMatchObject([{ severity: "warning" }]);
  expect(await withUser('"ENC[data:abc]" }\nsops: { version: 3.9.0 }')).toEqual([]);
});

test("a volume that names its claim need not fit it", async () => {
  const named = "capacity: { storage: 1Gi }\n  claimRef: { name: milvus, namespace: vectors }";
  const text = sample("manifests.yaml").replace("capacity: { storage: 20Gi }", named);
  expect(await found("manifests.yaml", text)).toEqual([]);
});

test("a Secret that the files lack is reported if one that nothing uses has the key", async () => {
  const text = sample("manifests.yaml").replace(/(?<!metadata: \{ name): login\b/g, ": s3-keys");
  const helps = async (file) => (await found("manifests.yaml", file)).map(({ help }) => help);
  expect(new Set(await helps(text))).toEqual(new Set(["Did you mean `login`?"]));
  expect(await helps(text.replace(/^(?:data|stringData): \{ \w+/gm, "$&2"))).toEqual([]);
});

test("a patch of Kustomize need not be whole, and a variable may become anything", async () => {
  const patch = `apiVersion: apps/v1
kind: Deployment
metadata: { name: milvus }
spec:
  replicas: $REPLICAS
  template:
    spec:
      containers:
        - { name: milvus, image: "milvusdb/milvus:v2.6.27", volumeMounts: [{ name: data, mountPath: /data }] }
---
apiVersion: v1
kind: Service
metadata: { name: milvus }
spec: { type: LoadBalancer }
`;
  expect(await found("patch.yaml", patch)).toEqual([]);
});

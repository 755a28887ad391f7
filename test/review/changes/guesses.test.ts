/** A guess about other people's text may raise an alarm, but never removes one. */
import { expect, test } from "vitest";
import { renderSubject } from "../../../src/base/diagnostics/notice.ts";
import { handoverGap } from "../../../src/review/changes/searches.ts";
import { milvusc } from "../../support/command-line.ts";
import { lastLineOf, linesWith, warningsIn } from "../lines.ts";

async function diff(text: string, limit: string, ...words: string[]) {
  const [old, now] = ["$1", "$2"].map((side) => text.replace(/«(?:([^|»]*)\|)?(.*?)»/g, side));
  const ending = text.startsWith("cluster") ? "mvs" : "yaml";
  const files = { [`old.${ending}`]: old, [`new.${ending}`]: now };
  return await milvusc(["diff", ...Object.keys(files), "--fail-on", limit, ...words], { files });
}

const standalone = (name: string, folder: string, more: string) => `  ${name}:
    image: milvusdb/milvus:v2.6.27
    environment: { ETCD_USE_EMBED: "true", ETCD_DATA_DIR: /var/lib/milvus/etcd, COMMON_STORAGETYPE: local }
    volumes: [./${folder}:/var/lib/milvus]
    ${more}
`;
const script = (text: string) => `command: [sh, -c, "${text}"]`;

test.each([
  script("until milvus run standalone; do sleep 5; done"),
  script("while true; do sleep 1 & milvus run standalone; done"),
  script("until ./start.sh; do sleep 5; done"),
  script("mkdir /a || ./start.sh; sleep infinity"),
  "command: sleep infinity",
  'command: ./start.sh\n    restart: "no"',
  "command: milvus run standalone\n    profiles: [blog]",
])("another data folder fails `--fail-on unchecked` for a second Milvus with %s", async (more) => {
  const first = standalone("shop", "shop", "command: milvus run standalone");
  const { exit, output } = await diff(
    `services:\n${first}${standalone("blog", "«blog|other»", more)}`,
    "unchecked",
  );
  expect(exit, output).toBe(1);
});

test("a container that only sleeps may get other tools", async () => {
  const tools =
    "  tools: { image: milvusdb/milvus:v2.6.27, command: sleep infinity, volumes: [./«a|b»:/tools] }";
  const text = `services:\n${standalone("shop", "shop", "command: milvus run standalone")}${tools}`;
  expect((await diff(text, "data")).exit).toBe(0);
});

test.each([
  script("until etcd --data-dir /«a|b»; do sleep 5; done"),
  script("echo 'data-dir: /«a|b»' | tee /etcd.yaml; etcd --config-file /etcd.yaml"),
  'environment: { ETCD_DATA_DIR: /«a|b» }\n    restart: "no"',
])("another data folder fails `--fail-on unchecked` for an etcd with %s", async (more) => {
  const text = `services:
  etcd:
    image: quay.io/coreos/etcd:v3.5.18
    volumes: [./a:/a, ./b:/b]
    ${more}
  milvus:
    image: milvusdb/milvus:v2.6.27
    command: milvus run standalone
    environment: { ETCD_ENDPOINTS: "etcd:2379", COMMON_STORAGETYPE: local }
`;
  const { exit, output } = await diff(text, "unchecked");
  expect(exit, output).toBe(1);
});

const field = "/spec/template/spec/terminationGracePeriodSeconds";
const operation = (verb = "add", path = field) => `[{ op: ${verb}, path: ${path}, value: 1800 }]`;
const merge = (name: string) =>
  `{ kind: Deployment, metadata: { name: ${name} }, spec: { template: { spec: { terminationGracePeriodSeconds: 1800 } } } }`;

test.each([
  ["{ kind: Deployment }", operation(), 0],
  ['{ kind: Deployment, name: ".*-(query|streaming)node" }', operation(), 0],
  ['{ labelSelector: "component in (proxy, querynode)" }', operation(), 0],
  [undefined, merge("milvus-querynode"), 0],
  [undefined, merge("milvus-attu"), 1],
  ["{ kind: StatefulSet }", operation(), 1],
  ["{ name: milvus-minio }", operation(), 1],
  ["{ name: querynode }", operation(), 1],
  ['{ name: "(" }', operation(), 1],
  ['{ labelSelector: "component!=querynode" }', operation(), 1],
  ['{ kind: Deployment, annotationSelector: "slow=true" }', operation(), 1],
  ["{ kind: Deployment }", operation("test"), 1],
  [
    "{ kind: Deployment }",
    operation("add", field.replace("/term", "/containers/0/livenessProbe/term")),
    1,
  ],
])(
  "a patch of Flux for %s with %s counts only if it surely applies",
  async (target, patch, exit) => {
    const text = `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: { name: milvus }
spec:
  chart: { spec: { chart: milvus, version: 5.0.19 } }
  values: { image: { all: { tag: v2.6.27 } }, queryNode: { replicas: 3, resources: { limits: { cpu: «8|12», memory: 64Gi } } } }
  postRenderers:
    - kustomize: { patches: [{ ${target ? `target: ${target}, ` : ""}patch: "${patch}" }] }
`;
    const ran = await diff(text, "outage");
    expect(linesWith('"queryNode"', ran.output)).toMatchSnapshot();
    expect(ran.exit, ran.output).toBe(exit);
  },
);

const pod = (container: string, spec: string) => `apiVersion: apps/v1
kind: Deployment
metadata: { name: m }
spec:
  template:
    spec:
      containers: [{ name: m, image: "milvusdb/milvus:v2.6.27", args: [milvus, run, querynode], ${container} }]
      ${spec}
`;

test("a time to stop that the files do not show is a gap", async () => {
  const text = pod(
    "resources: { limits: { cpu: «1|2» } }",
    "terminationGracePeriodSeconds: $GRACE",
  );
  const { output } = await diff(text, "outage");
  expect(warningsIn(output)).toMatchSnapshot();
  expect(lastLineOf(output)).toContain(renderSubject(handoverGap));
});

const withTls =
  "cluster a distributed < milvus 2.6.27; tls server { certificate secret «tls|typo» } >";

test.each([
  ["k8s", withTls],
  ["helm", withTls],
  ["operator", withTls],
  [
    "",
    pod("", "volumes: [{ name: a, projected: { sources: [{ secret: { name: «tls|typo» } }] } }]"),
  ],
  ["", pod("envFrom: [{ secretRef: { name: «keys|typo» } }]", "")],
  [
    "",
    "{ image: { all: { tag: v2.6.27, pullSecrets: [«keys|typo»] } }, queryNode: { replicas: 2 } }",
  ],
])("%s: a new Secret must exist: %s", async (target, text) => {
  const { exit, output } = await diff(text, "refused", ...(target ? ["--target", target] : []));
  expect(exit).toBe(1);
  expect(linesWith('Secret "typo"', output)).toMatchSnapshot();
});

test("on Compose, a new certificate is a gap", async () => {
  expect(
    linesWith(/typo\/tls.key|^result: /, (await diff(withTls, "refused")).output),
  ).toMatchSnapshot();
});

test("the Secret of a Certificate need not exist", async () => {
  const certificate =
    "{ apiVersion: cert-manager.io/v1, kind: Certificate, metadata: { name: a }, spec: { secretName: «a|b» } }";
  const text = `${pod("", "volumes: [{ name: a, secret: { secretName: «a|b» } }]")}---\n${certificate}`;
  expect((await diff(text, "refused")).exit).toBe(0);
});

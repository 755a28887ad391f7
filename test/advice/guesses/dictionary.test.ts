/** The words of Kubernetes, the chart and the operator get an answer that compiles. */

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { podSettings } from "../../../grammar/pod-fields.ts";
import * as adviser from "../../../src/advice/adviser.ts";
import { terms } from "../../../src/advice/dictionary/index.ts";
import { chartKeys, operatorKeys } from "../../../src/advice/dictionary/unmodelled.ts";
import { chartNamed } from "../../../src/catalog/charts/index.ts";
import { searchText } from "../../../src/cli/explain/search.ts";
import { bind } from "../../../src/compiler/bind/bind.ts";
import { parse } from "../../../src/compiler/syntax/parse.ts";
import { targets } from "../../../targets/all.ts";
import { compileProgram } from "../../generator/compiled.ts";

function errorsIn(body, mode = "distributed") {
  const { value, diagnostics } = parse({ name: "a.mvs", text: `cluster a ${mode} < ${body} >` });
  return [...diagnostics, ...bind(value.clusters[0], adviser).diagnostics];
}

const answerTo = (body, mode = undefined) =>
  errorsIn(body, mode).find(({ code }) => code === "unknown-statement");
const tableOf = (name) =>
  JSON.parse(readFileSync(`src/catalog/generated/${name}-fields.json`, "utf8"));
const [kubernetes, operator] = ["kubernetes", "operator"].map(tableOf);
const chart = chartNamed("5.0.19");
// `global` is a key of the subcharts.
const chartTop = chart.keysAt().filter((key) => key !== "global");
const roleSections = chartTop.filter((key) => /Node$|Coordinator$|^proxy$|^standalone$/.test(key));
const dashed = (word) => word.replace(/(?<=[a-z])(?=[A-Z])/g, "-").toLowerCase();

/** The word is a setting there, or the help is about this word, or a fix changes only its spelling. */
function isAnswered(block, word) {
  const answer = answerTo(block.replace("@", `${word} 1`));
  if (answer === undefined || answer.message.includes("write ")) return true;
  if (answer.help !== undefined) return !answer.help.startsWith("Use one of");
  return answer.fixes.some(({ safe }) => safe);
}

const inPods = ["querynode { @ }", "target k8s { @ }"];

// The last column lists the words without an answer, which people rarely set.
test.each([
  [
    "a pod",
    Object.keys(kubernetes.PodSpec),
    inPods,
    "activeDeadlineSeconds ephemeralContainers hostnameOverride os overhead setHostnameAsFQDN",
  ],
  [
    "a container",
    Object.keys(kubernetes.Container),
    inPods,
    "restartPolicyRules stdin stdinOnce terminationMessagePath tty",
  ],
  [
    "a Service",
    Object.keys(kubernetes.ServiceSpec),
    ["target k8s { @ }", "target k8s { service load-balancer { @ } }"],
    "externalName selector",
  ],
  [
    "an Ingress",
    Object.keys(kubernetes.IngressSpec),
    ['target k8s { ingress "a.example.com" { @ } }'],
    "",
  ],
  ["the chart", chartTop, ["@", "target helm { @ }"], ""],
  [
    "the chart's roles",
    roleSections.flatMap((one) => chart.keysAt(one)),
    ["querynode { @ }; target helm { }"],
    "",
  ],
  [
    "the operator's roles",
    Object.keys(operator.MilvusSpecComponentsProxy),
    ["proxy { @ }; target operator { }"],
    "serviceRestfulPort",
  ],
])("the fields of %s have an answer", (_, words, blocks, unanswered) => {
  const lacking = [...new Set(words)].filter(
    (word) => !blocks.every((block) => isAnswered(block, word) && isAnswered(block, dashed(word))),
  );
  expect(lacking.join(" ")).toBe(unanswered);
});

test.each([
  [
    'querynode { node-selector { pool memory; "a.io/b" c } }',
    'target k8s { place querynode { node-label pool memory; node-label "a.io/b" c } }',
  ],
  [
    'storage etcd { nodeSelector "pool=db" }; target helm { }',
    "target helm { place etcd { node-label pool db } }",
  ],
  [
    'group hot { querynode { toleration "gpu=yes:NoSchedule" } }',
    "target k8s { place querynode-hot { tolerate gpu yes } }",
  ],
  [
    "target k8s { tolerations querynode { key spot; operator Exists } }",
    "place querynode { tolerate spot }",
  ],
  ["target k8s { priority-class high }", "place all { priority-class high }"],
  ["target k8s { labels { team search } }", "label object all team search"],
  ['target k8s { ingress "m.example.com" { annotation a "$&" } }', 'annotate ingress proxy a "$&"'],
  ["target k8s { namespace n { labels { a b } } }", "label namespace all a b"],
  [
    'target k8s { source-ranges "10.0.0.0/8", "10.1.0.0/16" }',
    'service load-balancer { source-ranges "10.0.0.0/8", "10.1.0.0/16" }',
  ],
  [
    'serviceAccount { annotations { role "arn:aws:iam::1:role/m" } }',
    'target k8s { identity aws "arn:aws:iam::1:role/m" }',
  ],
  [
    "proxy { resources { requests { cpu 1; memory 4Gi }; limits { memory 8Gi } } }",
    "cpu 1..; memory 4Gi..8Gi",
  ],
  ["proxy { hpa { minReplicas 2; maxReplicas 6 } }", "proxy x2..6"],
  [
    "proxy { livenessProbe { periodSeconds 5; failureThreshold 9 } }",
    "healthcheck { interval 5s; retries 9 }",
  ],
  ["env { TZ UTC }", 'roles { variables { TZ "UTC" } }'],
  ["target k8s { place querynode { spread zone } }", "querynode { spread zone }"],
  ["namespace n; target operator { }", "target operator { namespace n }"],
  ['backup { schedule "0 2 * * *" }', 'backup "0 2 * * *" { … }'],
  ["proxy { labels { a b } }; target compose { }", "target compose { label proxy a b }"],
  ["target compose { network app { external true } }", "join app { members proxy }"],
  ["mixcoord { affinity { } }; target helm { }", "mixCoordinator.affinity"],
  ["querynode { sidecar a }; target operator { }", "spec.components.queryNode.sidecars"],
  ["target k8s { dns-policy None }", "spec.template.spec.dnsPolicy"],
])("%s", (body, statement) => {
  const { help, fixes } = answerTo(body);
  expect(help).toContain(`\`${statement}\``);
  expect(fixes.filter(({ writes }) => writes !== statement)).toEqual([]);
  // The others are keys of other tools, or have a gap.
  if (!/^[^…]+ [^…]+$/.test(statement)) return;
  const blocks = ["@", "proxy { @ }", "target k8s { @ }", "target compose { @ }"];
  expect(blocks.map((block) => errorsIn(block.split("@").join(statement)))).toContainEqual([]);
});

// Each statement is in the first help, and compiles in the place of «…».
test.each([
  [
    '«datanode { tolerations "batch=true:NoSchedule", "spot:NoExecute" }»',
    "target k8s { place datanode { tolerate batch true; tolerate spot } }",
  ],
  ["proxy x3 { «anti-affinity preferred» }", "spread host"],
  ["proxy x3 { «spread node» }", "spread host"],
  ['proxy x3 { «topologyKey "topology.kubernetes.io/zone"» }', "spread zone"],
  ["expose client 19530; target k8s { «service NodePort» }", "service node-port 30530"],
  ["target k8s { place all { «tolerate batch true NoSchedule» } }", "tolerate batch true"],
  ['target k8s { place all { «tolerate "a=b:NoSchedule"» } }', "tolerate a b"],
  ['target k8s { place all { «node-label "a=b"» } }', "node-label a b"],
  [
    'expose client 19530; «service LoadBalancer { loadBalancerSourceRanges ["192.168.10.0/24"] }»',
    'target k8s { service load-balancer { source-ranges "192.168.10.0/24" } }',
  ],
  [
    "expose client 19530; «service { type: NodePort; nodePort: 30001; labels { a: b } }»",
    "target k8s { service node-port 30001; label service proxy a b }",
  ],
  [
    "«ingress 'm.example.com' {\n ingressClassName: nginx\n tls secret t\n}»",
    'target k8s { ingress "m.example.com" { class nginx; tls secret t } }',
  ],
  [
    "«auth { root-password secret vault-milvus key pw }»",
    'authorization on { root secret vault-milvus "pw" }',
  ],
  [
    "«root-password secret vault-milvus key pw»",
    'authorization on { root secret vault-milvus "pw" }',
  ],
  ["authorization on { «root secret v key pw» }", 'root secret v "pw"'],
  [
    "«etcd { priority-class critical }»",
    "storage etcd; target k8s { place etcd { priority-class critical } }",
  ],
  [
    "storage etcd, minio; «etcd { priority-class critical }»",
    "target k8s { place etcd { priority-class critical } }",
  ],
  [
    "«minio { storage-class bulk; size 500Gi }»",
    "storage minio { disk 500Gi }; target k8s { storage-class minio bulk }",
  ],
  ["«etcd { replicaCount 3; memory: 4Gi }»", "storage etcd(3) { memory 4Gi }"],
  [
    "target k8s { namespace n }; «proxy { annotations { linkerd.io/inject: enabled } }»",
    'target k8s { annotate pod proxy "linkerd.io/inject" enabled }',
  ],
  ["«place proxy { nodeSelector { a b } }»", "target k8s { place proxy { node-label a b } }"],
  [
    "«minio { persistence { size 50Gi; storageClass bulk } }»",
    "storage minio { disk 50Gi }; target k8s { storage-class minio bulk }",
  ],
  [
    "«target k8s { storage etcd { size 10Gi }, minio }»",
    "storage etcd { disk 10Gi }; storage minio",
  ],
  ["«podLabels { a.io/b=c }»", 'target k8s { label pod all "a.io/b" c }'],
  ["«servicemonitor { namespace m; labels { release p } }»", "monitor { from m; label release p }"],
  [
    "«servicemonitor { interval 15s; labels { release p } }»",
    `target helm { set metrics.serviceMonitor.enabled true; set metrics.serviceMonitor.interval 15s; set metrics.serviceMonitor.additionalLabels "{release: 'p'}" }`,
  ],
  ["proxy { «termination-grace 120s» }", "stop-timeout 120s"],
  ["«node-selecter { a b }»", "target k8s { place all { node-label a b } }"],
  ["«image-pull-policy Always»", "target helm { set image.all.pullPolicy Always }"],
  ["«image-pull-policy Always»", "target operator { set spec.components.imagePullPolicy Always }"],
])("pasted: %s", (body, statement) => {
  expect(errorsIn(body.replace(/[«»]/g, "")).find(({ help }) => help).help).toContain(
    `\`${statement}\``,
  );
  const { resolved, diagnostics } = compileProgram(
    `cluster a distributed < milvus 2.6.27; ${body.replace(/«.*»/s, statement)} >`,
  );
  const target = targets.find(
    ({ name }) => name === (/target (\w+)/.exec(statement)?.[1] ?? "k8s"),
  );
  // A way in from outside then asks whether clients must log in.
  const all = [...diagnostics, ...target.supports(resolved[0])].filter(
    ({ code }) => code !== "missing-authorization",
  );
  expect(all.filter(({ severity }) => severity === "error").map(({ message }) => message)).toEqual(
    [],
  );
});

test.each([
  'tolerations "a=b:NoSchedule"',
  "namespace n",
  "etcd { size 1Gi; colour red }",
  "storage minio; minio { size 1Gi }",
  'root-password "hunter2"',
  'attu { ingress "a.example.com" }',
])("the help for %s", (body) => expect(answerTo(body).help).toMatchSnapshot());

test("only the first thousand words are translated, and all are reported", () => {
  const errors = errorsIn("namespace n;".repeat(1001));
  expect(errors.slice(999).map(({ help }) => help.includes("{ namespace n }"))).toEqual([
    true,
    false,
  ]);
});

test("an answer names the standalone, and never gives Milvus' Ingress to Attu", () => {
  expect(answerTo("serviceAnnotations { a b }", "standalone").help).toContain(
    "service standalone a b",
  );
  expect(answerTo('attu { ingress "a.example.com" }').help).not.toMatch(/`[^`]*ingress "/);
});

test.each(["monitor { interval 30s }", "querynode { class fast }", "storage etcd { gpu 1 }"])(
  "%s is not sent to an unrelated block",
  (body) => expect(answerTo(body).help ?? "").not.toMatch(/(?:^Use|, use) `/),
);

const samples = {
  TARGET: "helm",
  ROLE: "querynode",
  COMPONENT: "all",
  CLIENT: "proxy",
  SIZE: "1Gi",
  AMOUNT: "1Gi",
  PATH: "/a",
  VERSION: "2.6.27",
  MINOR_VERSION: "1.30",
  PORT: "30530",
  RANGE: "10.0.0.0/8",
  SCHEDULE: "0 2 * * *",
  COUNT: "3",
  ENDPOINT: "a:443",
  KIND: "s3",
  MECHANISM: "PLAIN",
  PRODUCT: "kafka",
  REGISTRY: "r.example.com",
};

test("each statement of the dictionary is one of the language", () => {
  const wrong = terms.flatMap(({ write }) => {
    const text = write
      ?.replace(/\$?\b([A-Z][A-Z_]+)/g, (_, name) => samples[name] ?? "abc")
      .replace("…", "")
      .split(" > ")
      .reduceRight((inner, head) => `${head} { ${inner} }`);
    return text === undefined ? [] : errorsIn(text).map(({ message }) => `${text}: ${message}`);
  });
  expect(wrong).toEqual([]);
});

test("the chart and the operator have the keys that the answers name", () => {
  const isRead = (key) =>
    ["standalone", "queryNode"].some((role) =>
      chart.reads(...key.replace("ROLE", role).split(".")),
    );
  expect(Object.values(chartKeys).filter((key) => !isRead(key))).toEqual([]);
  const fields = [
    ...Object.keys(operator.MilvusSpecComponents),
    ...Object.keys(operator.MilvusSpecComponentsProxy).map((one) => `ROLE.${one}`),
  ];
  expect(fields).toEqual(expect.arrayContaining(Object.values(operatorKeys)));
});

test("a setting in grammar/pod-fields.ts has an `operatorKey` exactly if the operator's roles have that field", () => {
  const keyOf = (field) => (field in operator.MilvusSpecComponentsProxy ? field : undefined);
  expect(podSettings.map(({ field, operatorKey }) => [field, operatorKey])).toEqual(
    podSettings.map(({ field }) => [field, keyOf(field)]),
  );
});

test.each(["claims { existing standalone old }", "existingClaim old"])(
  "the answer to `%s` says that manifests would ignore it",
  (setting) => {
    const helpBeside = (other) => answerTo(`target k8s { ${setting} }; ${other}`).help;
    expect(helpBeside("")).toContain("`--target helm`");
    expect(helpBeside("target helm { }")).not.toContain("--target");
  },
);

test("explain reads the dictionary", () => {
  expect(searchText(["node", "pool"], {})).toContain("place COMPONENT { node-label KEY VALUE }");
  expect(searchText(["loadBalancerIP"], {})).toContain("service.loadBalancerIP");
});

test.each([
  ["50m", "50m"],
  ["50 MB", "50m"],
  ["1.5Gi", "SIZE"],
])("the help for a misplaced `logging` turns the size %s into %s", (written, advised) => {
  const { help } = answerTo(`target compose { logging { max-size ${written} } }`);
  expect(help).toContain(`\`logging { max-size ${advised} }\``);
});

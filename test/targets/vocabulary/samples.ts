/** Programs that use each word of the vocabulary. `«new»` marks what is added, `«old|new»` what is changed. */
import { podSettings } from "../../../grammar/pod-fields.ts";

export interface Sample {
  /** The entry of the vocabulary, such as `storage healthcheck interval`. */
  readonly path: string;
  readonly text: string;
  /** The component or group that must change. Without it, any change counts. */
  readonly subject?: string;
  /** For a sample that forms.ts derives: the form that it tries, or `together`. */
  readonly form?: string;
}

const cluster = (body: string, mode = "standalone", milvus = "2.6.27") =>
  `cluster p ${mode} < milvus ${milvus}; ${body} >`;
const store = 's3 "s3.example.com:443"';
const backup = (own = "", to = "credentials secret d") =>
  `backup "0 2 * * *" { to ${store} { bucket dumps; ${to} }; ${own} }; target compose { scheduler crontab }`;

/** Each component with the statement that holds its settings at `@`. `%` is the place for other statements. */
export const subjects: readonly (readonly [statement: string, subject: string, text: string])[] = [
  ["role", "standalone", cluster("standalone { @ }; %")],
  ["role", "standalone", cluster("storage kafka; standalone { @ }; %")],
  ...["proxy", "mixcoord", "querynode", "datanode", "streamingnode"].map(
    (role) => ["role", role, cluster(`${role} x2 { @ }; %`, "distributed")] as const,
  ),
  ...["rootcoord", "indexnode"].map(
    (role) =>
      [
        "role",
        role,
        cluster(
          `external pulsar "q:6650"; datacoord; querycoord; ${role === "rootcoord" ? "" : "rootcoord;"} ${role} x2 { @ }; %`,
          "distributed",
          "2.4.24",
        ),
      ] as const,
  ),
  ...["querynode", "streamingnode"].map(
    (role) =>
      [
        `group ${role}`,
        `${role}-hot`,
        cluster(`group hot { ${role} x2 { @ } }; %`, "distributed"),
      ] as const,
  ),
  ["roles", "milvus", cluster("proxy x2; roles { @ }; %", "distributed")],
  ...["etcd(3)", "minio", "kafka(3)", "pulsar", "pulsar(3)", "rustfs"].map(
    (one) => ["storage", one.replace(/\(.*/, ""), cluster(`storage ${one} { @ }; %`)] as const,
  ),
  ["storage", "minio", cluster("storage rocksmq, minio(4) { @ }; %")],
  ["storage", "woodpecker", cluster("storage woodpecker(4) { @ }; %", "distributed", "3.0.6")],
  ["attu", "attu", cluster("attu { @ }; expose attu 127.0.0.1:3000; %")],
  // Without a schedule, it needs no `target compose` block, beside which Kubernetes wouldn't report `logging`.
  [
    "backup",
    "backup",
    cluster(`backup { to ${store} { bucket dumps; credentials secret d }; @ }; %`),
  ],
  ...["prometheus", "grafana", "alertmanager"].map(
    (name) =>
      [
        `monitor ${name}`,
        name,
        cluster(`monitor { alert "https://a.example.com/x"; ${name} { @ } }; %`),
      ] as const,
  ),
];

/** Settings of a component, tried wherever the vocabulary has them. */
export const ownSettings: readonly (readonly [path: string, text: string])[] = [
  ["cpu", "cpu 3"],
  ["memory", "memory 13Gi"],
  ["disk", "disk 770Gi"],
  ["gpu", "gpu 1"],
  ["spread", "spread zone"],
  ["image", 'image "r.example.com/bitnami/own:build"'],
  ["alias", "alias other"],
  ["stop-timeout", "stop-timeout 17m"],
  ["variables variable", 'variables { OWN "1" }'],
  ["variables variable", 'variables { OWN secret own "key" }'],
  ["healthcheck interval", "healthcheck { interval 47s }"],
  ["healthcheck timeout", "healthcheck { timeout 2s }"],
  ["healthcheck retries", "healthcheck { retries 17 }"],
  ["healthcheck start", "healthcheck { start 777s }"],
  ["mount from", 'mount "/own" { from "./own" }'],
  ["mount configmap", 'mount "/own" { configmap own }'],
  ["mount secret", 'mount "/own" { secret own }'],
  ["logging max-size", "logging { max-size 7m }"],
  ["logging max-file", "logging { max-file 7 }"],
];

/** Settings of the Kubernetes blocks that name a component, at `$`. */
export const namingSettings: readonly (readonly [path: string, text: string])[] = [
  ["storage-class", "storage-class $ fast"],
  ["egress", 'egress $ "192.0.2.0/24" 4317'],
  ["place node-label", 'place $ { node-label "pool" "m" }'],
  ["place tolerate", 'place $ { tolerate "spot" }'],
  ...podSettings.map(({ keyword }) => [`place ${keyword}`, `place $ { ${keyword} own }`] as const),
  ...["object", "pod", "service", "serviceaccount", "deployment", "statefulset"].flatMap((kind) =>
    ["annotate", "label"].map((word) => [word, `${word} ${kind} $ "a/b" "c"`] as const),
  ),
];

const s3 = (own: string) => `external ${store} { bucket data; ${own} }`;
const vectors = (own: string) => `workload { vectors 20M; dim 768; ${own} }`;
const tls = "tls server { certificate secret t }";
const pair = (own: string) =>
  ["first", "second", "p"]
    .map(
      (name) =>
        `cluster ${name} distributed < milvus 2.6.27; host "${name}.example.com"; ${tls}; ${name === "p" ? own : ""} >`,
    )
    .join(" ");
const logins = (path: string, around: (login: string) => string) => ({
  [`${path} credentials`]: around("credentials secret «other|p-minio»"),
  [`${path} credentials keys`]: around('credentials secret p-minio { «keys "u" "p"» }'),
  [`${path} credentials access-key`]: around(
    'credentials { access-key "«first|second»"; secret-key "longenough" }',
  ),
  [`${path} credentials secret-key`]: around(
    'credentials { access-key "first"; secret-key "longenough«too»" }',
  ),
});

/** Statements of a standalone, or whole programs. `TARGET` stands for each Kubernetes block that has the setting. */
const others: Readonly<Record<string, string>> = {
  role: cluster("querynode x2«..8» { cpu 1; memory 8Gi }", "distributed"),
  group: cluster("querynode; «group hot { querynode }»", "distributed"),
  "group querynode": cluster("group hot { querynode x«2|3» { cpu 1; memory 8Gi } }", "distributed"),
  "group streamingnode": cluster("group hot { querynode; streamingnode x«2|3» }", "distributed"),
  "group default": cluster(
    "group a { querynode; streamingnode }; group b { querynode; streamingnode; «default» }",
    "distributed",
  ),
  milvus: cluster("", "standalone", "2.6.«26|27»"),
  ...Object.fromEntries(
    Object.entries({
      role: "proxy { @ }",
      "group querynode": "group hot { querynode { @ } }",
      "group streamingnode": "group hot { querynode; streamingnode { @ } }",
      storage: "storage kafka { @ }",
      attu: "attu { @ }",
      "monitor prometheus": "monitor { prometheus { @ } }",
      "monitor grafana": "monitor { grafana { @ } }",
      "monitor alertmanager": 'monitor { alert "https://a.example.com/x"; alertmanager { @ } }',
    }).map(([path, block]) => [
      `${path} after`,
      cluster(block.replace("@", "«after datanode»"), "distributed"),
    ]),
  ),
  storage: "storage etcd«(3)»",
  "storage sync": "storage minio { «sync off» }",
  "storage journal-disk": "storage pulsar(3) { «journal-disk 77Gi» }",
  "storage zookeeper-disk": "storage pulsar(3) { «zookeeper-disk 77Gi» }",
  "storage version": "storage etcd { «version 3.5.35» }",
  "role copies": cluster("querynode x9 { «copies 2» }", "distributed"),
  "storage heal": "storage kafka, minio(4) { «heal off» }",
  "storage cluster-name": "storage kafka(3) { «cluster-name old» }",
  ...logins("storage", (login) => `storage minio { ${login} }`),
  ...logins("external", s3),
  ...logins("backup to", (login) => backup("", login)),
  external: 'external etcd "e:«2379|2479»"',
  "external root-path": s3('«root-path "own"»'),
  "root-path": `${s3("credentials secret s")}; «root-path own»`,
  "standby-of": pair("«standby-of first»"),
  "standby-of address": pair('standby-of first { «address first "https://a.example.com:443"» }'),
  "standby-of ca": pair("standby-of first { «ca secret corp» }"),
  "standby-of certificate": pair("standby-of first { ca secret corp; «certificate secret own» }"),
  "external bucket": `external ${store} { bucket data«2» }`,
  "external region": s3("«region north»"),
  "external tls": 'external kafka "k:9093" { «tls on» }',
  "external tls certificate": 'external etcd "e:2379" { tls on { certificate secret «a|b» } }',
  "external tls verify": s3("credentials secret s; tls on { ca secret corp; «verify off» }"),
  "external tls ca": s3("credentials secret s; tls on { «ca secret corp» }"),
  "external sasl":
    'external kafka "k:9093" { credentials secret k { keys "username" "password" }; «sasl SCRAM-SHA-512» }',
  "external tenant": 'external pulsar "q:6650" { «tenant own» }',
  "external namespace": 'external pulsar "q:6650" { «namespace own» }',
  attu: "«attu»",
  "attu certificate":
    "tls mutual { certificate secret t; ca secret c }; attu { certificate secret «a|b» }",
  monitor: "«monitor»",
  "monitor alert": 'monitor { «alert "https://a.example.com/x"» }',
  "monitor from pod-label": "monitor { from watchers { pod-label app «agent|alloy» } }",
  "monitor from": "monitor { «from watchers» }",
  "monitor label": 'monitor { «label "release" "stack"» }',
  backup: `«${backup()}»`,
  "backup keep": backup("«keep 3»"),
  "backup deadline": backup("«deadline 77m»"),
  "backup to bucket": backup().replace("dumps", "dumps«2»"),
  "backup to region": backup("", "credentials secret d; «region north»"),
  "backup to tls ca": backup("", "credentials secret d; tls on { «ca secret corp» }"),
  expose: "«expose minio.console 127.0.0.1:9001»",
  "network members": cluster(
    "network back { members all }; network front { members proxy«, minio» }",
    "distributed",
  ),
  "network mtu": "network back { members all; «mtu 1400» }",
  ...Object.fromEntries(
    ownSettings.filter(([path]) => path.includes(" ")).map(([path, text]) => [path, `«${text}»`]),
  ),
  "log-files": "«log-files»",
  "log-files max-size": "log-files { «max-size 7m» }",
  "log-files keep": "log-files { «keep 7» }",
  "log-files folder": 'log-files { «folder "./logs"» }',
  "log-files disk": "log-files { «disk 77Gi» }",
  "log-files storage-class": "log-files { «storage-class shared» }",
  "log-files claim": "log-files { «claim own» }",
  "workload vectors": "workload { vectors «1|9»M; dim 768 }",
  "workload dim": "workload { vectors 5M; dim «128|1536» }",
  "workload index m": vectors("index hnsw { «m 1024» }"),
  "workload index nlist": "workload { vectors 100000; dim 32768; index ivf_sq8 { «nlist 65536» } }",
  "workload index refine": vectors("index ivf_rabitq { refine «0|32» }"),
  "workload index raw-data": vectors("index scann { raw-data «on|off» }"),
  "workload index max-degree": vectors("index diskann { «max-degree 512» }"),
  "workload index pq-m": vectors("index ivf_pq { pq-m «8|768» }"),
  "workload index bits": vectors("index hnsw_sq { bits «4|16» }"),
  "workload type": vectors("type «float32|float16»"),
  "workload sparse": vectors("«sparse 500»"),
  "workload bm25": vectors("scalars 4Ki; bm25 «on|off»"),
  "workload collections": vectors("index ivf_pq; «collections 20000»"),
  "workload scalars": vectors("«scalars 16Ki»"),
  config: "«config { proxy.maxNameLength 128 }»",
  "config configuration": "config { «common.defaultIndexName own» }",
  tuning: "tuning «small|off»",
  "data-check": "data-check «off|on»",
  authorization: "«authorization on { root secret r }»",
  "authorization management": "authorization on { root secret r; «management open» }",
  "authorization root": "authorization on { root secret «r|s» }",
  user: "authorization on { root secret r }; «user shop { password secret s }»",
  "user password": "authorization on { root secret r }; user shop { password secret «s|t» }",
  "user write": "authorization on { root secret r }; user shop { password secret s; «write a» }",
  "user read": "authorization on { root secret r }; user shop { password secret s; «read a» }",
  "tls certificate": "tls server { certificate secret «a|b» }",
  "tls ca": "tls mutual { certificate secret t; ca secret «c|d» }",
  registry: '«registry "r.example.com"»',
  "target compose project": "target compose { «project other» }",
  "target compose data": 'target compose { «data all "./volumes"» }',
  "target compose join ports":
    'target compose { join "apps" { members standalone; «ports client» } }',
  "target compose network ports":
    "target compose { network apps { members standalone; «ports client» } }",
  "target compose join members": 'target compose { «join "apps" { members all }» }',
  "target compose network members": "target compose { «network apps { members all }» }",
  "target compose service-name": 'target compose { «service-name standalone "milvus"» }',
  "target compose profiles": 'target compose { «profiles all "vectors"» }',
  "target compose volume-options driver":
    'target compose { volume-options "etcd" { «driver "local"» } }',
  "target compose volume-options option":
    'target compose { volume-options "etcd" { option "type" "nfs"; option "device" ":/etcd"; «option "o" "addr=nas"» } }',
  "target compose volume-options label":
    'target compose { volume-options "etcd" { «label "backup" "daily"» } }',
  "target compose data-path": 'target compose { «data-path minio "/minio_data"» }',
  "target compose container-name": 'target compose { «container-name standalone "milvus"» }',
  "target compose quick-start": "target compose { «quick-start on» }",
  "target compose data-check-script": "target compose { «data-check-script file» }",
  "target compose network driver":
    "target compose { network apps { members standalone; «driver bridge» } }",
  "target compose network name":
    'target compose { network apps { members standalone; «name "n"» } }',
  "target compose shared-networks":
    'target compose { join "apps" { members standalone }; «shared-networks off» }',
  "target compose egress": "expose client off; target compose { «egress anywhere» }",
  "target compose alias": "target compose { «alias standalone other» }",
  "target compose label": 'target compose { «label standalone "traefik.enable" "true"» }',
  "target compose selinux": 'target compose { data all "./volumes"; «selinux shared» }',
  "target compose balancer image":
    'cluster a distributed < proxy x2; target compose { «balancer { image "haproxy:3.1.1" }» } >',
  "target compose restart": "target compose { «restart always» }",
  "target k8s claim-protection": "target k8s { «claim-protection off» }",
  "target k8s pod-management": "target k8s { «pod-management ordered» }",
  ...inBlock("authorization off;", {
    namespace: "«namespace apps»",
    service: "service node-port «31000|31001»",
    "ingress class": 'ingress "g.example.com" { «class nginx» }',
    "ingress tls": 'ingress "g.example.com" { «tls secret t» }',
    "ingress rest": 'ingress "g.example.com" { «rest "r.example.com"» }',
    "gateway parent": 'gateway "g.example.com" { parent «a|b» }',
    "place tolerate effect": 'place all { tolerate "spot" { effect «no-schedule|no-execute» } }',
    "gateway rest": 'gateway "g.example.com" { parent a; «rest "r.example.com"» }',
    "service source-ranges": 'service load-balancer { «source-ranges "192.0.2.0/24"» }',
    clients: "«clients namespace shop»",
    "clients address": 'clients namespace shop { «address "192.0.2.0/24"» }',
    "clients to": "clients namespace shop { «to attu» }",
    "clients pod-label": "clients namespace shop { «pod-label app shop» }",
    "network-policies": "«network-policies off»",
    "user-ids": "«user-ids assigned»",
    "pull-secret": "«pull-secret login»",
    release: "«release other»",
    chart: "«chart 5.0.4»",
    name: "«name other»",
    "name-override": "«name-override other»",
    "fullname-override": "«fullname-override other»",
    "node-disk": "«node-disk on»",
    "gitops repository": 'gitops flux { «repository "https://charts.example.com"» }',
    parent: '«parent "shop"»',
    values: '«values "./a"»',
    set: "«set own.first text»",
    defaults: "«defaults chart»",
    "etcd-chart": "«etcd-chart v6»",
    "claims existing": "«claims { existing minio old }»",
  }),
  "target k8s gitops": "storage pulsar(3); target k8s { gitops «argo-cd|flux» }",
  "target helm gitops": "target helm { gitops «argo-cd|flux» }",
  "target helm omit": 'target helm { «omit etcd.replicaCount "1"» }',
  "target operator omit": 'target operator { «omit spec.components.standalone.replicas "1"» }',
  ...inBlock("", {
    passwords:
      '«passwords "./a" minio.secretKey spec.dependencies.storage.inCluster.values.secretKey»',
  }),
  "target TARGET spare-gpu": cluster(
    "querynode x2 { gpu 1 }; target TARGET { spare-gpu «off|on» }",
    "distributed",
  ),
  ...inBlock("storage etcd(3) { spread host };", { "tainted-nodes": "tainted-nodes «count|skip»" }),
  ...inBlock("storage pulsar(3);", {
    "pulsar-chart": "«pulsar-chart v2»",
    "claims journal": "«claims { journal 7Gi }»",
    "claims ledgers": "«claims { ledgers 7Gi }»",
    "claims zookeeper": "«claims { zookeeper 7Gi }»",
    "pulsar-limits": "pulsar-limits «off|on»",
    zookeepers: "«zookeepers 5»",
  }),
  ...inBlock(`authorization off; ${tls};`, {
    "gateway ca": 'gateway "g.example.com" { parent a; ca «system|configmap corp» }',
  }),
  ...inBlock('external gcs "storage.googleapis.com:443" { bucket data };', {
    identity: '«identity gcp "m@p.iam.gserviceaccount.com"»',
  }),
};

function inBlock(statements: string, settings: Readonly<Record<string, string>>) {
  return Object.fromEntries(
    Object.entries(settings).map(([path, text]) => [
      `target TARGET ${path}`,
      `${statements} target TARGET { ${text} }`,
    ]),
  );
}

function sampleOf([path, text]: readonly [string, string]): Sample {
  return { path, text: text.startsWith("cluster ") ? text : cluster(text) };
}

export const otherSamples: readonly Sample[] = Object.entries(others).map(sampleOf);

/** Words that are not meant to change what is deployed. */
export const forChecksOnly = [
  "environment",
  "survive",
  "host",
  "allow",
  "workload qps",
  "target k8s version",
  "target compose scheduler",
  ...["compose", "k8s", "helm", "operator"].map((name) => `target ${name} out`),
  // It changes the commands, and no object: see test/cli/context.test.ts.
  ...["compose", "k8s", "helm", "operator"].map((name) => `target ${name} context`),
  // It changes the header and the next steps: see test/review/repository/gitops.test.ts.
  "target operator gitops",
];

/** The files that `config file` can name. */
export const files = {
  "./a": "proxy: { maxFieldNum: 65 }",
  "./b": "proxy: { maxFieldNum: 66 }",
};

/** Two values of each type, from which forms.ts writes the other forms of a statement. */
export const typeValues: Readonly<Record<string, readonly string[]>> = {
  alias: ["first", "second"],
  amount: ["1M", "9M"],
  bucket: ["first", "second"],
  "chart-version": ["5.0.18", "5.0.19"],
  "byte-size": ["8Ki", "16Ki"],
  cidr: ['"192.0.2.0/24"', '"198.51.100.0/24"'],
  "config-value": ["first", "second"],
  "container-path": ['"/first"', '"/second"'],
  copies: ["2", "3"],
  "cpu-range": ["3", "4"],
  database: ["first", "second"],
  duration: ["7s", "8s"],
  endpoint: ['"a.example.com:443"', '"b.example.com:443"'],
  "endpoint-name": ["minio.console", "standalone.metrics"],
  "external-kind": ["etcd", "pulsar"],
  folder: ['"./first"', '"./second"'],
  "host-name": ['"quay.io"', '"docker.io"'],
  "host-port": ["127.0.0.1:9001", "127.0.0.1:9002"],
  image: ['"r.example.com/bitnami/own:a"', '"r.example.com/bitnami/own:b"'],
  index: ["hnsw", "ivf_sq8"],
  "label-key": ['"a/b"', '"a/c"'],
  "label-name": ["first", "second"],
  "label-value": ["first", "second"],
  "log-size": ["7m", "8m"],
  member: ["standalone", "minio"],
  "memory-range": ["13Gi", "14Gi"],
  mtu: ["1400", "1300"],
  name: ["first", "second"],
  "node-port": ["31000", "31001"],
  "object-kind": ["pod", "service"],
  "object-name": ["first", "second"],
  "optional-text": ["firstvalue", "secondvalue"],
  path: ['"./a"', '"./b"'],
  port: ["4317", "4318"],
  positive: ["2", "3"],
  product: ["etcd(3)", "etcd(5)"],
  project: ["first", "second"],
  quantity: ["770Gi", "780Gi"],
  release: ["3.5.35", "3.5.36"],
  registry: ['"a.example.com"', '"b.example.com"'],
  replicas: ["x2", "x3"],
  schedule: ['"0 2 * * *"', '"0 3 * * *"'],
  "secret-key": ["first", "second"],
  // The walk tries each block of `target` by itself.
  target: [],
  text: ["firstvalue", "secondvalue"],
  url: ['"https://a.example.com/x"', '"https://b.example.com/x"'],
  "user-name": ["first", "second"],
  "value-key": ["own.first", "own.second"],
  variable: ["FIRST", "SECOND"],
  version: ["2.6.26", "2.6.27"],
};

/** Values for an argument that the values of its type do not suit, by path and argument. */
export const argumentValues: Readonly<Record<string, readonly string[]>> = {
  "standby-of address cluster": ["first", "p"],
  "gitops repository url": ['"https://a.example.com"', '"oci://b.example.com/x"'],
  "standby-of address url": ['"https://b.example.com:443"', '"https://c.example.com:443"'],
  "passwords keys": ["minio.accessKey", "spec.dependencies.storage.inCluster.values.accessKey"],
  "expose more": ["127.0.0.1:9003", "127.0.0.1:9004"],
  "volume-options key": ['"etcd"', '"minio"'],
  "clients to ports": ["client", "minio"],
  "workload index bits count": ["4", "8"],
  "workload collections count": ["10", "1000"],
  "chart chart": ["5.0.4", "5.0.5"],
  "network members except": ["minio", "etcd"],
  "join members except": ["minio", "etcd"],
};

const values = 'credentials { access-key "first"; secret-key "longenough" }';

const child = (parent: string, body: string) =>
  `cluster b < milvus 2.6.27; ${parent} > cluster p standalone extends b < ${body} >`;

/** Programs in which all forms of a statement are valid, where that is not so in its sample. */
export const forAllForms: readonly Sample[] = Object.entries({
  "storage credentials": `storage minio { ${values} }`,
  "external credentials": s3(values),
  "backup to credentials": backup("", values),
  "backup to": 'backup { to "./dumps" }',
  "backup to tls": backup("", "credentials secret d; tls on").replace(":443", ":9000"),
  "network members": "network back { members all }; network front { members all }",
  "workload index": vectors("index hnsw"),
  tls: "tls mutual { certificate secret t; ca secret c }",
  "target compose data": 'target compose { data minio "own" }',
  ...inBlock("", { clients: 'clients namespace shop { address "192.0.2.0/24" }' }),
  ...inBlock("expose minio 127.0.0.1:9000;", {
    "clients to": "clients namespace shop { to client }",
  }),
  external: child('external etcd "old:2379"', 'external etcd "e:2379"'),
})
  .concat([["backup to", child(backup().replace("s3.ex", "old.ex"), backup())]])
  .map(sampleOf);

/**
 * Derived samples whose two programs rightly give the same output: the change, the targets, and why.
 * The change is matched with the marks, and with the rest of the program.
 */
export const sameOutput: readonly (readonly [change: RegExp, targets: RegExp, why: string])[] = [
  [/«workload first off\||workload «first\|second» off/, /./, "no parent has either workload"],
  [/«workload\|workload first»|workload «first\|second»/, /./, "a name changes no size"],
  [/«type bfloat16\|type float16»/, /./, "both have 16 bits"],
  [
    /«type float32\|type float16».*scalars 16Ki/,
    /compose/,
    "beside such scalars, only claims differ",
  ],
  [/type float16; .*«collections/, /./, "HNSW is no smaller than rows without an index"],
  [/user «[^»]*» off/, /./, "no parent has either user"],
  [/write a; «read a»/, /./, "writing includes reading"],
  [/group «[^»]*» off/, /./, "no parent has either group"],
  [/; group hot \{[^«]*«default»/, /./, "the only group is the default one anyway"],
  [/«egress /, /./, "without a component, `egress` is for Milvus"],
  [/egress «\w+\|\w+» anywhere/, /compose/, "both are on the one network that it opens"],
  [/after off»/, /helm|operator/, "they enforce no order, and report `after`"],
  [/monitor .*after off»/, /k8s/, "the manifests have no monitors, and report their `after`"],
  [/«x2\.\.8/, /compose/, "Compose runs the least number, and says so"],
  [/«attu\|attu off»/, /operator/, "the operator has no Attu, and refuses `attu`"],
  [/«data-check on\|/, /helm|operator/, "they have no data check, and refuse `on`"],
  [/«gpu devices/, /k8s|helm|operator/, "they take the number of the devices, and say so"],
  [/backup «"0|«backup\|/, /compose/, "the schedule is in the header, as a line for cron"],
  [/(?:chart|parent) «/, /helm/, "the value is in the commands of the header"],
  [
    /«(\w+) (?:generated )?(secret [\w-]+)[^|]*\|\1 (?:generated )?\2[ »](?<=generated.*)/,
    /./,
    "who creates the Secret is in the header",
  ],
  [/passwords [^;]*«/, /./, "the file and its keys are in the header"],
  [/omit «[^»]*» off/, /./, "no parent omits either key"],
  [
    /«passwords.*defaults chart|defaults chart.*«passwords/,
    /./,
    "the default password is not written anyway",
  ],
  [/-name «[^»]*» off/, /compose/, "no parent names either component"],
  [/volume-options «[^»]*» off/, /compose/, "no parent gives either volume options"],
  [/profiles «[^»]*» off/, /compose/, "no parent gives either component a profile"],
  [/expose «.*» off/, /./, "neither endpoint is exposed by default"],
  [/«refine 8\|refine 6»/, /compose/, "the memory is rounded to the same size"],
  [/ivf_rabitq.*«nlist/, /./, "the memory is rounded to the same size"],
  [/"quay.io" «/, /helm|operator/, "the charts' images are not from this registry"],
  [
    /«network back\||network «.*» internal/,
    /k8s|helm|operator/,
    "policies have no names of networks, and close all of them",
  ],
  [/«from "/, /k8s|helm|operator/, "`from` is for Compose, and `configmap` for Kubernetes"],
  [/from ".*«configmap/, /compose/, "`from` is for Compose, and `configmap` for Kubernetes"],
  [/storage .*«(?:sync|heal) on»/, /./, "stores sync and heal by default"],
  [/:443".*«tls on»/, /./, "port 443 implies it"],
];

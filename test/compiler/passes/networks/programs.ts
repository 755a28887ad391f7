/** Programs that vary what decides who reaches what: stores, ways in, ways out, own values and neighbours. */

export type TargetName = "compose" | "k8s" | "helm" | "operator";

export interface Sample {
  readonly target: TargetName;
  /** `main.mvs`, own values, and the files of an application. */
  readonly files: Readonly<Record<string, string>>;
}

/** Statements of the cluster, settings of its `target` block, own values, and other files. */
interface Part {
  readonly body?: string;
  readonly block?: string;
  readonly values?: string;
  readonly files?: Readonly<Record<string, string>>;
}

const s3 = (address: string) =>
  `external s3 "${address}" { bucket vectors; credentials secret store }`;
const providers = "function.textEmbedding.providers";
const variable = (text: string) => ({ body: `roles { variables { ${text} } }` });
const teiKey = `config { ${providers}.tei.enable true }`;
const credential = 'config { credential.team.apikey secret "team" "key" }';

const stores: readonly Part[] = [
  {},
  { body: "storage kafka" },
  { body: "storage pulsar, minio(4), etcd(3)" },
  { body: s3("minio.tenant.svc.cluster.local:80") },
  { body: `${s3("s3.example.com:9443")}; external etcd "etcd.infra:2379"` },
  { body: 'external kafka "192.0.2.7:9092"' },
  { body: 'external kafka "kafka.example.com:9092"' },
];

const logins: readonly Part[] = [{}, { body: "authorization on { root secret login }" }];

const exposures: readonly Part[] = [
  {},
  { body: "expose client 127.0.0.1:19530" },
  { body: "expose client off" },
  { body: "attu; expose attu 127.0.0.1:3000" },
];

/** The operator cannot deploy Attu. */
const withoutAttu = exposures.filter(({ body }) => !body?.startsWith("attu"));

const waysOut: readonly Part[] = [
  {},
  variable('MILVUSAI_OPENAI_API_KEY secret "openai" "key"'),
  variable('MILVUS_GOOGLE_APPLICATION_CREDENTIALS "/keys/google.json"'),
  { body: `config { ${providers}.openai.url "http://llm.example.com:8000/v1" }` },
  { body: 'config { trace.exporter otlp; trace.otlp.endpoint "collector.tracing:4317" }' },
  { body: teiKey },
  { body: credential },
];

const kubernetesWaysOut: readonly Part[] = [
  ...waysOut,
  { body: teiKey, block: "egress namespace models" },
  { body: credential, block: "egress anywhere 443" },
  { block: 'egress "192.0.2.0/24" 9092' },
];

const kubernetesWaysIn: readonly Part[] = [
  {},
  { body: "authorization off", block: "service load-balancer" },
  { body: "authorization off", block: 'ingress "milvus.example.com" { tls secret certificate }' },
  { block: "clients namespace apps" },
  { block: 'clients namespace apps { pod-label app shop; address "198.51.100.0/24" }' },
  { block: "clients { pod-label app shop }" },
  { block: "network-policies off" },
  { body: "monitor { from monitoring }" },
];

/** Without policies, no own value could be blocked. */
const filteredWaysIn = kubernetesWaysIn.filter(({ block }) => block !== "network-policies off");

const userFile = (text: string) =>
  `extraConfigFiles: { user.yaml: ${JSON.stringify(`${text}\n`)} }`;
const pulsarMonitors = ["zookeeper", "bookkeeper", "broker", "proxy", "autorecovery"]
  .map((part) => `${part}: { podMonitor: { enabled: true } }`)
  .join(", ");

/** Each has the stores that it needs. */
const ownValues: readonly (readonly [stores: Part, own: Part])[] = [
  [{}, { values: "tei: { enabled: true }" }],
  [{}, { values: "minio: { defaultBucket: { enabled: true, name: imports } }" }],
  [
    {},
    {
      values:
        "etcd: { disasterRecovery: { enabled: true }, metrics: { enabled: true, podMonitor: { enabled: true } } }",
    },
  ],
  [
    {},
    {
      values:
        "metrics: { serviceMonitor: { enabled: true } }\nminio: { metrics: { podMonitor: { enabled: true } } }",
    },
  ],
  [{}, { values: "minio: { ingress: { enabled: true } }\netcd: { service: { type: NodePort } }" }],
  [
    { body: "attu" },
    {
      body: "authorization off",
      values: "attu: { ingress: { enabled: true, hosts: [attu.example.com] } }",
    },
  ],
  [
    {},
    {
      values: userFile(
        "function: { rerank: { model: { providers: { cohere: { url: 'https://rank.example.com:8443' } } } } }",
      ),
    },
  ],
  [
    {},
    {
      values:
        "ROLE: { extraEnv: [{ name: MILVUS_COHERE_API_KEY, valueFrom: { secretKeyRef: { name: a, key: b } } }] }",
    },
  ],
  [
    { body: "storage kafka" },
    {
      values:
        "kafka: { metrics: { kafka: { enabled: true }, jmx: { enabled: true }, serviceMonitor: { enabled: true } }, " +
        "provisioning: { enabled: true, topics: [{ name: events }] } }",
    },
  ],
  [
    { body: "storage pulsar" },
    { values: `pulsarv3: { components: { toolset: true }, ${pulsarMonitors} }` },
  ],
];

const application = (networks: string) =>
  `services:\n  shop: { image: shop:1, networks: [${networks}] }\n`;

const neighbours: readonly Part[] = [
  {},
  { block: 'join "apps" { members ROLE }' },
  { block: 'join "apps" { members roles }' },
  { block: 'join "apps" { members all }' },
  {
    block: "network apps { members ROLE }",
    files: { "out/compose.override.yaml": application("apps") },
  },
  { files: { "out/compose.override.yaml": application("backend") } },
];

/** The same numbers for the same seed (mulberry32). */
function randomOf(seed: number): () => number {
  let state = seed;
  return () => {
    state = (state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state);
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  };
}

/** Each list is dealt like a deck of cards, so that few samples have every entry. */
function createDealer(seed: number) {
  const random = randomOf(seed);
  const decks = new Map<readonly unknown[], unknown[]>();
  return <T>(list: readonly T[]): T => {
    const deck = decks.get(list)?.length ? (decks.get(list) as T[]) : [...list];
    decks.set(list, deck);
    return deck.splice(Math.floor(random() * deck.length), 1)[0] as T;
  };
}

const modes = ["standalone", "distributed"];

export function samplesFor(target: TargetName, count: number, seed = 1): readonly Sample[] {
  const deal = createDealer(seed);
  const composeWaysOut = [...waysOut, { body: teiKey, block: "egress anywhere" }];

  return Array.from({ length: count }, (_, index) => {
    const mode = deal(modes);
    const [store, own] =
      target === "helm" && index % 3 !== 2 ? deal(ownValues) : [deal(stores), {}];
    const exposure = deal(target === "operator" ? withoutAttu : exposures);
    const parts =
      target === "compose"
        ? [deal(composeWaysOut), deal(neighbours)]
        : [
            own.values?.includes("user.yaml") ? {} : deal(kubernetesWaysOut),
            deal(own.values ? filteredWaysIn : kubernetesWaysIn),
          ];
    const hasAttuTwice = store.body === "attu" && exposure.body?.startsWith("attu");
    return sampleOf(target, mode, [
      hasAttuTwice ? {} : store,
      own,
      deal(logins),
      exposure,
      ...parts,
    ]);
  });
}

const guards: readonly Part[] = [
  {},
  { body: "config { common.security.managementMetricsOnly true }" },
];

const sidePorts: readonly Part[] = [
  {},
  { body: "expose etcd 2379" },
  { body: "expose etcd 127.0.0.1:2379" },
  { body: 'expose minio 9000; allow exposed-store "a test"' },
  { body: "expose ROLE.metrics 9091" },
  { body: "expose ROLE.metrics 127.0.0.1:9091" },
  { body: "attu; expose attu 127.0.0.1:3000" },
];

const admissions: readonly Part[] = [
  {},
  { block: "network-policies off" },
  { block: "clients namespace apps" },
  { block: "clients namespace apps { pod-label app shop }; clients namespace elsewhere" },
  { body: "expose client 127.0.0.1:19530", block: "clients namespace apps { to client }" },
  { block: "clients namespace apps { to client }; clients namespace elsewhere { to etcd, attu }" },
];

const sharedNetworks: readonly Part[] = [
  ...neighbours.slice(0, -1),
  { block: 'join "apps" { members ROLE; ports client }' },
  { block: 'join "apps" { members all; ports client }' },
];

const closed = "enabled: true, allowExternal: false";
const ofApps = "{ kubernetes.io/metadata.name: apps }";
const chartPolicies: readonly Part[] = [
  "",
  "etcd: { networkPolicy: { enabled: true } }",
  `etcd: { networkPolicy: { ${closed} }, metrics: { enabled: true } }`,
  `etcd: { networkPolicy: { ${closed}, ingressNSMatchLabels: ${ofApps}, ingressNSPodMatchLabels: { app: shop } } }`,
  `etcd: { networkPolicy: { ${closed}, extraIngress: [{ from: [{ podSelector: {} }], ports: [{ port: 2379 }] }] } }`,
  "minio: { networkPolicy: { enabled: true } }",
  `minio: { networkPolicy: { ${closed} } }`,
  "kafka: { networkPolicy: { enabled: true } }",
  `kafka: { networkPolicy: { ${closed}, explicitNamespacesSelector: { matchLabels: ${ofApps} } } }`,
  "kafka: { zookeeper: { networkPolicy: { enabled: true } } }",
  `kafka: { zookeeper: { networkPolicy: { ${closed} } } }`,
].map((values) => ({ values }));

/** Returns programs with a login for Milvus and for MinIO, which vary the ways around those. */
export function exposureSamples(target: TargetName, count: number, seed = 1): readonly Sample[] {
  const deal = createDealer(seed);
  const base = {
    body: "authorization on { root secret login }; storage kafka, minio { credentials secret store }",
  };
  return Array.from({ length: count }, () =>
    sampleOf(target, deal(modes), [
      base,
      deal(guards),
      deal(sidePorts),
      deal(target === "compose" ? sharedNetworks : admissions),
      target === "helm" ? deal(chartPolicies) : {},
    ]),
  );
}

function sampleOf(target: TargetName, mode: string, parts: readonly Part[]): Sample {
  const role = mode === "standalone" ? "standalone" : "proxy";
  const all = (field: "body" | "block" | "values") =>
    parts.flatMap((part) => part[field]?.replace("ROLE", role) ?? []);

  const values = all("values").join("\n");
  const block = [...all("block"), ...(values ? ['values "own.yaml"'] : [])].join("; ");
  // A way in from outside needs a choice, and a login already is one.
  const hasLogin = all("body").some((text) => text.startsWith("authorization on"));
  const statements = all("body").filter(
    (text, index, texts) =>
      text !== "authorization off" || (!hasLogin && texts.indexOf(text) === index),
  );
  const body = ["milvus 2.6.27", ...statements, `target ${target} { ${block} }`].join("; ");
  const files = Object.assign(
    {},
    ...parts.map((part) => part.files),
    values && { "own.yaml": values },
  );
  return { target, files: { "main.mvs": `cluster prod ${mode} < ${body} >\n`, ...files } };
}

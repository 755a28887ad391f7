/** The examples that the page offers. The editor starts with the first one. */

export interface Example {
  readonly title: string;
  /** A program, or YAML to import. */
  readonly text: string;
  /** The target that choosing the example selects. */
  readonly target?: string;
}

export const examples: readonly Example[] = [
  {
    title: "One host",
    text: `// Try it: change the target on the right, or add the line "attu" for a web UI.
cluster demo standalone <
  milvus 2.6.28
  standalone { memory 8Gi }
  storage woodpecker, minio, etcd
>
`,
  },
  {
    title: "Distributed cluster",
    text: `// Try it: change minio(4) to minio(3).
cluster prod distributed <
  milvus 2.6.28
  querynode x2 { memory 8Gi }
  storage kafka(3), minio(4), etcd(3)
>
`,
  },
  {
    title: "Helm values for a team",
    target: "helm",
    text: `// The result is values.yaml for the official chart.
cluster search distributed <
  milvus 2.6.28
  querynode x3 { memory 16Gi }
  storage kafka(3), minio(4), etcd(3)
  target helm {
    namespace search
    storage-class fast
    label pod all team search
    place querynode { node-label pool high-memory }
  }
>
`,
  },
  {
    title: "Import Helm values",
    text: `# Paste your own values here, to convert them to a cluster file.
image:
  all: { tag: v2.6.28 }
queryNode:
  replicas: 3
  resources:
    requests: { memory: 8Gi }
    limits: { memory: 16Gi }
minio:
  image: { repository: milvusdb/minio }
  persistence: { size: 200Gi }
`,
  },
  {
    title: "Sizes from the number of vectors",
    text: `// milvusc calculates the sizes from your data.
cluster search distributed <
  milvus 2.6.28
  workload { vectors 50M; dim 768; index hnsw }
  storage kafka(3), minio(4), etcd(3)
>
`,
  },
  {
    title: "Development and production",
    text: `// Both clusters inherit the settings of \`base\`.
cluster base <
  milvus 2.6.28
  config { quotaAndLimits.limits.maxCollectionNum 1000 }
>

cluster dev standalone extends base <
  storage woodpecker
  expose client 127.0.0.1:19530
>

cluster prod distributed extends base <
  environment production
  workload { vectors 10M; dim 768 }
  storage kafka(3) { disk 96Gi },
          etcd(3),
          minio(4) { credentials secret "milvus-minio" }
  mixcoord x2
  proxy x2
  streamingnode x2
  authorization on { root secret "milvus-root" }
>
`,
  },
  {
    title: "Existing etcd, object store and Kafka",
    text: `// Only Milvus is deployed. It connects to your existing services.
cluster shared distributed <
  milvus 2.5.27
  external etcd "etcd.infra:2379" { root-path "search" }
  external s3 "s3.eu-central-1.amazonaws.com:443" {
    bucket "milvus"
    region "eu-central-1"
  }
  external kafka "kafka-0.infra:9092", "kafka-1.infra:9092"
>
`,
  },
  {
    title: "With mistakes",
    text: `// milvusc explains each problem, and can fix most of them.
cluster demo distributed <
  milvus v2.6.28
  querynodes x2
  storage kafka(3), minio(3), etcd(2)
  attu
  expose attu 3000
  expose minio.console 3000
>
`,
  },
];

/** Programs as people write them for real platforms. Their Secret for MinIO has the name that the operator needs. */

export const backup =
  'backup "0 2 * * *" { to s3 "s3.example.com:443" { bucket dumps; credentials secret d } }';

const text = String.raw`"{{ with secret \"a\" }}it's {{{ .Data.long }}} and long enough to be folded by a printer of YAML: {{ end }}"`;
const own = `{ spread zone; healthcheck { interval 21s }; variables { NOTE ${text} } }`;
const metadata = ["pod", "service", "serviceaccount", "deployment", "statefulset"]
  .map(
    (kind) => `annotate ${kind} all "note/${kind}" ${text}; label ${kind} all "team/${kind}" "007"`,
  )
  .join("; ");

const everything = (milvus: string, queue: string) => `cluster p distributed < milvus ${milvus}
  proxy x2..4 { cpu 1 }; querynode x2..8 ${own.replace("{", "{ cpu 1; memory 8Gi;")}
  storage etcd(3) ${own}, minio(4) ${own}, minio { sync on; heal on }, ${queue} ${own}
  config { common.security.superUsers ${text} }; authorization off
  target k8s {
    namespace apps; service load-balancer; user-ids assigned; clients namespace shop
    storage-class standard; storage-class etcd fast; pull-secret login
    place all { node-label "pool" "m"; tolerate "dedicated" }
    ${metadata}
  } >`;

export const gpuPool = `cluster p distributed < milvus 2.6.27
  querynode x2 { gpu 1 }; storage etcd(3), minio(4), kafka(3)
  target k8s {
    place all { priority-class system-cluster-critical; runtime-class nvidia }
    label object all "team" "search"
  } >`;

export const withLogFiles = {
  "log files of a standalone": "cluster p standalone < milvus 2.6.27; log-files >",
  "log files of Milvus 3.0":
    "cluster p distributed < milvus 3.0.6; proxy x2; log-files { storage-class nfs; keep 3 } >",
};

export const platforms: Readonly<Record<string, string>> = {
  "a GPU pool": gpuPool,
  ...withLogFiles,
  "default sizes": "cluster p standalone < milvus 2.6.27 >",
  "default sizes of Pulsar": "cluster p distributed < milvus 2.5.27 >",
  "every setting with Pulsar": everything("2.6.27", "pulsar(3)"),
  "every setting with Kafka": everything("2.5.27", "kafka(3)"),
  "every setting with the older Pulsar": everything("2.4.24", "pulsar(3)"),
  "every setting with Woodpecker": everything("3.0.6", "woodpecker(4)"),
  "another client port": `cluster p standalone < milvus 2.6.27; authorization off; expose client 19531; ${backup}
    target k8s { service node-port 31531 } >`,
  "another client port with Attu": `cluster p distributed < milvus 2.6.27; authorization off; expose client 443; attu
    ${backup}; target k8s { service load-balancer } >`,
  "TLS, REST and backups": `cluster p distributed < milvus 2.6.27; tls server { certificate secret t }; ${backup}
    storage minio { credentials secret p-minio }; authorization on { root secret r }
    target k8s { network-policies off; ingress "g.example.com" { class nginx; tls secret x; rest "r.example.com" } } >`,
  "an identity on Azure": `cluster p distributed < milvus 2.6.27
    external azure "acct.blob.core.windows.net:443" { bucket acme }
    target k8s { identity azure "00000000-0000-0000-0000-000000000000" } >`,
  "private CAs": `cluster p distributed < milvus 2.6.27
    external s3 "s3.example.com:443" { bucket acme; credentials secret s; tls on { ca secret corp } }
    external kafka "k.example.com:9093" { tls on { ca secret corp }; credentials secret k { keys "username" "password" } } >`,
  "other names": `cluster p distributed < milvus 2.6.27; proxy x2..3 { cpu 1 }; attu; ${backup}
    target helm { release r; name-override db; fullname-override vectors } >`,
};

/** Edits of a program with their rank. `otherwise` names the targets whose installer behaves differently, and why. */
import { distributed as D, standalone as S } from "./support.ts";

export interface RankedEdit {
  readonly before: string;
  readonly after: string;
  readonly rank: string;
  readonly otherwise: readonly Exception[];
}
type Exception = readonly [targets: string, rank: string, why: string];

const marked = /«(?:([^|»]*)\|)?(.*?)»/g;
/** `«new»` marks what is added, `«old|new»` what is changed. */
function edit(text: string, rank: string, ...otherwise: Exception[]): RankedEdit {
  return { before: text.replace(marked, "$1"), after: text.replace(marked, "$2"), rank, otherwise };
}

const together: Exception = [
  "compose",
  "outage",
  "Compose replaces all containers of a service at once",
];
const recreated: Exception = [
  "helm operator",
  "outage",
  "without standby, the chart and the operator stop the one coordinator before they start the new one",
];
const scaled = "proxy x2; querynode x2";
const standby = `mixcoord x2; ${scaled}`;
const older = "milvus 2.5.«26|27»";
const s3 = (own: string) => `external s3 "s3.example.com:443" { bucket one; ${own} }`;
const etcd = (...all: string[]) => `external etcd ${all.map((one) => `"${one}:2379"`).join(", ")}`;
const notDns: Exception = ["compose", "data", "outside Kubernetes, these are different host names"];
const forKubernetes: Exception = ["compose", "nothing", "the block is for Kubernetes"];
const noSize: Exception = ["compose", "nothing", "Docker's volumes have no size"];
const ownClaim: Exception = [
  "helm operator",
  "restart",
  "the claim belongs to no StatefulSet, and can grow",
];
const inShop = "target k8s { namespace shop }";

export const rankedEdits: readonly RankedEdit[] = [
  edit(S("milvus 2.6.«25|27»"), "outage"),
  edit(S("storage kafka; milvus 2.6.«25|27»"), "outage"),
  edit(D(`milvus 2.6.«25|27»; ${scaled}`), "restart", together, recreated),
  edit(D(`milvus 2.6.«25|27»; ${standby}`), "restart", together),
  edit(D(`milvus 3.0.«5|6»; ${scaled}`), "restart", together, recreated),
  edit(D(`${older}; ${scaled}`), "outage"),
  edit(D(`${older}; ${standby}`), "restart", together),
  edit(D(`${older}; mixcoord «x1|x2»`), "restart", together),
  edit(D(`${older}; mixcoord «x2|x1»`), "outage"),
  edit(
    D(`${older}; rootcoord x2; datacoord x2; querycoord x2`).replaceAll(
      "2.5.«26|27»",
      "2.4.«23|24»",
    ),
    "restart",
    together,
  ),
  edit(D("«config { log.level warn }»"), "restart", together, recreated),
  edit(D(`${standby}; «config { log.level warn }»`), "restart", together),
  edit(D("config { rootCoord.dmlChannelNum «2|4» }"), "restart", together, recreated),
  edit(D("mixcoord { memory «4|5»Gi }"), "restart", together, recreated),
  edit(D("proxy { memory «2|3»Gi }"), "restart", together),
  edit(D('querynode x2 { «variables { GOGC "200" }» }'), "restart", together),
  edit(D("«target k8s { clients namespace shop }»"), "outage", forKubernetes),
  edit(D("target k8s { clients namespace shop«, batch» }"), "restart", forKubernetes),
  edit(
    S("authorization on { root secret r }; target k8s { «service load-balancer» }"),
    "restart",
    forKubernetes,
  ),
  edit(D("milvus 2.3.22; proxy x2 { memory «2|3»Gi }"), "outage"),
  edit(S('«target k8s { annotate standalone "a/b" "c" }»'), "restart", forKubernetes),
  edit(S('«target k8s { annotate pod standalone "a/b" "c" }»'), "outage", forKubernetes),
  edit(
    S('«target k8s { annotate serviceaccount standalone "a/b" "c" }»'),
    "restart",
    forKubernetes,
    ["helm operator", "outage", "only then do their pods get a ServiceAccount of their own"],
  ),
  edit(
    S('authorization off; target k8s { gateway "«a|b».example.com" { parent g } }'),
    "outage",
    forKubernetes,
  ),
  edit(S("«monitor»"), "outage"),
  edit(D("proxy x2..«4|8» { cpu 1 }"), "restart", [
    "compose",
    "nothing",
    "Compose runs the least number",
  ]),
  edit(D("proxy x«2|3»"), "restart"),
  edit(D("datanode x«3|2»"), "restart"),
  edit(D("querynode x«2|3»"), "restart"),
  edit(D("querynode x«4|6»"), "restart"),
  edit(D("querynode x«3|2»"), "outage"),
  edit(D("querynode x«1|2»"), "restart"),
  edit(D('«authorization on; allow default-root-password "a test"»'), "outage"),
  edit(D("«tls server { certificate secret t }»"), "refused", [
    "compose",
    "outage",
    "there, a certificate is a file",
  ]),
  edit(S("standalone { memory «8|9»Gi }"), "outage"),
  edit(D("storage etcd { memory «2|3»Gi }"), "outage"),
  edit(D("storage etcd(3) { memory «2|3»Gi }"), "restart", together),
  edit(D("storage minio { memory «2|3»Gi }"), "outage"),
  edit(D("storage pulsar, minio(4) { memory «2|3»Gi }"), "restart", together),
  edit(D("storage kafka { memory «4|5»Gi }"), "outage"),
  edit(D("storage kafka(3) { memory «4|5»Gi }"), "restart", together),
  edit(D("storage pulsar { memory «4|5»Gi }"), "outage"),
  edit(D("storage pulsar(3) { memory «4|5»Gi }"), "restart", together),
  edit(
    D('storage pulsar, minio(4) { credentials { access-key ops; secret-key "password«1|2»" } }'),
    "outage",
  ),
  edit(D("storage pulsar, minio(4) { «credentials secret a-minio» }"), "refused"),
  edit(S(s3("credentials secret «a|b»")), "refused"),
  edit(S(etcd("e0", "«e1|e2»")), "outage"),
  edit(S('external kafka "k0:9092", "«k1|k2»:9092"'), "outage"),
  edit(D(`${standby}; ${etcd("e0", "«e1|e2»")}`), "restart", together),
  edit(S(etcd("etcd.infra«.svc.cluster.local»")), "outage", notDns),
  edit(S(`${inShop}; ${etcd("etcd«.shop.svc»")}`), "outage", notDns),
  edit(S(`${inShop}; ${etcd("etcd-0.etcd«.shop.svc.cluster.local»")}`), "outage", notDns),
  edit(S('external kafka "kafka.infra«.svc»:9092"'), "outage", notDns),
  edit(S(`${inShop}; ${etcd("etcd«.infra»")}`), "data"),
  edit(S(etcd("etcd.«infra|other».svc")), "data"),
  edit(S(etcd("etcd.infra.svc«.clusterset.local»")), "data"),
  edit(D("storage etcd(«3|5»)"), "data", [
    "helm operator",
    "refused",
    "etcd's chart adds the new members to the running cluster",
  ]),
  edit(S("storage etcd«(3)»"), "data"),
  edit(S("storage «rocksmq|kafka»"), "data"),
  edit(S("«config { etcd.rootPath other }»"), "data"),
  edit(
    S('config { msgChannel.chanNamePrefix.cluster "by-dev"; «common.chanNamePrefix.cluster old» }'),
    "data",
  ),
  edit(S("«config { common.chanNamePrefix.rootCoordDml old }»"), "data"),
  edit(S("config { «common|msgChannel».chanNamePrefix.rootCoordDml old }"), "outage", [
    "k8s",
    "refused",
    "the record of the data check has only the new name, and is immutable",
  ]),
  edit(S("«config { minio.rootPath other }»"), "data"),
  edit(S("«config { msgChannel.chanNamePrefix.cluster other }»"), "data"),
  edit(S("milvus 2.«6|5».27; storage rocksmq"), "data"),
  edit(D('storage etcd(3) { «variables { ETCD_FORCE_NEW_CLUSTER "true" }» }'), "data"),
  edit(
    D('storage etcd(3) { «variables { ETCD_FORCE_NEW_CLUSTER "false" }» }'),
    "restart",
    together,
  ),
  edit(D('storage etcd { «variables { ETCD_FORCE_NEW_CLUSTER "true" }» }'), "outage"),
  edit(
    D(
      'storage woodpecker, minio(8) { sync on; heal off; «variables { MINIO_ERASURE_SET_DRIVE_COUNT "4" }» }',
    ),
    "data",
  ),
  edit(D('storage pulsar(3) { «variables { zkLedgersRootPath "/other" }» }'), "data"),
  edit(S("storage minio { disk «50|100»Gi }"), "refused", noSize, ownClaim),
  edit(S("storage minio { disk «100|50»Gi }"), "refused", noSize),
  edit(S("storage woodpecker, minio(4) { sync on; heal on; disk «50|100»Gi }"), "refused", noSize),
  edit(S("storage rocksmq; standalone { disk «50|100»Gi }"), "refused", noSize, ownClaim),
  edit(S("storage rocksmq; standalone { disk «50|10»Gi }"), "refused", noSize),
  edit(S('storage etcd { image "milvusdb/etcd:3.«5.25|7.0»-r1" }'), "data"),
];

export function rankOn(target: string, { rank, otherwise }: RankedEdit): string {
  return otherwise.find(([targets]) => targets.split(" ").includes(target))?.[1] ?? rank;
}

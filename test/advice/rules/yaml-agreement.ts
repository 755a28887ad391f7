/** YAML examples on which `check` must agree with `diff`, `import` and its own check of programs. */

import { resource, values } from "../../../src/advice/rules/yaml-examples.ts";
import { twoStandalones } from "../../../src/advice/yaml-rules/storage/shared-place.ts";

const withLocalLog = (tag, more = "", ...lines) =>
  resource(
    "mode: cluster",
    `components: { image: milvusdb/milvus:${tag} }`,
    `dependencies: { msgStreamType: woodpecker${lines.join("")} }`,
    `config: { woodpecker: { storage: { type: local${more} } } }`,
  );
const sharedClaim =
  ", woodpecker: { persistence: { enabled: true, persistentVolumeClaim: { existingClaim: log } } }";
const onChart = (chart, ...lines) =>
  values(`# milvusc:place chart=${chart}`, "cluster: { enabled: false }", ...lines);

export const wrong = {
  "etcd-flag-conflict": [{ etcd: 'ETCD_DATA_DIR: ""' }],
  "shared-root-path": [
    twoStandalones(
      ["ETCD_ENDPOINTS: a.lan:2379,b.lan:2379"],
      "ETCD_ENDPOINTS: b.lan:2379,a.lan:2379",
    ),
  ],
  "known-vulnerability": ["2.4.23", "2.4.24"].map((version) => ({
    standalone: `image: milvusdb/milvus:v${version}`,
  })),
  "unavailable-image": [
    { minio: "image: minio/minio:RELEASE.2022-03-17T06-34-49Z" },
    { minio: "image: quay.io/minio/minio:latest" },
    onChart("5.0.19"),
  ],
  "old-dependency": [{ minio: "image: milvusdb/minio:RELEASE.2022-03-17T06-34-49Z" }],
  "unsupported-queue": [withLocalLog("v2.6.27"), withLocalLog("v2.6.10")],
  "unknown-chart-key": [values("minio: { bucketname: plums }")],
};

export const right = {
  "unavailable-image": [onChart("5.0.19", "minio: { image: { repository: milvusdb/minio } }")],
  "unsupported-queue": [withLocalLog("v2.6.27", ", forceLocalStorage: true", sharedClaim)],
  "unmounted-data": [withLocalLog("v2.6.27")],
};

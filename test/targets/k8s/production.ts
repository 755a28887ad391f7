/** Production programs for linters: those of the fixtures, and others. */
import type { Resolved } from "../../../src/ir/origins.ts";
import { fixtureDeployments, resolveText } from "./manifests.ts";

const programs: readonly (readonly [string, string])[] = [
  [
    "everything beside Milvus",
    `cluster a distributed <
  milvus 2.6.27; environment production;
  proxy x2; mixcoord x2; querynode x3 { spread host }; streamingnode x2; datanode x2;
  storage kafka(3), minio(4) { credentials secret "m" }, etcd(3); attu;
  authorization on { root secret "root" }; tls server { certificate secret "tls" };
  target k8s { service load-balancer;
    ingress "milvus.example.com" { class nginx; tls secret "edge"; rest "rest.example.com" } }
>`,
  ],
  [
    "separate coordinators, Pulsar",
    `cluster b distributed < milvus 2.2.16; environment production; proxy x2;
  storage pulsar(3), minio(4) { credentials secret "m" }, etcd(3) >`,
  ],
  [
    "log servers",
    `cluster c distributed < milvus 3.0.6; environment production; proxy x2; attu; authorization off;
  storage woodpecker(4), minio(4) { sync on; heal on; credentials secret "m" }, etcd(3); target k8s { service node-port 30530 } >`,
  ],
  [
    "RustFS",
    `cluster d distributed < milvus 2.6.27; environment production;
  storage woodpecker, rustfs(4) { sync on; credentials secret "m" }, etcd(3) >`,
  ],
  [
    "one process",
    `cluster e standalone < milvus 2.6.27; environment production; storage woodpecker, etcd,
  silo { credentials secret "m" } >`,
  ],
];

export function productionDeployments(): readonly (readonly [string, Resolved])[] {
  return [
    ...fixtureDeployments().filter(([, { deployment }]) => deployment.environment === "production"),
    ...programs.map(([name, text]) => [name, resolveText(text)] as const),
  ];
}

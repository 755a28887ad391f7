/** One mistake is one diagnostic: rules do not report what another rule reports. */
import { expect, test } from "vitest";
import { rules } from "../../../src/advice/rules/index.ts";
import { compileText, described } from "../../support/compile.ts";

const production =
  'milvus 2.6.27; environment production; authorization on { root secret "r" }; storage woodpecker';

/** The rule without a finding, the rule with a finding, and the program. */
const cases: readonly (readonly [silent: string, reporting: string, program: string])[] = [
  [
    "shared-host-port",
    "replicated-standalone",
    "cluster a standalone < milvus 2.6.27; standalone x2; expose standalone.metrics 127.0.0.1:9091 >",
  ],
  [
    "exposed-store",
    "shared-host-port",
    "cluster a distributed < milvus 2.6.27; storage etcd(3); expose etcd 2379 >",
  ],
  [
    "single-replica",
    "unsupported-role",
    `cluster a distributed < milvus 2.4.24; environment production; proxy x2; querynode x2;
     mixcoord x2; datanode x2; streamingnode; storage pulsar; authorization on { root secret "r" } >`,
  ],
  [
    "workload-exceeds-memory",
    "insufficient-memory",
    `cluster a distributed < milvus 2.6.27; workload { vectors 50M; dim 768 };
     querynode { memory 100Mi } >`,
  ],
  [
    "workload-exceeds-memory",
    "workload-exceeds-standalone",
    `cluster a standalone < milvus 2.6.27; workload { vectors 200M; dim 768 };
     standalone { memory 8Gi } >`,
  ],
  [
    "low-memory",
    "workload-exceeds-memory",
    `cluster a distributed < ${production}; workload { vectors 50M; dim 768 };
     querynode x2 { memory 2Gi } >`,
  ],
  [
    "unencrypted-credentials",
    "tls-port-mismatch",
    `cluster a standalone < ${production};
     external s3 "s3.example.com:443" { bucket "data"; credentials secret "s"; tls off } >`,
  ],
  [
    "plaintext-credentials",
    "credential-mismatch",
    `cluster a standalone < ${production}, minio { credentials secret "s";
     variables { MINIO_ROOT_PASSWORD "something" } } >`,
  ],
  [
    "secret-in-config",
    "shadowed-config-key",
    `cluster a standalone < ${production}; config { etcd.auth.password "something" };
     external etcd "e.example.com:2379" { tls on { certificate secret "c" }; credentials secret "s" } >`,
  ],
  [
    "secret-in-variable",
    "plaintext-credentials",
    `cluster a standalone < milvus 2.6.27; environment production; authorization on { root secret
     "r" }; external kafka "k:9093" { tls on; credentials { access-key "me"; secret-key "word" } } >`,
  ],
  [
    "secret-in-variable",
    "plaintext-credentials",
    `cluster a standalone < ${production}, minio { credentials { access-key "someone"; secret-key
     "something" } } >`,
  ],
  [
    "secret-in-variable",
    "secret-in-config",
    `cluster a distributed < milvus 2.3.22; environment production; storage kafka; config {
     kafka.saslPassword "something" } >`,
  ],
  [
    "unused-network",
    "unreachable-port",
    `cluster a standalone < milvus 2.6.27; storage embedded-etcd, local, rocksmq
     network front internal { members standalone } >`,
  ],
  [
    "default-root-password",
    "secret-in-config",
    `cluster a standalone < milvus 2.6.27; environment production; storage woodpecker;
     authorization on; config { common.security.defaultRootPassword "something" } >`,
  ],
  [
    "secret-in-variable",
    "plaintext-credentials",
    `cluster a standalone < ${production}, minio { credentials { access-key "someone"; secret-key
     "something" }; variables { MINIO_ROOT_PASSWORD "other" } } >`,
  ],
  [
    "plaintext-credentials",
    "secret-in-variable",
    `cluster a standalone < ${production}, minio { credentials secret "m" }; standalone {
     variables { ETCD_AUTH_PASSWORD "something" } } >`,
  ],
  ["unused-gpu", "unsupported-gpu", "cluster a distributed < milvus 2.2.16; proxy { gpu 1 } >"],
  [
    "gpu-image-mismatch",
    "unsupported-gpu",
    'cluster a standalone < milvus 2.2.16; standalone { gpu 1; image "milvusdb/milvus:v2.2.16" } >',
  ],
  [
    "gpu-image-mismatch",
    "unused-gpu",
    'cluster a distributed < milvus 2.6.27; proxy { gpu 1; image "milvusdb/milvus:v2.6.27" } >',
  ],
  [
    "gpu-image-mismatch",
    "image-version-mismatch",
    'cluster a standalone < milvus 2.6.27; standalone { gpu 1; image "milvusdb/milvus:v2.6.14" } >',
  ],
  [
    "shared-channels",
    "shared-root-path",
    `cluster one distributed < milvus 2.5.27; external etcd "e:2379"; external kafka "k:9092" >
     cluster two distributed < milvus 2.5.27; external etcd "e:2379"; external kafka "k:9092" >`,
  ],
  [
    "shared-woodpecker-etcd",
    "shared-root-path",
    `cluster one standalone < milvus 2.6.27; storage woodpecker; external etcd "e:2379" >
     cluster two standalone < milvus 2.6.27; storage woodpecker; external etcd "e:2379" >`,
  ],
  [
    "missing-conditional-writes",
    "unsupported-queue",
    `cluster a standalone < milvus 2.5.27; storage woodpecker, minio { image
     "milvusdb/minio:RELEASE.2024-05-28T17-19-04Z" } >`,
  ],
  [
    "unsupported-woodpecker-service",
    "unsupported-queue",
    "cluster a distributed < milvus 2.5.27; storage woodpecker(3) >",
  ],
  [
    "enabled-introspection",
    "unavailable-config-key",
    "cluster a standalone < milvus 2.6.8; config { common.security.exprEnabled true } >",
  ],
  [
    "conflicting-ports",
    "unavailable-config-key",
    "cluster a standalone < milvus 2.2.0; config { proxy.http.port 9091 } >",
  ],
  [
    "config-in-variable",
    "unknown-variable",
    "cluster a standalone < milvus 2.5.27; standalone { variables { MILVUS_CONF_LOG_LEVEL debug } } >",
  ],
  [
    "config-in-variable",
    "conflicting-variable",
    "cluster a standalone < milvus 2.6.27; standalone { variables { MQ_TYPE kafka } } >",
  ],
  [
    "config-in-variable",
    "shadowed-config-key",
    `cluster a standalone < milvus 2.6.27; config { log.level warn };
     standalone { variables { LOG_LEVEL debug } } >`,
  ],
  [
    "conflicting-variable",
    "unknown-variable",
    `cluster a standalone < milvus 2.5.27; standalone { variables {
     MILVUS_CONF_ETCD_ENDPOINTS "e:2379" } } >`,
  ],
  [
    "unsupported-tls",
    "unused-queue-key",
    "cluster a distributed < milvus 2.5.27; storage pulsar; config { kafka.ssl.enabled true } >",
  ],
  [
    "secret-in-config",
    "shadowed-config-key",
    `cluster a distributed < milvus 2.6.27; environment production; storage kafka;
     authorization on { root secret "r" }; config { kafka.saslPassword "something" };
     proxy { variables { KAFKA_SASLPASSWORD "else" } } >`,
  ],
  [
    "multiple-pulsar-addresses",
    "duplicate-external-address",
    'cluster a distributed < milvus 2.6.27; external pulsar "p:6650", "p:6650" >',
  ],
  [
    "unused-network",
    "blocked-connection",
    `cluster a standalone < milvus 2.6.27; network one { members standalone, etcd };
     network two { members standalone }; network three { members minio } >`,
  ],
];

const said = (code: string, text: string) =>
  compileText(text, { rules: rules.filter((rule) => rule.code === code) });

test.each(cases)("%s leaves it to %s: %s", (silent, reporting, text) => {
  expect(described(said(silent, text))).toBe("");
  expect(described(said(reporting, text))).toContain(`[${reporting}]`);
});

/** Messages that only a newer Milvus, a folder or an unusual setup causes. `UPDATE=1` overwrites them. */
import { readFileSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { milvusc } from "../../support/command-line.ts";

const files = {
  "newer.mvs": `cluster a standalone <
  milvus 2.6.99
  config { log.level warning }
  standalone { variables { PROXY_MAXNAMELENGHT 5; MINIO_ADRESS "minio:9000" } }
  target k8s { out "manifests.yaml" }
>
`,
  "unreleased.mvs": `cluster b standalone < milvus 9.1.0; target k8s { } >
cluster c standalone < milvus 9.1.0; allow invalid-version "a trial"; target k8s { } >
cluster d standalone < milvus 2.6.0; standalone { image "milvusdb/milvus:v2.6.0-rc1" }; target k8s { } >
`,
  "healing.mvs": `cluster healed < milvus 2.6.27; storage kafka, minio(4) { heal on } >
cluster drives standalone extends healed < target helm { set minio.drivesPerNode 2 } >
cluster encrypted standalone extends healed < target helm { set minio.tls.enabled true } >
cluster bare standalone <
  milvus 2.6.27
  storage kafka, silo(4) { heal on; image "pgsty/silo:RELEASE.2026-09-16T00-00-00Z-distroless" }
  target k8s { }
>
`,
  "unprotected.mvs": `cluster early standalone < milvus 3.0.1; authorization on { root secret root }; target k8s { } >
cluster keyless standalone <
  milvus 2.6.27
  external s3 "s3.example.com:443" { bucket vectors }
  data-check on
  target operator { }
>
cluster imported standalone <
  milvus 2.6.27
  environment production
  authorization on { root secret root }
  workload { vectors 1M; dim 768 }
  storage rocksmq, minio(4) { credentials secret store }
  target helm { defaults chart }
>
`,
  "compose.yaml": `services:
  objects:
    image: chrislusf/seaweedfs:4.18
    command: server -dir=/data -filer
    ports: ["8888:8888"]
    volumes: ["./objects:/data"]
    restart: always
  standalone:
    image: milvusdb/milvus:v2.6.27
    command: milvus run standalone
    environment:
      ETCD_USE_EMBED: "true"
      ETCD_DATA_DIR: /var/lib/milvus/etcd
      MINIO_ADDRESS: objects:8333
    volumes: ["./milvus:/var/lib/milvus"]
    restart: always
`,
};

test("their text", async () => {
  const golden = "test/advice/rules/rendered/rare.txt";
  const { output, errors } = await milvusc(["check", "--verbose", ...Object.keys(files)], {
    files,
  });
  if (process.env.UPDATE === "1") writeFileSync(golden, output + errors);
  expect(output + errors).toBe(readFileSync(golden, "utf8"));
});

const unusualFiles = {
  "unusual.mvs": `cluster unmanaged standalone <
  milvus 2.6.28
  authorization on { root unmanaged }
  environment production
  target k8s { }
>
cluster locks standalone <
  milvus 2.6.15
  allow known-vulnerability "old"
  storage minio { image "milvusdb/minio:RELEASE.2024-05-28T17-19-04Z" }
  target k8s { }
>
cluster dumps standalone <
  milvus 3.0.8
  backup {
    to s3 "nas.example.com:9000" { bucket dumps; credentials secret dumps }
    image "milvusdb/milvus-backup:v0.5.9"
  }
  target k8s { }
>
cluster unscheduled standalone < milvus 2.6.28; expose client 127.0.0.1:19531; target compose { scheduler crontab } >
cluster node standalone <
  milvus 2.6.28
  external s3 "s3.us-east-1.amazonaws.com:443" { bucket vectors; region "us-east-1" }
  standalone { variables { AWS_EC2_METADATA_ENABLE "true" } }
  target k8s { identity aws "arn:aws:iam::123456789012:role/milvus" }
>
`,
  "guessed.mvs": `cluster port standalone < milvus 2.6.28; expose 19532 >
cluster count distributed < milvus 2.6.28; target helm { set queryNode.replicas 3 } >
`,
  "no-brokers/values.yaml": `image: { all: { tag: v2.6.28 } }
pulsarv3: { enabled: false }
externalKafka: { enabled: true, securityProtocol: PLAINTEXT }
`,
  "no-queue/values.yaml": `image: { all: { tag: v2.6.28 } }
pulsarv3: { enabled: false }
`,
  "one-role/values.yaml": `image: { all: { tag: v2.6.28 } }
pulsarv3: { enabled: false }
proxy: { extraEnv: [{ name: PULSAR_ADDRESS, value: "pulsar://pulsar.example.com:6650" }] }
`,
};

test("the text for unusual settings", async () => {
  const golden = "test/advice/rules/rendered/unusual.txt";
  const { output, errors } = await milvusc(["check", "--verbose", ...Object.keys(unusualFiles)], {
    files: unusualFiles,
  });
  if (process.env.UPDATE === "1") writeFileSync(golden, output + errors);
  expect(output + errors).toBe(readFileSync(golden, "utf8"));
});

const resource = `apiVersion: milvus.io/v1beta1
kind: Milvus
metadata: { name: shop }
spec:
  novelty: true
  components: { image: milvusdb/milvus:v2.6.99 }
`;

test.each([
  [
    "a.mvs",
    'cluster a standalone < milvus 2.6.27; authorization on { root "open-sesame" } >',
    "invalid-arguments",
  ],
  ["milvus.yaml", resource, "unknown-field"],
])("check on %s", async (name, text, code) => {
  const { errors } = await milvusc(["check", "--verbose", name], { files: { [name]: text } });
  const finding = errors.split("\n\n").find((text) => text.includes(`[${code}]`));
  await expect(`${finding}\n`).toMatchFileSnapshot(`rendered/rare-${code}.txt`);
});

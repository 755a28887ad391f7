/** `known-data-loss` in Compose files: it depends on how many servers a store has, and its advice ends it. */
import { expect, test } from "vitest";
import { milvusc } from "../../support/command-line.ts";

const etcd = (image, count) =>
  Array.from(
    { length: count },
    (_, index) => `  etcd-${index}: { image: "${image}", command: etcd }`,
  );

const oneServer = (image) => [
  `  s3: { image: "${image}", command: server -s3, volumes: [./s3:/data] }`,
];

const separateServers = (image) => [
  `  s3: { image: "${image}", command: "s3 -filer=filer:8888" }`,
  `  master: { image: "${image}", command: master -ip=master }`,
  `  volume: { image: "${image}", command: "volume -mserver=master:9333", volumes: [./volume:/data] }`,
  `  filer: { image: "${image}", command: "filer -master=master:9333", volumes: [./filer:/data] }`,
];

async function findings(services) {
  const members = services.join().match(/etcd-\d/g) ?? ["etcd"];
  const endpoints = members.map((name) => `${name}:2379`).join();
  const text = `services:
  standalone:
    image: milvusdb/milvus:v2.6.27
    command: milvus run standalone
    environment: { ETCD_ENDPOINTS: "${endpoints}", MINIO_ADDRESS: "s3:8333" }
${services.join("\n")}
`;
  const { output } = await milvusc(["check", "compose.yaml", "--format", "json"], {
    files: { "compose.yaml": text },
  });
  return JSON.parse(output).diagnostics.filter(({ code }) => code === "known-data-loss");
}

const layouts = {
  "one etcd": (image) => etcd(image, 1),
  "three etcd": (image) => etcd(image, 3),
  "one server": oneServer,
  "separate servers": separateServers,
};

test.each([
  ["three etcd", "quay.io/coreos/etcd:v3.5.22", "warning", "v3.5.35"],
  ["three etcd", "quay.io/coreos/etcd:v3.5.27", "note", "v3.5.35"],
  ["three etcd", "quay.io/coreos/etcd:v3.6.4", "warning", "v3.6.15"],
  ["one server", "chrislusf/seaweedfs:4.42", "warning", "4.44"],
  ["separate servers", "chrislusf/seaweedfs:4.18", "warning", "4.48"],
  ["separate servers", "chrislusf/seaweedfs:4.47_large_disk", "warning", "4.48_large_disk"],
])("%s of %s gets a %s, and %s none", async (layout, image, severity, tag) => {
  const advised = `${image.split(":")[0]}:${tag}`;
  expect(await findings(layouts[layout](image))).toMatchObject([
    { severity, help: expect.stringContaining(` ${advised}.`) },
  ]);
  expect(await findings(layouts[layout](advised))).toEqual([]);
});

test.each([
  ["one etcd", "quay.io/coreos/etcd:v3.5.22"],
  ["three etcd", "quay.io/coreos/etcd:v3.5.18"],
  ["three etcd", "milvusdb/etcd:3.5.25-r1"],
  ["one server", "chrislusf/seaweedfs:4.47"],
])("%s of %s is not reported", async (layout, image) => {
  expect(await findings(layouts[layout](image))).toEqual([]);
});

test.each([
  ["storage etcd(3)", "production", []],
  ["milvus 2.4.24; storage etcd(3); target k8s { }", "production", []],
  ['storage etcd(3); registry "registry.example.com"', "production", []],
  ['storage etcd(3) { version 3.5.25 }; registry "registry.example.com"', "production", ["note"]],
  ['storage etcd(3) { image "quay.io/coreos/etcd:v3.5.35" }', "production", []],
  ["storage etcd(3); target helm { }", "production", ["note"]],
  ["storage etcd(3); target operator { }", "production", ["note"]],
  ["storage etcd(3); target helm { }", "development", []],
  ["storage etcd; target helm { }", "production", []],
  ["storage etcd", "production", []],
  ["storage etcd(3)", "development", []],
])("`%s` as %s gets %j", async (statements, environment, severities) => {
  const { output } = await milvusc(["check", "--as", environment, "--format", "json"], {
    files: { "cluster.mvs": `cluster a distributed < ${statements} >` },
  });
  const reported = JSON.parse(output).diagnostics.filter(({ code }) => code === "known-data-loss");
  expect(reported.map(({ severity }) => severity)).toEqual(severities);
});

test.each([
  ["2.2.16", "production", []],
  ["2.3.0", "production", ["2.3.22"]],
  ["2.3.18", "production", ["2.3.22"]],
  ["2.3.19", "production", []],
  ["2.4.5", "production", ["2.4.24"]],
  ["2.4.6", "production", []],
  ["2.5.0", "production", []],
  ["2.3.5", "development", []],
])("Milvus %s as %s is told to upgrade to %j", async (version, environment, advised) => {
  const files = {
    "cluster.mvs": `cluster a standalone < milvus ${version} >`,
    "compose.yaml": `services: { a: { image: "milvusdb/milvus:v${version}", command: milvus run standalone } }`,
    "values.yaml": `cluster: { enabled: true }\nimage: { all: { repository: milvusdb/milvus, tag: v${version} } }`,
  };
  for (const [name, text] of Object.entries(files)) {
    const { output } = await milvusc(["check", name, "--as", environment, "--format", "json"], {
      files: { [name]: text },
    });
    const reported = JSON.parse(output).diagnostics.filter(
      ({ code }) => code === "known-data-loss",
    );
    expect(
      reported.map(({ help }) => /Milvus ([\d.]+)/.exec(help)[1]),
      name,
    ).toEqual(advised);
  }
});

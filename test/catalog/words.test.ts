/** Statements that work alike on all targets. */
import { describe, expect, test } from "vitest";
import { types } from "../../src/compiler/bind/evaluate.ts";
import { backupTo, distributed, gib, lastOf, standalone } from "./clusters.ts";

test("a range of replicas starts at its smallest, with requests to measure against", () => {
  expect(distributed("querynode x2..8").component("querynode")).toMatchObject({
    count: 2,
    maxCount: 8,
    requirements: { cpu: { request: 2000 }, memory: { request: 8 * gib } },
  });
  expect(distributed("querynode x2..2").component("querynode").maxCount).toBeUndefined();
  for (const range of ["x8..2", "x0..2", "x2.."])
    expect(distributed(`querynode ${range}`).codes).toEqual(["error invalid-value"]);
});

describe("`roles`", () => {
  test("applies to Milvus only, and gives way to a role's own block", () => {
    const image = `milvusdb/milvus:v2.6.27@sha256:${"a".repeat(64)}`;
    const { component, variables, reported } = distributed(
      `querynode { memory 16Gi; variables { TZ CET } }; roles { image "${image}"; memory 8Gi; variables { TZ UTC; GOGC 50 } }`,
    );
    expect(reported).toBe("");
    expect(component("proxy")).toMatchObject({
      image,
      requirements: { memory: { limit: 8 * gib } },
    });
    expect(component("querynode")).toMatchObject({
      image,
      requirements: { memory: { limit: 16 * gib } },
    });
    expect(variables("querynode")).toMatchObject({ TZ: "CET", GOGC: "50" });
    expect(variables("etcd")).not.toHaveProperty("TZ");
  });

  test("may give all roles the GPU image that one needs", () => {
    expect(
      distributed('querynode { gpu 1 }; roles { image "milvusdb/milvus:v2.6.27-gpu" }').reported,
    ).toBe("");
  });

  test.each([
    'image "milvusdb/milvus:latest"',
    "variables { LOG_LEVEL debug }",
    "variables { MQ_TYPE kafka }",
    "memory 10Mi",
  ])("has one diagnostic for %s", (setting) => {
    expect(distributed(`roles { ${setting} }`).codes).toHaveLength(1);
  });
});

test("variables come from the environment or a Secret", () => {
  const { variables, secrets, externals } = standalone(
    'roles { variables { TZ env ZONE "UTC"; MILVUS_OPENAI_API_KEY secret ai "key"; MODE env } }',
  );
  expect(variables("standalone")).toMatchObject({
    TZ: [{ kind: "environment", variable: "ZONE", default: "UTC" }],
    MILVUS_OPENAI_API_KEY: [{ kind: "secret", secret: "ai", key: "key" }],
    MODE: "env",
  });
  expect([secrets[0].name, externals[0].name]).toEqual(["ai", "openai"]);
});

describe("`off`", () => {
  const base = `cluster base < milvus 2.6.27; attu { memory 1Gi }; expose attu 127.0.0.1:3000; monitor; expose grafana 127.0.0.1:3001; ${backupTo()}
    allow unpinned-image for attu "x"; network main { members all except attu }; network tools { members attu, grafana }
    target compose { join "web" { members attu }; data prometheus "./p" } >`;

  test("removes a tool with what the parent says about it", () => {
    const off = lastOf(
      `${base} cluster a standalone extends base < attu off; monitor off; backup off >`,
    );
    expect(JSON.stringify(off)).toBe(
      JSON.stringify(standalone("network main { members all }; target compose {}")),
    );
  });

  test("is taken back by a later child, which gets the settings again", () => {
    const { component } = lastOf(
      `${base} cluster b extends base < attu off > cluster a standalone extends b < attu >`,
    );
    expect(component("attu").requirements.memory.limit).toBe(gib);
  });

  test("beside `expose` is a mistake", () => {
    expect(standalone("attu off; expose attu 3000").codes).toEqual(["error unknown-component"]);
  });
});

test("each monitoring tool can have its own image", () => {
  const { component } = standalone('monitor { grafana { image "own/grafana:13.0.0" } }');
  expect(component("grafana").image).toBe("own/grafana:13.0.0");
  expect(component("prometheus").image).toContain("prometheus");
});

test.each(["kafka(3)", "pulsar(3)"])(
  "`cluster-name` keeps %s as it was before a rename",
  (product) => {
    const queue = (name, block = "") => {
      const { components, jobs } = lastOf(
        `cluster ${name} distributed < storage ${product} ${block} >`,
      );
      return [components.filter(({ group }) => product.startsWith(group)), jobs];
    };
    expect(queue("b")).not.toEqual(queue("a"));
    expect(queue("b", "{ cluster-name a }")).toEqual(queue("a"));
  },
);

test("only Pulsar with several replicas has disks for journal and ZooKeeper", () => {
  const { components } = distributed(
    "storage pulsar(3) { disk 10Gi; journal-disk 5Gi; zookeeper-disk 2Gi }",
  );
  expect(
    components
      .filter(({ group }) => group === "pulsar")
      .flatMap(({ volumes }) => volumes.map((one) => one.sizeBytes / gib)),
  ).toEqual([2, 15]);
  expect(distributed("storage pulsar { journal-disk 5Gi }").codes).toEqual([
    "error unknown-statement",
  ]);
});

test.each([
  ["storage ETCD(3), MinIO { disk 9Gi }", "storage etcd(3), minio { disk 9Gi }"],
  ['external S3 "s:443" { bucket abc }', 'external s3 "s:443" { bucket abc }'],
  ["expose MinIO.console 127.0.0.1:9001", "expose minio.console 127.0.0.1:9001"],
  ["querynode x2-8", "querynode x2..8"],
])("safe fixes correct %s", (wrong, right) => {
  const edits = distributed(wrong).diagnostics.flatMap(({ fixes }) =>
    fixes.filter(({ safe }) => safe).flatMap((fix) => fix.edits),
  );
  const fixed = edits.reduceRight(
    (all, { span, text }) => all.slice(0, span.start) + text + all.slice(span.end),
    edits[0].span.source.text,
  );
  expect(fixed).toContain(`; ${right} >`);
});

test.each([
  ['target compose { data "./volumes" }', "data all"],
  ["target k8s { sidecar x }", "milvusc explain own-settings"],
  ["querynode { sidecar x }", "milvusc explain own-settings"],
  ["querynode { autoscaling on }", "x2..8"],
])("the help for %s names %s", (body, way) => {
  expect(distributed(body).diagnostics[0].help).toContain(way);
});

test("address ranges are those that Kubernetes accepts", () => {
  const valid = ["0.0.0.0/0", "10.1.0.0/16", "::/0", "fd00::1/128", "fd00:1::/32"];
  const invalid = [
    "10.0.0.1/8",
    "10.0.0.0/33",
    "010.0.0.0/8",
    "10.0.0/8",
    "fd00::1/64",
    "10.0.0.0",
    "/0",
  ];
  expect([...valid, ...invalid].filter((text) => types.cidr.read(text))).toEqual(valid);
});

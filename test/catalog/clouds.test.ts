/** What follows from the addresses, logins and certificates of stores and tools. */
import { describe, expect, test } from "vitest";
import { findKey } from "../../src/catalog/configuration.ts";
import { backupTo, distributed, standalone } from "./clusters.ts";

const s3 = (host, more = "") =>
  `s3 "${host}:443" { bucket vectors; credentials secret s; ${more} }`;

describe("an S3 endpoint", () => {
  test.each([
    ["s3.eu-north-1.amazonaws.com", "aws", "eu-north-1"],
    ["s3-us-gov-west-1.amazonaws.com", "aws", "us-gov-west-1"],
    ["s3-fips.dualstack.us-east-2.amazonaws.com", "aws", "us-east-2"],
    ["s3.cn-north-1.amazonaws.com.cn", "aws", "cn-north-1"],
    ["bucket.vpce-1a2b-3c.s3.eu-west-1.vpce.amazonaws.com", "aws", "eu-west-1"],
    ["s3.amazonaws.com", "aws", undefined],
    ["s3.eu-west-1.amazonaws.com.example.com", "aws", undefined],
    ["oss-cn-hangzhou.aliyuncs.com", "aliyun", "cn-hangzhou"],
    ["oss-ap-southeast-1-internal.aliyuncs.com", "aliyun", "ap-southeast-1"],
    ["oss-accelerate.aliyuncs.com", "aliyun", undefined],
    ["cos.ap-guangzhou.myqcloud.com", "tencent", "ap-guangzhou"],
    ["obs.cn-north-4.myhuaweicloud.com", "huawei", "cn-north-4"],
  ])("%s is %s in %s, for Milvus and backups", (host, provider, region) => {
    const cluster = standalone(`external ${s3(host)}; ${backupTo(s3(host))}`);
    const variables = cluster.variables("standalone");
    expect(variables.MINIO_CLOUD_PROVIDER).toBe(provider);
    expect(variables.MINIO_REGION).toBe(region);
    expect(variables.MINIO_USE_VIRTUAL_HOST).toBe(provider === "aws" ? undefined : "true");
    for (const side of ["milvus", "backup"]) {
      expect(cluster.script()).toContain(
        `${side}.storage.provider=${provider.replace("huawei", "hwc")} `,
      );
      expect(cluster.script()).toContain(`${side}.storage.region=${region ?? ""} `);
    }
  });

  test("is reached as aws with virtual hosts by a Milvus without its provider", () => {
    const cluster = standalone(
      `external ${s3("obs.cn-north-4.myhuaweicloud.com")}; ${backupTo()}`,
      "2.5.27",
    );
    expect(cluster.variables("standalone")).toMatchObject({
      MINIO_CLOUD_PROVIDER: "aws",
      MINIO_USE_VIRTUAL_HOST: "true",
    });
    expect(cluster.script()).toContain("milvus.storage.provider=hwc ");
  });

  test("gives way to `config`", () => {
    const cluster = standalone(
      `external ${s3("oss.corp.example")}; config { minio.cloudProvider aliyun }; ${backupTo()}`,
    );
    expect(cluster.reported).toBe("");
    expect(cluster.variables("standalone")).not.toHaveProperty("MINIO_CLOUD_PROVIDER");
    expect(cluster.script()).toContain("milvus.storage.provider=aliyun ");
  });

  test("is compared with a written region", () => {
    expect(
      standalone(backupTo(s3("s3.eu-west-1.amazonaws.com", "region us-east-1"))).codes,
    ).toEqual(["error region-mismatch"]);
    expect(
      standalone(`external ${s3("oss-cn-beijing.aliyuncs.com", "region oss-cn-beijing")}`).codes,
    ).toEqual([]);
  });
});

test("only clients of a store without credentials use a cloud identity", () => {
  const { components } = distributed(
    `external gcs "storage.googleapis.com:443" { bucket vectors }; ${backupTo('s3 "s3.amazonaws.com:443" { bucket dumps }')}`,
  );
  expect(
    Object.fromEntries(components.map((one) => [one.name, one.cloudIdentity?.join()])),
  ).toEqual({
    mixcoord: "gcp",
    streamingnode: "gcp",
    querynode: "gcp",
    datanode: "gcp",
    backup: "aws,gcp",
  });
  expect(
    standalone(`external ${s3("s3.amazonaws.com")}`).component("standalone").cloudIdentity,
  ).toBeUndefined();
});

test("private CAs are mounted where their clients look", () => {
  const body = `external ${s3("s3.example.com", "tls on { ca secret one }")}; external kafka "k.example.com:9093" { tls on { ca secret two } }`;
  const { reported, variables, mounted } = distributed(
    `${body}; ${backupTo(s3("b.example.com", "tls on { ca secret three }"))}`,
  );
  expect(reported).toBe("");
  const own = variables("streamingnode");
  expect(own.MINIO_SSL_TLS_CA_CERT).toBe("");
  expect(mounted("streamingnode", "/etc/ssl/certs/ca-certificates.crt")).toBe("one/ca.crt");
  expect(mounted("streamingnode", own.KAFKA_SSL_TLS_CA_CERT)).toBe("two/ca.crt");
  expect(own).toMatchObject({ KAFKA_SSL_ENABLED: "true", KAFKA_SECURITY_PROTOCOL: "SSL" });
  for (const name of Object.keys(own).filter((name) => !name.startsWith("AWS_")))
    expect(findKey("2.6", name), name).toBeDefined();
  const folder = variables("backup").SSL_CERT_DIR;
  expect(["objects", "backups"].map((name) => mounted("backup", `${folder}/${name}.crt`))).toEqual([
    "one/ca.crt",
    "three/ca.crt",
  ]);
  expect(distributed(body, "2.3.5").codes).toContain("error unsupported-tls");
});

test("TLS to etcd works with files that the user mounts", () => {
  const { codes, variables } = standalone(
    'external etcd "e:2379" { tls on }; config { etcd.ssl.tlsCert "/own/tls.crt" }',
  );
  expect(codes).toEqual(["warning unmounted-file"]);
  expect(variables("standalone").ETCD_SSL_ENABLED).toBe("true");
});

describe("Attu", () => {
  test.each([
    ["3.0.6", "MILVUS_TLS_"],
    ["2.5.27", ""],
  ])("of Milvus %s gets the CA and its own certificate", (version, prefix) => {
    const { variables, mounted } = standalone(
      "tls mutual { certificate secret s; ca secret ca }; attu { certificate secret c }",
      version,
    );
    const files = ["ROOT_CERT", "CERT_CHAIN", "PRIVATE_KEY"].map((name) =>
      mounted("attu", variables("attu")[`${prefix}${name}_PATH`]),
    );
    expect(files).toEqual(["ca/ca.crt", "c/tls.crt", "c/tls.key"]);
  });

  test("trusts the server's certificate under its alias, and never gets its key", () => {
    const { variables, component, secrets } = standalone(
      "tls server { certificate secret s }; attu; standalone { alias db }",
      "3.0.6",
    );
    expect(variables("attu")).toMatchObject({
      MILVUS_SSL: "true",
      MILVUS_ADDRESS: ["db", ":19530"],
    });
    expect(component("attu").secretFiles).toEqual([
      { secret: "s", key: "tls.crt", path: variables("attu").NODE_EXTRA_CA_CERTS },
    ]);
    expect(secrets[0].purpose).toMatchSnapshot();
  });
});

describe("a backup", () => {
  test.each([
    ["", 32, "1638MiB"],
    ["memory 256Mi", 4, "204MiB"],
    ["memory 20Gi", 128, "16384MiB"],
  ])("with `%s` copies %i files at a time", (size, copies, limit) => {
    const cluster = standalone(backupTo(undefined, size));
    expect(cluster.script()).toContain(`transfer.concurrency=${copies} `);
    expect(cluster.variables("backup").GOMEMLIMIT).toBe(limit);
  });

  test.each([
    ["0 * * * *", "", 24],
    ["0 2 * * sun", "", 168],
    ["0 2 * * *", "deadline 6h", 6],
  ])("at %s with `%s` has %i hours", (schedule, setting, hours) => {
    const cluster = standalone(backupTo(undefined, setting).replace("0 2 * * *", schedule));
    expect(cluster.component("backup").deadlineSeconds).toBe(hours * 3600);
    expect(cluster.script()).toContain(`deadline=${hours * 3600} `);
    expect(cluster.script()).toContain('limit="timeout $deadline"');
  });

  test("of Milvus 3.0 is unproven, and refused with Storage V3", () => {
    expect(standalone(backupTo(), "3.0.6").codes).toEqual(["warning unrestorable-backup"]);
    expect(
      standalone(`${backupTo()}; config { common.storage.useLoonFFI true }`, "3.0.6").codes,
    ).toEqual(["error unsupported-backup"]);
  });

  test("says which name the certificate needs", () => {
    const { secrets } = distributed(`tls server { certificate secret a }; ${backupTo()}`);
    expect(secrets[0].purpose).toMatchSnapshot();
  });
});

test("alerts count every kind of failure, name the channel, and reach Slack with their text", () => {
  const { monitoring, component } = standalone('monitor { alert "https://hooks.slack.com/x" }');
  const rule = (name) =>
    monitoring.rules.flatMap(({ rules }) => rules).find(({ alert }) => alert === name);
  expect(rule("MilvusRequestsFail").expr).toContain('status=~"fail.*"');
  expect(rule("MilvusCheckpointOld").expr).toContain("by (channel_name)");
  expect(component("alertmanager").files[0].content.receivers[0].slack_configs[0]).toMatchObject({
    send_resolved: true,
    text: expect.stringContaining(".Annotations.summary"),
  });
});

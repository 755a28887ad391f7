/** What single statements change in the components of Milvus. */
import { describe, expect, it } from "vitest";
import type { ClusterContext } from "../../src/catalog/catalog.ts";
import { managedKeysOf, normalizeKey } from "../../src/catalog/configuration.ts";
import { defaultRoleSizes } from "../../src/catalog/milvus/milvus.ts";
import {
  gib,
  noSizes,
  plan,
  productStub,
  role,
  selected,
  settingOf,
  variable,
} from "../support/setting.ts";

describe("statements", () => {
  it("authorization: only the process that creates the user gets the password", () => {
    const rootPassword = [{ kind: "secret" as const, secret: "root", key: "password" }];
    const with_ = (version: string) =>
      plan(settingOf(version, "distributed", "pulsar", { authorization: true, rootPassword }));
    const enabled = "COMMON_SECURITY_AUTHORIZATIONENABLED";
    const password = "COMMON_SECURITY_DEFAULTROOTPASSWORD";
    expect(variable(with_("2.4.24"), "proxy", enabled)).toBe("true");
    expect(variable(with_("2.4.24"), "proxy", password)).toBeUndefined();
    expect(variable(with_("2.4.24"), "rootcoord", password)).toEqual(rootPassword);
    expect(variable(with_("2.4.6"), "rootcoord", password)).toEqual(rootPassword);
  });

  it("tls: sets certificate and keys, and gives REST a separate port", () => {
    const certificate = { secret: "cert", authority: "ca" };
    const planned = plan(
      settingOf("2.6.27", "distributed", "pulsar", { tls: "mutual", certificate }),
    );
    expect(variable(planned, "proxy", "COMMON_SECURITY_TLSMODE")).toBe("2");
    expect(variable(planned, "proxy", "TLS_CAPEMPATH")).toBe("/milvus/tls/ca.crt");
    expect(variable(planned, "proxy", "PROXY_HTTP_PORT")).toBe("8080");
    expect(role(planned, "proxy").endpoints.at(-1)).toMatchObject({ name: "rest", port: 8080 });
    expect(role(planned, "proxy").secretFiles).toEqual([
      { secret: "cert", key: "tls.crt", path: "/milvus/tls/tls.crt" },
      { secret: "cert", key: "tls.key", path: "/milvus/tls/tls.key" },
      { secret: "ca", key: "ca.crt", path: "/milvus/tls/ca.crt" },
    ]);
    expect(role(planned, "querynode").secretFiles).toEqual([]);
    const server = plan(
      settingOf("2.2.12", "standalone", "rocksmq", { tls: "server", certificate }),
    );
    expect(variable(server, "standalone", "COMMON_SECURITY_TLSMODE")).toBe("1");
    expect(variable(server, "standalone", "PROXY_HTTP_PORT")).toBeUndefined();
    expect(role(server, "standalone").endpoints.some(({ name }) => name === "rest")).toBe(false);
  });

  it("a root path gives clusters on one queue different channel names", () => {
    const external = { kind: "kafka", endpoints: [{ host: "a", port: 9092 }], tls: false };
    const queue = selected(productStub("kafka", "queue", 9092), {
      external: { ...external, rootPath: "team-a" },
    });
    const key = "MSGCHANNEL_CHANNAMEPREFIX_CLUSTER";
    const of = (version: string, more: Partial<ClusterContext>) =>
      plan(settingOf(version, "distributed", "kafka", more));
    expect(variable(of("2.5.27", { queue }), "proxy", key)).toBe("team-a");
    expect(variable(of("2.5.27", {}), "proxy", key)).toBeUndefined();
    const older = of("2.4.0", { queue });
    expect(variable(older, "proxy", "COMMON_CHANNAMEPREFIX_CLUSTER")).toBe("team-a");
  });

  it("disk and disk indexes", () => {
    const sizes = { ...noSizes, diskBytes: 200 * gib };
    const planned = plan(settingOf("2.4.24", "distributed", "pulsar"), {}, { querynode: sizes });
    expect(role(planned, "querynode").volumes).toEqual([
      { name: "data", path: "/var/lib/milvus/data", sizeBytes: 200 * gib, persistent: false },
    ]);
    expect(variable(planned, "querynode", "LOCAL_STORAGE_SIZE")).toBe("200");
    expect(variable(planned, "querynode", "QUERYNODE_ENABLEDISK")).toBe("true");
    expect(variable(planned, "proxy", "LOCAL_STORAGE_SIZE")).toBeUndefined();
    const workload = {
      vectors: 1e6,
      dimensions: 768,
      index: { name: "diskann", parameters: {} },
      scalarBytes: 0,
    };
    const onDisk = plan(settingOf("2.6.27", "standalone", "woodpecker", { workloads: [workload] }));
    expect(variable(onDisk, "standalone", "QUERYNODE_ENABLEDISK")).toBe("true");
    const built = plan(settingOf("2.4.24", "distributed", "pulsar", { workloads: [workload] }));
    expect(variable(built, "indexnode", "INDEXNODE_ENABLEDISK")).toBe("true");
  });

  it("gpu selects the GPU image", () => {
    const gpu = { ...noSizes, requirements: { cpu: {}, memory: {}, gpu: { count: 1 } } };
    const planned = plan(settingOf("2.4.24", "distributed", "pulsar"), {}, { indexnode: gpu });
    expect(role(planned, "indexnode").image).toBe("milvusdb/milvus:v2.4.24-gpu");
    expect(role(planned, "querynode").image).toBe("milvusdb/milvus:v2.4.24");
  });

  it("a role requests no resources by default, because the machine may not have them", () => {
    expect(defaultRoleSizes("standalone")).toMatchObject({
      requirements: { cpu: {}, memory: {} },
      diskBytes: 50 * gib,
    });
  });

  it.each([
    [1, 16 * gib, 180],
    [2, undefined, 60],
    [2, 16 * gib, 180],
    [2, 512 * gib, 600],
  ])(
    "%d query nodes with %j bytes have %d s to hand over their segments",
    (count, limit, seconds) => {
      const memory = limit === undefined ? {} : { limit };
      const sizes = { ...noSizes, requirements: { cpu: {}, memory } };
      const context = settingOf("2.6.27", "distributed", "pulsar");
      const workers = plan(context, { querynode: count }, { querynode: sizes });
      expect(role(workers, "querynode").stopSeconds).toBe(seconds);
    },
  );
});

it("a key that a statement sets names the statement", () => {
  const context = settingOf("2.6.27", "distributed", "pulsar", { tls: "server" });
  const statement = (key: string) => managedKeysOf(context).get(normalizeKey(key))?.statement;
  expect(statement("common.security.authorization_enabled")).toBe("authorization");
  expect(statement("etcd.address")).toBe("storage etcd");
  expect(statement("proxy.http.port")).toBe("tls");
  expect(statement("ROOTCOORD_PORT")).toContain("`expose`");
  expect(statement("quotaAndLimits.dml.enabled")).toBeUndefined();
  const plain = settingOf("2.6.27", "distributed", "pulsar");
  expect(managedKeysOf(plain).get(normalizeKey("proxy.http.port"))).toBeUndefined();
});

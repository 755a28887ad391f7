/** The planned Milvus components, for each minor version, mode and queue. */
import { describe, expect, it } from "vitest";
import type { Plan } from "../../src/catalog/catalog.ts";
import { normalizeKey } from "../../src/catalog/configuration.ts";
import type { RoleName } from "../../src/catalog/lines.ts";
import { productOf, queuesOf } from "../../src/catalog/products.ts";
import { lines } from "../../src/catalog/version.ts";
import { Component, Connection, StartDependency } from "../../src/ir/schema.ts";
import {
  gib,
  insideQueues,
  noSizes,
  plan,
  productStub,
  role,
  selected,
  settingOf,
  variable,
} from "../support/setting.ts";

/** `proxy → querynode:21123` for each connection, and `proxy → etcd.main` for those to a dependency. */
function edges({ connections, components }: Plan): string[] {
  const ports = new Map(
    components.flatMap(({ name, endpoints }) =>
      endpoints.map((one) => [`${name}.${one.name}`, `${name}:${one.port}`] as const),
    ),
  );
  return connections
    .map(({ from, to, endpoint }) => [from, `${to}.${endpoint}`] as const)
    .map(([from, to]) => `${from} → ${ports.get(to) ?? to}`)
    .sort();
}

const cases = lines.flatMap((line) =>
  (["standalone", "distributed"] as const).flatMap((mode) =>
    queuesOf(line.newest, mode).map((queue) => [line.newest, mode, queue] as const),
  ),
);

describe.each(cases)("Milvus %s %s with %s", (version, mode, queue) => {
  const setting = settingOf(version, mode, queue);
  const planned = plan(setting);

  it("has valid components", () => {
    expect(planned.components.map(({ name }) => name)).toEqual(setting.line.defaultRoles[mode]);
    for (const component of planned.components)
      Component.parse({ ...component, logging: {}, aliases: [], restart: "always" });
    for (const need of planned.connections) Connection.parse(need);
    for (const wait of planned.startDependencies) StartDependency.parse(wait);
  });

  it("is valid with the real products, and sets each variable once", () => {
    const own = (name: string) => {
      const product = productOf(name);
      if (product === undefined) throw new Error(`no product ${name}`);
      return selected(product);
    };
    const real = plan({
      ...setting,
      metadata: own("etcd"),
      objects: own("minio"),
      queue: own(queue),
    });
    for (const component of real.components) {
      Component.parse({ ...component, logging: {}, aliases: [], restart: "always" });
      const names = component.variables.map(({ name }) => normalizeKey(name));
      expect(new Set(names).size).toBe(names.length);
    }
    const queueNeeds = real.connections.filter(({ to }) => !["etcd", "minio"].includes(to));
    const outside = queueNeeds.filter(({ to }) => !real.components.some(({ name }) => name === to));
    expect(outside.length > 0).toBe(!insideQueues.includes(queue));
  });

  it("connects only to endpoints that exist, and waits only for components that it connects to", () => {
    const dependencies = ["etcd", "minio", ...(insideQueues.includes(queue) ? [] : [queue])];
    for (const { from, to, endpoint } of planned.connections) {
      expect(planned.components.some(({ name }) => name === from)).toBe(true);
      if (dependencies.includes(to)) continue;
      const target = role(planned, to as RoleName);
      expect(target.endpoints.map(({ name }) => name)).toContain(endpoint);
    }
    for (const wait of planned.startDependencies) {
      expect(dependencies).toContain(wait.for);
      expect(
        planned.connections.some(({ from, to }) => from === wait.component && to === wait.for),
      ).toBe(true);
    }
  });

  it("keeps names unique", () => {
    for (const { variables, endpoints } of planned.components) {
      for (const names of [variables.map(({ name }) => name), endpoints.map(({ name }) => name)])
        expect(new Set(names).size).toBe(names.length);
      const ports = endpoints.map(({ port }) => port);
      expect(new Set(ports).size).toBe(ports.length);
    }
  });
});

describe("a standalone", () => {
  it("connects to its dependencies, keeps its data and cannot have replicas", () => {
    const planned = plan(settingOf("2.6.27", "standalone", "pulsar"));
    expect(edges(planned)).toEqual([
      "standalone → etcd.main",
      "standalone → minio.main",
      "standalone → pulsar.main",
    ]);
    expect(planned.startDependencies.map((wait) => wait.for)).toEqual(["etcd", "minio", "pulsar"]);
    expect(role(planned, "standalone")).toMatchObject({
      identity: "members",
      image: "milvusdb/milvus:v2.6.27",
      command: ["milvus", "run", "standalone"],
      exclusive: true,
      volumes: [{ name: "data", path: "/var/lib/milvus", sizeBytes: 50 * gib, persistent: true }],
      health: {
        ready: { kind: "http", path: "/healthz", port: 9091 },
        alive: { kind: "http", path: "/livez", port: 9091 },
        intervalSeconds: 10,
        timeoutSeconds: 10,
        retries: 9,
        startSeconds: 90,
      },
    });
    expect(role(planned, "standalone").endpoints.map(({ name }) => name)).toEqual([
      "client",
      "metrics",
    ]);
  });

  it("has no connections if all dependencies run inside Milvus", () => {
    const planned = plan(
      settingOf("2.4.24", "standalone", "rocksmq", {
        metadata: selected(productStub("embedded-etcd", "metadata")),
        objects: selected(productStub("local", "objects")),
      }),
    );
    expect([planned.connections, planned.startDependencies]).toEqual([[], []]);
  });

  it("keeps no data with `disk off`, and has the written disk size", () => {
    const setting = settingOf("2.4.24", "standalone", "rocksmq");
    const off = plan(setting, {}, { standalone: { ...noSizes, isDiskOff: true } });
    expect(role(off, "standalone").volumes).toEqual([]);
    const written = plan(setting, {}, { standalone: { ...noSizes, diskBytes: 7 * gib } });
    expect(role(written, "standalone").volumes[0]?.sizeBytes).toBe(7 * gib);
  });
});

describe("connections between roles", () => {
  const dependencies = (names: string[], more: string[]) =>
    [...names.map((name) => `${name} → etcd.main`), ...more].sort();

  it("2.4, separate coordinators", () => {
    expect(edges(plan(settingOf("2.4.24", "distributed", "pulsar")))).toEqual(
      dependencies(
        ["datacoord", "datanode", "indexnode", "proxy", "querycoord", "querynode", "rootcoord"],
        [
          "datacoord → datanode:21124",
          "datacoord → indexnode:21121",
          "datacoord → minio.main",
          "datacoord → pulsar.main",
          "datacoord → rootcoord:53100",
          "datanode → datacoord:13333",
          "datanode → minio.main",
          "datanode → pulsar.main",
          "datanode → rootcoord:53100",
          "indexnode → minio.main",
          "proxy → datacoord:13333",
          "proxy → pulsar.main",
          "proxy → querycoord:19531",
          "proxy → querynode:21123",
          "proxy → rootcoord:53100",
          "querycoord → datacoord:13333",
          "querycoord → querynode:21123",
          "querycoord → rootcoord:53100",
          "querynode → minio.main",
          "querynode → pulsar.main",
          "querynode → querynode:21123",
          "rootcoord → datacoord:13333",
          "rootcoord → proxy:19529",
          "rootcoord → pulsar.main",
          "rootcoord → querycoord:19531",
        ],
      ),
    );
  });

  it("2.5, combined coordinators", () => {
    const planned = plan(settingOf("2.5.27", "distributed", "kafka"));
    expect(edges(planned).filter((edge) => edge.startsWith("mixcoord"))).toEqual([
      "mixcoord → datanode:21124",
      "mixcoord → etcd.main",
      "mixcoord → indexnode:21121",
      "mixcoord → kafka.main",
      "mixcoord → minio.main",
      "mixcoord → mixcoord:13333",
      "mixcoord → mixcoord:19531",
      "mixcoord → mixcoord:53100",
      "mixcoord → proxy:19529",
      "mixcoord → querynode:21123",
    ]);
    expect(edges(planned)).toContain("proxy → mixcoord:19531");
    expect(role(planned, "mixcoord").command).toEqual([
      "milvus",
      "run",
      "mixture",
      "-rootcoord",
      "-querycoord",
      "-datacoord",
      "-indexcoord",
    ]);
  });

  it("2.6: only streaming nodes and mixcoord open the log", () => {
    const planned = plan(settingOf("2.6.27", "distributed", "pulsar"));
    expect(edges(planned).filter((edge) => edge.endsWith("pulsar.main"))).toEqual([
      "mixcoord → pulsar.main",
      "streamingnode → pulsar.main",
    ]);
    expect(edges(planned).filter((edge) => edge.startsWith("proxy"))).toEqual([
      "proxy → etcd.main",
      "proxy → mixcoord:22125",
      "proxy → querynode:21123",
      "proxy → streamingnode:21123",
      "proxy → streamingnode:22222",
    ]);
    expect(edges(planned).filter((edge) => edge.startsWith("datanode"))).toEqual([
      "datanode → etcd.main",
      "datanode → minio.main",
    ]);
    const proxyWaits = planned.startDependencies.filter(({ component }) => component === "proxy");
    expect(proxyWaits.map((wait) => wait.for)).toEqual(["etcd"]);
  });

  it("2.2 has an active indexcoord, later lines an idle one", () => {
    const old = plan(settingOf("2.2.16", "distributed", "pulsar"));
    expect(edges(old)).toContain("proxy → indexcoord:31000");
    const idle = plan(settingOf("2.4.24", "distributed", "pulsar"), { indexcoord: 1 });
    expect(edges(idle).filter((edge) => edge.includes("indexcoord"))).toEqual([
      "indexcoord → etcd.main",
    ]);
    expect(role(idle, "indexcoord").endpoints.map(({ name }) => name)).toEqual(["metrics"]);
  });

  it("connect to an external service once, whatever the number of its addresses", () => {
    const endpoints = [
      { host: "a", port: 9092 },
      { host: "b", port: 9092 },
      { host: "b", port: 9093 },
    ];
    const planned = plan(
      settingOf("2.6.27", "distributed", "kafka", {
        queue: selected(productStub("kafka", "queue", 9092), {
          count: 0,
          external: { kind: "kafka", endpoints, tls: false },
        }),
      }),
    );
    const outside = planned.connections.filter(
      ({ from, to }) => from === "mixcoord" && to === "kafka",
    );
    expect(outside.map(({ endpoint }) => endpoint)).toEqual([undefined]);
    expect(planned.startDependencies.some((wait) => wait.for === "kafka")).toBe(false);
  });
});

describe("differences between versions", () => {
  it.each([
    ["2.5.27", "53100"],
    ["2.6.7", "53100"],
    ["2.6.8", "22125"],
    ["3.0.0", "22125"],
  ])("the coordinator's port of %s is always set to %s", (version, port) => {
    const planned = plan(settingOf(version, "distributed", "pulsar"));
    expect(variable(planned, "mixcoord", "ROOTCOORD_PORT")).toBe(port);
    expect(edges(planned)).toContain(`proxy → mixcoord:${port}`);
    expect(variable(planned, "proxy", "ROOTCOORD_PORT")).toBeUndefined();
  });

  it("liveness, user and system call filter", () => {
    const of = (version: string) =>
      role(plan(settingOf(version, "standalone", "rocksmq")), "standalone");
    expect(of("2.6.6").health.alive).toEqual({ kind: "tcp", port: 9091 });
    expect(of("2.6.7").health.alive).toEqual({ kind: "http", path: "/livez", port: 9091 });
    expect(of("2.2.16").unconfined).toBe(false);
    expect(of("2.3.0").unconfined).toBe(true);
    expect(of("2.6.19").user).toBeUndefined();
    expect(of("3.0.0").user).toEqual({ uid: 999, gid: 999, followsRoot: true });
  });
});

describe("coordinators", () => {
  it("all enable standby if one of them has two replicas", () => {
    const setting = settingOf("2.4.24", "distributed", "pulsar");
    const keys = ["ROOTCOORD", "DATACOORD", "QUERYCOORD"].map(
      (name) => `${name}_ENABLEACTIVESTANDBY`,
    );
    for (const name of ["rootcoord", "datacoord", "querycoord"] as const)
      for (const key of keys) {
        expect(variable(plan(setting, { rootcoord: 2 }), name, key)).toBe("true");
        expect(variable(plan(setting), name, key)).toBeUndefined();
      }
    const mixed = plan(settingOf("2.6.0", "distributed", "pulsar"), { mixcoord: 2 });
    expect(variable(mixed, "mixcoord", "MIXCOORD_ENABLEACTIVESTANDBY")).toBe("true");
  });

  it("do not enable standby without replicas", () => {
    const exclusive = (version: string, count: number) =>
      role(plan(settingOf(version, "distributed", "pulsar"), { mixcoord: count }), "mixcoord")
        .exclusive;
    expect(exclusive("2.5.27", 1)).toBe(true);
    expect(exclusive("2.5.27", 2)).toBe(false);
    expect(exclusive("2.6.7", 1)).toBe(true);
    expect(exclusive("2.6.8", 1)).toBe(false);
  });
});

import { describe, expect, it } from "vitest";
import { keyTableFile, readKeyTable } from "../../scripts/key-table.mjs";
import type { Product } from "../../src/catalog/catalog.ts";
import table from "../../src/catalog/images.json" with { type: "json" };
import type { RoleName } from "../../src/catalog/lines.ts";
import {
  commandOf,
  endpointsOf,
  internalEndpoint,
  isIdle,
  roles,
} from "../../src/catalog/milvus/roles.ts";
import { products, queuesOf } from "../../src/catalog/products.ts";
import { sizeWorkloads } from "../../src/catalog/sizing/roles.ts";
import {
  compareVersions,
  isAtLeast,
  lineName,
  lineOf,
  lines,
  stableVersion,
} from "../../src/catalog/version.ts";

const images: Readonly<Record<string, object>> = table.images;

interface Expected {
  /** These values apply from this minor version of Milvus on. */
  readonly from: string;
  readonly roles: readonly RoleName[];
  readonly defaultRoles: readonly RoleName[];
  readonly idle?: readonly RoleName[];
  readonly queues: { standalone: string[]; distributed: string[] };
}

const coordinators: RoleName[] = ["rootcoord", "datacoord", "querycoord"];
const workers: RoleName[] = ["proxy", "querynode", "datanode"];
const separate: RoleName[] = [...coordinators, ...workers, "indexcoord", "indexnode", "mixcoord"];
const streaming: RoleName[] = ["mixcoord", ...workers, "streamingnode"];
const brokers = ["pulsar", "kafka"];

const expected: readonly Expected[] = [
  {
    from: "2.2",
    roles: separate,
    defaultRoles: [...coordinators, ...workers, "indexcoord", "indexnode"],
    queues: { standalone: ["rocksmq", ...brokers], distributed: brokers },
  },
  {
    from: "2.3",
    roles: separate,
    defaultRoles: [...coordinators, ...workers, "indexnode"],
    idle: ["indexcoord"],
    queues: { standalone: ["rocksmq", "natsmq", ...brokers], distributed: brokers },
  },
  {
    from: "2.5",
    roles: separate,
    defaultRoles: ["mixcoord", ...workers, "indexnode"],
    idle: ["indexcoord"],
    queues: { standalone: ["rocksmq", "natsmq", ...brokers], distributed: brokers },
  },
  {
    from: "2.6",
    roles: streaming,
    defaultRoles: streaming,
    queues: {
      standalone: ["rocksmq", ...brokers, "woodpecker"],
      distributed: [...brokers, "woodpecker"],
    },
  },
];

describe.each(lines.map((line) => [line.name, line] as const))("line %s", (name, line) => {
  const wanted = expected.findLast(({ from }) => isAtLeast(`${name}.0`, `${from}.0`)) as Expected;
  const file = `src/catalog/versions/${name}.ts`;

  it("is complete: it has its own values and an entry in each table", () => {
    const before = lines[lines.indexOf(line) - 1];
    const own = ["name", "source", "oldest", "newest", "keysKnownUpTo", "charts", "fixes"] as const;
    const keys = `${keyTableFile}: "${name}" of sources`;
    const hasImage = ({ name: image, supports, members }: Product) => {
      const use = { version: line.newest, mode: "distributed", count: members.least } as const;
      if (members.most === 0 || !supports(use)) return true;
      const pins = images[image] ?? {};
      return name in pins || "all" in pins;
    };
    const missing = [
      ...own.filter((field) => line[field] === before?.[field]).map((field) => `${file}: ${field}`),
      ...(name in readKeyTable() ? [] : [keys]),
      ...(before && line.upgrade === before.upgrade ? [`${file}: upgrade`] : []),
      ...products
        .filter((product) => !hasImage(product))
        .map((product) => `src/catalog/images.json: "${name}" of ${product.name}`),
    ];
    expect(missing).toEqual([]);
    for (const patch of [line.oldest, line.newest, line.keysKnownUpTo])
      expect(lineName(patch), file).toBe(name);
    expect(isAtLeast(line.newest, line.keysKnownUpTo)).toBe(true);
  });

  it("has the roles that `milvus run` accepts and that do something", () => {
    expect([...line.roles.distributed].sort()).toEqual([...wanted.roles].sort());
    expect([...line.defaultRoles.distributed].sort()).toEqual([...wanted.defaultRoles].sort());
    expect(line.roles.distributed.filter((role) => isIdle(role, line))).toEqual(wanted.idle ?? []);
    expect([line.roles.standalone, line.defaultRoles.standalone]).toEqual([
      ["standalone"],
      ["standalone"],
    ]);
  });

  it("has a successor for each other role", () => {
    // cdc belongs to neither mode, and `unsupported-cdc` knows its releases.
    const known = [...line.roles.standalone, ...line.roles.distributed, "cdc"];
    for (const { name: role } of roles.filter((one) => !known.includes(one.name))) {
      const successor = line.successors[role];
      const isLater = lines
        .slice(lines.indexOf(line))
        .some((one) => one.roles.distributed.includes(role));
      expect(successor === undefined ? isLater : known.includes(successor), role).toBe(true);
    }
  });

  it("has sizes for all roles that do something", () => {
    const workload = { vectors: 3e6, dimensions: 768, scalarBytes: 0 };
    const index = { name: "hnsw", parameters: {} };
    const sizing = sizeWorkloads([{ ...workload, index }], name, "distributed");
    const sized = new Map(sizing?.roles.map((one) => [one.role, one]));
    for (const role of line.roles.distributed)
      expect(sized.has(role), role).toBe(!isIdle(role, line));
    // Milvus 2.6 moved index builds to the data nodes.
    const builder = line.roles.distributed.includes("indexnode") ? "indexnode" : "datanode";
    expect(sized.get(builder)?.memoryBytes).toBe(16 * 2 ** 30);
  });

  it("supports the queues of the table", () => {
    expect(queuesOf(line.newest, "standalone")).toEqual(wanted.queues.standalone);
    expect(queuesOf(line.newest, "distributed")).toEqual(wanted.queues.distributed);
    for (const mode of ["standalone", "distributed"] as const)
      expect(queuesOf(line.oldest, mode)).toContain(line.defaultQueue[mode]);
  });

  it("calls only endpoints that the called role has, each with a reason", () => {
    const known = line.roles.distributed;
    for (const { from, to, endpoint = internalEndpoint(to), why } of line.calls) {
      expect(known).toContain(from);
      expect(why).not.toBe("");
      if (to === "objects" || to === "queue") continue;
      expect(known).toContain(to);
      const names = endpointsOf(to, line.newest, false).map((each) => each.name);
      expect(names, `${from} → ${to}`).toContain(endpoint);
    }
    const keys = line.calls.map(({ from, to, endpoint }) => `${from} ${to} ${endpoint}`);
    expect(new Set(keys).size).toBe(keys.length);
  });
});

it("lines are sorted from the oldest on, and contain the default version", () => {
  const oldest = lines.map((line) => line.oldest);
  expect([...oldest].sort(compareVersions)).toEqual(oldest);
  expect(lines.some(({ name }) => name === lineName(stableVersion))).toBe(true);
});

it.each([
  ["proxy", { client: 19530, metrics: 9091, internal: 19529 }],
  ["standalone", { client: 19530, metrics: 9091 }],
  ["rootcoord", { metrics: 9091, rootcoord: 53100 }],
  ["datacoord", { metrics: 9091, datacoord: 13333 }],
  ["querycoord", { metrics: 9091, querycoord: 19531 }],
  ["mixcoord", { metrics: 9091, rootcoord: 53100, datacoord: 13333, querycoord: 19531 }],
  ["querynode", { metrics: 9091, querynode: 21123 }],
  ["datanode", { metrics: 9091, datanode: 21124 }],
  ["indexnode", { metrics: 9091, indexnode: 21121 }],
] as const)("%s of 2.5 has the expected port", (role, wanted) => {
  const found = endpointsOf(role, "2.5.27", false);
  expect(Object.fromEntries(found.map(({ name, port }) => [name, port]))).toEqual(wanted);
  expect(found[0]?.name).toBe("client" in wanted ? "client" : "metrics");
});

it("2.6 has one coordinator, and streaming nodes that contain a query node", () => {
  expect(commandOf("mixcoord", lineOf("2.6.27"))).toEqual(["milvus", "run", "mixcoord"]);
  const ports = endpointsOf("streamingnode", "2.6.27", false).map(({ port }) => port);
  expect(ports).toEqual([9091, 22222, 21123]);
});

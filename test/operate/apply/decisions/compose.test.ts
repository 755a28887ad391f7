/** What `apply` decides on Docker and Podman, and above all what it may remove. */

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { renderNotice } from "../../../../src/base/diagnostics/notice.ts";
import { warnOfIncludedPaths } from "../../../../src/operate/apply/compose/checks.ts";
import { findDependents, parseDryRun } from "../../../../src/operate/apply/compose/dry-run.ts";
import {
  findHalfMade,
  findServicesWithoutDisk,
  sortLeftovers,
} from "../../../../src/operate/apply/compose/leftovers.ts";
import { sortLeftoverNetworks } from "../../../../src/operate/apply/compose/networks.ts";
import { Watch } from "../../../../src/operate/apply/compose/progress.ts";
import { addDependents, removeContainers } from "../../../../src/operate/apply/compose/steps.ts";
import { printStep } from "../../../../src/operate/apply/steps/print.ts";
import { pickCrashLines } from "../../../../src/operate/cluster/crash-log.ts";
import { containerOf } from "../../../../src/operate/cluster/docker/containers.ts";
import { chooseEngine, Engine } from "../../../../src/operate/cluster/docker/engine.ts";
import { isProvablyOurs } from "../../../../src/operate/cluster/docker/ownership.ts";
import { known } from "../../../../src/view/value.ts";
import { variable } from "../../../review/import/files.ts";

const hosts = "localhost,etcd,10.0.0.0/8,172.16.0.0/12,192.168.0.0/16,";

/** A container of the project `shop`, from the fields of its service. */
function create(service, fields = {}, state = {}) {
  const { image = service, entrypoint, command, security_opt, logging, networks = [] } = fields;
  const { environment = { NO_PROXY: hosts, no_proxy: hosts } } = fields;
  const raw = {
    Id: service,
    Name: `/shop-${service}-1`,
    State: { Status: "running" },
    Config: {
      Image: image,
      Entrypoint: entrypoint,
      Cmd: command,
      Env: Object.entries(environment).map((pair) => pair.join("=")),
      Labels: {
        ...fields.labels,
        "com.docker.compose.project": "shop",
        "com.docker.compose.service": service,
      },
    },
    HostConfig: {
      SecurityOpt: security_opt,
      LogConfig: { Type: "json-file", Config: logging?.options },
    },
    NetworkSettings: {
      Networks: Array.isArray(networks)
        ? Object.fromEntries(networks.map((name) => [name, {}]))
        : {},
    },
  };
  return { ...containerOf(raw), raw, ...state };
}

const role = (name) =>
  create(name, { image: "milvusdb/milvus", command: ["milvus", "run", name.split("-")[0]] });

function sort(orphans, circumstances = {}) {
  const withoutDisk = findServicesWithoutDisk(undefined, orphans);
  const sorted = sortLeftovers(orphans, {
    prunes: true,
    mode: "distributed",
    withoutDisk,
    ...circumstances,
  });
  const lists = Object.entries(sorted).filter(([, items]) => items.length > 0);
  return Object.fromEntries(
    lists.map(([key, items]) => [key, items.map((item) => item.service ?? item)]),
  );
}

describe("leftovers", () => {
  test("each service that a golden starts is recognized as ours", () => {
    const root = join(import.meta.dirname, "../../../../fixtures/valid");
    const services = readdirSync(root, { recursive: true })
      .filter((path) => /expected.*compose.*\.yaml$/.test(path))
      .flatMap((path) =>
        Object.entries(
          parse(readFileSync(join(root, path), "utf8").split("\n---")[0], {
            merge: true,
            maxAliasCount: -1,
          }).services,
        ),
      )
      .filter(([, { profiles }]) => profiles === undefined);

    const missed = services.filter(
      ([name, fields]) => !isProvablyOurs(create(name, { environment: {}, ...fields })),
    );
    expect(services.length).toBeGreaterThan(50);
    expect(missed.map(([name]) => name)).toEqual([]);
  });

  test.each([
    ["an application's own Attu", create("attu", { environment: {} })],
    [
      "a hardened Grafana",
      create("grafana", {
        environment: {},
        security_opt: ["no-new-privileges"],
        logging: { options: { "max-size": "1m" } },
      }),
    ],
    ["a copy of our labels", create("attu", {}, { name: "copy" })],
    ["a copy of our service", create("my-ui", { image: "zilliz/attu" })],
  ])("%s is named, and stays", (_, container) => {
    const sorted = sort([container]);
    expect(sorted).toEqual({ kept: [expect.any(String)] });
    expect(sorted.kept[0]).toMatchSnapshot();
  });

  test("labels prove own names, and a predecessor goes despite --no-prune", () => {
    const named = { ...role("querynode"), service: "search", name: "mine" };
    Object.assign(named.raw.Config.Labels, {
      "milvusc.service": "search",
      "milvusc.container": "mine",
    });
    const copies = [
      { ...named, name: "copy" },
      { ...named, service: "copy" },
    ];

    expect(sort([named], { prunes: false, predecessors: [named] })).toEqual({
      removedFirst: ["search"],
    });
    expect(copies.filter(isProvablyOurs)).toEqual([]);
  });

  test("an application's service is none of our business", () => {
    expect(sort([create("web")])).toEqual({});
  });

  test("a store goes only if its data is outside the container", () => {
    const mounts = [{ kind: "volume", source: "shop_etcd", path: "/etcd" }];
    expect(sort([create("etcd", {}, { mounts }), create("minio")])).toEqual({
      removedFirst: ["etcd"],
      kept: ['Container shop-minio-1 (service "minio"): contains data that isn\'t on a volume'],
    });
  });

  test("ways in and superseded roles go first, and workers last", () => {
    const orphans = [create("attu"), ...["standalone", "rootcoord", "querynode-hot"].map(role)];
    expect(sort(orphans)).toEqual({
      removedFirst: ["attu", "standalone", "rootcoord"],
      removedLast: ["querynode-hot"],
    });
    expect(sort([role("querynode")], { mode: "standalone" })).toEqual({
      removedFirst: ["querynode"],
    });
  });

  test("--no-prune removes nothing, but stops a standalone for its successors", () => {
    expect(sort([create("attu"), role("standalone")], { prunes: false })).toEqual({
      stopped: ["standalone"],
      kept: [
        'Container shop-attu-1 (service "attu"): you passed --no-prune',
        'Container shop-standalone-1 (service "standalone"): you passed --no-prune',
      ],
    });
  });

  test("a successor is half-made only if it never started, and its predecessor is still there", () => {
    const old = create("etcd", {}, { raw: { Id: "0123456789abcdef" }, startedAt: 1 });
    const successor = create("etcd", {}, { name: "0123456789ab_shop-etcd-1" });
    expect(findHalfMade([old, successor])).toEqual([successor]);
    expect(findHalfMade([successor])).toEqual([]);
    expect(findHalfMade([old, { ...successor, startedAt: 2 }])).toEqual([]);
  });

  test("containers go by ID, Milvus before its stores, and on Podman each before what it requires", () => {
    const [etcd, proxy] = [create("etcd"), role("proxy")];
    proxy.raw.Dependencies = ["etcd"];
    const going = addDependents([etcd], [proxy, create("minio")]);
    const steps = removeContainers({ engine: new Engine("podman", {}) }, going);
    expect(printStep(steps[0])).toBe("podman stop shop-proxy-1");
    expect(steps.map(({ command, ids }) => [...command, ...ids].join(" "))).toEqual([
      "podman stop proxy",
      "podman stop etcd",
      "podman rm proxy",
      "podman rm etcd",
    ]);
  });

  test("a network goes only if it is the project's, was ours, and nothing else needs it", () => {
    const network = (name, project = "shop") => ({
      name,
      labels: { "com.docker.compose.project": project },
    });
    const networks = [
      ...["old", "shared", "needed", "unused", "shop_frontend"].map((name) => network(name)),
      network("joined", "other"),
    ];
    const ours = [create("attu", { networks: ["old", "shared", "needed", "joined"] })];
    const inventory = {
      containers: ours,
      outsiders: [create("web", { networks: ["shared"] })],
      networks,
    };
    const remaining = [{ networks: [{ name: known("needed") }] }];

    const { removed, kept } = sortLeftoverNetworks("shop", inventory, ours, remaining, true);
    expect([removed.map(({ name }) => name), kept]).toEqual([
      ["old", "shop_frontend"],
      [expect.stringMatching(/^Network shared: .*shop-web-1/)],
    ]);
    expect(sortLeftoverNetworks("shop", inventory, ours, remaining, false).removed).toEqual([]);
  });
});

describe.each([
  ["5.5", (object, action) => ` ${object} ${action} \n`],
  ["2.26", (object, action) => ` DRY-RUN MODE -  ${object}  ${action}\n`],
])("the dry run of Compose %s", (_, event) => {
  const containers = [create("etcd"), role("proxy")];
  const read = (etcd, proxy, more = "") =>
    parseDryRun(
      event("Container shop-etcd-1", etcd) + event("Container shop-proxy-1", proxy) + more,
      containers,
    );

  test("is idle only if each running container is confirmed, and nothing else happens", () => {
    expect(read("Running", "Running").isIdle).toBe(true);
    expect(read("Running", "Mending").isIdle).toBe(false);
    expect(read("Running", "Running", event('Volume "shop_etcd"', "Creating")).isIdle).toBe(false);
    expect(parseDryRun(event("Container shop-etcd-1", "Running"), containers)).toBeUndefined();
  });

  test("names what is replaced and restarted", () => {
    expect(read("Recreate", "Stopping", event("Network shop_backend", "Removing"))).toMatchObject({
      replaced: ["etcd"],
      restarted: ["proxy"],
      removedNetworks: ["shop_backend"],
    });
  });
});

test("without a dry run, all that depends on a replaced service may restart", () => {
  const services = Object.entries({ balancer: "proxy", proxy: "minio", grafana: "prometheus" }).map(
    ([name, workload]) => ({ name, waitsFor: [{ workload }] }),
  );
  expect(findDependents(services, ["minio"])).toEqual(["proxy", "balancer"]);
});

describe("a crash", () => {
  const services = [
    { name: "etcd", count: 1 },
    { name: "proxy", count: 1, waitsFor: [{ workload: "etcd" }] },
  ];
  const crashing = (restarts) => ({ ...role("proxy"), state: "restarting", exitCode: 2, restarts });
  const follow = (etcd, earlier = []) => {
    const watch = new Watch(services, earlier, async () => []);
    return [1, 20].map((restarts) =>
      watch
        .assess([etcd, crashing(restarts)], restarts * 10)
        .causes.find(({ component }) => component === "proxy"),
    );
  };

  test("is shown at once, and counted for its container", () => {
    expect(follow(create("etcd"))).toMatchObject([
      { reason: "exited with code 2", fault: { exits: 1 }, replica: expect.any(String) },
      { fault: { exits: 20 } },
    ]);
  });

  test("has no excuse although each `up` repeats a task that the service waits for", () => {
    const withTask = [
      { name: "owner", count: 1, isTask: true },
      { name: "proxy", count: 1, waitsFor: [{ workload: "owner" }] },
    ];
    const watch = new Watch(withTask, [], async () => []);
    const rounds = ["running", "exited", "running", "exited", "running"].map((state, round) =>
      watch.assess([create("owner", {}, { state, exitCode: 0 }), crashing(round + 1)], round * 30),
    );

    expect(rounds.map(({ ready }) => ready.length)).toEqual([0, 1, 1, 1, 1]);
    expect(rounds.at(-1).unready).toMatchObject([{ name: "proxy", role: "milvus", isDown: true }]);
  });

  test("of the container that an undo replaces does not count", () => {
    expect(follow(create("etcd"), [crashing(1)])).toEqual([undefined, undefined]);
  });

  test("is explained by its panic, and not by the stacks after it", () => {
    expect(
      pickCrashLines(["\tmain.go:1", "start", "panic: no etcd", ...Array(50).fill("main.go:1")]),
    ).toEqual(["start", "panic: no etcd"]);
  });
});

describe("the engine", () => {
  const answering = (answer) => ({
    machine: {
      run: async (program, words) => ({
        status: 0,
        output: "",
        errors: "",
        ...answer(program, words),
      }),
    },
  });

  test("is the one with the project's volumes, after `down`", async () => {
    const environment = answering((program, [kind]) =>
      program === "podman" && kind === "volume" ? { output: "shop_etcd\n" } : {},
    );
    expect((await chooseEngine(undefined, "shop", environment)).program).toBe("podman");
  });

  test("may lack an image, but a failed request is no empty answer", async () => {
    const output = '[{"Id": "1", "RepoTags": ["docker.io/library/haproxy:3"]}]';
    const ask = (errors) =>
      new Engine(
        "docker",
        answering(() => ({ status: 1, output, errors })),
      ).findMissingImages(["haproxy:3", "app:1"]);
    expect(await ask("Error response from daemon: No such image: app:1\n")).toEqual(["app:1"]);
    await expect(ask("Cannot connect to the Docker daemon\n")).rejects.toThrow("failed");
  });
});

test("relative folders of an included file get a warning only under podman-compose", () => {
  const below = `${variable("DATA:-..")}/minio`;
  const volumes = ["../etcd:/etcd", `${below}:/data`, "/srv/milvus:/milvus", "logs:/logs"];
  const files = [{ documents: [{ value: { services: { store: { volumes } } } }] }];
  const warn = (hasDockerCompose, includer) =>
    warnOfIncludedPaths({ hasDockerCompose, built: { view: { files, includer } } }).map(
      renderNotice,
    );

  expect(warn(false, "compose.yaml")[0]).toContain(` ../etcd and ${below} `);
  expect([...warn(true, "compose.yaml"), ...warn(false, undefined)]).toEqual([]);
});

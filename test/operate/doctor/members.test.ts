/** A member of a store is named before its effects on Milvus. */
import { expect, test } from "vitest";
import { analyse } from "../../../src/operate/doctor/analyse.ts";
import { examine, metrics } from "./cluster.ts";
import { inspected } from "./support.ts";

const pending = { state: "created", answer: undefined, startedAt: undefined };
const starting = { health: "starting", answer: { isGood: false, text: "HTTP status 503" } };

/** Returns the findings on Kubernetes. `members` are the changes to MinIO's pods, and `null` is a missing one. */
async function findings(members, { lag = 60, milvus = {} } = {}) {
  const { seen } = await examine({ answers: { "9091/metrics": metrics("ASSIGNED", 0, lag) } });
  const pod = (service, index, change) => ({
    ...seen.containers.find((container) => container.service === service),
    name: `${service}-${index}`,
    pod: { container: service, owner: "StatefulSet" },
    createdAt: seen.at - 100,
    ...change,
  });
  const minio = members.flatMap((change, index) => (change ? pod("minio", index, change) : []));
  const workloads = [{ kind: "StatefulSet", name: "minio", wanted: members.length }];

  const { diagnostics } = await analyse({
    ...seen,
    platform: { tool: "kubectl" },
    containers: [pod("etcd", 0), pod("standalone", 0, milvus), ...minio],
    objects: { workloads, claims: [], events: [] },
  });
  return diagnostics
    .filter(({ code }) => code !== "unsafe-woodpecker-store")
    .map(({ severity, code, message }) => `${severity} ${code} ${message}`);
}

test.each([pending, starting, null])(
  "the member comes in place of hanging writes: %j",
  async (member) => {
    expect(await findings([member, {}, {}, {}])).toMatchSnapshot();
  },
);

test("members that only lack their quorum are not named", async () => {
  expect(await findings([null, pending, starting, starting])).toMatchInlineSnapshot(`
    [
      "error unready-member minio-0 and minio-1 are not ready, and the data store has too few replicas left to work",
    ]
  `);
});

test("while Milvus works, it is a warning", async () => {
  expect(await findings([{}, pending, {}, {}, {}, {}], { lag: 0 })).toMatchInlineSnapshot(`
    [
      "warning unready-member minio-1 is not ready, and the data store can tolerate losing 1 more",
    ]
  `);
});

test("a whole store and a first start are not reported", async () => {
  expect(await findings([{}, {}, {}, {}])).toEqual([expect.stringContaining("unwritable-log")]);
  expect(await findings([pending, {}, {}, {}], { milvus: pending })).toEqual([]);
});

test.each([
  ["minio/minio", "minio", true],
  ["pgsty/silo", "minio", true],
  ["minio/minio", "local", false],
])(
  "on Docker, four members of %s with Woodpecker's storage %s are a risk: %s",
  async (image, type, isRisk) => {
    const command = ["server", "http://minio-{0...3}:9000/data"];
    const members = [0, 1, 2, 3].map((index) => inspected(`minio-${index}`, image, { command }));
    for (const member of members)
      member.NetworkSettings.Networks.work_default.Aliases.push("minio");

    const change = (containers) => {
      const indexOf = (service) => containers.findIndex(({ Name }) => Name.includes(service));
      containers[indexOf("standalone")].Config.Env.push(
        "MQ_TYPE=woodpecker",
        `WOODPECKER_STORAGE_TYPE=${type}`,
      );
      containers.splice(indexOf("minio"), 1, ...members);
    };
    const { diagnostics } = await examine({ change });
    expect(diagnostics.some(({ code }) => code === "unsafe-woodpecker-store")).toBe(isRisk);
  },
);

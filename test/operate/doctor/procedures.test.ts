/** The doctor during a move, an upgrade or a restore. */
import { describe, expect, test } from "vitest";
import { analyse } from "../../../src/operate/doctor/analyse.ts";
import { withProcedureFirst } from "../../../src/operate/doctor/rules/state/unfinished-procedure.ts";
import { examine } from "./cluster.ts";
import { inspected, observeWith, savedNames, savedText } from "./support.ts";

const code = "unfinished-procedure";

describe("on Docker", () => {
  function marker(name, labels) {
    const container = inspected(name, "milvusdb/milvus:v2.6.27", { command: ["marker"] });
    const all = {
      job: "move",
      finish: "sh /srv/move.sh",
      holder: "ann@vm",
      since: "noon",
      ...labels,
    };
    container.Config.Labels = Object.fromEntries(
      Object.entries(all).map(([key, value]) => [`milvusc.${key}`, value]),
    );
    return container;
  }
  const job = (number, more) =>
    marker(`job${number}`, {
      unfinished: "work",
      number: `${number}`,
      step: `${number} of 12`,
      ...more,
    });
  const State = { Status: "exited", ExitCode: 143, StartedAt: "2026-03-01T11:00:00Z" };
  const withMarkers = (markers, more) =>
    examine({ change: (all) => all.push(...markers), ...more });

  test("names the newest step and the command, in place of the advice to start", async () => {
    const { diagnostics } = await withMarkers([job(9), job(10)], { State });
    expect(diagnostics).toMatchObject([
      {
        code,
        severity: "error",
        seen: [expect.stringContaining("10 of 12"), expect.stringMatching(/ann@vm.*noon/)],
        commands: ["sh /srv/move.sh"],
      },
    ]);
  });

  test("names the `apply` that finishes it, and keeps the help for a file that blocks it", async () => {
    const finish = "milvusc apply --upgrade copy";
    const { diagnostics } = await withMarkers([job(1, { job: "upgrade", finish })], { State });
    const closedKey = { code: "unreadable-file", help: "Run chgrp." };

    expect(withProcedureFirst([closedKey, ...diagnostics])).toMatchObject([
      { help: expect.stringContaining(`\`${finish}\``) },
      closedKey,
    ]);
  });

  test("only warns while Milvus works, and writes nothing", async () => {
    const { diagnostics, seen } = await withMarkers([marker("lock", { lock: "work" })], {
      words: ["--write"],
    });
    expect(diagnostics).toMatchObject([{ code, severity: "warning" }]);
    expect(seen.write.steps).toEqual([]);
  });

  test("ignores the job of another project", async () => {
    expect((await withMarkers([job(1, { unfinished: "wiki" })])).diagnostics).toEqual([]);
  });

  test.each(["sh a; echo b", "sh -c 'echo b'"])(
    "does not offer %s as a command",
    async (finish) => {
      const { diagnostics } = await withMarkers([job(1, { finish })], { State });
      expect(diagnostics).toMatchObject([{ code, commands: [] }]);
    },
  );
});

describe("on Kubernetes", () => {
  const milvus = (annotations) => ({
    kind: "StatefulSet",
    metadata: { name: "standalone", creationTimestamp: "2026-01-01T00:00:00Z", annotations },
    spec: {
      replicas: 0,
      template: {
        spec: {
          containers: [
            {
              name: "milvus",
              image: "milvusdb/milvus:v2.6.27",
              args: ["milvus", "run", "standalone"],
            },
          ],
        },
      },
    },
  });
  const stopped = [milvus({ "milvusc/stopped-for": "shop" })];
  const spare = (suffix, state) => [
    {
      metadata: {
        name: `data-etcd-0-${suffix}`,
        labels: { "milvusc/spare": suffix, "milvusc/instance": "shop" },
        annotations: { "milvusc/state": state },
      },
    },
  ];
  const lock = {
    metadata: { name: "milvusc-lock-shop", labels: { "milvusc/lock": "shop" } },
    data: { job: "move", unfinished: "yes", finish: "sh disks.sh" },
  };
  const move = { code, commands: [], help: expect.stringContaining("milvusc 0.18") };

  test.each([
    ["a lock", { configmaps: [lock] }, { code, commands: ["sh disks.sh"] }],
    ["a lock without workloads", { configmaps: [lock], statefulsets: [] }, { code }],
    ["a move of 0.7", { statefulsets: stopped, persistentvolumeclaims: spare("spare") }, move],
    ["the only copy in a spare", { persistentvolumeclaims: spare("spare", "verified") }, move],
    [
      "an upgrade of 0.7",
      { statefulsets: stopped, persistentvolumeclaims: spare("2-6-22") },
      { variant: "unfinished", params: { job: "upgrade" } },
    ],
    ["a stop by 0.7 without a spare", { statefulsets: stopped }, { code, commands: [] }],
    [
      "a stop by hand after a move",
      { persistentvolumeclaims: spare("spare", "kept") },
      { code: "stopped-container" },
    ],
  ])("%s", async (_, objects, expected) => {
    const all = { statefulsets: [milvus()], ...objects };
    const answer = (words) => ({ items: all[words[words.indexOf("get") + 1]] ?? [] });
    const { seen } = await observeWith(answer, ["--namespace", "shop"]);
    expect((await analyse(seen)).diagnostics).toMatchObject([expected]);
  });
});

test.each(
  savedNames.filter((name) =>
    /stopped(?!-bookie)|refused-start|pending-claim|damaged|data\.(?:down|halted)/.test(name),
  ),
)("%s: during a move, the script is the only remedy", async (name) => {
  const procedure = { job: "move", finish: "sh move.sh", isUnfinished: true };
  const { diagnostics } = await analyse({ ...JSON.parse(savedText(name)), procedure });
  expect(diagnostics.flatMap(({ commands }) => commands)).toEqual(["sh move.sh"]);
  const texts = diagnostics.slice(1).flatMap(({ help, seen, why }) => [help, why, ...seen]);
  expect(texts.join()).not.toMatch(/start (?:empty|over)|ACCEPT|rm -|--replicas/i);
});

/** No remedy loses data: each is tried against a store without a volume, and against a missing folder of etcd. */
import { describe, expect, test } from "vitest";
import { runningView } from "../../../src/operate/cluster/docker/running-view.ts";
import { givenOf, readFileView } from "../../../src/operate/cluster/files.ts";
import { systemOf } from "../../../src/operate/cluster/system.ts";
import { analyse } from "../../../src/operate/doctor/analyse.ts";
import { systemRules } from "../../../src/operate/doctor/rules/index.ts";
import { safeguarded } from "../../../src/operate/doctor/safeguard.ts";
import { savedNames, savedText } from "./support.ts";

const etcdOf = (seen) => seen.containers?.find(({ service }) => service === "etcd");

const hazards = {
  "a store without a volume": {
    cause(seen) {
      etcdOf(seen).mounts = [];
      for (const file of seen.files.main)
        file.text = file.text.replace("    volumes:\n      - ./volumes/etcd:/etcd\n", "");
    },
    loses: / (?:up|down|rm) /,
    effects: ["replaces"],
    first: /^First, (?:save Milvus's data|export your collections)/,
  },
  "a missing folder of etcd": {
    cause(seen) {
      seen.machine.folders.find(({ path }) => path.endsWith("/etcd")).owner = undefined;
    },
    loses: / (?:up|start|restart|unpause) /,
    effects: ["starts", "replaces"],
    first: /^Don't start anything yet/,
  },
};

const faults = savedNames.filter((name) => {
  const seen = JSON.parse(savedText(name));
  const hasFolder = etcdOf(seen)?.mounts.some(({ source }) => source.endsWith("/volumes/etcd"));
  return hasFolder && etcdOf(seen).startedAt && !/ready|drifted|missing-data/.test(name);
});

describe.each(Object.entries(hazards))("%s", (_, { cause, loses, effects, first }) => {
  test("the help of each rule that could lose it starts with the safe step", async () => {
    const seen = JSON.parse(savedText("0.4/ready.hand-written"));
    cause(seen);
    const given = givenOf(seen.files, undefined);
    const file = (await readFileView(seen.files, given)).value;
    const system = systemOf(seen, file, runningView(seen, file, given));
    for (const { code, help, effect } of systemRules) {
      const safe = safeguarded({ help }, { effect, steps: [] }, system).help;
      expect(first.test(safe), code).toBe(effects.includes(effect));
    }
  });

  test("no recorded fault prints a command that loses it", async () => {
    expect(faults.length).toBeGreaterThan(20);
    for (const name of faults) {
      const seen = JSON.parse(savedText(name));
      cause(seen);
      const { diagnostics } = await analyse(seen);
      expect(diagnostics.flatMap(({ commands = [] }) => commands).join("\n"), name).not.toMatch(
        loses,
      );
    }
  });
});

test("a stopped cluster without the data check starts its stores first, because etcd may have started empty", async () => {
  const [{ commands }] = (await analyse(JSON.parse(savedText("stopped")))).diagnostics;
  expect(commands).toEqual([expect.stringMatching(/^docker start \S+-etcd-1 \S+-minio-1$/)]);
});

test("a paused container is unpaused, and its advice says so", async () => {
  const seen = JSON.parse(savedText("0.4/stopped-container.paused"));
  const [{ help, commands }] = (await analyse(seen)).diagnostics;
  expect(commands).toEqual([expect.stringMatching(/^docker unpause /)]);
  expect(help).toMatch(/unpause/i);
});

test("a rule whose help starts or changes a container declares that", () => {
  const words =
    /(?<!not |the )\b(?:start|restart|recreate|apply|raise|set|add|upgrade|correct|fix(?! the problem| its))\b/i;
  const harmless = systemRules.filter(({ effect, help }) => effect === "none" && words.test(help));
  expect(harmless.map(({ code }) => code).sort()).toEqual(
    [
      // These say how to bring data back or keep it. A safe step in front of that would hide the urgent one.
      ...["refused-start", "missing-data", "disagreeing-stores", "deleted-namespace"],
      // This one stops a second instance, which must not wait for anything else.
      "shared-metadata",
      // These change a client, the shell or the host. A step that replaces a container declares that itself.
      ...["misdirected-client", "rejected-login", "missing-linger"],
    ].sort(),
  );
});

describe("one container without a volume runs out of memory", () => {
  const remedy = async (more) => {
    const seen = JSON.parse(savedText("0.4/ready.embedded"));
    const crash = {
      state: "restarting",
      wasOutOfMemory: true,
      memoryLimit: 2 ** 28,
      answer: undefined,
    };
    Object.assign(seen.containers[0], { mounts: [], ...crash, ...more });
    return (await analyse(seen)).diagnostics[0];
  };

  test("the commands copy the data out", async () => {
    const { code, help, commands } = await remedy({});
    expect(code).toBe("out-of-memory");
    expect(help).toMatch(/^First, save.* 4G\b/);
    expect(commands).toEqual([
      "docker stop doctor-embedded",
      "mkdir ./saved-doctor-embedded-milvus && " +
        "docker cp doctor-embedded:/var/lib/milvus/. ./saved-doctor-embedded-milvus",
    ]);
  });

  test("they do not stop a container that a stop would remove or empty", async () => {
    expect((await remedy({ isRemovedAtStop: true })).commands[0]).toBe(
      "docker pause doctor-embedded",
    );
    const mounts = [{ path: "/var/lib/milvus", kind: "none", source: "", isInMemory: true }];
    expect(await remedy({ mounts })).toMatchObject({
      help: expect.stringMatching(/^First, export/),
      commands: [],
    });
  });
});

test("a stopped container is not started while the folder of its embedded etcd is gone", async () => {
  const seen = JSON.parse(savedText("0.4/ready.embedded"));
  Object.assign(seen.containers[0], {
    state: "exited",
    exitCode: 143,
    answer: undefined,
    etcd: undefined,
  });
  const owner = { user: 0, group: 0, mode: 0o755 };
  seen.machine.folders = [
    { path: "/srv/shop/volumes", owner, hasFiles: true },
    { path: "/srv/shop/volumes/data", owner, hasFiles: true },
    { path: "/srv/shop/volumes/etcd" },
  ];
  expect((await analyse(seen)).diagnostics).toMatchObject([{ code: "missing-data", commands: [] }]);
});

test("no pod without a claim is deleted", async () => {
  const seen = JSON.parse(savedText("0.4/ready.kubernetes"));
  const minio = seen.containers.find(({ service }) => service === "minio");
  Object.assign(minio, {
    startedAt: seen.at - 600,
    answer: { isGood: false, isSilent: true, text: "" },
  });
  expect((await analyse(seen)).diagnostics[0].commands.join()).toContain("delete pod minio-0");
  minio.mounts = [];
  expect((await analyse(seen)).diagnostics[0].commands).toEqual([]);
});

test("a pod without the data check is not restarted before data without a claim is exported", async () => {
  const seen = JSON.parse(savedText("0.4/ready.kubernetes"));
  const milvus = seen.containers.find(({ service }) => service === "standalone");
  const readHelp = async () =>
    (await analyse(seen)).diagnostics.find(({ code }) => code === "unchecked-data").help;

  milvus.lacksDataCheck = true;
  expect(await readHelp()).toMatch(/^Run /);
  milvus.mounts = [];
  expect(await readHelp()).toMatch(/^First, export/);
});

/**
 * A kill, another fault or a second run at each call that changes something. No start may lack a row, and the same
 * command must then end with a running Milvus. An ordinary run tries one call per test, and `RUNS=1` tries all.
 */
import { afterAll, describe, expect, test } from "vitest";
import { drawFrom, isSample } from "../../../generator/runs.ts";
import {
  beforeMove,
  beforeUpgrade,
  changingCall,
  newer,
  plain,
  prepareStep,
  program,
  removeServers,
  runSteps,
  type Server,
  whileCopying,
} from "./server.ts";

afterAll(removeServers);

/** A migration has about 90 such calls, and each attempt takes seconds. */
const patience = { timeout: 3_600_000 };

const fresh = await beforeUpgrade();
const members = await beforeMove(
  plain,
  program("storage etcd(3), minio(4)", 'data standalone "/new"'),
);

async function after(start, prepare) {
  const server = start.copy();
  await prepare(server);
  return server;
}
const atStep = (step, ...earlier) =>
  after(fresh, async (server) => {
    await runSteps(server, ...earlier);
    prepareStep(server, step);
  });

/** The server before the procedure, its command, the rows that the last start must find, and a colleague's command. */
const procedures = {
  "an upgrade": [
    () => after(fresh, (server) => server.edit(newer)),
    "milvusc apply --upgrade copy",
    /^5+6+$/,
  ],
  "a script's upgrade": [
    () => atStep("upgrade", "copy"),
    "sh upgrade.sh upgrade",
    /^56+$/,
    "sh upgrade.sh delete-copy",
  ],
  "a cancellation": [() => atStep("cancel", "copy"), "sh upgrade.sh cancel", /^55+$/],
  "a rollback": [() => atStep("rollback", "copy", "upgrade"), "milvusc apply --rollback", /^55+$/],
  "a script's rollback": [
    () => atStep("rollback", "copy", "upgrade"),
    "sh upgrade.sh rollback",
    /^55+$/,
  ],
  "the deletion of a copy": [
    () => atStep("delete-copy", "copy", "upgrade"),
    "milvusc apply --delete-copy",
    /^56$/,
  ],
  "a migration": [() => members, "sh move.sh", /^55+$/, "sh move.sh back"],
  "a rename": [
    () => beforeMove(plain, program("", "", { name: "b" })),
    "milvusc apply --move",
    /^55+$/,
  ],
  "the way back": [
    () => after(members, (server) => server.runWith("sh move.sh", whileCopying, "killed")),
    "sh move.sh back",
    /^55+$/,
  ],
};

test("a rename that has lost its lock doesn't take the new project down", patience, async () => {
  const [prepare, command] = procedures["a rename"];
  const server = await prepare();
  await server.runWith(command, /^docker compose .*down$/, () => server.succeed(command));
  expect(server.docker.named("b-standalone-1")?.State.Status, server.log).toBe("running");
});

test("an upgrade that has lost its lock doesn't stop the new data stores", patience, async () => {
  const [prepare, command] = procedures["an upgrade"];
  const server = await prepare();
  await server.runWith(command, /^docker stop -t/, () => server.succeed(command));
  expect(server.docker.named("a-etcd-1")?.State.Status, server.log).toBe("running");
});

test(
  "Ctrl-C during the copy releases the lock, and says that Milvus is down",
  patience,
  async () => {
    const [prepare, command] = procedures["an upgrade"];
    const server = await prepare();
    const { said } = await server.runWith(command, whileCopying, "ctrl-c");
    expect(said).toContain("Milvus is down.");
    expect(server.markers.filter((name) => name.endsWith("-lock"))).toEqual([]);
  },
);

describe.each(Object.entries(procedures))("%s", (name, [prepare, command, rows, rival]) => {
  const testMore = test.skipIf(
    isSample && !["an upgrade", "a rollback", "a migration"].includes(name),
  );
  let start: Server | undefined;
  let count = 0;

  async function atEachCall(interrupt) {
    if (start === undefined) {
      start = await prepare();
      const server = start.copy();
      await server.succeed(command);
      count = server.calls.filter((call) => changingCall.test(call)).length;
    }
    const numbers = Array.from({ length: count }, (_, index) => index);
    for (const number of await drawFrom(numbers, process.env.RUNS ? 1 : 0.5 / count)) {
      const server = start.copy();
      let seen = 0;
      await interrupt(
        server,
        { test: (call) => changingCall.test(call) && seen++ === number },
        number,
      );

      await server.succeed(command);
      expect(
        [server.isRunning, server.markers.filter((name) => !name.endsWith("-lock"))],
        server.log,
      ).toEqual([true, []]);
      expect(server.docker.rows, server.log).toMatch(rows);
      server.compose("stop");
      server.up();
    }
  }

  test("is killed", patience, () =>
    atEachCall(async (server, pattern, number) => {
      await server.runWith(command, pattern, "killed");
      // Somebody starts the old containers, unless the data is half restored.
      if (number % 2 === 1 && /move|--upgrade/.test(command) && !command.endsWith("back"))
        server.up();
    }),
  );

  testMore("loses its lock to a second run", patience, () =>
    atEachCall((server, pattern) => server.runWith(command, pattern, () => server.run(command))),
  );

  test.runIf(rival)("loses its lock to another command", patience, () =>
    atEachCall((server, pattern) => server.runWith(command, pattern, () => server.run(rival))),
  );

  testMore("loses its lock to a second run that is killed", patience, () =>
    atEachCall((server, pattern, number) =>
      server.runWith(command, pattern, async () => {
        let left = count - number;
        server.fault = (call) => (changingCall.test(call) && --left === 0 ? "killed" : undefined);
        await server.run(command);
        server.fault = () => undefined;
      }),
    ),
  );

  testMore("fails, and says whether Milvus runs", patience, () =>
    atEachCall(async (server, pattern, number) => {
      const { exit, said } = await server.runWith(
        command,
        pattern,
        ["refused", "lost", "ctrl-c"][number % 3],
      );
      if (exit !== 0) expect(said).toContain(`Milvus is ${server.isRunning ? "running" : "down"}.`);
    }),
  );
});

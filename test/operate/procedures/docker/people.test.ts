/**
 * A job is killed, and people then do what people do. From every such state, the advice that milvusc prints must lead to
 * a running Milvus. The engine fails the test if a start lacks a row.
 */
import * as fc from "fast-check";
import { afterAll, expect, test } from "vitest";
import { runs } from "../../../generator/runs.ts";
import { changingCall, inFolder, newer, plain, removeServers, Server } from "./server.ts";

afterAll(removeServers);

const installed = new Server(plain);
await installed.succeed("milvusc apply");
const upgraded = installed.copy();
upgraded.edit(newer);
await upgraded.succeed("milvusc apply --upgrade copy");

const jobs = {
  upgrade: { start: installed, text: newer, command: "milvusc apply --upgrade copy" },
  rollback: { start: upgraded, text: plain, command: "milvusc apply --rollback" },
  migration: { start: installed, text: inFolder, command: "milvusc apply --move" },
};

const setVersion = (server, version) =>
  server.edit(server.file("cluster.mvs").replace(/milvus [\d.]+/, `milvus ${version}`));
const fullDisk = "cp() { echo No space left on device >&2; return 1; }";

const actions = {
  "revert the cluster file": (server, { start }) => server.edit(start.file("cluster.mvs")),
  "edit a setting": (server) =>
    server.edit(
      server.file("cluster.mvs").replace("rocksmq;", "rocksmq; config { log.level debug };"),
    ),
  "choose a later version": (server) => setVersion(server, "2.6.28"),
  // The data check refuses a start on missing data. This engine has none, so a copy of it decides.
  "start by hand": (server) => {
    const start = ({ docker }) => docker.run(["compose", "up", "-d"], { cwd: "deploy" });
    const trial = server.copy();
    try {
      start(trial);
    } catch {
      return;
    }
    if (trial.docker.losses.length === 0) start(server);
  },
  "fill the disk": ({ docker }) => Object.assign(docker, { inHelper: fullDisk }),
  "prune stopped containers": ({ docker }) => {
    docker.containers = docker.containers.filter(({ State }) => State.Status === "running");
  },
  "use another checkout": (server) =>
    server.checkOut({ "cluster.mvs": server.file("cluster.mvs") }),
};

/** Does what the last message says, and returns the command to run next. */
async function followAdvice(server, job, said, { last, goesBack }) {
  const message = said.slice(Math.max(0, said.search(/^(?:refused|error|milvusc):/m)));
  if (message.includes("No space left")) {
    server.docker.inHelper = ":";
    return last;
  }
  if (/lacks either the old compose.yaml|needs the compose.yaml/.test(message)) {
    server.checkOut({ ...job.start.host.files(), "cluster.mvs": job.text });
    return last;
  }

  if (message.includes("set the new location in the cluster file")) {
    server.edit(job.text);
    return "milvusc apply";
  }

  const lines = message
    .replace(/(?<=To finish it: )milvusc.*/, "`$&`")
    .split("\n")
    .filter((line) => /`milvusc apply|apply it|again|`milvus |Revert the change/.test(line));
  const line = (goesBack && lines.find((text) => /instead|abandon/.test(text))) || lines[0];
  expect(line, server.log).toBeDefined();

  const [, version] = /`milvus ([\d.]+)`/.exec(line) ?? [];
  if (/revert|was last applied/i.test(line)) server.edit(job.start.file("cluster.mvs"));
  if (version) setVersion(server, version);
  else if (/change the `milvus` line/i.test(line)) server.edit(newer);
  return (
    /`(milvusc apply[^`]*)`/.exec(line)?.[1] ??
    (/apply it|Revert the change/.test(line) ? "milvusc apply" : last)
  );
}

test.each(Object.entries(jobs))("a killed %s", { timeout: 3_600_000 }, async (_, job) => {
  const prepare = () => {
    const server = job.start.copy();
    server.edit(job.text);
    return server;
  };
  const whole = prepare();
  await whole.succeed(job.command);
  const count = whole.calls.filter((call) => changingCall.test(call)).length;

  const story = fc.record({
    killedAt: fc.noBias(fc.nat(count - 1)),
    done: fc.array(fc.constantFrom(...Object.keys(actions)), { minLength: 1, maxLength: 3 }),
    goesBack: fc.boolean(),
  });
  const property = fc.asyncProperty(story, async ({ killedAt, done, goesBack }) => {
    const server = prepare();
    let seen = 0;
    const pattern = { test: (call) => changingCall.test(call) && seen++ === killedAt };
    await server.runWith(job.command, pattern, "killed");
    for (const name of done) actions[name](server, job);

    let last = "milvusc apply";
    for (let tries = 0; ; tries += 1) {
      expect(tries, server.log).toBeLessThan(7);
      const { rows } = server.docker;
      const { exit, said } = await server.run(last);

      const [, from] = /from ([\d.]+) to \S+ with a rollback copy/.exec(said) ?? [];
      if (exit === 0 && from && /^ {2}stop Milvus, and copy its data/m.test(said))
        expect(server.docker.read(`a-${from}`, "complete/etcd/rows"), server.log).toBe(rows);
      if (exit === 0) break;
      last = await followAdvice(server, job, said, { last, goesBack });
    }
    const markers = server.markers.filter((name) => name.includes("-job-"));
    expect([server.isRunning, markers], server.log).toEqual([true, []]);
  });
  await fc.assert(property, { ...runs(40), endOnFailure: true });
});

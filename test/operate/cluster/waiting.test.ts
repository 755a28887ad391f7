/** Ctrl-C and the line about a slow tool, while a run only reads. */
import { afterEach, expect, test, vi } from "vitest";
import { createMachine } from "../../../src/base/host/machine.ts";
import { Interruption } from "../../../src/operate/cluster/tools.ts";
import { reportWaits, watchCalls } from "../../../src/operate/cluster/waiting.ts";
import { program, World } from "../apply/world.ts";

afterEach(() => vi.useRealTimers());

const limits = { seconds: 600, bytes: 1000 };

test("Ctrl-C ends a call even if the tool ignores the signal", async () => {
  const controller = new AbortController();
  const { machine } = watchCalls(createMachine(process.env.PATH), controller.signal, () => {});
  const onLine = () => controller.abort();

  const call = machine.run("sh", ["-c", "trap '' INT; echo started; exec sleep 600"], {
    ...limits,
    onLine,
  });
  await expect(call).rejects.toThrow(Interruption);
});

test("once changes have begun, a call runs after Ctrl-C, so that the lock is released", async () => {
  const controller = new AbortController();
  const calls = watchCalls({ run: async () => ({ status: 0 }) }, controller.signal, () => {});
  calls.beginChanges();
  controller.abort();

  expect(await calls.machine.run("docker", ["rm"], limits)).toEqual({ status: 0 });
});

test.each(["status", "logs", "stop", "apply"])(
  "`%s` starts no further tool after Ctrl-C",
  async (command) => {
    const world = new World(program("compose"));
    world.fault = () => "ctrl-c";

    expect((await world[command]()).exit).toBe(130);
    expect(world.calls).toHaveLength(1);
  },
);

test("a slow tool is named once, without its arguments", async () => {
  vi.useFakeTimers();
  const lines = [];
  const run = (_, words) => new Promise((resolve) => words.includes("quick") && resolve({}));
  const machine = reportWaits({ run }, (line) => lines.push(line));

  await machine.run("helm", ["quick"], limits);
  for (const name of ["pods", "secrets"])
    machine.run("kubectl", ["--context=prod", "--namespace", "shop", "get", name], limits);
  await vi.advanceTimersByTimeAsync(4000);
  expect(lines).toEqual([]);

  await vi.advanceTimersByTimeAsync(60_000);
  expect(lines).toEqual([expect.stringContaining("`kubectl get`")]);
});

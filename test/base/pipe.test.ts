/** The stream through which a migration sends files from one container to another. */
import { expect, test } from "vitest";
import { createMachine } from "../../src/base/host/machine.ts";

const shell = (script: string) => ["sh", "-c", script];
const sender = shell("exec head -c 41943040 /dev/urandom");
const counter = ["wc", "-c"];

async function pipe(from: string[], to: string[]) {
  const amounts: number[] = [];
  const machine = createMachine(String(process.env.PATH));
  const { signal } = new AbortController();
  const ends = await machine.pipe([from, to], signal, (count) => amounts.push(count));
  return { statuses: ends.map(({ status }) => status), output: ends[1]?.output, amounts };
}

test("every byte arrives, also if it isn't text", async () => {
  const { statuses, output, amounts } = await pipe(sender, counter);
  expect([statuses, Number(output), amounts.length]).toEqual([[0, 0], 40 * 2 ** 20, 2]);
});

test.each([
  ["the receiver fails", sender, shell("exit 3"), ["late", 3]],
  ["the receiver doesn't read to the end", sender, shell("exit 0"), [0, 0]],
  ["the sender fails", shell("exit 3"), counter, [3, 0]],
  ["the sender is missing", ["no-such-program"], counter, ["missing", 0]],
])("nothing hangs if %s", async (_, from, to, statuses) => {
  expect((await pipe(from, to)).statuses).toEqual(statuses);
});

/** A client that inserts steadily, and knows which rows Milvus has acknowledged. */
import { spawn } from "node:child_process";
import { join } from "node:path";
import { onTestFinished, vi } from "vitest";
import { commandOrThrow } from "../support/command.ts";
import { python } from "./smoke.ts";

const wordsFor = ({ host, port }) => [
  "-W",
  "ignore",
  join(import.meta.dirname, "inserts.py"),
  host,
  String(port),
];

/** Returns once the first row is acknowledged. */
export async function startInserts(place) {
  const child = spawn(python, wordsFor(place), { stdio: ["pipe", "pipe", "inherit"] });
  let output = "";
  child.stdout.on("data", (chunk) => {
    output += String(chunk);
  });
  const ended = new Promise((resolve) => child.on("close", resolve));
  const result = () => {
    const lines = [...output.matchAll(/^(\w+) (\S+)\n/gm)];
    const acknowledged = lines.filter(([, word]) => word === "ok").length;
    const longest = Math.max(...lines.map(([, , seconds]) => Number(seconds)));
    return { acknowledged, failed: lines.length - acknowledged, longest };
  };
  onTestFinished(() => void child.kill());
  await vi.waitUntil(() => result().acknowledged > 0, { timeout: 120_000, interval: 200 });
  return {
    result,
    async stop() {
      child.stdin.end();
      await ended;
      return result();
    },
  };
}

export async function countInserts(place) {
  const { output } = await commandOrThrow([python, ...wordsFor(place), "--count"], {
    timeoutSeconds: 240,
  });
  return Number(output);
}

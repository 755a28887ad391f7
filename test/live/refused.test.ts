/** Docker refuses at `up` what `check` says it refuses, and starts the forms that look like it. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { acceptedAtUp, fileWith, refusedAtUp } from "../review/lint/refused-at-up.ts";
import { command, commandOrThrow } from "../support/command.ts";
import { withClusters } from "./smoke.ts";

await withClusters(() => {
  test.each([...refusedAtUp, ...acceptedAtUp])("%j", { timeout: 300_000 }, async (lines) => {
    const cwd = mkdtempSync(join(tmpdir(), "milvusc-refused-"));
    const compose = (...words) => ["docker", "compose", ...words];
    // Some cases have an image with an invalid name, which nothing can load.
    writeFileSync(join(cwd, "compose.yaml"), fileWith(""));
    try {
      await commandOrThrow(
        ["sh", "-c", `${process.env.MILVUSC_LIVE_PREPARE ?? ":"} compose.yaml`],
        { cwd },
      );

      writeFileSync(join(cwd, "compose.yaml"), fileWith(lines));
      await commandOrThrow(compose("config", "--quiet"), { cwd });
      const up = await command(compose("up", "--detach", "etcd", "app"), {
        cwd,
        timeoutSeconds: 240,
      });
      expect(up.isGood, up.errors).toBe(acceptedAtUp.includes(lines));
    } finally {
      await command(compose("down", "--volumes", "--timeout=0"), { cwd });
      rmSync(cwd, { recursive: true, force: true });
    }
  });
});

/** How a plan reads. The goldens in rendered/ are there to be read. */

import { readFileSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { hideSecrets } from "../../../src/base/diagnostics/secrets/hide.ts";
import { Output } from "../../../src/cli/apply/output.ts";
import { createMemoryHost } from "../../support/memory-host.ts";
import { program, targets, World } from "./world.ts";

async function install(text) {
  const world = new World(text);
  const { exit, said, output } = await world.apply();
  expect(exit, said).toBe(0);
  return { world, output };
}

const version = "2.6.26";
const base = "standalone { memory 8Gi }";
const edits = [
  ['standalone { memory 4Gi }; config { log.level "warn" }', version],
  [`${base}; authorization on { root generated secret root }`, version, "--set-root-password"],
  [base, "2.6.27"],
];

test.each(targets)("the plans for %s", async (target) => {
  const { world, output } = await install(program(target, base, { version }));
  // The tools in memory have neither nodes nor networks.
  const planIn = (text) =>
    /^Cluster .*?(?=\nSteps )/ms
      .exec(text)?.[0]
      .replace(/^(?:warning:| {2}\+ Network) .*\n/gm, "") ?? text;

  const plans = [`# the first start\n${planIn(output)}`];
  for (const [statements, version, ...options] of edits) {
    world.edit(program(target, statements, { version }));
    const { said } = await world.apply(["--dry-run", ...options]);
    plans.push(`# milvus ${version}; ${statements}\n${planIn(said)}`);
  }

  const text = plans.join("\n");
  const golden = new URL(`rendered/plans-${target}.txt`, import.meta.url);
  if (process.env.UPDATE === "1") writeFileSync(golden, text);
  expect(text).toBe(readFileSync(golden, "utf8"));
  expect(text).not.toMatch(/unset|DATA_CHECK|USER_YAML|NO_PROXY|checksum/);
});

test.each(targets)("more data gives both totals on %s", async (target) => {
  const sized = (vectors) =>
    program(target, `workload { vectors ${vectors}; dim 768 }`, { version });
  const { world } = await install(sized("1M"));
  world.edit(sized("3M"));

  const { said } = await world.apply(["--dry-run"]);
  expect(said).toMatch(/\nsize before: \d.* of memory.*\nsize after: {2}\d.* of memory/);
});

test("a warning takes one line, unless the edit caused it or it concerns data", async () => {
  const old = "storage etcd { disk off }\n";
  const { world } = await install(program("compose", old, { version: "2.6.11" }));
  world.edit(program("compose", `${old}expose client 127.0.0.1:40000`, { version: "2.6.11" }));

  const { errors, output } = await world.apply(["--dry-run", "--format=json"]);
  expect(errors).toMatch(/^warning\[known-vulnerability\]: .* {2}\(cluster\.mvs:2\)$/m);
  expect(errors).toMatch(/^warning\[ephemeral-host-port\]: .*\n +┌─/m);
  expect(errors).toMatch(/^warning\[partly-ephemeral-data\]: .*\n +┌─/m);
  expect(errors).toContain("+ expose 127.0.0.1:40000:19530\n");
  expect(JSON.parse(output).fields).toContain("standalone, ports.127.0.0.1:40000:19530: added");
});

test("a wait has a clock, and gives a log one line a minute", async () => {
  const host = createMemoryHost();
  const output = new Output(host, []);
  for (const seconds of [2, 4, 58, 61, 63])
    await output.progress({ ready: ["etcd"], waiting: ["standalone"], steps: [] }, seconds);

  const line = "1 of 2 ready, waiting for standalone";
  expect(host.written.errors).toBe(`${line} (0:02)\n${line} (1:01)\n`);
});

test.each([
  ["a.mvs", "  // The password is in a Secret:\n  authorization on", "authorization"],
  ["a.mvs", "  attu // needs a token:\n  authorization on", "authorization"],
  ["a.yaml", "# The password:\n  authorization", "authorization"],
  ["a.yaml", "password:\n  authorization", "(not shown)"],
])("the line after a comment is no secret: %s with %j", (name, text, word) => {
  expect(hideSecrets("With authorization", [{ name, text }])).toBe(`With ${word}`);
});

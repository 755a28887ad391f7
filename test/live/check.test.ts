/** An error of `check` says that a file cannot start. This starts the Compose examples of the rules to see. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { parse, stringify } from "yaml";
import { fileRules } from "../../src/compiler/rules/file-rules.ts";
import { rules } from "../../src/compiler/rules/index.ts";
import { yamlOf } from "../../src/compiler/rules/yaml-examples.ts";
import { check } from "../../src/index.ts";
import { command, commandOrThrow } from "../support/command.ts";
import { seconds, slow } from "./checked.ts";
import { milvusVersion } from "./smoke.ts";

const cases = Object.values(import.meta.glob("../compiler/rules/yaml-*.ts", { eager: true }));

/** Compose judges what it refuses in test/oracles/check. A failing health check stops no process. */
const elsewhere =
  /^(?:unknown-field|invalid-field|undefined-reference|start-cycle|failing-health-check|duplicate-host)/;

/** Without other images, other hosts, ports of this machine or variables of the shell. */
const isPlain = (example) =>
  typeof example === "object" &&
  !/image:|\.(?:com|internal)|10\.0\.0|ports:|networks?[:_]|\$/.test(JSON.stringify(example));

const textOf = (example) => yamlOf(example).replace("v2.6.27", `v${milvusVersion}`);

async function examples(kind, isTaken) {
  const found = new Map();
  for (const { code, yaml } of [...rules, ...fileRules]) {
    if (yaml.via === "never" || elsewhere.test(code)) continue;
    const own = [yaml.examples[kind], ...cases.flatMap((one) => one[kind][code] ?? [])];
    for (const example of own.filter(isPlain)) {
      const diagnostics = await check([{ name: "compose.yaml", text: textOf(example) }]);
      const errors = diagnostics
        .filter(({ severity }) => severity === "error")
        .map((one) => one.code);
      if (isTaken(code, errors)) found.set(JSON.stringify(example), [code, example]);
    }
  }
  return [...found.values()];
}

/** Whether Milvus becomes ready within a minute, while no container ends. */
async function starts(example) {
  const cwd = mkdtempSync(join(tmpdir(), "milvusc-check-"));
  const compose = (...words) =>
    command(["docker", "compose", "-p", "milvusc-check", ...words], { cwd });
  const file = { ...parse(textOf(example)), networks: { default: { internal: true } } };
  for (const service of Object.values(file.services))
    for (const key of ["depends_on", "healthcheck", "restart"]) delete service[key];
  writeFileSync(join(cwd, "compose.yaml"), stringify(file));
  try {
    await commandOrThrow(
      ["bash", "-c", `${process.env.MILVUSC_LIVE_PREPARE ?? ":"} compose.yaml`],
      { cwd },
    );
    if (!(await compose("up", "-d")).isGood) return false;
    for (let tries = 0; tries < 20; tries += 1) {
      await seconds(3);
      if ((await compose("ps", "-q", "--status", "exited")).output.trim() !== "") return false;
      const ask = ["curl", "-sf", "localhost:9091/healthz", "localhost:9091/api/v1/health"];
      if (tries > 1 && (await compose("exec", "standalone", ...ask)).output.startsWith("OK{"))
        return true;
    }
    return false;
  } finally {
    await compose("down", "-v", "--timeout", "1");
    rmSync(cwd, { recursive: true, force: true });
  }
}

test.for(await examples("right", (code) => code === "invalid-command"))(
  "%s: %j starts",
  slow,
  async ([, example]) => expect(await starts(example)).toBe(true),
);

test.for(await examples("wrong", (code, errors) => errors.includes(code)))(
  "%s: %j does not start",
  slow,
  async ([, example]) => expect(await starts(example)).toBe(false),
);

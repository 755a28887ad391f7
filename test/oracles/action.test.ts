/** The GitHub Action's installation builds a working program in a fresh clone. test/cli tests the other steps. */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { parse } from "yaml";
import { type Availability, isThere, oracleFolder, run, withOracle } from "./support.ts";

function find(): Availability<undefined> {
  return isThere("git") ? { oracle: undefined } : { reason: "Git is not installed" };
}

withOracle("action", find, () => {
  test("installs and builds the last commit", () => {
    const cwd = mkdtempSync(join(oracleFolder("action"), "clone-"));
    onTestFinished(() => rmSync(cwd, { recursive: true }), 120_000);
    run("git", ["clone", join(import.meta.dirname, "../.."), cwd]);
    const { steps } = parse(readFileSync(join(cwd, "action.yml"), "utf8")).runs;
    const install = steps.find(({ id }) => id === "install");
    const { status, stderr } = run("env", ["NODE_ENV=production", "bash", "-ec", install.run], {
      cwd,
      timeoutSeconds: 300,
    });
    expect(status, stderr).toBe(0);
    const input = "cluster a standalone < milvus 2.6.27 >";
    expect(run("node", ["dist/milvusc.js", "check", "-"], { cwd, input }).status).toBe(0);
  }, 360_000);
});

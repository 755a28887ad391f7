/** `monitor { alert env NAME }`: a build says that the variable must be set. */
import { expect, test } from "vitest";
import { milvusc } from "../support/command-line.ts";

async function built(alert: string, files = {}) {
  const program = `cluster a standalone < milvus 2.6.27; monitor { alert ${alert} } >`;
  const ran = await milvusc(["build", "c.mvs", "--target", "compose", "--out", "o"], {
    files: { "c.mvs": program, ...files },
  });
  return { ...ran, said: ran.output + ran.errors };
}

test("a default that only names the service makes Compose require the variable", async () => {
  const { exit, said, files } = await built('env ALERT_URL "https://hooks.slack.com/"');
  expect(exit).toBe(0);
  expect(said).toMatch(/o\/\.env\.example .* o\/\.env .*ALERT_URL/);
  expect(files["o/.env.example"]).toMatch(/^ALERT_URL=$/m);
  expect(files["o/compose.yaml"]).toContain("{ALERT_URL:?");
});

test("a variable without a default is listed too", async () => {
  const { said, files } = await built("env ALERT_URL");
  expect(said).toMatch(/o\/\.env .*ALERT_URL/);
  expect(files["o/.env.example"]).toMatch(/^ALERT_URL=$/m);
});

test("the step is left out once .env has the variable", async () => {
  const { said } = await built('env ALERT_URL "https://hooks.slack.com/"', {
    "o/.env": "ALERT_URL=https://hooks.slack.com/x\n",
  });
  expect(said).not.toMatch(/\.env\.example .*\.env\b|ALERT_URL .*o\/\.env/);
});

/** `apply --plan` with an upgrade and with a migration. */
import { afterAll, expect, test } from "vitest";
import { plain, removeServers, Server } from "./server.ts";

afterAll(removeServers);

test.each([
  ["--upgrade=copy", plain.replace("2.5.27", "2.6.27")],
  ["--move", plain.replace('out "deploy"', 'out "deploy"; project b')],
])("%s applies a reviewed plan, and refuses it after another edit", async (option, edited) => {
  expect(edited).not.toBe(plain);
  const server = await Server.running(plain);
  server.edit(edited);
  const { output } = await server.apply([option, "--dry-run", "--format=json"]);
  server.host.writeFile("plan.json", output);

  const other = server.copy();
  other.edit(edited.replace("<", "<\n  config { log.level debug }"));
  const refused = await other.apply([option, "--plan=plan.json"]);
  expect([refused.exit, refused.changed], refused.said).toEqual([1, []]);
  expect(refused.errors).toContain("code: stale-plan");

  const { exit, said } = await server.apply([option, "--plan=plan.json"]);
  expect([exit, server.isRunning, server.docker.losses], said).toEqual([0, true, []]);
  expect((await server.apply(["--dry-run"])).output).toContain(": nothing");
});

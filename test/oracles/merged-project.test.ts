/** If `check --strict` passes for a program and the user's Compose files, Compose accepts the project. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import * as fc from "fast-check";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { isSample } from "../generator/runs.ts";
import { builtIfAccepted, drawnProjects } from "../review/guard/drawn-projects.ts";
import { createIdleImage, idleImage, removeIdleImage } from "./apply/project.ts";
import { findCompose, findOldestCompose } from "./compose-tool.ts";
import { oracleFolder, run, withOracle } from "./support.ts";

const { SEED = 1, PROJECTS = isSample ? 50 : 150, STARTED_PROJECTS = 0 } = process.env;

const top = mkdtempSync(join(oracleFolder(), "merged-"));
afterAll(() => rmSync(top, { recursive: true }));

const accepted = [];
for (const drawn of await fc.sample(drawnProjects, {
  seed: Number(SEED),
  numRuns: Number(PROJECTS),
})) {
  const files = await builtIfAccepted(drawn);
  if (files === undefined) continue;

  const cwd = join(top, String(accepted.length));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(cwd, name)), { recursive: true });
    writeFileSync(join(cwd, name), text);
  }
  accepted.push({ cwd, text: Object.values(drawn).slice(1).join("---\n") });
}

function composeIn({ cwd, text }, { words: [program, ...words] }, ...args) {
  const { status, stdout, stderr } = run(program, [...words, ...args], {
    cwd,
    timeoutSeconds: 200,
  });
  expect.soft(status, `${stderr.slice(-300)}\n${text}`).toBe(0);
  return stdout;
}

const tools = { compose: await findCompose(), "compose-oldest": await findOldestCompose() };

for (const [oracle, found] of Object.entries(tools))
  withOracle(
    oracle,
    () => found,
    (tool) => {
      test(`it accepts the ${accepted.length} projects that pass`, { timeout: 600_000 }, () => {
        expect(accepted.length).toBeGreaterThan(PROJECTS / 10);
        for (const project of accepted) composeIn(project, tool, "config", "--quiet");
      });
    },
  );

// This needs a Docker engine, so it runs only on request.
if (STARTED_PROJECTS > 0)
  withOracle(
    "compose",
    () => tools.compose,
    (tool) => {
      test("each service starts, and each published port is open", { timeout: 1_800_000 }, () => {
        createIdleImage();
        onTestFinished(removeIdleImage);

        const longest = accepted.toSorted((one, other) => other.text.length - one.text.length);
        for (const project of longest.slice(0, STARTED_PROJECTS)) {
          const model = JSON.parse(composeIn(project, tool, "config", "--format=json"));
          for (const service of Object.values(model.services)) {
            service.image = idleImage;
            if (service.healthcheck) service.healthcheck.interval = "1s";
          }
          writeFileSync(join(project.cwd, "idle.json"), JSON.stringify(model));
          const idle = (...args) => composeIn(project, tool, "-f", "idle.json", ...args);

          idle("up", "--detach");
          const lines = idle("ps", "--format=json").split("\n").filter(Boolean);
          idle("down", "--volumes", "--timeout=0");

          const running = lines.map((line) => JSON.parse(line));
          for (const [name, { ports = [] }] of Object.entries(model.services)) {
            const container = running.find(({ Service }) => Service === name);
            const open =
              container?.Publishers?.filter(({ PublishedPort }) => PublishedPort > 0) ?? [];
            expect.soft(container?.State, project.text).toBe("running");
            for (const { target } of ports)
              expect
                .soft(
                  open.map(({ TargetPort }) => TargetPort),
                  project.text,
                )
                .toContain(target);
          }
        }
      });
    },
  );

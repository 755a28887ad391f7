/** Runs every guard through every command, on each target. A command may only differ where the table says so. */
import { readFileSync, rmSync } from "node:fs";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { parse } from "yaml";
import { guards } from "../../../src/review/changes/guards.ts";
import { sampleOf } from "../../generator/runs.ts";
import { down, setUp } from "../../operate/apply/refusals/example.ts";
import { runAction } from "../../support/action.ts";
import "../../support/built.ts";
import { createRepository } from "../../support/repository.ts";
import { examples } from "./examples.ts";

vi.setConfig({ testTimeout: 240_000 });

const hooks = parse(
  readFileSync(new URL("../../../.pre-commit-hooks.yaml", import.meta.url), "utf8"),
);
const hook = hooks.find(({ id }) => id === "milvusc-diff");

type Repository = ReturnType<typeof createRepository>;

/** Returns a repository in which `before` is committed with its output, and `after` is staged. */
async function stage(name: string, [before, after]: readonly string[]): Promise<Repository> {
  const repository = createRepository();
  onTestFinished(() => rmSync(repository.top, { recursive: true }));

  repository.write(name, before);
  if (name.endsWith(".mvs")) expect(await repository.milvusc("build")).toMatch(/^0 /);
  repository.commit();

  repository.write(name, after);
  repository.git("add", "--all");
  return repository;
}

async function diff(repository: Repository, limit: string) {
  const words = ["diff", ".", "--against", "HEAD", "--fail-on", limit, "--format", "json"];
  const [, exit, json] = /^(\d) (.*)/s.exec(await repository.milvusc(...words));
  const changes = JSON.parse(json).differences.flatMap((difference) => difference.changes);
  return { exit: Number(exit), changes };
}

async function runHook(repository: Repository, args: readonly string[]): Promise<string> {
  vi.stubEnv("PRE_COMMIT", "1");
  try {
    return await repository.milvusc(...hook.entry.split(" ").slice(1), ...args);
  } finally {
    vi.unstubAllEnvs();
  }
}

/** The hook and the Action print no codes. They print the change's message, with other capitals and escapes. */
const lettersOf = (text: string): string => text.toLowerCase().replace(/\W/g, "");

function findChange(changes, code: string) {
  return changes.findLast((change) =>
    code === "data-left-behind" ? change.rank === "data" : change.code === code,
  );
}

const metAction = new Set<string>();

/** `diff`, the hook and the Action stop the change, and do so by default if `build` does. */
async function expectReviewToStop(repository: Repository, code: string, isByDefault: boolean) {
  const { exit, changes } = await diff(repository, isByDefault ? "data" : "refused");
  const change = findChange(changes, code);
  expect(change, JSON.stringify(changes)).toMatchObject({
    rank: guards[code].losesData ? "data" : "refused",
  });
  expect(exit).toBe(1);

  const said = await runHook(repository, isByDefault ? hook.args : ["--fail-on", "refused"]);
  expect(said).toMatch(/^1 /);
  expect(lettersOf(said)).toContain(lettersOf(change.message));

  // The Action only passes its level to `diff`, and starts three processes for that. Each guard meets it once.
  if (metAction.has(code)) return changes;
  metAction.add(code);

  const base = repository.git("rev-parse", "HEAD").toString().trim();
  const { isGood, text } = runAction(repository.top, {
    "inputs.diff": ".",
    "github.event_name": "push",
    "github.event.before": base,
    ...(!isByDefault && { "inputs.fail-on": "refused" }),
  });
  expect(isGood).toBe(false);
  expect(lettersOf(text)).toContain(lettersOf(change.message));
  expect(text).toContain(`allow ${guards[code].allow}`);
  return changes;
}

const withAllows = (text: string, codes: readonly string[]): string =>
  text.replace("<\n", `<\n${[...new Set(codes)].map((code) => `allow ${code} "done"\n`).join("")}`);

async function refusalsOf(world): Promise<readonly string[]> {
  const { output } = await world.apply(["--dry-run", "--format=json"]);
  return JSON.parse(output).refusals.map((refusal) => refusal.code);
}

describe.each(Object.entries(guards))("%s", async (code, guard) => {
  const turn = Object.keys(guards).indexOf(code);
  const { targets, files, yaml, installed, prepare, isUnsaved } = examples[code];
  const { losesData = false, exceptions = {}, codeInApply = code } = guard;

  const setUps = targets.flatMap((target) =>
    (target === "compose" ? [""] : ["", "gitops flux"]).map((block) => [target, block]),
  );

  test.each(await sampleOf(files ? setUps : [], 4, turn))(
    "build, diff, the hook and the Action: %s %s",
    async (...setUp) => {
      const [before, after] = files(...setUp);
      const hasGitOps = before.includes("gitops");
      const stopsBuild = !exceptions.build && (hasGitOps || losesData);
      const repository = await stage("cluster.mvs", [before, after]);
      const changes = await expectReviewToStop(repository, code, stopsBuild);

      const built = await repository.milvusc("build");
      expect(built).toMatch(
        stopsBuild ? new RegExp(`^1 .*error\\[${code}\\]`, "s") : /^0 .*warning/s,
      );
      if (stopsBuild) expect(repository.git("diff", "--name-only").toString()).toBe("");

      // The edit may need the `allow` of other guards too, but those don't accept this one.
      const needed = changes.flatMap((change) => guards[change.code]?.allow ?? []);
      const others = needed.filter((allow) => allow !== guard.allow);
      repository.write("cluster.mvs", withAllows(after, others));
      expect((await diff(repository, "refused")).exit).toBe(1);

      repository.git("checkout", "HEAD", "--", "deploy");
      repository.git("clean", "--force", "--quiet");
      repository.write("cluster.mvs", withAllows(after, [...others, guard.allow]));
      expect(await repository.milvusc("build")).toMatch(/^0 /);
      repository.git("add", "--all");
      expect(await runHook(repository, ["--fail-on", "refused"])).toMatch(/^0 /);
    },
  );

  test.each(await sampleOf(yaml ? targets : [], 4, turn))(
    "diff, the hook and the Action on YAML: %s",
    async (target) => {
      const name = target === "compose" ? "compose.yaml" : "milvus.yaml";
      const repository = await stage(name, yaml);
      await expectReviewToStop(repository, code, losesData);

      repository.write(name, `# milvusc: allow ${guard.allow} "done"\n${yaml[1]}`);
      expect((await diff(repository, "refused")).exit).toBe(0);
    },
  );

  test.each(await sampleOf(exceptions.apply ? [] : targets, 2, turn))(
    "apply: %s",
    async (target) => {
      const [before, after] = files?.(target, "") ?? [installed, installed];
      const world = await setUp({ installed: before, program: after, prepare });
      expect(await refusalsOf(world)).toContain(codeInApply);

      const takesAllow = guard.confirmation !== undefined || code === "data-left-behind";
      world.edit(withAllows(after, [guard.allow]));
      expect((await refusalsOf(world)).includes(codeInApply)).toBe(!takesAllow);

      // summary.test.ts shows that the saved state has the same facts on the other targets.
      if (files === undefined || isUnsaved || target !== "compose") return;
      down(world);
      world.edit(after);
      expect((await refusalsOf(world)).includes(codeInApply)).toBe(!exceptions.stopped);
    },
  );
});

/** Runs the steps of the GitHub Action that follow its installation, as a runner does. */
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";

const root = join(import.meta.dirname, "../..");
const { inputs, runs } = parse(readFileSync(join(root, "action.yml"), "utf8"));

/** `context` has the values of expressions, such as `github.event_name` and `inputs.diff`. No comment is posted. */
export function runAction(cwd: string, context: Record<string, string>) {
  const evaluate = (_, name) =>
    context[name] ??
    (name === "github.action_path" ? root : (inputs[name.replace("inputs.", "")]?.default ?? ""));

  const steps = runs.steps.slice(runs.steps.findIndex(({ id }) => id === "install") + 1);
  const results = steps.map(({ run, env }) => {
    const variables = Object.entries(env).map(([name, text]) => [
      name,
      text.replace(/\$\{\{ (\S+) \}\}/g, evaluate),
    ]);
    return spawnSync("bash", ["-e", "-o", "pipefail", "-c", `gh() { return 1; }\n${run}`], {
      cwd,
      encoding: "utf8",
      env: {
        ...process.env,
        ...Object.fromEntries(variables),
        GITHUB_PATH: join(cwd, ".git/path"),
        GITHUB_STEP_SUMMARY: join(cwd, ".git/summary.md"),
      },
    });
  });

  const summary = spawnSync("sh", ["-c", "cat .git/summary.md; rm -f .git/summary.md"], { cwd });
  return {
    isGood: results.every(({ status }) => status === 0),
    text: results.map(({ stdout, stderr }) => stdout + stderr).join("") + summary.stdout,
  };
}

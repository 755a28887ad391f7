/** What passes `check --strict` builds, and its ports and networks hold in the output. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { patience, runs } from "../../generator/runs.ts";
import { composeProblems, documentsOf, installerProblems, manifestProblems } from "./judges.ts";
import { type Output, outputsOf, programs } from "./programs.ts";

function problemsOf(output: Output): readonly string[] {
  if (output.files.length === 0) return ["the build refuses"];
  const documents = documentsOf(output);
  if (output.target === "compose") return composeProblems(documents[0], output);
  return (output.target === "k8s" ? manifestProblems : installerProblems)(documents, output);
}

test("each checked target builds, with the right ports and each `internal`", patience, async () => {
  const judged = new Set<string>();

  // A tenth of the programs lacks an internal network on some target, so the coverage run takes all.
  const options = runs(400);
  for (const program of await fc.sample(programs, {
    ...options,
    numRuns: Math.max(400, options.numRuns),
  }))
    for (const output of await outputsOf(program)) {
      expect(problemsOf(output), `${output.target}: ${program.text}`).toEqual([]);
      if (program.networks.some(({ internal }) => internal)) judged.add(output.target);
    }

  expect([...judged].sort()).toEqual(["compose", "helm", "k8s", "operator"]);
});

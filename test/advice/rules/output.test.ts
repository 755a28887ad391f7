/**
 * A rule says the same of a program and of its output. Each example is emitted, even if it has errors, and the files are
 * checked as if somebody had written them by hand.
 */

import { expect, test } from "vitest";
import { rulesWithYaml as rules } from "../../../src/advice/yaml-rules/index.ts";
import { check } from "../../../src/index.ts";
import { compile, loadTargets } from "../../../src/review/programs.ts";
import { targetEntries } from "../../../src/review/targets.ts";
import { produceAll } from "../../../targets/shared/produce.ts";
import { sampleOf } from "../../generator/runs.ts";
import { casesOf } from "./cases.ts";
import { exceptions } from "./output-exceptions.ts";

const allTargets = await loadTargets(targetEntries);

/** The targets that a program names, or else all. */
async function targetsOf(text) {
  const { resolved } = await compile([{ name: "a.mvs", text }], {});
  const named = resolved.flatMap(({ deployment }) => Object.keys(deployment.targets));
  return allTargets.filter(({ name }) => named.length === 0 || named.includes(name));
}

/** The codes of a program and of its files. Undefined if the target cannot deploy the program. */
async function codesOf(text, target) {
  const { resolved, diagnostics } = await compile([{ name: "a.mvs", text }], {
    targets: [target.name],
  });
  if (resolved.flatMap(target.supports).some(({ severity }) => severity === "error"))
    return undefined;
  // `check` compares clusters only within one file, and only objects of Kubernetes can share one.
  const canJoin = target.name === "k8s" || target.name === "operator";
  if (resolved.length > 1 && !canJoin) return undefined;
  const emitted = produceAll(resolved, [target], { toolVersion: "0" }).flatMap(
    ({ files }) => files,
  );
  const files = Object.fromEntries(emitted.map(({ path, text }) => [path, text]));
  const written = emitted
    .filter(({ path }) => path.endsWith(".yaml") && !path.endsWith("kustomization.yaml"))
    .map(({ path, text }) => ({ name: path, text }));
  const joined = [{ name: "all.yaml", text: written.map(({ text }) => text).join("---\n") }];
  const sources =
    resolved.length > 1 ? joined : target.name === "compose" ? written.slice(0, 1) : written;
  const { environment, allowances } = resolved[0].deployment;
  const found = await check(sources, { files, environment });
  const isAllowed = ({ code }) => allowances.some((allowance) => allowance.code === code);
  return {
    program: diagnostics.map(({ code }) => code),
    output: found.filter((finding) => !isAllowed(finding)).map(({ code }) => code),
  };
}

const applied = rules.filter(({ yaml }) => yaml.via !== "never");

test.each((await sampleOf(applied, 3)).map((rule) => [rule.code, rule]))(
  "%s",
  async (code, rule) => {
    const { wrong, right } = casesOf(rule);
    const own = exceptions.filter((exception) => exception.codes.includes(code));
    const [used, differences] = [new Set(), []];
    let compared = 0;
    for (const text of [...wrong, ...right]) {
      // The further right cases matter where a second check could differ from the first. One target shows that.
      const isFurtherRight = right.indexOf(text) > 0;
      if (isFurtherRight && !rule.yaml.check) continue;
      for (const target of (await targetsOf(text)).slice(0, isFurtherRight ? 1 : undefined)) {
        const { program, output } = (await codesOf(text, target)) ?? {};
        if (program === undefined) continue;
        compared += 1;
        if (program.includes(code) === output.includes(code)) continue;
        const exception = own.find(
          ({ targets = [target.name], programs = /./, reportedAs }) =>
            program.includes(code) &&
            targets.includes(target.name) &&
            programs.test(text) &&
            (reportedAs === undefined || output.includes(reportedAs)),
        );
        if (exception) used.add(exception);
        else
          differences.push(`${target.name}: ${text} has [${program}], and its output [${output}]`);
      }
    }
    expect(compared).toBeGreaterThan(0);
    expect.soft(differences).toEqual([]);
    expect(
      own.filter((exception) => !used.has(exception)),
      "exceptions that are not needed",
    ).toEqual([]);
  },
);

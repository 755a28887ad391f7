/** Compose reads an imported file and what its program emits. The report must name each difference. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { stringify } from "yaml";
import { build, importDeployment } from "../../../src/index.ts";
import { findCompose } from "../compose-tool.ts";
import { oracleFolder, run, withOracle } from "../support.ts";
import { movedData } from "./compose-data.ts";
import * as composeJudge from "./compose-judge.ts";
import { accounts, mutations } from "./mutations.ts";
import { composeAdditions, composeSamples } from "./samples.ts";

const printed = (tree) =>
  stringify(tree, { version: "1.1", lineWidth: 0, aliasDuplicateObjects: false });

const expectNone = (found, report) =>
  expect(found, `${report}\nNot in the report: ${found.join("; ")}`).toEqual([]);

/** Tests the judge: it must notice if the report lacks a line. */
function expectEachLineNeeded(report, unreported) {
  const spare = accounts(report).filter(
    (line) => !unreported(report.replace(`  ${line}\n`, ""))[0],
  );
  // NO_PROXY and no_proxy are one name to the judge.
  const noDifference =
    /the containers are replaced$|fields that have no effect|Milvus \S+ ignores|^standalone: no_proxy /i;
  expect(spare.filter((line) => !noDifference.test(line))).toEqual([]);
}

/** Undefined if the import is refused, or if its report asks to fix errors first. */
async function rebuilt(source, target, options) {
  const { program, report } = await importDeployment([source], options);
  if (program === undefined) expect(report).toMatch(/^ {2}\S+:\d+: .*\n {4}help: /m);
  if (program === undefined || report.includes("fix the errors")) return undefined;
  const { files } = await build([{ name: "a.mvs", text: program }], { targets: [target] });
  return { report, files };
}

/** `judge` returns whether the sample got as far as the comparison. */
function judgeAll(samples, judge) {
  let judged = 0;
  for (const sample of samples)
    test(sample.name, async ({ skip }) => {
      if (await judge(sample)) judged += 1;
      else skip("`import` or the judge refuses the sample");
    });
  test("most files are compared", () => expect(judged).toBeGreaterThan(samples.length / 3));
}

const compose = await findCompose();

withOracle(
  "compose",
  () => compose,
  async ({ words: [program, ...words] }) => {
    const top = mkdtempSync(join(oracleFolder("import"), "run-"));
    afterAll(() => rmSync(top, { recursive: true }));
    judgeAll(
      [...composeSamples, ...(await mutations(composeSamples, composeAdditions))],
      async ({ name: sample, file, tree, files }) => {
        const folder = mkdtempSync(join(top, "shop-"));
        const write = (name, text) => {
          mkdirSync(dirname(join(folder, name)), { recursive: true });
          writeFileSync(join(folder, name), text);
        };
        const config = (names, env) =>
          run(
            program,
            [
              ...words,
              "-p",
              "shop",
              "--profile",
              "*",
              ...names.flatMap((name) => ["-f", name]),
              "config",
              "--format",
              "json",
            ],
            {
              cwd: folder,
              env: { DISK: "/disk", ...env },
            },
          );
        const text = printed(tree);
        for (const [name, content] of Object.entries({ ...files, [file]: text }))
          write(name, content);
        const result = await rebuilt({ name: file, text }, "compose", {
          project: "shop",
          milvus: "2.6.27",
          files,
        });
        const overrides = Object.keys(files).filter(
          (name) => result?.report.includes(`mv ${name} before-import`) && /\.ya?ml$/.test(name),
        );
        const old = result && config([file, ...overrides]);
        if (old?.status !== 0) return false;

        for (const one of result.files)
          write(one.path === "compose.yaml" ? "new.yaml" : one.path, one.text);
        const texts = { ...files, [file]: text };
        const passwords = composeJudge.askedPasswords(result.report, (name) => texts[name] ?? "");
        const now = config(["new.yaml"], passwords);
        // Compose only warns of a variable without a value in the old file. Ours requires it.
        if (/required variable/.test(now.stderr) && /variable is not set/.test(old.stderr))
          return false;
        expect(now.status, now.stderr).toBe(0);
        const [before, after] = [old, now].map(({ stdout }) => JSON.parse(stdout));
        const unreported = (report) => composeJudge.unreported(before, after, report);
        expectNone(unreported(result.report), result.report);
        if (sample === "getting-started/compose.yaml")
          expectEachLineNeeded(result.report, unreported);
        expect(movedData(before, after, composeJudge.removedBy(result.report))).toEqual([]);
        return true;
      },
    );
  },
);

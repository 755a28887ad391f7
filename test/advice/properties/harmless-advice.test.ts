/** `diff` judges each fix and each help that names a statement. Neither may open access or leave data behind. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { check } from "../../../src/index.ts";
import { soleCluster } from "../../generator/program.ts";
import { patience, runs } from "../../generator/runs.ts";
import { printProgram } from "../../generator/tree.ts";
import { milvusc } from "../../support/command-line.ts";
import { applyFix } from "../../support/fixes.ts";

const findingsOf = (text) => check([{ name: "a.mvs", text }]);
const isError = ({ severity }) => severity === "error";

/** Guesses whose author asked neither for other hosts to connect nor for another place for the data. */
const guesses = fc.oneof(
  fc
    .tuple(
      fc.constantFrom(
        "expose",
        "port",
        "ports",
        "publish",
        "listen",
        "attu port",
        "ui port",
        "client-port",
      ),
      fc.constantFrom("19531", "8000", '"19531"'),
    )
    .map((words) => words.join(" ")),
  fc.constantFrom(
    "roles { env { MILVUS_OPENAI_API_KEY secret openai7 } }",
    `authorization on { root env "\${PASSWORD7}" }`,
    "roles { memory 512 }",
    "roles { variable GOGC 77 }",
  ),
);

const plain = (mode) => `cluster a ${mode} <\n  milvus 2.6.28\n>\n`;
const withStatement = (text, statement) => text.replace(/>\s*$/, () => `\n${statement}\n>\n`);
const clusterFiles = soleCluster.map((cluster) => printProgram({ clusters: [cluster] }));

/** Returns what `diff` says, if the change opens access or puts data at risk. */
async function findHarm(before, after) {
  const words = ["diff", "old.mvs", "new.mvs", "--target", "compose", "--fail-on", "data,access"];
  const { exit, output } = await milvusc(words, { files: { "old.mvs": before, "new.mvs": after } });
  return exit === 0 ? "" : output;
}

test("the advice for a guess does no harm, and loses no word", patience, async () => {
  let followed = 0;
  await fc.assert(
    fc.property(
      fc.tuple(fc.constantFrom("standalone", "distributed").map(plain), guesses),
      async ([before, guess]) => {
        const text = withStatement(before, guess);
        for (const { help = "", fixes } of (await findingsOf(text)).filter(isError)) {
          expect(help).not.toContain(`\`${guess}\``);

          const named = [...help.matchAll(/`([^`]+)`/g)].map(([, statement]) =>
            withStatement(before, statement),
          );
          for (const after of [
            ...fixes.map((fix) => applyFix({ text }, fix)),
            ...named.slice(0, 1),
          ]) {
            if ((await findingsOf(after)).some(isError)) continue;
            followed += 1;
            expect(await findHarm(before, after), after).toBe("");
            for (const word of guess.match(/\w*\d\w*/g) ?? []) expect(after).toContain(word);
          }
        }
      },
    ),
    runs(
      60,
      [plain("standalone"), "expose 19531"],
      [plain("standalone"), "roles { env { KEY secret openai7 } }"],
    ),
  );
  expect(followed).toBeGreaterThan(0);
});

test(
  "a fix for a valid cluster file opens no access, and says if it moves data",
  patience,
  async () => {
    let followed = 0;
    await fc.assert(
      fc.property(clusterFiles, async (text) => {
        const findings = await findingsOf(text);
        if (findings.some(isError)) return;

        // The stated purpose of this fix is to publish the REST API on the client port's address.
        for (const finding of findings.filter(({ code }) => code !== "unexposed-rest"))
          for (const fix of finding.fixes) {
            const after = applyFix({ text }, fix);
            if (fix.warning || finding.dataWarning || (await findingsOf(after)).some(isError))
              continue;
            followed += 1;
            expect(await findHarm(text, after), `${finding.code}: ${fix.title}`).toBe("");
          }
      }),
      runs(20, "cluster a standalone < >"),
    );
    expect(followed).toBeGreaterThan(0);
  },
);

test.each([
  ["expose client 19530", ["missing-authorization"]],
  ["expose client 10.0.0.5:19530", ["missing-authorization"]],
  ["expose client 19530; authorization off", []],
  ["expose client 127.0.0.1:19531", []],
])("`%s` has the errors %j", async (statement, codes) => {
  const findings = await findingsOf(withStatement(plain("standalone"), statement));
  expect(findings.filter(isError).map(({ code }) => code)).toEqual(codes);
});

/** Edits a program as the helps of `unmet-survival` say, from their text alone. */
import { setStatements } from "../../../src/compiler/syntax/edit.ts";
import { compileText, described } from "../../support/compile.ts";

/** Returns the program once the goal is met. */
export function followHelps(program) {
  let text = program;
  for (let step = 0; step < 20; step += 1) {
    const errors = compileText(text).diagnostics.filter(({ severity }) => severity === "error");
    if (errors.length === 0) return text;
    if (errors.some(({ code }) => code !== "unmet-survival"))
      throw new Error(`${described({ diagnostics: errors })}\n${text}`);
    text = followed(text, errors[0]);
  }
  throw new Error(`the helps do not end:\n${text}`);
}

function followed(text, { help, primary }) {
  const [, advice] = /(?:[Ww]rite|as in) `(.*?)`/.exec(help);
  if (advice.startsWith("spread"))
    return text.slice(0, primary.start) + advice + text.slice(primary.end);
  if (advice.startsWith("workload")) return text.replace("survive", `${advice}; survive`);

  const paths = advice.split("; ").map((statement) =>
    statement
      .replaceAll(" }", "")
      .split(" { ")
      .map((level) => /^((?:storage |group )?[\w.-]+) ?(.+)?$/.exec(level).slice(1)),
  );
  return setStatements({ name: "test.mvs", text }, "a", paths).text;
}

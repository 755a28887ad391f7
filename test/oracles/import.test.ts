/** Compose reads a hand-written file and the one that its program emits. Both must lead to the same data. */
import { expect, test } from "vitest";
import { build, type ImportOptions, importDeployment } from "../../src/index.ts";
import { composeFiles } from "../review/import/files.ts";
import { findCompose } from "./compose-tool.ts";
import { dataMounts } from "./import/data-facts.ts";
import { run, withOracle } from "./support.ts";

async function rebuilt(text: string, target: string, options: ImportOptions): Promise<string> {
  const { program = "", report } = await importDeployment([{ name: "old.yaml", text }], options);
  const { files, diagnostics } = await build([{ name: "a.mvs", text: program }], {
    targets: [target],
    form: "stream",
  });
  expect(files, report + diagnostics.map(({ message }) => message)).not.toEqual([]);
  return files[0]?.text ?? "";
}

function outputOf([program = "", ...words]: readonly string[], input: string, env = {}): string {
  const { status, stdout, stderr } = run(program, words, { input, env });
  expect(status, stderr).toBe(0);
  return stdout;
}

const compose = await findCompose();

withOracle(
  "compose",
  () => compose,
  ({ words }) => {
    test.each(Object.entries(composeFiles))(
      "an import has the same data mounts: %s",
      async (_, old) => {
        const project = /^name: (.*)/m.exec(old)?.[1] ?? "shop";
        const now = await rebuilt(old, "compose", { project });
        const config = ["-f", "-", "config", "--format", "json"];
        for (const env of [{ DISK: "/a" }, { DISK: "./b", DATA: "/c" }]) {
          const mounts = dataMounts(outputOf([...words, "-p", project, ...config], old, env));
          expect(mounts).not.toEqual([]);
          expect(dataMounts(outputOf([...words, ...config], now, env))).toEqual(mounts);
        }
      },
    );
  },
);

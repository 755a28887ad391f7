/**
 * Measures what an editor waits for after each key: diagnostics, completion and hover, in a program of 60 lines and in
 * one with 1,000 components.
 */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { build } from "esbuild";
import { shared } from "../scripts/bundle.mjs";
import { count, describeMachine, median, verdict } from "./lib.mjs";

const root = fileURLToPath(new URL("..", import.meta.url));
const runs = count("runs", 200);
const limits = { diagnostics: 2, "diagnostics, 1,000 components": 5, completion: 1, hover: 1 };

const folder = mkdtempSync(join(tmpdir(), "milvusc-bench-"));
try {
  const outfile = join(folder, "service.mjs");
  const contents = ["program", "completion", "hover"].map(
    (name) => `export * from "./src/service/${name}.ts";`,
  );
  await build({
    stdin: { contents: contents.join("\n"), resolveDir: root, loader: "ts" },
    outfile,
    ...shared,
    absWorkingDir: root,
    format: "esm",
    platform: "node",
  });
  await measure(await import(pathToFileURL(outfile)));
} finally {
  rmSync(folder, { recursive: true });
}

async function measure({ Program, complete, hover }) {
  process.stdout.write(`${describeMachine()}, processor time, median of ${runs} keys\n`);
  const one = readFileSync(join(root, "fixtures/valid/tutorial-distributed/main.mvs"), "utf8");
  const small =
    one.split("\n").length < 60
      ? `${one}${"// a comment\n".repeat(60 - one.split("\n").length)}`
      : one;
  const named = (index) => one.replace(/cluster \S+/, `cluster c-${index}`);
  const load = () => ({ problem: "missing", text: "no such file" });
  for (const [name, text] of [
    ["diagnostics", small],
    [
      "diagnostics, 1,000 components",
      Array.from({ length: 84 }, (_, index) => named(index)).join("\n"),
    ],
  ]) {
    const program = new Program(load);
    let components = 0;
    const at = text.indexOf("<", text.length / 2 - small.length / 2) + 1;
    const times = { [name]: [], completion: [], hover: [] };
    for (let key = 0; key < runs; key += 1) {
      const file = {
        name: "main.mvs",
        text: `${text.slice(0, at)}\n  host "h${key}"${text.slice(at)}`,
      };
      const time = async (what, question) => {
        const start = process.cpuUsage();
        await program.ask(file, question);
        const { user, system } = process.cpuUsage(start);
        times[what].push((user + system) / 1000);
      };
      await time(name, ({ resolved }) => {
        components = resolved.flatMap(({ deployment }) => deployment.components).length;
      });
      await time("completion", (analysis) => complete(analysis, at + 3));
      await time("hover", (analysis) => hover(analysis, at + 4));
    }
    process.stdout.write(`${text.split("\n").length} lines, ${components} components\n`);
    for (const [what, found] of Object.entries(times)) {
      const milliseconds = median(found);
      process.stdout.write(
        `  ${what.padEnd(32)} ${milliseconds.toFixed(2)} ms; ${verdict(milliseconds, limits[what])}\n`,
      );
    }
  }
}

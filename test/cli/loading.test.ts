/** What a command loads at its start. Everything else needs a dynamic import, or each run pays for it. */
import { spawnSync } from "node:child_process";
import { build } from "esbuild";
import { expect, test } from "vitest";
import { program } from "../support/built.ts";

async function loadedBy(entry) {
  const { metafile } = await build({
    entryPoints: [entry],
    bundle: true,
    write: false,
    metafile: true,
    platform: "node",
    packages: "external",
    loader: { ".ejs": "text", ".sh": "text", ".md": "text" },
  });
  const files = new Set([entry]);
  for (const file of files)
    for (const { path, kind } of metafile.inputs[file]?.imports ?? [])
      if (kind !== "dynamic-import") files.add(path);
  return [...files];
}

test.each(["build", "check"])(
  "%s starts without the YAML reader, its rules and the dictionary",
  async (command) => {
    const files = await loadedBy(`src/cli/commands/${command}.ts`);
    expect(files).toContain("src/advice/rules/index.ts");

    // Every run needs the codes, to check `allow` statements.
    const needless =
      /^src\/(?:view\/(?!diagnostics)|advice\/(?:yaml-rules|dictionary|guesses)|catalog\/fields)|^(?:yaml|zod|ejs)/;
    expect(files.filter((file) => needless.test(file))).toEqual([]);
  },
);

test("only the configuration keys that a program needs are parsed", () => {
  // A new process, because other tests have already read the table. Each of its rows starts with `[[`.
  const spy = `const { parse } = JSON;
    JSON.parse = (text) => (text.startsWith("[[") && console.log(text), parse(text));`;
  const rowsFor = (input) => {
    const words = [
      "--import",
      `data:text/javascript,${encodeURIComponent(spy)}`,
      program,
      "check",
      "-",
    ];
    const { status, stdout } = spawnSync(process.execPath, words, { input, encoding: "utf8" });
    expect(status).toBe(0);
    return new Set(stdout.match(/^\[\[.*/gm)).size;
  };
  const clusters = ["2.2.16", "2.5.27", "2.6.27"].map(
    (version, at) =>
      `cluster a${at} distributed < milvus ${version}; host "h${at}"; proxy x2; authorization off; expose client 19530 >`,
  );
  expect(rowsFor(clusters.join("\n"))).toBe(0);
  expect(rowsFor("cluster a standalone < milvus 2.6.27; config { log.level debug } >")).toBe(1);
});

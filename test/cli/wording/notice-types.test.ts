/** The compiler rejects a notice that does not declare its effect, or that is created with the wrong parameters. */
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { expect, onTestFinished, test } from "vitest";

const text = (key: string): string => `message\`the log of \${"${key}"}\``;

const right = [
  `import { defineNotices, message } from ${JSON.stringify(resolve("src/base/diagnostics/notice.ts"))};`,
  `const notice = defineNotices({ log: { effect: "none", text: ${text("pod")}, why: ${text("cause")} } });`,
  'notice("log", { pod: "etcd-0", cause: "a timeout" });',
];

const wrong = [
  `defineNotices({ log: { text: ${text("pod")} } });`,
  `defineNotices({ log: { effect: "maybe", text: ${text("pod")} } });`,
  'notice("lgo", { pod: "etcd-0", cause: "a timeout" });',
  'notice("log", { pod: "etcd-0" });',
  'notice("log");',
];

test("each wrong notice is a type error", () => {
  const folder = mkdtempSync(join(tmpdir(), "milvusc-notices-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, "notices.mts"), [...right, ...wrong].join("\n"));

  const options =
    "--strict --noEmit --allowImportingTsExtensions --module nodenext --target es2025";
  const { stdout } = spawnSync(
    process.execPath,
    [resolve("node_modules/typescript/bin/tsc"), ...options.split(" "), "notices.mts"],
    { cwd: folder, encoding: "utf8" },
  );
  const lines = stdout.match(/(?<=^notices\.mts\()\d+/gm)?.map(Number);
  expect(lines).toEqual(wrong.map((_, index) => right.length + index + 1));
});

/** The settings for Neovim in docs/start/editors.md, in a real Neovim. */
import { chmodSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { expect, test } from "vitest";
import { isThere, run, withOracle } from "../support.ts";

const root = join(import.meta.dirname, "../../..");

/** Waits for problems, and writes them and the completion items to a file. */
const questions = `
vim.cmd("edit main.mvs")
vim.wait(30000, function() return #vim.diagnostic.get(0) > 0 end, 50)
local found = { codes = {}, labels = {} }
for _, one in ipairs(vim.diagnostic.get(0)) do table.insert(found.codes, one.code) end
vim.api.nvim_win_set_cursor(0, { 2, 5 })
local params = vim.lsp.util.make_position_params(0, "utf-16")
local answers = vim.lsp.buf_request_sync(0, "textDocument/completion", params, 30000) or {}
for _, answer in pairs(answers) do
  for _, item in ipairs(answer.result.items) do table.insert(found.labels, item.label) end
end
vim.fn.writefile({ vim.json.encode(found) }, "found.json")
vim.cmd("qall!")
`;

const findNeovim = () =>
  isThere("nvim") ? { oracle: "nvim" } : { reason: "Neovim is not installed" };

withOracle("neovim", findNeovim, (neovim) => {
  test("shows problems and completes", { timeout: 120_000 }, () => {
    const folder = mkdtempSync(join(tmpdir(), "milvusc-neovim-"));
    try {
      const page = readFileSync(join(root, "docs/start/editors.md"), "utf8");
      const settings = /```lua\n(.*?)```/s.exec(page)?.[1] as string;
      writeFileSync(join(folder, "init.lua"), settings);
      writeFileSync(join(folder, "questions.lua"), questions);
      writeFileSync(join(folder, "main.mvs"), "cluster a distributed <\n  quer\n>\n");
      const program = join(folder, "milvusc");
      const server = join(root, "dist/milvusc.js");
      writeFileSync(program, `#!/bin/sh\nexec "${process.execPath}" "${server}" "$@"\n`);
      chmodSync(program, 0o755);
      const env = { PATH: [folder, process.env.PATH].join(delimiter) };
      const words = ["--headless", "--clean", "-u", "init.lua", "-c", "luafile questions.lua"];
      const { stderr } = run(neovim, words, { cwd: folder, env, timeoutSeconds: 100 });
      expect(stderr).toBe("");
      const found = JSON.parse(readFileSync(join(folder, "found.json"), "utf8"));
      expect(found.codes).toContain("unknown-statement");
      expect(found.labels).toEqual(["querynode"]);
    } finally {
      rmSync(folder, { recursive: true });
    }
  });
});

/** `milvusc lsp`: the language server for editors. */
import { type Call, type Command, exitCodes } from "../command.ts";

export const lsp: Command = {
  name: "lsp",
  summary: "start the language server for editors",
  usage: [""],
  about: [
    "Shows problems as you type, completes names and values, and explains them on hover. Your editor starts " +
      "this command and talks to it over standard input and output, using the Language Server Protocol. For the " +
      "Neovim, Helix and Emacs settings, see `milvusc explain editors`.",
  ],
  operands: { least: 0, most: 0, choices: [], what: "nothing" },
  options: [{ name: "stdio", summary: "ignored; accepted because some editors always pass it" }],
  examples: {
    "start the server (your editor usually does this)": "milvusc lsp",
  },
  run: start,
};

async function start({ host }: Call): Promise<number> {
  const { serve } = await import("../lsp/server.ts");
  await serve(host);
  return exitCodes.success;
}

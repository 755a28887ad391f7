/** `milvusc lsp`: the language server for editors. */
import { type Call, type Command, exitCodes } from "../command.ts";

export const lsp: Command = {
  name: "lsp",
  summary: "start the language server for editors",
  usage: [""],
  about: [
    "Shows problems while you type, completes names and values, and explains them. Editors start " +
      "it and speak the Language Server Protocol over standard input and output. " +
      "`milvusc explain editors` has the settings for Neovim, Helix and Emacs.",
  ],
  operands: { least: 0, most: 0, choices: [], what: "nothing" },
  options: [{ name: "stdio", summary: "does nothing: some editors always pass it" }],
  examples: {
    "wait for an editor": "milvusc lsp",
  },
  run: start,
};

async function start({ host }: Call): Promise<number> {
  const { serve } = await import("../lsp/server.ts");
  await serve(host);
  return exitCodes.success;
}

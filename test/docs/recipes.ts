/** The recipes of the manual: the blocks of code below a heading, and the edits of a program that they show. */
import { lexer } from "marked";
import { readPage } from "../../scripts/manual-layout.ts";
import { stableVersion } from "../../src/catalog/version.ts";

export const recipePages = [
  "connecting",
  "disks",
  "moving-data",
  "passwords",
  "stopping",
  "upgrades",
];

/** Recipes on pages whose other sections are no recipes. */
export const singleRecipes = {
  "Add query nodes": "scaling",
  "Give Milvus more memory": "scaling",
  "Take over from `standalone_embed.sh`": "existing-deployments",
  "Set a configuration key": "configuration",
  "Change Pulsar's retention": "queues",
  "Renew a certificate": "tls",
  "Choose the subnet": "compose-networks",
};

export interface Block {
  readonly lang: string;
  readonly text: string;
}

/** The manual's edits name one patch, while the program of `milvusc init` gets each new one. */
const withStableVersion = (text) => text.replace(/(?<=^[-+] milvus )2\.6\.28$/gm, stableVersion);

/** The blocks of each section, by its heading. */
export function recipesIn(page: string): Map<string, Block[]> {
  const recipes = new Map<string, Block[]>();
  let blocks: Block[] = [];
  for (const token of lexer(withStableVersion(readPage(page)))) {
    if (token.type === "code") blocks.push({ lang: token.lang, text: token.text });
    if (token.type !== "heading") continue;
    blocks = [];
    recipes.set(token.text, blocks);
  }
  return recipes;
}

export function recipe(page: string, heading: string): Block[] {
  const blocks = recipesIn(page).get(heading);
  if (blocks === undefined) throw new Error(`${page}.md has no recipe "${heading}"`);
  return blocks;
}

/** Makes the edit of a `diff` block. A block that only adds lines adds them at the end of the cluster. */
export function edited(program: string, diff: string): string {
  const without = (sign: string) =>
    diff
      .split("\n")
      .filter((line) => !line.startsWith(sign))
      .map((line) => line.slice(1).trim());
  const [before, after] = [without("+"), without("-")];
  const lines = program.split("\n");
  const start =
    before.length === 0
      ? lines.lastIndexOf(">")
      : lines.findIndex((_, at) =>
          before.every((line, n) => lines[at + n]?.replace(/(?<=\S) \/\/ .*/, "").trim() === line),
        );
  if (start === -1) throw new Error(`the program lacks the lines of this edit:\n${diff}`);
  return lines.toSpliced(start, before.length, ...after).join("\n");
}

/** Writes the lines of a `dotenv` block into the text of `.env`, in place of those for the same variables. */
export function withVariables(file: string, block: string): string {
  const nameOf = (line: string) => line.split("=")[0];
  const added = block.split("\n");
  const kept = file.split("\n").filter((line) => line && !added.map(nameOf).includes(nameOf(line)));
  return `${[...kept, ...added].join("\n")}\n`;
}

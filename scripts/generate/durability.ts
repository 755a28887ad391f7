/** Generates the table of stores in the page on power cuts. The rest of that page is written by hand. */
import { readFileSync } from "node:fs";
import { type Durability, durabilities } from "../../src/catalog/stores/durability.ts";
import { table } from "./pages.ts";

export const powerCutsPath = "docs/operate/power-cuts.md";

const head = [
  "Data store",
  "With `sync off`, a write reaches the disk",
  "What milvusc adds by default",
  "Alternative mount option",
];

export function powerCutsPage(): string {
  const stores = Map.groupBy(Object.entries(durabilities), ([, durability]) =>
    listCells(durability).join("\n"),
  );
  const rows = [...stores].map(([cells, entries]) => [
    entries.map(([name]) => `\`${name}\``).join(", "),
    ...cells.split("\n"),
  ]);

  const page = readFileSync(powerCutsPath, "utf8");
  return page.replace(/^\| Data store \|.*(?:\n\|.*)*/m, () => table(head, rows));
}

function listCells({ onDisk, switches = [], folder, mountOption }: Durability): string[] {
  const variables = switches
    .filter(({ neededBy }) => neededBy !== "none")
    .map(({ names: [name], value }) => `\`${name}=${value}\``);
  const addition = folder ? "`chattr +S` on its folder" : variables.join(", ");
  return [onDisk, addition, mountOption ? `\`${mountOption}\`` : ""];
}

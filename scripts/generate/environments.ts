/** Generates the table of blocks that a child replaces. The rest of the page on inheritance is written by hand. */
import { readFileSync } from "node:fs";
import type { Entries } from "../../grammar/entry.ts";
import { roleStatement } from "../../grammar/role-statements.ts";
import { statements } from "../../grammar/vocabulary.ts";
import { table } from "./pages.ts";

export const environmentsPath = "docs/configure/language.md";

const top = "the cluster";

interface Block {
  readonly name: string;
  readonly owner: string;
  readonly replaced: string;
}

export function environmentsPage(): string {
  const blocks = Map.groupBy(
    listReplaced({ ROLE: roleStatement, ...statements }),
    ({ name, replaced }) => `\`${name}\`\n${replaced}`,
  );
  const rows = [...blocks].map(([cells, places]) => {
    const [name = "", replaced = ""] = cells.split("\n");
    return [name, [...new Set(places.map(({ owner }) => owner))].join(", "), replaced];
  });

  const page = readFileSync(environmentsPath, "utf8");
  return page.replace(/^\| Block \|.*(?:\n\|.*)*/m, () =>
    table(["Block", "Used in", "What it replaces"], rows),
  );
}

/** Returns the outermost blocks that are not merged. `standby-of` is not inherited at all. */
function listReplaced(entries: Entries, owner = top): readonly Block[] {
  return Object.entries(entries).flatMap(([name, { settings, settingsBy = {}, child, keyBy }]) => {
    if (child === "merges") {
      const place = owner === top ? `\`${name}\`` : owner;
      const inner = [settings, ...Object.values(settingsBy).map((entry) => entry.settings)];
      return inner.flatMap((entries) => listReplaced(entries ?? {}, place));
    }
    if (settings === undefined || name === "standby-of") return [];
    if (child === "replaces-all")
      return { name, owner, replaced: "all of the parent's blocks of this kind" };

    const replaced = keyBy
      ? `the parent's block with the same ${keyBy.join(" and ")}`
      : "the parent's block";
    return { name, owner, replaced };
  });
}

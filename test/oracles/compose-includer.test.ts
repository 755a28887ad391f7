/** The scripts run Compose beside the emitted file, and must still reach the project of the file that includes it. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { commandOrThrow } from "../support/command.ts";
import { findCompose, findOldestCompose } from "./compose-tool.ts";
import { oracleFolder, withOracle } from "./support.ts";

const emitted =
  "name: shop\nservices:\n  milvus: {image: milvus, profiles: [vectors], user: $WHO}\n";
const including = "include: [milvus/compose.yaml]\n";
const unfinished = { "milvus/compose.yaml": "The rollback is unfinished\n" };

const cases = [
  [{}, "shop", "inner"],
  [{ "compose.yaml": including }, "clone", "inner"],
  [
    { "compose.yaml": including, ".env": "COMPOSE_PROJECT_NAME=mine\nWHO=owner\n" },
    "mine",
    "owner",
  ],
  [{ "stack.yml": `name: stack\n${including}` }, "stack", "inner"],
  [{ "compose.yaml": including, ...unfinished }, "clone", "inner"],
  [
    { "compose.yaml": `name: $SITE\n${including}`, ".env": "SITE=east\n", ...unfinished },
    "east",
    "inner",
  ],
];

const [newest, oldest] = [await findCompose(), await findOldestCompose()];
withOracle("compose", () => newest, findProjects);
withOracle("compose-oldest", () => oldest, findProjects);

function findProjects(tool) {
  test.each(cases)(
    "with %j, the project is %s",
    { timeout: 120_000 },
    async (files, project, user) => {
      const top = mkdtempSync(join(oracleFolder(), "includer-"));
      onTestFinished(() => rmSync(top, { recursive: true }));
      const cwd = join(top, "clone/milvus");
      mkdirSync(cwd, { recursive: true });
      const own = {
        "milvus/compose.yaml": emitted,
        "milvus/compose.old.yaml": emitted,
        "milvus/.env": "WHO=inner\n",
      };
      for (const [path, text] of Object.entries({ ...own, ...files }))
        writeFileSync(join(cwd, "..", path), text);

      const script = `. "$0/compiler/emit/scripts/docker/includer.sh"; . "$0/operate/scripts/docker/project.sh"
      docker() { shift; command ${tool.words.join(" ")} "$@"; }
      profiles=vectors; compose_with compose.old.yaml config`;
      const { output } = await commandOrThrow(["sh", "-euc", script, resolve("src")], { cwd });
      expect(output).toContain(`name: ${project}\n`);
      expect(output).toContain(`user: ${user}\n`);
    },
  );
}

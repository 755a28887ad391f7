/** The pages that are made from commands, rules and facts, and the published schema of the IR. */
import * as z from "zod/mini";
import { Workspace } from "../../src/ir/schema.ts";
import { dictionaryPage } from "./dictionary.ts";
import { powerCutsPage, powerCutsPath } from "./durability.ts";
import { environmentsPage, environmentsPath } from "./environments.ts";
import { factsPage } from "./facts.ts";
import { impactPage, impactPath } from "./impact.ts";
import { jsonPage } from "./json.ts";
import { commandsPage, rulesPage } from "./pages.ts";
import { permissionsPage } from "./permissions.ts";
import { requirementsPage } from "./requirements.ts";
import { troubleshootingPage } from "./troubleshooting.ts";

export async function generate(): Promise<Record<string, string>> {
  const schema = {
    title: "milvusc IR, version 1",
    ...z.toJSONSchema(Workspace, { reused: "ref" }),
  };
  return {
    "docs/deploy/dictionary.md": dictionaryPage(),
    [environmentsPath]: environmentsPage(),
    [powerCutsPath]: powerCutsPage(),
    "docs/reference/commands.md": commandsPage(),
    [impactPath]: impactPage(),
    "docs/reference/json.md": jsonPage(),
    "docs/reference/permissions.md": permissionsPage(),
    "docs/reference/requirements.md": await requirementsPage(),
    "docs/reference/rules.md": rulesPage(),
    "docs/troubleshoot/troubleshooting.md": troubleshootingPage(),
    "src/catalog/checked.md": factsPage(),
    "ir.schema.json": `${JSON.stringify(schema, null, 2)}\n`,
  };
}

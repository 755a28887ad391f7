/** A migration runs Compose next to the generated file, and must still reach the project of the file that includes it. */
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import * as paths from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { ComposeFiles } from "../../src/operate/jobs/docker/compose-files.ts";
import { get } from "../../src/view/node.ts";
import { known } from "../../src/view/value.ts";
import { loadYaml } from "../../src/view/yaml.ts";
import { findCompose, findOldestCompose } from "./compose-tool.ts";
import { oracleFolder, withOracle } from "./support.ts";

const emitted =
  "name: shop\nservices:\n  milvus: {image: milvus, profiles: [vectors], user: $WHO}\n";

const [document] = loadYaml({ name: "compose.yaml", text: emitted }).value.documents;
const service = get(document, "services", "milvus");

const cases = [
  [{}, undefined, "shop", "inner"],
  [{}, "compose.yaml", "clone", "inner"],
  [{ ".env": "COMPOSE_PROJECT_NAME=mine\nWHO=owner\n" }, "compose.yaml", "mine", "owner"],
  [{ ".env": "COMPOSE_FILE=stack.yml\n" }, "stack.yml", "stack", "inner"],
];

const [newest, oldest] = [await findCompose(), await findOldestCompose()];
withOracle("compose", () => newest, findProjects);
withOracle("compose-oldest", () => oldest, findProjects);

function findProjects(tool) {
  test.each(cases)(
    "with %j and %s, the project is %s",
    { timeout: 120_000 },
    async (files, includer, project, user) => {
      const top = mkdtempSync(paths.join(oracleFolder(), "includer-"));
      onTestFinished(() => rmSync(top, { recursive: true }));
      const folder = paths.join(top, "milvus");
      mkdirSync(folder);
      const own = { "milvus/compose.yaml": emitted, "milvus/.env": "WHO=inner\n" };
      for (const [path, text] of Object.entries({ ...own, ...files }))
        writeFileSync(paths.join(top, path), text);

      const kindFollowingLinks = (path) => (existsSync(path) ? "file" : "nothing");
      const session = {
        host: { cwd: top, paths, list: readdirSync, kindFollowingLinks },
        cluster: {},
      };
      const attemptLong = async ([, , ...words], { variables, ...options }) => {
        const [program, ...first] = tool.words;
        const env = { ...process.env, ...variables };
        const ran = spawnSync(program, [...first, ...words], { ...options, env, encoding: "utf8" });
        return { status: ran.status, output: ran.stdout, errors: ran.stderr };
      };
      const view = {
        includer,
        place: { project: known(project) },
        workloads: [{ count: 1, node: service }],
      };

      // The old file is on the disk, and the new one is a text.
      for (const text of [undefined, emitted]) {
        const compose = new ComposeFiles(
          { session },
          { program: "docker", tools: { attemptLong } },
          view,
          folder,
          text,
        );
        const output = await compose.run(["config"]);
        expect(output).toContain(`name: ${project}\n`);
        expect(output).toContain(`user: ${user}\n`);
      }
    },
  );
}

// biome-ignore-all lint/suspicious/noTemplateCurlyInString: variables of Compose
import { expect, test } from "vitest";
import { yamlOf } from "../../../src/advice/rules/yaml-examples.ts";
import { milvusc } from "../../support/command-line.ts";
import { linesWith } from "../lines.ts";

test("import names the empty variable of a port, and does not close the port", async () => {
  const compose = yamlOf({ standalone: 'ports: ["${DB_PORT}:${DB_PORT}"]' });
  const files = { "compose.yaml": compose, ".env": "DB_PORT=\n" };
  const { exit, output, errors } = await milvusc(["import", "compose.yaml"], { files });
  expect(linesWith("DB_PORT", errors)).toMatchSnapshot();
  expect(output).not.toContain("expose client off");
  expect(exit).toBe(1);
});

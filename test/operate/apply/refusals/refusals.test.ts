/** Runs the examples of each refusal. rendered/ has all that they print, and `UPDATE=1` writes it. */
import { readFileSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { examples, rendered } from "./all.ts";
import { type Example, setUp } from "./example.ts";

const mostLines = 12;

async function render(example: Example): Promise<string> {
  const { code, when, command = "apply --yes" } = example;
  const world = await setUp(example);
  const files = world.host.files();

  const [name, ...words] = command.split(" ");
  const { exit, said, changed } = await world[name](words);
  expect.soft([exit, changed, world.host.files()], said).toEqual([1, [], files]);
  expect.soft(said).toContain(`  code: ${code}\n`);

  const refusal = said.slice(said.search(/^refused: /m)).trimEnd();
  expect.soft(refusal.split("\n").length, said).toBeLessThanOrEqual(mostLines);

  return `# ${when}\n$ milvusc ${command}\n${said}`;
}

test.each([...examples.keys()])("%s", { timeout: 300_000 }, async (code) => {
  const texts = [];
  for (const example of examples.get(code)) texts.push(await render(example));

  const golden = new URL(`${code}.txt`, rendered);
  if (process.env.UPDATE === "1") writeFileSync(golden, texts.join("\n"));
  expect(texts.join("\n")).toBe(readFileSync(golden, "utf8"));
});

test("JSON has the plan and each refusal, also those that the terminal shortens", async () => {
  const world = await setUp(examples.get("other-project")[0]);
  const { differences, refusals } = JSON.parse((await world.apply(["--format=json"])).output);
  const fields = { reason: expect.any(String), remedy: expect.any(Array) };

  expect(differences[0].rank).toBe("data");
  expect(refusals).toEqual(
    ["other-project", "data-left-behind"].map((code) => ({ code, ...fields })),
  );
});

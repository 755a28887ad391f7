/** Findings call a service what the file calls it, also those that come from the decompiled program. */

import { expect, test } from "vitest";
import { yamlOf } from "../../../src/advice/rules/yaml-examples.ts";
import { fileRules, rulesWithYaml as rules } from "../../../src/advice/yaml-rules/index.ts";
import { check, importDeployment } from "../../../src/index.ts";
import { wrong } from "../../advice/rules/yaml-cases.ts";

const renamed = (example) => ({
  name: "compose.yaml",
  text: yamlOf(example).replace(/(?<=^ {2}|[{,] )standalone:/gm, "vectors:"),
});

/** `standalone` as a name, and not as the mode or a statement. A host that the file refers to is the user's own word. */
const namesOurs = ({ message, params }) =>
  ![params?.host, params?.workload].includes("standalone") &&
  /(?<!\ba |\brun |`)\bstandalone\b(?! mode)/.test(message);

test("no example of a rule calls the service `vectors` standalone", async () => {
  const messages = [];
  for (const { code, yaml } of [...rules, ...fileRules])
    for (const example of [yaml.examples?.wrong, ...(wrong[code] ?? [])]) {
      if (typeof example !== "object") continue;
      const found = await check([renamed(example)], { environment: "production" });
      messages.push(...found.filter(namesOurs).map(({ message }) => `${code}: ${message}`));
    }
  expect(messages).toEqual([]);
});

test("check and import name the service of an open port", async () => {
  const source = renamed({ standalone: "ports: [9091:9091]" });
  const { diagnostics } = await importDeployment([source], { project: "shop" });
  for (const found of [await check([source]), diagnostics])
    expect(found.find(({ code }) => code === "exposed-metrics")?.message).toContain('"vectors"');
});

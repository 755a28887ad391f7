/** `heal on`, from the finding that asks for it to the files of each target. */
import { expect, test } from "vitest";
import { starter } from "../../../src/cli/starters.ts";
import { milvusc } from "../../support/command-line.ts";

const production = (target) => starter("distributed", target, "shop", "production");

async function findings(text) {
  const files = { "a.mvs": text };
  const { output } = await milvusc(["check", "a.mvs", "--format", "json"], { files });
  return JSON.parse(output)
    .diagnostics.filter(({ message }) => /\bheal(?:ed)?\b/.test(message))
    .map(({ severity, code }) => `${severity} ${code}`);
}

test.each([
  ["k8s", "heal on", []],
  ["k8s", "", ["warning manual-healing"]],
  ["k8s", "heal off", ["warning manual-healing"]],
  ["helm", "", ["warning manual-healing"]],
  ["helm", "heal on", ["note assumed-survival"]],
  ["operator", "heal on", ["note assumed-survival"]],
  ["compose", "", ["note manual-healing"]],
  ["compose", "heal off", []],
  ["k8s", 'heal on; image "example.com/store:1.0"', ["warning unsupported-healing"]],
  [
    "k8s",
    'heal on; image "minio/minio:RELEASE.2023-03-20T20-16-18Z"',
    ["error unsupported-healing"],
  ],
])("the starter for %s with %j", async (target, setting, expected) => {
  expect(await findings(production(target).replace("heal on", setting))).toEqual(expected);
});

test.each(["compose", "k8s", "helm", "operator"])("%s starts the script", async (target) => {
  const files = {
    "a.mvs": "cluster a distributed < milvus 2.6.27; storage kafka, minio(4) { heal on } >",
  };
  const { output } = await milvusc(["build", "a.mvs", "--target", target], { files });

  expect(output).toContain("printenv HEAL_SCRIPT | bash");
  expect(output.match(/mc admin heal/g)).toHaveLength(1);
  expect(output.includes("test -e /tmp/heal/ready")).toBe(target === "k8s");
});

/** `heal on`, from the finding that asks for it to the files of each target. */
import { expect, test } from "vitest";
import { starter } from "../../../src/cli/starters.ts";
import { frozenText } from "../../compat/releases.ts";
import { milvusc } from "../../support/command-line.ts";

/** Returns the production starter with only this `heal` setting in MinIO's block. */
const production = (target, setting) =>
  starter("distributed", target, "shop", "production")
    .replace("heal on", "")
    .replace(/credentials generated secret \w+-minio/, `$&; ${setting}`);

async function findings(text) {
  const files = { "a.mvs": text };
  const { output } = await milvusc(["check", "a.mvs", "--format", "json"], { files });
  return JSON.parse(output)
    .diagnostics.filter(({ message }) => /\bheal(?:ed)?\b/.test(message))
    .map(({ severity, code }) => `${severity} ${code}`);
}

test.each([
  ["k8s", "heal on", []],
  ["k8s", "", []],
  ["k8s", "heal off", ["warning manual-healing"]],
  ["helm", "", ["note assumed-survival"]],
  ["helm", "heal off", ["warning manual-healing"]],
  ["helm", "heal on", ["note assumed-survival"]],
  ["operator", "heal on", ["note assumed-survival"]],
  ["compose", "", []],
  ["k8s", 'image "example.com/store:1.0"', ["warning manual-healing"]],
  ["compose", "heal off", []],
  [
    "k8s",
    'heal on; image "pgsty/silo:RELEASE.2026-11-12T00-00-00Z-distroless"',
    ["error unsupported-healing"],
  ],
  ["k8s", 'heal on; image "example.com/store:1.0"', ["warning unsupported-healing"]],
  [
    "k8s",
    'heal on; image "minio/minio:RELEASE.2023-03-20T20-16-18Z"',
    ["error unsupported-healing"],
  ],
])("the starter for %s with %j", async (target, setting, expected) => {
  expect(await findings(production(target, setting))).toEqual(expected);
});

test.each(["compose", "k8s", "helm", "operator"])(
  "%s starts the script by default",
  async (target) => {
    const files = {
      "a.mvs": "cluster a distributed < milvus 2.6.27; storage kafka, minio(4) >",
    };
    const { output } = await milvusc(["build", "a.mvs", "--target", target], { files });

    expect(output).toContain("printenv HEAL_SCRIPT | bash");
    expect(output.match(/admin heal --json/g)).toHaveLength(1);
    expect(output.includes("test -e /tmp/heal/ready")).toBe(target === "k8s");
  },
);

const withOwnValue = (setting, target, value) =>
  `cluster a distributed < milvus 2.6.27; environment production; storage kafka, minio(4) { ${setting} }
    target ${target} { set ${value} } >`;

test.each([
  ["helm", "minio.zones 1", true],
  ["helm", "minio.zones 2", false],
  ["helm", "minio.drivesPerNode 2", false],
  ["helm", "minio.tls.enabled true", false],
  ["helm", "minio.environment.MINIO_ERASURE_SET_DRIVE_COUNT 2", false],
  ["helm", 'minio.image.tag "RELEASE.2023-03-20T20-16-18Z"', false],
  ["operator", "spec.dependencies.storage.inCluster.values.zones 2", false],
])("on %s with %s, the script works: %s", async (target, value, works) => {
  const withHealing = await findings(withOwnValue("heal on", target, value));
  const without = await findings(withOwnValue("", target, value));
  expect([withHealing, without]).toEqual(works ? [[], []] : [["warning unsupported-healing"], []]);
});

test.each([
  ["minio(4)", "set minio.zones 1", true],
  ["minio(4)", "set minio.tls.enabled true", false],
  ["minio(4)", 'set minio.extraArgs "[--quiet]"', false],
  ["minio(4)", "defaults chart", false],
  ["minio(4) { heal on }", "defaults chart", true],
  ["minio(4) { heal off }", "", false],
  ["minio(18)", "", false],
])("with `%s` and `%s`, the chart gets the script: %s", async (store, block, heals) => {
  const files = {
    "a.mvs": `cluster a distributed < milvus 2.6.27; storage kafka, ${store}; target helm { ${block} } >`,
  };
  const { output, errors, exit } = await milvusc(["build", "a.mvs", "--target", "helm"], { files });

  expect(exit, errors).toBe(0);
  expect(output.match(/HEAL_SCRIPT(?::| \|)/g) ?? []).toHaveLength(heals ? 2 : 0);
});

test("a store with Woodpecker's log keeps the script of 0.15, so that no update restarts it", async () => {
  const files = {
    "a.mvs":
      "cluster a distributed < milvus 2.6.27; storage woodpecker, minio(4) { sync off; heal on } >",
  };
  const { output } = await milvusc(["build", "a.mvs", "--target", "k8s"], { files });
  const released = frozenText("544f9404", "production/k8s/statefulset-minio.yaml");

  expect(output).toContain(/name: HEAL_SCRIPT.*main <\/dev\/null/s.exec(released)[0]);
});

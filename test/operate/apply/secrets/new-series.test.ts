/** What `apply` checks before Milvus 2.6 stops for 3.0: the files of its new user, and the key for port 9091. */

import { describe, expect, test } from "vitest";
import { findDroppedProtections } from "../../../../src/review/changes/kinds/protections.ts";
import { milvusc } from "../../../support/command-line.ts";
import { linesWith } from "../../../support/printed.ts";
import { describeEngine, setUp } from "../refusals/example.ts";
import { program, World } from "../world.ts";

const next = { version: "3.0.6" };

async function planUpgrade(world, method = "copy") {
  const { output } = await world.apply(["--dry-run", "--format=json", "--upgrade", method]);
  return JSON.parse(output);
}

describe("a mounted folder", () => {
  const text = program("compose", 'standalone { mount "/milvus/dicts" { from "./dicts" } }', next);
  const files = { "deploy/dicts/en/words": "a" };
  const words = "/work/deploy/dicts/en/words";

  async function prepare(owners, more = {}) {
    const world = await setUp({ installed: program("compose") });
    world.clone(text, { ...files, ...more });
    describeEngine(world, { Name: "laptop" });
    return Object.assign(world, { owners });
  }

  test.each([
    [words, { mode: 0o600 }, true],
    [words, { mode: 0o640, group: 1000 }, true],
    [words, { mode: 0o604, group: 999 }, true],
    ["/work/deploy/dicts/en", { mode: 0o744 }, true],
    [words, { mode: 0o640, group: 999 }, false],
    [words, { mode: 0o400, user: 999 }, false],
    ["/work/deploy", { mode: 0o700 }, false],
  ])("%s with %j stops the upgrade: %s", async (path, owner, isRefused) => {
    const { refusals } = await planUpgrade(await prepare({ [path]: owner }), "in-place");
    expect(refusals.map(({ reason }) => reason)).toEqual(
      isRefused ? [expect.stringMatching(new RegExp(` 999\\b.* read ${path}$`))] : [],
    );
  });

  test.each([
    ["user: root", []],
    ["group_add: [7]", []],
    ['group_add: [7], volumes: ["./logs:/logs"]', [/ write .*\/work\/deploy\/logs/]],
  ])("with `%s` in an override file", async (fields, reasons) => {
    const override = { "deploy/compose.override.yaml": `services: {standalone: {${fields}}}` };
    const { refusals } = await planUpgrade(
      await prepare({ [words]: { mode: 0o640, group: 7 } }, override),
    );
    expect(refusals.map(({ reason }) => reason)).toEqual(
      reasons.map((reason) => expect.stringMatching(reason)),
    );
  });

  test.each([
    ["an ACL", (world) => Object.assign(world, { ls: { run: () => "-rw-r-----+ 1 ada ada" } })],
    ["a rootless engine", (world) => describeEngine(world, { SecurityOptions: ["name=rootless"] })],
    ["a remote engine", (world) => describeEngine(world, { Name: "server" })],
  ])("is named as not checked with %s", async (_, change) => {
    const world = await prepare({ [words]: { mode: 0o640 } });
    change(world);
    const { exit, said } = await world.apply(["--dry-run", "--upgrade", "copy"]);
    expect([exit, said]).toEqual([0, expect.stringMatching(/whether .*user 999/)]);
  });

  test("gets only a warning if Milvus does not change its user", async () => {
    const world = new World(text, files);
    describeEngine(world, { Name: "laptop" });
    world.owners[words] = { mode: 0o600 };
    const { exit, said } = await world.apply(["--dry-run"]);
    expect([exit, said]).toEqual([0, expect.stringContaining("chgrp -RH 999 /work/deploy/dicts")]);
  });
});

describe("the key for port 9091", () => {
  const [oldKey, newKey] = ["managementMetricsOnly", "adminAuthEnabled"].map(
    (name) => `common.security.${name}`,
  );
  const config = (key) => `config { ${key} true }`;

  test.each([
    ["2.6.27", oldKey, "3.0.6", oldKey, true],
    ["2.6.27", oldKey, "3.0.6", "none", true],
    ["2.6.27", oldKey, "3.0.0", newKey, true],
    ["2.6.27", "unrecorded", "3.0.6", oldKey, true],
    ["3.0.6", newKey, "2.6.27", newKey, true],
    ["2.6.27", oldKey, "3.0.6", newKey, false],
    ["2.6.27", oldKey, "2.6.27", "none", false],
    ["2.6.27", "none", "3.0.6", "none", false],
    ["3.0.6", oldKey, "3.0.6", oldKey, false],
    ["3.0.6", newKey, "2.6.20", "none", false],
  ])("from %s with %s to %s with %s is dropped: %s", (from, before, to, after, isDropped) => {
    const last = { milvus: from, settings: { [before]: "true" } };
    const wanted = { milvus: to, settings: { [after]: "true" } };
    expect(findDroppedProtections(last, wanted)).toHaveLength(Number(isDropped));
  });

  test.each([
    ["compose", "copy"],
    ["k8s", "in-place"],
  ])("stops an upgrade on %s until `check --fix` renames it", async (target, method) => {
    const statements = `environment production; storage minio { credentials generated secret minio }
      authorization on { root generated secret root }; ${config(oldKey)}`;
    // By default, the new key is set too. With `management open`, only the key in `config` counts.
    const text = program(target, statements.replace("root }", "root; management open }"), next);
    const world = await setUp({ installed: program(target, statements), program: text });
    expect((await planUpgrade(world, method)).refusals).toMatchObject([
      { code: "dropped-protection" },
    ]);

    const { files } = await milvusc(["check", "--fix"], { files: { "cluster.mvs": text } });
    world.edit(files["cluster.mvs"]);
    expect((await planUpgrade(world, method)).refusals).toEqual([]);
  });

  test.each([
    `cluster old standalone < milvus 2.6.27; ${config(oldKey)} >\ncluster next extends old < milvus 3.0.6 >\n`,
    program("compose", `${config(oldKey)}; ${config(newKey)}`, next),
  ])("is not renamed in %s", async (text) => {
    const { files, output, errors } = await milvusc(["check", "--fix"], {
      files: { "cluster.mvs": text },
    });
    expect(linesWith(output + errors, /^\w+\[.*9091/)).toMatchSnapshot();
    expect(files["cluster.mvs"]).toContain(oldKey);
  });
});

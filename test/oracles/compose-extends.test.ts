/**
 * With `data-check-script extends`, Compose computes the hashes of the inline script, and so restarts nothing. It also
 * finds the extended file while a script checks new files in a temporary folder.
 */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { shellWord } from "../../src/base/text/shell.ts";
import { machine } from "../operate/scripts/docker/machine.ts";
import { standalone } from "../review/import/files.ts";
import { program as builtProgram } from "../support/built.ts";
import { commandOrThrow } from "../support/command.ts";
import { milvusc } from "../support/command-line.ts";
import { findCompose, findOldestCompose } from "./compose-tool.ts";
import { oracleFolder, withOracle } from "./support.ts";

const clusters = [
  [
    "standalone < milvus 3.0.6; config { log.level warn }",
    'service-name standalone milvus; data all "./v"',
  ],
  ["distributed < milvus 2.6.27; querynode x2; proxy x2; storage pulsar, minio(4), etcd(3)", ""],
  ["distributed < milvus 2.3.22; querynode x2; log-files", "selinux shared"],
  ["standalone < milvus 2.6.27; monitor; expose grafana 127.0.0.1:3000", ""],
];

const [newest, oldest] = [await findCompose(), await findOldestCompose()];
withOracle("compose", () => newest, compareHashes);
withOracle("compose-oldest", () => oldest, compareHashes);
withOracle("compose", () => newest, checkSwitch);
withOracle("compose-oldest", () => oldest, checkSwitch);

function checkSwitch(tool) {
  test("the script of an import reads the images of the new files", { timeout: 120_000 }, () => {
    const docker = `#!/bin/sh
      . "$STAND_INS/markers.sh"
      [ "$1" = compose ] || exit 0
      shift; exec ${tool.words.map(shellWord).join(" ")} "$@"`;
    const host = machine(
      { old: { "docker-compose.yml": standalone() }, now: {}, scripts: { docker } },
      `cp "$SCRIPTS/docker" "$BIN"; chmod +x "$BIN/docker"; ln -sf ${shellWord(builtProgram)} "$BIN/milvusc"`,
    );
    host.succeed("milvusc import docker-compose.yml --out cluster.mvs --script switch.sh");

    expect(host.succeed("sh switch.sh check")).toContain("The checks have passed");
    expect(host.run("sh switch.sh check", { MISSING_IMAGE: "*etcd*" }).output).toMatch(
      /Docker couldn't pull image \S*etcd/,
    );
  });
}

function compareHashes(tool) {
  test.each(clusters)("%s", { timeout: 120_000 }, async (cluster, settings) => {
    const folder = mkdtempSync(join(oracleFolder(), "extends-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    mkdirSync(join(folder, "m"));
    writeFileSync(join(folder, "compose.yaml"), "name: a\ninclude: [m/compose.yaml]\n");

    async function hashesOf(form) {
      const program = `cluster a ${cluster}; target compose { out "m"; data-check-script ${form}; ${settings} } >`;
      const { files } = await milvusc(["build"], { files: { "cluster.mvs": program } });
      expect("m/data-check.yaml" in files).toBe(form === "extends");
      for (const [path, text] of Object.entries(files)) writeFileSync(join(folder, path), text);

      const words = [...tool.words, "--profile=*", "config"];
      return Promise.all(
        [folder, join(folder, "m")].map(async (cwd) => {
          const hashes = await commandOrThrow([...words, "--hash=*"], { cwd });
          // A service's hash doesn't cover the content of its `configs`.
          const model = await commandOrThrow([...words, "--format=json"], { cwd });
          return `${hashes.output}\n${JSON.stringify(JSON.parse(model.output).configs)}`;
        }),
      );
    }

    const inline = await hashesOf("inline");
    expect(inline[0]).toMatch(/^data-check [\da-f]{64}$/m);
    expect(await hashesOf("extends")).toEqual(inline);
  });
}

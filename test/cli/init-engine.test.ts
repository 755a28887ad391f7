/** `init` writes `quick-start on` unless the engine lacks `start_interval`. Scripts stand in for the engines. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { milvusc } from "../support/command-line.ts";

const podman = "[ $1 != --version ] || echo podman version 5.6.1";
const podmanWithProject = "echo podman version 5.6.1";
const running = (version) => `[ $1 != version ] || echo ${version}`;
const stopped = (version) => `[ $1 = --version ] && echo Docker version ${version}, build 1`;

test.each([
  ["Docker 25", { docker: "echo 25.0.0" }, true],
  ["Docker 28 beside Podman", { docker: running("28.5.2"), podman }, true],
  ["Podman with the project", { docker: running("28.5.2"), podman: podmanWithProject }, false],
  ["a Docker that refuses, beside Podman", { docker: stopped("28.5.2"), podman }, false],
  ["a stopped Docker 28", { docker: stopped("28.5.2") }, true],
  ["no engine", {}, true],
  ["Docker 20.10", { docker: "echo 20.10.24+dfsg1" }, false],
  ["a stopped Docker 24", { docker: stopped("24.0.9") }, false],
  ["Podman", { podman }, false],
  ["Podman's socket", { docker: "echo 5.6.1" }, false],
])("%s", async (_, scripts, isQuick) => {
  const folder = mkdtempSync(join(tmpdir(), "milvusc-engines-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, script] of Object.entries(scripts))
    writeFileSync(join(folder, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });

  const { files } = await milvusc(["init"], { variables: { PATH: folder } });
  expect(files["cluster.mvs"].includes("quick-start on")).toBe(isQuick);
});

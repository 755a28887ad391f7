/** `apply` and backup.sh choose the same engine and the same Compose. Scripts stand in for the engines. */
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { createMachine } from "../../../../src/base/host/machine.ts";
import { chooseEngine } from "../../../../src/operate/cluster/docker/engine.ts";

const source = join(import.meta.dirname, "../../../../targets/shared/scripts/backup");

function engine(listing = "none", provider = "Docker Compose version v2.26.1"): string {
  return `case "$*" in
    'compose version') echo '${provider}' ;;
    *config) echo 'name: shop' ;;
    ${listing}*project=shop) echo found ;;
  esac`;
}

const [empty, containers, volumes] = [engine(), engine("ps"), engine("volume")];
const refusing = `[ $1 = compose ] || exit 1; ${empty}`;

/** Returns a folder that is the whole PATH, so that no engine of this machine is found. */
function install(scripts: Record<string, string>): string {
  const folder = mkdtempSync(join(tmpdir(), "milvusc-engines-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, script] of Object.entries(scripts))
    writeFileSync(join(folder, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  for (const tool of ["grep", "sed", "tr"]) symlinkSync(`/usr/bin/${tool}`, join(folder, tool));
  return folder;
}

/** Returns the value of a text after backup.sh has found its project. */
function askScript(folder: string, text: string, variables = {}): string {
  const script = `set -eu; . "$0/folder-engine.sh"; profile=; abort() { exit 1; }; find_project; echo "${text}"`;
  const env = { PATH: folder, COMPOSE_FILE: "compose.yaml", XDG_RUNTIME_DIR: folder, ...variables };
  return spawnSync("/bin/sh", ["-c", script, source], { env, encoding: "utf8" }).stdout.trim();
}

test.each([
  [{ docker: empty }, "docker"],
  [{ podman: empty }, "podman"],
  [{ docker: empty, podman: empty }, "docker"],
  [{ docker: empty, podman: containers }, "podman"],
  [{ docker: empty, podman: volumes }, "podman"],
  [{ docker: volumes, podman: containers }, "podman"],
  [{ docker: containers, podman: containers }, "docker"],
  [{ docker: volumes, podman: volumes }, "docker"],
  [{ docker: refusing, podman: containers }, "podman"],
  [{ docker: refusing, podman: empty }, "docker"],
])("case %#", async (scripts, expected) => {
  const folder = install(scripts);
  const chosen = await chooseEngine(undefined, "shop", { machine: createMachine(folder) });
  expect([chosen.program, askScript(folder, "$ENGINE")]).toEqual([expected, expected]);
});

test.each([
  ["Docker Compose", empty, "podman compose up -d --wait"],
  ["podman-compose", engine("ps", "podman-compose version 1.5.0"), "podman compose up -d"],
  ["no command `compose`", "exit 125", "podman-compose up -d"],
])("Podman with %s, beside podman-compose", (_, podman, expected) => {
  expect(askScript(install({ podman, "podman-compose": empty }), "$up")).toBe(expected);
});

test("under cron, the script finds rootless Docker, unless the crontab names an engine", async () => {
  const folder = install({
    docker: `case $DOCKER_HOST in *docker.sock) ${containers} ;; *) ${refusing} ;; esac`,
  });
  const socket = join(folder, "run", "docker.sock");
  mkdirSync(join(folder, "run"));
  const server = createServer();
  await new Promise<void>((resolve) => server.listen(socket, resolve));
  onTestFinished(() => void server.close());

  const ask = (variables = {}) =>
    askScript(folder, "$ENGINE $(/usr/bin/printenv DOCKER_HOST)", {
      XDG_RUNTIME_DIR: join(folder, "run"),
      ...variables,
    });
  expect(ask()).toBe(`docker unix://${socket}`);
  expect(ask({ DOCKER_CONTEXT: "other" })).toBe("docker");
});

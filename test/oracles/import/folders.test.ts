/**
 * Wherever the Compose file, the program and the shell are, `import` and each command that it or `build` prints lead to
 * the same data. Compose resolves the folders. No container runs: in place of `up`, the configuration is recorded.
 */
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { dirname, join, relative } from "node:path";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { shellWord } from "../../../src/base/text/shell.ts";
import { sampleOf } from "../../generator/runs.ts";
import { standalone, variable } from "../../review/import/files.ts";
import { program as milvusc } from "../../support/built.ts";
import { commandsIn } from "../../support/shell-folder.ts";
import { findCompose } from "../compose-tool.ts";
import { oracleFolder, run, withOracle } from "../support.ts";

const mount = (name, path) =>
  fc
    .constantFrom(
      `./volumes/${name}:${path}`,
      `../shared data/${name}:${path}`,
      `${variable("DATA:-.")}/${name}:${path}`,
      `${variable("DISK:?")}/${name}:${path}`,
      `/srv/${name}:${path}`,
      `~/${name}:${path}`,
      `${name}:${path}`,
      { type: "bind", source: `./db/${name}`, target: path },
    )
    .map((one) => ({ volumes: [one] }));

const generated = fc.record({
  services: fc.record({
    etcd: mount("etcd", "/etcd"),
    minio: mount("minio", "/objects"),
    milvus: mount("milvus", "/var/lib/milvus"),
  }),
  project: fc.constantFrom("shop", undefined),
  variables: fc.constantFrom("DISK=./disk", "DISK=/mnt\nDATA=../data"),
  fileName: fc.constantFrom("docker-compose.yml", "compose.yaml", "milvus.yml"),
  isRedirected: fc.boolean(),
  buildsFirst: fc.boolean(),
});

/** `link` leads to `far/away`. */
const layouts = [".", "milvus", "ops/my stack"].flatMap((file) =>
  [...new Set([".", file, "infra/vectors", "link"])].flatMap((program) =>
    [...new Set([".", file, program, "elsewhere"])].map((shell) => ({ file, program, shell })),
  ),
);
const samples = await fc.sample(generated, {
  seed: Number(process.env.SEED ?? 1),
  numRuns: layouts.length,
});

function dataOf(json) {
  const { name, services, volumes } = JSON.parse(json);
  const sources = Object.values(services).flatMap((service) =>
    (service.volumes ?? [])
      .filter(({ target, read_only }) => !read_only && !/check/.test(target))
      .map(({ type, source }) => (type === "volume" ? volumes[source].name : source)),
  );
  return [
    name,
    ...sources
      .filter((source) => /\b(?:etcd|minio|milvus)$|_(?:etcd|minio|milvus)$/.test(source))
      .sort(),
  ];
}

const compose = await findCompose();

withOracle(
  "compose",
  () => compose,
  async ({ words }) => {
    const docker = `#!/bin/sh
      [ "$1" = compose ] || exit 0
      shift; options=
      while [ "\${1#-}" != "$1" ]; do options="$options $1 $2"; shift 2; done
      case $1 in
        config) exec ${words.map(shellWord).join(" ")} $options "$@" ;;
        up) exec ${words.map(shellWord).join(" ")} $options config --format json >"$STARTED" ;;
      esac`;

    test.each(
      await sampleOf(
        layouts.map((layout, index) => ({ ...layout, ...samples[index] })),
        3,
      ),
    )("file in $file, program in $program, shell in $shell", { timeout: 300_000 }, (given) => {
      const home = realpathSync(mkdtempSync(join(oracleFolder(), "folders-")));
      const at = (...parts) => join(home, "project", ...parts);
      for (const folder of [given.file, "infra/vectors", "far/away", "elsewhere", "../bin"])
        mkdirSync(at(folder), { recursive: true });
      symlinkSync("far/away", at("link"));
      symlinkSync(milvusc, join(home, "bin/milvusc"));
      writeFileSync(join(home, "bin/docker"), docker, { mode: 0o755 });
      const started = join(home, "started.json");
      const env = { PATH: `${join(home, "bin")}:${process.env.PATH}`, STARTED: started };
      const shell = (folder, script) => {
        const { status, stdout, stderr } = run("sh", ["-c", script], { cwd: folder, env });
        return { status, said: `${script}\n${stdout}${stderr}` };
      };
      const startedBy = (folder, script) => {
        rmSync(started, { force: true });
        const { status, said } = shell(folder, script);
        expect(status, said).toBe(0);
        return dataOf(readFileSync(started, "utf8"));
      };

      const volumes = { etcd: null, minio: null, milvus: null };
      const text = standalone({ ...given.services }, { name: given.project, volumes });
      const [file, program] = [at(given.file, given.fileName), at(given.program, "shop.mvs")];
      writeFileSync(file, text);
      writeFileSync(at(given.file, ".env"), `${given.variables}\n`);
      const data = startedBy(dirname(file), `docker compose -f ${given.fileName} up`);
      expect(data).toHaveLength(4);

      const cwd = realpathSync(at(given.shell));
      const word = (path, from = cwd) => shellWord(relative(from, path));
      const saving = given.isRedirected ? ">" : "--out ";
      const report = shell(cwd, `milvusc import ${word(file)} --verbose ${saving}${word(program)}`);
      expect(report.status, report.said).toBe(0);

      /** A plain build, with the `--root` that it asks for. */
      const built = (from) => {
        const command = `milvusc build ${word(program, from)}`;
        const first = shell(from, command);
        const root = /or add (--root .*)/.exec(first.said)?.[1];
        return root === undefined ? first : shell(from, `${command} ${root}`);
      };
      // A file with another name gets a subfolder, and the offer to include it.
      if (given.fileName === "milvus.yml") {
        const offer = /^ +(milvusc import .* --in-place)$/m.exec(report.said)?.[1];
        if (offer === undefined) expect(report.said).toMatch(/is a relative path/);
        else {
          const { said } = shell(cwd, offer);
          expect(startedBy(cwd, /To switch: +(.*)/.exec(said)?.[1]), said).toEqual(data);
          expect(built(cwd).status).toBe(0);
          expect(startedBy(cwd, /To go back: +(.*)/.exec(said)[1]), said).toEqual(data);
          return rmSync(home, { recursive: true });
        }
      }
      if (given.buildsFirst) {
        const { status, said } = built(cwd);
        if (status === 0)
          expect(startedBy(cwd, /By hand: +(.*)/.exec(said)[1]), said).toEqual(data);
        else expect([given.fileName, status], said).toEqual(["compose.yaml", 1]);
        expect(readFileSync(file, "utf8")).toBe(text);
      }
      const [forward, back] = commandsIn(report.said);
      expect(startedBy(cwd, forward), report.said).toEqual(data);
      for (const from of new Set([cwd, realpathSync(dirname(program))])) {
        const { status, said } = built(from);
        expect(status, said).toBe(0);
        // The header names the program as the command did, which a link makes ambiguous.
        if (given.program !== "link") expect(said).not.toMatch(/^wrote/m);
        expect(said).not.toMatch(/first build of |assumed that cluster/);
      }
      expect(startedBy(dirname(file), "docker compose up")).toEqual(data);
      expect(startedBy(cwd, back), report.said).toEqual(data);
      expect(existsSync(file)).toBe(true);
      rmSync(home, { recursive: true });
    });
  },
);

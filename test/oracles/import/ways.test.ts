/** One person imports and commits. In a clone, the oldest and the newest Compose then give what they gave. */
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { expect, onTestFinished, test } from "vitest";
import { parse } from "yaml";
import { patience, runs } from "../../generator/runs.ts";
import { program as builtProgram } from "../../support/built.ts";
import { findCompose, findOldestCompose } from "../compose-tool.ts";
import { oracleFolder, run, withOracle } from "../support.ts";
import { envOf, filesOf, main, traits, way } from "./owner-projects.ts";

/** Returns the merged project, or Compose's error. */
function ask({ words: [program, ...words] }, cwd, drawn, { project, profiles, files, env }) {
  rmSync(join(cwd, ".env"), { force: true });
  if (env === "example") writeFileSync(join(cwd, ".env"), envOf(drawn, "example", 19532));
  if (env === "own") writeFileSync(join(cwd, ".env"), envOf(drawn, "colleague", 19533));

  const options = [
    ...(project === "flag" ? ["-p", "tests"] : []),
    ...(profiles ? ["--profile", profiles] : []),
    ...files.filter((name) => existsSync(join(cwd, name))).flatMap((name) => ["-f", name]),
  ];
  const { status, stdout, stderr } = run(
    program,
    [...words, ...options, "config", "--format=json"],
    {
      cwd,
      env: project === "variable" ? { COMPOSE_PROJECT_NAME: "tests" } : {},
    },
  );
  return status === 0 ? factsOf(JSON.parse(stdout)) : stderr;
}

/** The data check is the one service and volume that an import adds. */
function factsOf({ name, services, volumes }) {
  const facts = Object.entries(services)
    .filter(([key]) => key !== "data-check")
    .map(([key, service]) => {
      const { environment: variables = {}, ports = [], command } = service;
      const mounts = (service.volumes ?? []).filter(({ source }) => source !== "data-check");
      const placeOf = ({ type, source }) => (type === "volume" ? volumes[source] : source);
      const used = [...(command ?? []), variables.ETCD_CONFIG_PATH];
      const logins = {
        minio: [variables.MINIO_ROOT_PASSWORD || variables.MINIO_SECRET_KEY || "minioadmin"],
        milvus: [
          variables.MINIO_SECRET_ACCESS_KEY ?? (services.minio && "minioadmin"),
          variables.COMMON_SECURITY_AUTHORIZATIONENABLED ?? "false",
          variables.COMMON_SECURITY_DEFAULTROOTPASSWORD ??
            parse(variables.USER_YAML ?? "")?.common?.security?.defaultRootPassword,
        ],
      };
      return {
        key,
        whole: key === "db" || key === "copy" ? service : undefined,
        container: service.container_name,
        places: new Set(mounts.map(placeOf)),
        inUse: key !== "etcd" && mounts.filter(({ target }) => used.includes(target)).map(placeOf),
        ports: ports.map((port) => `${port.host_ip}:${port.published ?? ""}:${port.target}`).sort(),
        logins: logins[key],
      };
    });
  return { name, facts };
}

/** Commits the files in the folder `shop`, and clones that into `live`. */
function createCheckouts(files) {
  const home = mkdtempSync(join(oracleFolder("import"), "ways-"));
  onTestFinished(() => rmSync(home, { recursive: true }));
  const [top, clone] = [join(home, "shop"), join(home, "live")];
  const identity = ["-c", "user.name=a", "-c", "user.email=a@example.com"];
  const git = (...words) =>
    execFileSync("git", [...identity, ...words], { cwd: top, encoding: "utf8" });
  const commit = () => {
    git("add", "--all");
    git("commit", "--quiet", "--message", "more");
  };

  mkdirSync(top);
  for (const [name, text] of Object.entries(files)) writeFileSync(join(top, name), text);
  git("init", "--quiet");
  commit();
  git("clone", "--quiet", ".", clone);
  return { top, clone, git, commit };
}

const [newest, oldest] = [await findCompose(), await findOldestCompose()];
const both = newest.oracle && oldest.oracle && { oracle: [oldest.oracle, newest.oracle] };

withOracle(
  "compose-oldest",
  () => both ?? { reason: newest.reason ?? oldest.reason },
  async (tools) => {
    const samples = await fc.sample(fc.tuple(traits, way, way), {
      ...runs(160),
      plugins: [fc.unbiased()],
    });
    const tally = { refused: [], compared: 0 };

    test.for(samples)("project %#", patience, ([drawn, ...ways]) => {
      const { top, clone, git, commit } = createCheckouts(filesOf(drawn));
      const words = [builtProgram, "import", main, "--in-place"];
      const { status, stderr: report } = run(process.execPath, words, { cwd: top });
      if (status !== 0) {
        expect(report).toMatch(/^Cannot import/);
        expect(git("status", "--porcelain")).toBe("");
        tally.refused.push(report.split("\n")[1]);
        return;
      }
      commit();
      expect(readFileSync(join(top, "cluster.mvs"), "utf8")).not.toMatch(
        /key-of-importer|srv\/importer|19531/,
      );

      const questions = tools.flatMap((tool) => ways.map((chosen) => ({ tool, chosen })));
      const before = questions.map(({ tool, chosen }) => ask(tool, clone, drawn, chosen));
      git("-C", clone, "pull", "--quiet", "--ff-only");
      for (const [index, { tool, chosen }] of questions.entries()) {
        if (typeof before[index] === "string") continue;
        const context = JSON.stringify([tool.version, drawn, chosen]);
        expect(ask(tool, clone, drawn, chosen), context).toEqual(before[index]);
        tally.compared += 1;
      }
    });

    test("most projects are imported, and most of their ways are compared", () => {
      const { refused, compared } = tally;
      const summary = `${refused.length} of ${samples.length} refused, ${compared} comparisons`;
      process.stdout.write([summary, ...refused.sort(), ""].join("\n"));
      expect(refused.length).toBeLessThanOrEqual(samples.length / 3);
      expect(compared).toBeGreaterThan(samples.length * 2);
    });
  },
);

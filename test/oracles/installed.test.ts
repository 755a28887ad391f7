/** The main job with the package that npm installs from a tarball or a Git URL, outside the checkout. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { expect, onTestFinished, test } from "vitest";
import { isSample } from "../generator/runs.ts";
import { commandOrThrow } from "../support/command.ts";
import { findCompose } from "./compose-tool.ts";
import { oracleFolder, withOracle } from "./support.ts";

const found = await findCompose();

const line = "cluster prod distributed < querynode x2; proxy x2; storage pulsar,minio(4),etcd(3) >";

/** The arguments of `npm install`. From Git, npm takes the last commit, and downloads the tools that build it. */
const sources = {
  async "a tarball"(folder) {
    const pack = ["npm", "pack", "--ignore-scripts", "--silent", "--pack-destination", folder];
    return ["--offline", `./${(await commandOrThrow(pack)).output.trim()}`];
  },
  "a Git URL": () => ["--install-links", `git+${pathToFileURL(process.cwd())}`],
};

withOracle(
  "installed",
  () => found,
  (compose) => {
    // pre-commit.test.ts installs from Git too, which takes a whole build.
    test.each(Object.keys(sources).slice(0, isSample ? 1 : undefined))(
      "installed from %s, the command builds files that Compose accepts, and checks and compares them",
      async (source) => {
        const cwd = mkdtempSync(join(oracleFolder(), "installed-"));
        onTestFinished(() => rmSync(cwd, { recursive: true }));
        const run = async (...words) =>
          (await commandOrThrow(words, { cwd, timeoutSeconds: 600 })).output;
        await run("npm", "install", "--global", "--prefix", cwd, ...(await sources[source](cwd)));
        const milvusc = (words) => run(join(cwd, "bin/milvusc"), ...words.split(" "));

        expect((await milvusc("--version")).trim()).toBe(
          JSON.parse(readFileSync("package.json", "utf8")).version,
        );
        await milvusc("init");
        await milvusc("build cluster.mvs --target compose --out deploy");
        const services = await run(
          ...compose.words,
          "-f",
          "deploy/compose.yaml",
          "config",
          "--services",
        );
        expect(services.split("\n")).toEqual(
          expect.arrayContaining(["etcd", "minio", "standalone"]),
        );
        await milvusc("check deploy/compose.yaml");
        await milvusc("diff deploy cluster.mvs --fail-on restart");
        expect(await milvusc("build cluster.mvs --target k8s")).toContain("kind: StatefulSet");

        writeFileSync(join(cwd, "prod.mvs"), line);
        for (const target of ["compose", "k8s", "helm", "operator"])
          await milvusc(`build prod.mvs --target ${target} --out ${target}`);
        const config = await run(
          ...compose.words,
          "-f",
          "compose/compose.yaml",
          "config",
          "--services",
        );
        expect(config.split("\n")).toEqual(
          expect.arrayContaining(["querynode", "proxy", "pulsar", "minio-3", "etcd-2"]),
        );
      },
      900_000,
    );
  },
);

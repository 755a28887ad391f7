/** The defaults that keep a new cluster safe, and the one stop that a cluster of release 0.20 meets for all of them. */
import { describe, expect, test } from "vitest";
import { parseAllDocuments } from "yaml";
import { milvusc, milvuscOn } from "../support/command-line.ts";
import { createMemoryHost } from "../support/memory-host.ts";

const targets = ["compose", "k8s", "helm", "operator"];
const login = "storage minio { credentials secret a-minio }";
const words = (target) => ["build", "a.mvs", "--target", target, "--out", "out"];

async function build(target, body, mode = "distributed") {
  const built = await milvusc(words(target), {
    files: { "a.mvs": `cluster a ${mode} < ${body} >` },
  });
  expect(built.exit, built.errors).toBe(0);
  return built;
}

const textsOf = ({ files }) =>
  Object.entries(files)
    .filter(([path]) => path.endsWith(".yaml"))
    .map(([, text]) => text);
const objectsOf = (built) =>
  textsOf(built).flatMap((text) =>
    parseAllDocuments(text, { merge: true }).map((one) => one.toJS()),
  );

describe("the object store's secret key", () => {
  async function listQuietRoles(body, mode = undefined) {
    const { services } = objectsOf(await build("compose", body, mode)).find(({ name }) => name);
    return Object.keys(services).filter((name) => services[name].environment?.LOG_LEVEL === "warn");
  }

  test.each([
    [`milvus 2.6.28; ${login}`, ["datanode"]],
    [`milvus 3.0.1; ${login}`, ["datanode"]],
    [`milvus 2.5.27; ${login}`, ["indexnode"]],
    [`milvus 3.0.2; ${login}`, []],
    [`milvus 2.4.6; ${login}`, []],
    ["milvus 2.6.28", []],
    [`milvus 2.6.28; ${login}; config { log.level debug }`, []],
    [`milvus 2.6.28; ${login}; allow logged-storage-key "private logs"`, []],
  ])("with `%s`, these roles only log warnings: %j", async (body, roles) => {
    expect(await listQuietRoles(body)).toEqual(roles);
  });

  test.each(targets)("stays out of a standalone's log on %s", async (target) => {
    const text = textsOf(await build(target, `milvus 2.6.28; ${login}`, "standalone")).join();
    expect(text).toMatch(/(?:LOG_LEVEL:|LOG_LEVEL\s+value:|level:) warn/);
  });
});

test.each([
  ["", "pgsty/silo"],
  ['registry "r.example.com"', "r.example.com/pgsty/silo"],
  ['storage minio { image "own/minio:RELEASE.2024-12-18T13-15-44Z" }', "own/minio"],
])("with `%s`, the operator's object store runs %s", async (statement, repository) => {
  const built = await build("operator", `milvus 2.6.28; ${statement}`, "standalone");
  const { spec } = objectsOf(built).find(({ kind }) => kind === "Milvus");
  expect(
    spec.dependencies.storage.inCluster.values.image.repository.replace("docker.io/", ""),
  ).toBe(repository);
});

test.each([
  ["2.6.28", false],
  ["3.0.3", true],
])("in Milvus %s, a data node may call the coordinator: %s", async (version, isAllowed) => {
  const { files } = await build("k8s", `milvus ${version}`);
  expect(/egress:.*component: mixcoord/s.test(files["out/networkpolicy-datanode.yaml"])).toBe(
    isAllowed,
  );
});

test.each([...targets.map((target) => [target, "minio"]), ["compose", "silo"]])(
  "on %s with %s, a cluster of 0.20 stops once, and --fix changes no object",
  async (target, store) => {
    const image = {
      minio: "milvusdb/minio:RELEASE.2024-12-18T13-15-44Z",
      silo: "pgsty/silo:RELEASE.2026-11-12T00-00-00Z",
    };
    const written = (more = "") =>
      `milvus 2.6.28; expose client 19530; storage ${store} { credentials secret a-minio; ${more} }`;
    const asBy20 = `${written(`image "${image[store]}"`)}; authorization off; allow logged-storage-key "x"`;
    const old = await build(target, asBy20, "standalone");

    const files = Object.entries(old.files).map(([path, text]) => [
      path,
      text.replace(/(?<=by milvusc )\S+/, "0.20.0"),
    ]);
    const host = createMemoryHost({
      files: { ...Object.fromEntries(files), "a.mvs": `cluster a standalone < ${written()} >` },
    });

    // The changed header counts as an edit, so the files are replaced with --force.
    const stopped = await milvuscOn(host, [...words(target), "--force"]);
    expect(stopped.errors.match(/^error\[.*?\]/gm)).toEqual(["error[changed-meaning]"]);
    expect(stopped.errors).toContain("Compared with the previous build in out.");

    const fixed = await milvuscOn(host, [...words(target), "--force", "--fix"]);
    expect(fixed.exit, fixed.errors).toBe(0);
    expect(objectsOf(fixed)).toEqual(objectsOf(old));
  },
);

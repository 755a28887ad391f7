/** The guards around Kustomize and Helm. Stand-ins record each start; test/oracles/render.test.ts has the real tools. */
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, relative } from "node:path";
import { afterAll, beforeEach, describe, expect, test, vi } from "vitest";
import { createRenderer, renderLimits } from "../../../src/base/host/render.ts";
import { withoutNoise } from "../../../src/review/repository/render/noise.ts";
import { renderIn, resource } from "../../support/rendering.ts";
import { createRepository } from "../../support/repository.ts";
import { linesWith } from "../lines.ts";

const { top, git, write, remove, commit, milvusc } = createRepository();
const outside = mkdtempSync(join(tmpdir(), "milvusc-outside-"));
const [bin, log] = [join(outside, "bin"), join(outside, "log")];
const searched = `${bin}:/usr/bin:/bin`;
writeFileSync(join(outside, "secret.yaml"), resource());
writeFileSync(join(outside, "kustomization.yaml"), "resources: [secret.yaml]\n");
mkdirSync(bin);

/** By default, a stand-in prints the file milvus.yaml of its copy. */
function standIn(script = "find . -name milvus.yaml -exec cat {} +", folder = bin) {
  const record = `{ echo "started $*"; pwd; env; find . -type f; } >>'${log}'`;
  for (const tool of ["kustomize", "helm"])
    writeFileSync(join(folder, tool), `#!/bin/sh\n${record}\n${script}\n`, { mode: 0o755 });
}
const recorded = () => (existsSync(log) ? readFileSync(log, "utf8") : "");
const link = (target: string, path: string) => {
  mkdirSync(dirname(join(top, path)), { recursive: true });
  symlinkSync(target, join(top, path));
};
const kustomize = () => renderIn(top, searched, "kustomize", "prod");
const helm = (more = {}) => renderIn(top, searched, "helm", "chart", more);

write("base/milvus.yaml", resource());
write("base/kustomization.yaml", "resources: [milvus.yaml]\n");
write("base/notes.txt", "not named by anything\n");
write("prod/kustomization.yaml", "resources: [../base]\n");
write("chart/Chart.yaml", "apiVersion: v2\nname: shop\nversion: 1.0.0\n");
write("chart/templates/milvus.yaml", resource());
commit();
git("tag", "first");
beforeEach(() => {
  git("checkout", "--force", "--quiet", "-B", "main", "first");
  git("clean", "-dffxq");
  rmSync(log, { force: true });
  standIn();
});
afterAll(() => {
  remove(".");
  rmSync(outside, { recursive: true });
});

test("a tool runs in a copy of the named files, without the environment, and the copy is removed", async () => {
  vi.stubEnv("GH_TOKEN", "s3cr3t");
  write("base/milvus.yaml", resource("other"));
  expect(await kustomize()).toContain("data moved-objects");
  vi.unstubAllEnvs();
  const [started, folder] = recorded().split("\n");
  expect(started).toBe("started build ./files/prod");
  expect(existsSync(folder)).toBe(false);
  expect(recorded()).not.toMatch(/s3cr3t|notes\.txt|Chart\.yaml/);
  expect(recorded()).toContain("HELM_NO_PLUGINS=1");
});

test("`diff` asks the tool about an edit of an overlay, unless --no-render says no", async () => {
  vi.stubEnv("PATH", searched);
  const diff = (...flags: string[]) =>
    milvusc("diff", ".", "--against", "main", "--fail-on", "unchecked", ...flags);
  write("prod/kustomization.yaml", "resources: [../base]\nnamePrefix: s3cr3t-\n");
  const without = await diff("--no-render");
  expect(without).toMatch(/^1 /);
  expect(linesWith("not checked:", without)).toMatchSnapshot();
  expect(without).not.toContain("s3cr3t");
  expect(recorded()).toBe("");
  // The stand-in prints the same for both sides.
  expect(await diff()).toMatch(/^0 /);
  standIn("echo s3cr3t >&2; exit 1");
  const failed = await diff();
  vi.unstubAllEnvs();
  expect(failed).toMatch(/^1 .*`kustomize build` failed/s);
  expect(failed).not.toContain("s3cr3t");
});

describe("Kustomize does not start", () => {
  const url = "https://example.invalid/a.yaml";
  const away = relative(join(top, "prod"), outside);
  const plugin = "apiVersion: example.invalid/v1\\nkind: Run\\nmetadata: { name: a }";
  test.each([
    ...[
      "resources",
      "bases",
      "components",
      "crds",
      "configurations",
      "patchesStrategicMerge",
      "transformers",
    ].map((field) => [`${field}: [${url}]`, "remote"]),
    ['resources: ["git@example.invalid:a/b"]', "remote"],
    ['resources: ["git@example.invalid/a/b"]', "remote"],
    ['resources: ["git::ssh://example.invalid/a/b"]', "remote"],
    ["resources: [GitHub.com/example/invalid]", "remote"],
    [`patches: [{ path: "${url}" }]`, "remote"],
    [`patchesJson6902: [{ path: "${url}" }]`, "remote"],
    [`replacements: [{ path: "${url}" }]`, "remote"],
    [`openapi: { path: "${url}" }`, "remote"],
    [`configMapGenerator: [{ name: a, files: ["key=${url}"] }]`, "remote"],
    [`secretGenerator: [{ name: a, envs: ["${url}"] }]`, "remote"],
    [`<<: { resources: ["${url}"] }`, "remote"],
    [`Resources: ["${url}"]`, undefined],
    [`patches: [{ Path: "${url}" }]`, undefined],
    ["helmCharts: [{ name: milvus, repo: https://example.invalid }]", undefined],
    [`generators: ["${plugin}"]`, "plugin"],
    [`transformers: ["{ apiVersion: builtin, kind: PatchTransformer, path: '${url}' }"]`, "plugin"],
    ["transformers: [../base]", "plugin"],
    ["validators: [../base/milvus.yaml]", "plugin"],
    [`resources: [${away}]`, "outside"],
    [`resources: [${outside}/secret.yaml]`, "outside"],
    ["configMapGenerator: [{ name: a, files: [../.git/config] }]", "outside"],
    ["resources: [missing.yaml]", undefined],
  ])("for %s", async (text, reason) => {
    write("prod/kustomization.yaml", `${text}\n`);
    const said = await kustomize();
    if (reason) expect(said).toContain(reason);
    else expect(said).toMatchSnapshot();
    expect(said).toMatch(/^prod\/kustomization\.yaml:1 /);
    expect(said).not.toContain("example.invalid");
    expect(recorded()).toBe("");
  });

  test("for a remote base below a local one, on the old side alone", async () => {
    write("base/kustomization.yaml", `resources:\n  - milvus.yaml\n  - ${url}\n`);
    commit();
    write("base/kustomization.yaml", "resources: [milvus.yaml]\n");
    expect(await kustomize()).toMatchSnapshot();
    expect(recorded()).toBe("");
  });

  test.each([
    ["a file", join(outside, "secret.yaml"), "prod/linked", "linked"],
    ["a folder", outside, "prod/linked", "linked"],
    ["a folder on the way", outside, "prod/linked", "linked/secret.yaml"],
    ["the configuration of Git", "../.git/config", "prod/linked", "linked"],
  ])("for a link to %s outside, on either side", async (_, target, path, written) => {
    link(target, path);
    write("prod/kustomization.yaml", `resources: [${written}]\n`);
    expect(await kustomize()).toContain("outside");
    commit();
    git("checkout", "first", "--", "prod/kustomization.yaml");
    expect(await kustomize()).toContain("outside");
    expect(recorded()).toBe("");
  });

  test("if a project file of either side says so", async () => {
    write(".milvusc.yaml", "render: false\n");
    expect(await kustomize()).toContain("render: false");
    commit();
    remove(".milvusc.yaml");
    expect(await kustomize()).toContain("render: false");
    expect(recorded()).toBe("");
  });

  test("from a folder of the repository", async () => {
    write("node_modules/.bin/keep", "");
    standIn("", join(top, "node_modules/.bin"));
    const path = `${top}/node_modules/.bin:node_modules/.bin`;
    expect(await renderIn(top, path, "kustomize", "prod")).toMatchSnapshot();
    expect(recorded()).toBe("");
  });
});

describe("Helm", () => {
  const depending = (repository: string) =>
    write(
      "chart/Chart.yaml",
      `apiVersion: v2\nname: shop\ndependencies: [{ name: milvus, repository: "${repository}" }]\n`,
    );

  test.each([
    ["a remote dependency", () => depending("https://example.invalid"), "remote"],
    ["a dependency outside", () => depending(`file://${outside}`), "outside"],
    [
      "a template that is a link",
      () => link(join(outside, "secret.yaml"), "chart/templates/a.yaml"),
      "outside",
    ],
    ["a subchart that is a link", () => link(outside, "chart/charts/a"), "outside"],
  ])("does not start for %s", async (_, edit, reason) => {
    edit();
    expect(await helm()).toContain(reason);
    expect(recorded()).toBe("");
  });

  test.each([
    "https://example.invalid/a.yaml",
    relative(join(top, "chart"), join(outside, "secret.yaml")),
  ])("does not start for values in %s", async (path) => {
    expect(await helm({ valueFiles: [path] })).toMatch(/remote|outside/);
    expect(recorded()).toBe("");
  });

  test("gets no schema, and no word from the repository that could be a flag", async () => {
    write("chart/values.schema.json", '{ "$ref": "https://example.invalid/schema.json" }');
    write("chart/a,b.yaml", "");
    expect(await helm({ release: "--post-renderer=sh", valueFiles: ["a,b.yaml"] })).toEqual([]);
    expect(recorded()).toContain(
      "started template release ./chart --skip-tests --namespace=default --values=values-0.yaml\n",
    );
    expect(recorded()).not.toContain("schema");
  });

  test("does not take an ignored archive for an older version of a dependency", async () => {
    const version = (text: string) =>
      write(
        "chart/Chart.yaml",
        `name: shop\ndependencies: [{ name: milvus, version: ${text}, repository: "https://example.invalid" }]\n`,
      );
    version("5.0.0");
    write(".gitignore", "*.tgz\n");
    commit();
    write("chart/charts/milvus-5.0.0.tgz", "");
    expect(await helm()).toEqual([]);
    expect(recorded()).toContain("--skip-schema-validation");
    version("5.0.1");
    expect(await helm()).toMatchSnapshot();
  });
});

describe("the result", () => {
  test("is a deleted deployment if only the old side has Milvus", async () => {
    write("prod/kustomization.yaml", "resources: [milvus.yaml]\n");
    write("prod/milvus.yaml", "apiVersion: v1\nkind: ConfigMap\nmetadata: { name: shop }\n");
    expect(await kustomize()).toEqual(["data deleted-deployment"]);
    remove("prod");
    expect(await kustomize()).toEqual(["data deleted-deployment"]);
  });

  test.each([
    "echo s3cr3t; echo s3cr3t >&2; exit 1",
    "echo '{ apiVersion: v1, kind: ConfigMap, metadata: { name: a } }'",
    "true",
    "echo '{ s3cr3t'",
  ])("of `%s` settles nothing", async (script) => {
    standIn(script);
    const reason = await kustomize();
    expect(reason).not.toContain("s3cr3t");
    expect(reason).toMatchSnapshot();
  });

  test.each([
    ["exec sleep 60", { seconds: 1 }, "late"],
    ["exec yes", { outputBytes: 100_000 }, "long"],
    ["true", { totalSeconds: 0 }, "late"],
  ])("of `%s` ends at a limit", (script, limit, failure) => {
    standIn(script);
    const renderer = createRenderer({
      searched,
      untrusted: [],
      limits: { ...renderLimits, ...limit },
    });
    expect(renderer.run({ tool: "helm", words: [], files: new Map() })).toEqual({ failure });
  });
});

describe("what differs between two renders of one side", () => {
  const settings = (password: string, bucket: string) =>
    `password: ${password}\nbucket: ${bucket}\n`;
  const masked = (shown: (text: string) => string, bucket: string) =>
    withoutNoise([
      [shown(settings("a1", "shop")), shown(settings("b2", "shop"))],
      [shown(settings("c3", bucket)), shown(settings("d4", bucket))],
    ]);

  test.each([
    ["lines", (text) => text],
    ["one line", (text) => JSON.stringify(text)],
    ["Base64", (text) => `data: ${btoa(text)}`],
  ])("is ignored, and hides nothing else in %s", (_, shown) => {
    expect(new Set(masked(shown, "shop")).size).toBe(1);
    expect(new Set(masked(shown, "other")).size).toBe(2);
  });

  test("is ignored on both sides if the clock ticks once", () => {
    expect(
      new Set(
        withoutNoise([
          ["at: 1", "at: 2"],
          ["at: 2", "at: 2"],
        ]),
      ).size,
    ).toBe(1);
  });
});

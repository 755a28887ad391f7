/** What `check` prints in full in a folder and in a hook, and what a hook says about stale output. */
import { describe, expect, test } from "vitest";
import { yamlOf } from "../../src/advice/rules/yaml-examples.ts";
import { milvusc, milvuscOn } from "../support/command-line.ts";
import { createMemoryHost } from "../support/memory-host.ts";

const hook = { variables: { PRE_COMMIT: "1" } };
const mixed = yamlOf({
  etcd: ["volumes:", "restart:"],
  minio: ["image: minio/minio:RELEASE.2024-12-18T13-15-44Z", "restart:"],
  standalone: ["ports: [9091:9091]", "restart:", "depends_on: [etcd, minio]"],
});
const files = { "a/compose.yaml": mixed, "b/compose.yaml": mixed };

/** The codes that are printed with an excerpt. */
const inFull = ({ errors }) =>
  [...errors.matchAll(/^\w+\[([\w-]+)\].*\n *┌/gm)].map(([, code]) => code);

describe.each([
  ["a folder", ["."], {}],
  ["a hook", Object.keys(files), hook],
])("in %s", (_, operands, options) => {
  const check = (...flags) => milvusc(["check", ...operands, ...flags], { files, ...options });

  test("minor findings share one line", async () => {
    const ran = await check();
    expect(inFull(ran)).toEqual([
      "unmounted-data",
      "unavailable-image",
      "exposed-metrics",
      "missing-restart-policy",
    ]);
    expect(ran.errors.match(/.*unordered-start.*/g)).toEqual([
      expect.stringMatching(/^2 minor findings .*--verbose/),
    ]);
    expect(ran.errors).toMatch(
      /^warning\[missing-restart-policy\].*\n(?:.+\n)+? *= also: b\/compose/m,
    );
  });

  test("--as production folds nothing", async () => {
    expect((await check("--as", "production")).errors).toMatch(/^warning\[unordered-start\]/m);
  });

  test.each(["--verbose", "--strict"])("%s shows them in full", async (flag) => {
    expect(inFull(await check(flag))).toContain("unordered-start");
  });

  test("the last line and JSON have all findings", async () => {
    const lastLine = ({ errors }) => errors.trim().split("\n").at(-1);
    expect(lastLine(await check())).toBe(lastLine(await check("--verbose")));
    expect((await check("--format", "json")).output).toContain('"unordered-start"');
  });
});

test("the short lines name each store, and the Milvus that runs in place of `image.tag`", async () => {
  const values = `image: { tag: v2.3.4, pullPolicy: Always }
cluster: { enabled: false }
minio: { mode: standalone }
extraConfigFiles: { user.yaml: "common: { storageType: local }" }
`;
  const { errors } = await milvusc(["check", "."], { files: { "milvus/values.yaml": values } });
  expect(errors).toMatch(/deploys minio/);
  expect(errors).toMatch(/deploys pulsarv3/);
  expect(errors).toMatch(/"image.tag".* Milvus 3\.0\.\d+/);
});

test.each([
  ["sleep infinity", 1],
  ["[tail, -f, /dev/null]", 1],
  ['[sh, -c, "while true; do sleep 60; done"]', 1],
  ['[sh, -c, "sleep 5; milvus run standalone"]', 2],
  ['[sh, -c, "./start.sh; sleep infinity"]', 2],
])(
  "with a further service in Milvus' image that runs %s, a file has %i",
  async (command, count) => {
    const tools = `services:\n  tools: { image: "milvusdb/milvus:v2.6.27", command: ${command} }\n`;
    const text = mixed.replace("services:\n", tools);
    const { errors } = await milvusc(["check", "compose.yaml"], {
      files: { "compose.yaml": text },
    });
    expect(errors).toContain(`checked ${count} deployment`);
  },
);

test("a named file shows all findings in full, except the minor ones", async () => {
  const shown = inFull(await milvusc(["check", "a/compose.yaml"], { files }));
  expect(shown).toContain("missing-restart-policy");
  expect(shown).not.toContain("unordered-start");
});

const shownCodes = async (files) =>
  (await milvusc(["check", "."], { files })).errors.match(/(?<=^\w+\[)[\w-]+/gm) ?? [];

test.each(["tests/compose.yaml", "compose.dev.yaml"])(
  "%s does without a restart policy, but shows what loses or exposes data",
  async (name) => {
    expect(await shownCodes({ [name]: mixed })).toEqual([
      "unmounted-data",
      "unavailable-image",
      "exposed-metrics",
    ]);
  },
);

test.each([
  ["service_started", []],
  ["service_healthy", ["short-start-period"]],
])("a short start period, with a client that waits for %s, shows %j", async (condition, codes) => {
  const health =
    'healthcheck: { test: [CMD, curl, -f, "http://localhost:9091/healthz"], interval: 1s, retries: 2 }';
  const client = `services:\n  app: { image: "app:1", depends_on: { standalone: { condition: ${condition} } } }\n`;
  const text = yamlOf({ standalone: health }).replace("services:\n", client);
  expect(await shownCodes({ "compose.yaml": text })).toEqual(codes);
});

test.each([
  [false, false],
  [true, true],
])("`standalone.enabled` beside `cluster.enabled: %s` is shown: %s", async (isCluster, isShown) => {
  const text = `image: { all: { tag: v2.6.27 } }\ncluster: { enabled: ${isCluster} }\nstandalone: { enabled: true }\n`;
  expect((await shownCodes({ "milvus/values.yaml": text })).includes("unknown-chart-key")).toBe(
    isShown,
  );
});

test.each([
  ["main.tf", 'resource "helm_release" "a" {\n  chart = "milvus"\n}\n', "partly-checked"],
  ["dns.tf", 'resource "dns" "a" {}\n', "no-milvus"],
  ["Dockerfile", "FROM milvusdb/milvus:v2.6.27\n", "partly-checked"],
])("the named file %s is not taken for a program", async (name, text, code) => {
  const { exit, errors } = await milvusc(["check", name], { files: { [name]: text } });
  expect([exit, inFull({ errors })]).toEqual([0, [code]]);
});

describe.each(["", "\n", "---\n# Source: shop/templates/off.yaml\n"])("the input %j", (input) => {
  test.each([[["check", "-"]], [["diff", "-", "a/compose.yaml"]]])("fails %s", async (words) => {
    const { exit, errors } = await milvusc(words, { files, input });
    expect(exit).toBe(2);
    expect(errors).toMatchSnapshot();
  });
});

describe("the hook milvusc-build", () => {
  async function builtStarter() {
    const host = createMemoryHost(hook);
    await milvuscOn(host, ["init"]);
    return { host, ...(await milvuscOn(host, ["build"])) };
  }

  test("says in one line which command updates stale output", async () => {
    const { host, files: built } = await builtStarter();
    host.writeFile(
      "cluster.mvs",
      built["cluster.mvs"].replace(/>\s*$/, "config { log.level warn } >"),
    );

    const { exit, output, errors } = await milvuscOn(host, ["build", "--check"]);
    expect([exit, output, errors.trim().split("\n").length]).toEqual([1, "", 1]);

    await milvuscOn(host, /`milvusc (.*)`/.exec(errors)[1].split(" "));
    expect((await milvuscOn(host, ["build", "--check"])).exit).toBe(0);
  });

  test("gives a next step for a file that was edited", async () => {
    const { host, files: built } = await builtStarter();
    const path = Object.keys(built).find((name) => name.endsWith("compose.yaml"));
    host.writeFile(path, `${built[path]}# mine\n`);

    const { errors } = await milvuscOn(host, ["build", "--check"]);
    expect(errors).toContain("milvusc explain own-settings");

    await milvuscOn(host, /`milvusc (build.*)`/.exec(errors)[1].split(" "));
    expect((await milvuscOn(host, ["build", "--check"])).exit).toBe(0);
  });
});

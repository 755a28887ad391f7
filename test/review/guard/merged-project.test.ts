/** `build` and `check` on the project that Compose runs: the emitted file together with the user's. */
import { describe, expect, test } from "vitest";
import { milvuscOn } from "../../support/command-line.ts";
import { createMemoryHost } from "../../support/memory-host.ts";

const program = (settings = "", more = "") =>
  `cluster dev standalone < milvus 2.6.27; expose client 127.0.0.1:19530; attu; expose attu 127.0.0.1:3000; ${more}
    target compose { project shop; ${settings} } >`;

const recipes = {
  "an override file": {
    out: ".",
    files: (text) => ({ "compose.override.yaml": `name: shop\n${text}` }),
  },
  include: {
    out: "milvus",
    files: (text) => ({
      "compose.yaml": "name: shop\ninclude: [milvus/compose.yaml]\n",
      "compose.override.yaml": text,
    }),
  },
};

const codesIn = ({ errors }) => errors.match(/^(?:error|warning)\[[\w-]+\]/gm) ?? [];

describe.each(Object.entries(recipes))("with %s", (_, { out, files }) => {
  /** Builds beside an application without faults. Then the application changes. */
  async function run(text, source = program()) {
    const host = createMemoryHost({
      files: { "cluster.mvs": source, ...files("services: { web: { image: a } }") },
    });
    const build = ["build", "cluster.mvs", "--target", "compose", "--out", out];
    await milvuscOn(host, build);
    for (const [name, content] of Object.entries(files(text))) host.writeFile(name, content);

    const [built, checked] = [await milvuscOn(host, build), await milvuscOn(host, ["check"])];
    expect(codesIn(checked)).toEqual(codesIn(built));
    return built;
  }

  test.each([
    ["error[duplicate-host-port]", 'services: { web: { image: a, ports: ["3000:80"] } }'],
    [
      "warning[exposed-store]",
      'services: { etcd: { ports: ["2379:2379"], networks: [frontend] } }',
    ],
    ["error[duplicate-host-port]", 'services: { standalone: { ports: ["19530:19530"] } }'],
    [
      "warning[duplicate-host-port]",
      'services: { a: { image: a, ports: ["80:80"] }, b: { image: a, ports: ["80:81"] } }',
    ],
    ["error[start-cycle]", "services: { etcd: { depends_on: [standalone] } }"],
    ["warning[unknown-host]", "services: { web: { image: a, depends_on: [milvus] } }"],
    ["warning[unreachable-port]", 'services: { minio: { ports: ["127.0.0.1:9001:9001"] } }'],
    ["warning[failing-health-check]", "services: { etcd: { healthcheck: { disable: true } } }"],
    ["warning[blocked-connection]", "services: { etcd: { networks: !override [default] } }"],
    ["warning[undefined-reference]", "services: { web: { image: a, networks: [web] } }"],
    ["warning[invalid-field]", "services: { milvus: { shm_size: 1g } }"],
    [
      "warning[unreachable-milvus]",
      'services: { web: { image: a, environment: { MILVUS_URI: "http://standalone:19530" } } }',
    ],
    [
      "warning[unreachable-milvus]",
      'services: { web: { image: a, environment: ["MINIO_ENDPOINT=minio:9000"] } }',
    ],
    [
      "warning[duplicate-host-name]",
      "services: { s3: { image: a/minio:1, command: server /d, networks: { backend: { aliases: [minio] } } } }",
    ],
    ["warning[joined-store]", "services: { web: { image: a, networks: [backend] } }"],
    [
      "warning[ambiguous-host]",
      "services: { standalone: { networks: [proxy] } }\nnetworks: { proxy: { external: true } }",
    ],
    [
      "warning[ambiguous-host]",
      "services: { web: { image: a } }\nnetworks: { frontend: { external: true } }",
    ],
    [
      "warning[duplicate-host-name]",
      "services: { s3: { image: a, container_name: minio, networks: [frontend] } }",
    ],
  ])("%s: %s", async (code, text) => {
    const built = await run(text);
    expect(codesIn(built)).toEqual([code]);
    expect(built.errors).toContain("┌─ compose.override.yaml:");
    expect(built.exit).toBe(code.startsWith("error") ? 1 : 0);
  });

  test.each([
    'services: { web: { image: a, ports: ["3001:3000", "127.0.0.2:19530:80"] } }',
    'services: { web: { image: a, ports: ["3000:80"], profiles: [debug] } }',
    'services: { etcd: { ports: ["127.0.0.1:2379:2379"], networks: [frontend] } }',
    'services: { web: { image: a, networks: [backend] } }\n# milvusc: allow joined-store "a tool of ours"',
  ])("nothing: %s", async (text) => {
    expect(codesIn(await run(text))).toEqual([]);
  });

  test("a shared network that the program names may have a `minio`", async () => {
    const text =
      "services: { s3: { image: a, container_name: minio }, web: { image: a, environment: [S3_HOST=minio] } }";
    expect(codesIn(await run(text, program("network default { members standalone }")))).toEqual([]);
  });

  test("a finding about the program alone is not repeated", async () => {
    const built = await run("services: { web: { image: b } }", program("", "expose etcd 2379;"));
    expect(codesIn(built)).toEqual(["warning[exposed-store]"]);
  });
});

test("check finds a clash before the first build", async () => {
  const host = createMemoryHost({
    files: {
      "cluster.mvs": program('out "deploy/milvus"'),
      "deploy/compose.yaml":
        'name: shop\ninclude: [milvus/compose.yaml]\nservices: { web: { image: a, ports: ["3000:80"] } }',
    },
  });
  expect(codesIn(await milvuscOn(host, ["check"]))).toEqual(["error[duplicate-host-port]"]);
});

test.each([
  ["error[duplicate-host-port]", 'services: { web: { image: a, ports: ["3000:80"] } }'],
  ["warning[undefined-reference]", "services: { standalone: { shm_size: 1g } }"],
  ["warning[undefined-reference]", "networks: { frontend: { driver: bridge } }"],
])("an including file of any name gets %s for %s", async (code, text) => {
  const files = {
    "cluster.mvs": program('out "milvus"'),
    "stack.yml": `name: shop\ninclude: [milvus/compose.yaml]\n${text}`,
  };
  for (const command of ["check", "build"])
    expect(codesIn(await milvuscOn(createMemoryHost({ files }), [command]))).toEqual([code]);
});

test("a file that `include` lays over the emitted one counts, and the balancer is no second proxy", async () => {
  const host = createMemoryHost({
    files: {
      "cluster.mvs": `cluster dev distributed < milvus 2.6.27; expose client 127.0.0.1:19530
        target compose { out "milvus"; project shop; network default { members proxy } } >`,
      "compose.yaml": "name: shop\ninclude: [{ path: [milvus/compose.yaml, extra.yaml] }]",
      "extra.yaml": 'services: { minio: { ports: ["9000:9000"], networks: [frontend] } }',
    },
  });
  const built = await milvuscOn(host, ["build"]);
  expect(codesIn(built)).toEqual(["warning[exposed-store]"]);
  expect(codesIn(await milvuscOn(host, ["check", "compose.yaml"]))).toEqual(codesIn(built));
});

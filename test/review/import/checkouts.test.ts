/** `import --in-place` in a Git repository. test/oracles/import/ways.test.ts asks Compose about drawn projects. */
import { rmSync } from "node:fs";
import { expect, onTestFinished, test } from "vitest";
import { createRepository } from "../../support/repository.ts";
import { linesWith } from "../lines.ts";
import { application, embedded, inVolumes, standalone, variable } from "./files.ts";
import { obstaclesIn } from "./support.ts";

const main = "compose.yaml";
const override = "compose.override.yaml";
const production = "compose.prod.yaml";

function committed(files) {
  const repository = createRepository();
  onTestFinished(() => rmSync(repository.top, { recursive: true }));
  for (const [name, text] of Object.entries({ ".gitignore": "*.env\n", ...files }))
    repository.write(name, text);
  repository.commit();
  return {
    ...repository,
    importing: (name = main, ...more) => repository.milvusc("import", name, ...more, "--in-place"),
  };
}

const withVariables = (environment) => standalone({ milvus: { environment } });
const amended = (services) => ({ [main]: standalone(), [production]: `services: ${services}` });

test.each([
  ['secret-key "hunter2$key"', application],
  [
    'ETCD_ENDPOINTS env META "etcd:2379"',
    withVariables({ ETCD_ENDPOINTS: variable("META:-etcd:2379") }),
  ],
  [
    'AUTHORIZATIONENABLED env LOGIN "true"',
    withVariables({ COMMON_SECURITY_AUTHORIZATIONENABLED: variable("LOGIN:-true") }),
  ],
  [
    'mount "/embed.yaml" { from "../embed.yaml" }',
    embedded("/var/lib/milvus/meta").replace(
      "    volumes:\n",
      "      ETCD_CONFIG_PATH: /embed.yaml\n$&      - ./embed.yaml:/embed.yaml\n",
    ),
  ],
])("the program keeps %s", async (words, text) => {
  const { importing, read } = committed({ [main]: text, "embed.yaml": "election-timeout: 2500\n" });
  expect(await importing()).toMatch(/^0 /);
  expect(read("cluster.mvs")).toContain(words);
});

test.each([
  [
    "a template of .env sets a relative data folder",
    { [main]: standalone(), ".env.example": "DATA=./data" },
  ],
  [
    "only .env has the Milvus version",
    { [main]: standalone().replace("v2.6.27", variable("TAG:-v2.6.26")), ".env": "TAG=v2.6.27" },
  ],
  [
    "only .env has the address of the object store",
    {
      [main]: withVariables({ MINIO_ADDRESS: variable("STORE") }),
      ".env": "STORE=s3.example.com:443",
    },
  ],
  [
    "Git ignores an env_file",
    { [main]: standalone({ milvus: { env_file: "own.env" } }), "own.env": "LOG_LEVEL=warn" },
  ],
  [
    "a further file sets a password",
    amended("{minio: {environment: {MINIO_SECRET_KEY: walnut77secret}}}"),
  ],
  ["a further file sets mem_limit", amended("{etcd: {mem_limit: 3g}}")],
  [
    "a further file spells a variable differently",
    amended("{milvus: {environment: {minio.region: eu-west-1}}}"),
  ],
  ["Git ignores the output folder", { [main]: standalone(), ".gitignore": "milvus*" }],
  ["a further file names the etcd member", amended("{etcd: {environment: {ETCD_NAME: own}}}")],
  ["a further file extends MinIO", amended(`{copy: {extends: {file: ${main}, service: minio}}}`)],
  [
    "a further file gives etcd an env_file",
    { ...amended("{etcd: {env_file: etcd.conf}}"), "etcd.conf": "ETCD_SNAPSHOT_COUNT=7" },
  ],
  [
    "only the override file gives etcd a volume",
    {
      [main]: standalone({ etcd: { volumes: [] } }),
      [override]: "services: {etcd: {volumes: [./own:/etcd]}}",
    },
  ],
])("it writes nothing if %s", async (_, files) => {
  const { importing, git } = committed(files);
  const said = await importing();
  expect(said).toMatch(/^1 /);
  expect(obstaclesIn(said.slice(2))).toMatchSnapshot();
  expect(String(git("status", "--porcelain"))).toBe("");
});

test("a password that is only a local edit does not reach the program", async () => {
  const { importing, write } = committed({ [main]: application });
  write(main, application.replaceAll("hunter2", "private"));
  const said = await importing();
  expect(said).toMatch(/^1 /);
  expect(obstaclesIn(said.slice(2))).toMatchSnapshot();
});

test("an included file is imported into the project that includes it", async () => {
  const part = "parts/search.yaml";
  const { importing, read } = committed({
    [main]: `name: shop\ninclude: [${part}]\n`,
    [part]: inVolumes(),
  });

  expect(await importing()).toContain(`milvusc import ${part} --in-place`);
  expect(await importing(part)).toContain("cd -- parts && cd ../ && docker compose up -d");
  expect(read("parts/search.mvs")).toContain("project shop");
});

test("a Milvus in a second file stays optional", async () => {
  const first = "services: {db: {image: db}}\n";
  const { importing, read } = committed({ [main]: first, [production]: inVolumes() });

  expect(await importing(main, production)).toContain(`-f ${main} -f ${production} up -d`);
  expect([read(main), read(production)]).toEqual([first, expect.stringContaining("include:")]);
});

test("diff passes an import whose further files move the data, until one of them changes too", async () => {
  const { importing, milvusc, edit } = committed({
    ...amended("{minio: {volumes: [/srv/big:/objects]}}"),
    [override]: "services: {etcd: {volumes: [./own:/etcd], ports: [2379:2379]}}",
  });
  const diff = () => milvusc("diff", "--against", "HEAD", "--fail-on", "data");
  expect(await importing()).toMatch(/^0 /);
  expect(await diff()).toMatch(/^0 (?!.*no longer)/s);

  edit(production, "/srv/big", "/srv/other");
  expect(await diff()).toMatch(/^1 /);
});

test("inline settings of the embedded etcd become a file", async () => {
  const fields =
    "      ETCD_CONFIG_PATH: /e.yaml\n    configs: [{source: embed, target: /e.yaml}]\n$&";
  const services = embedded("/var/lib/milvus/meta").replace("    volumes:\n", fields);
  const { importing, read } = committed({
    [main]: `${services}configs: {embed: {content: "election-timeout: 2500"}}\n`,
  });

  expect(await importing()).toMatch(/^0 /);
  expect(read("embedEtcd.yaml")).toBe("election-timeout: 2500");
  expect(read("milvus/compose.yaml")).toContain('source: "../embedEtcd.yaml"');
});

test("another stack with a MinIO of the same name is no obstacle", async () => {
  const minio =
    "{image: minio/minio, command: server /data, volumes: [./traces:/data], environment: {MINIO_SECRET_KEY: walnut77secret}}";
  const { importing } = committed({
    [main]: standalone(),
    "tracing.yaml": `services: {minio: ${minio}}`,
  });
  const said = await importing();
  expect(said).toMatch(/^0 /);
  expect(linesWith("tracing.yaml", said)).toMatchSnapshot();
});

test("a refusal for a further file ends with `exclude`", async () => {
  const { importing, write } = committed(amended("{etcd: {mem_limit: 3g}}"));
  expect(await importing()).toMatch(/^1 .*`exclude`/s);

  write(".milvusc.yaml", `exclude: [${production}]`);
  expect(await importing()).toMatch(/^0 .*seccomp:unconfined: milvus/s);
});

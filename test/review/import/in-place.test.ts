/** `import --in-place`, and the plain import that offers it. test/oracles/import/in-place.test.ts asks Compose. */
import { expect, test } from "vitest";
import { milvusc } from "../../support/command-line.ts";
import { application, distributed, inVolumes, standalone, variable } from "./files.ts";
import { expectRendered, obstaclesIn, refused } from "./support.ts";

const main = "docker-compose.yml";
const app = { image: "shop:1", depends_on: ["milvus"] };

async function run(command, files) {
  const ran = await milvusc(command.split(" "), { files });
  expect(ran.exit, ran.errors).toBe(0);
  return ran;
}

const inPlace = (files, name = main) => run(`import ${name} --in-place`, files);

const edited = `# The shop.
x-limits: &limits {mem_limit: 1g}

include: [milvus/compose.yaml]
# All that runs.
services:
  # Vectors
  # The application
  app:
    <<: *limits
    image:   'shop:1'   # pinned
    networks: [shop]
    volumes: [objects:/objects:ro]
    depends_on: [vectors]

  minio: {image: "example/files:1", networks: [shop]}

networks:
  shop:
    driver: bridge
`;

test("the report fits one screen, and a build changes nothing", async () => {
  const { files, errors } = await inPlace({ [main]: application });
  expectRendered("in-place", `${files["cluster.mvs"]}\n${errors}`);
  expect(errors.split("\n").length).toBeLessThanOrEqual(24);
  expect((await run("build", files)).errors).toContain("unchanged milvus/compose.yaml");
});

test.each([
  ["as it is", (text) => text],
  ["with CRLF", (text) => text.replaceAll("\n", "\r\n")],
  ["with four spaces", (text) => text.replace(/^ +/gm, "$&$&")],
  ["without a last line end", (text) => text.trimEnd()],
])("all other lines stay: %s", async (_, saved) => {
  const { files } = await inPlace({ [main]: saved(application) });
  expect(files[main]).toBe(saved(edited));
  expect(files[`${main}.before-import`]).toBe(saved(application));
});

test("written passwords go into a file that Git ignores, and nowhere else", async () => {
  const { files, errors } = await inPlace({ [main]: application });
  const holders = Object.keys(files).filter((name) => files[name].includes("hunter2"));

  expect(holders.sort()).toEqual([".env", `${main}.before-import`]);
  expect(files[".env"]).toContain("MILVUS_MINIO_SECRET_KEY='hunter2$key'\n");
  expect(files[".gitignore"]).toContain("/.env\n");
  expect(files[".gitignore"]).toContain("/*.before-import*\n");
  expect(errors).not.toContain("hunter2");
});

test.each([
  ["include: [other.yml]\n", "include: [milvus/compose.yaml, other.yml]\n"],
  ["include:\n- path: other.yml\n", "include:\n- milvus/compose.yaml\n- path: other.yml\n"],
])("it adds to %j, and leaves no empty section", async (before, after) => {
  const other = "services: {db: {image: db}}";
  const { files } = await inPlace({
    [main]: `name: a\n${before}${standalone()}`,
    "other.yml": other,
  });
  const [name, note, ...rest] = files[main].split("\n");
  expect([name, ...rest].join("\n")).toBe(`name: a\n${after}`);
  expect(note).toMatchSnapshot();
});

test("what an override file says about Milvus stays there", async () => {
  const override = "docker-compose.override.yml";
  const text = "services:\n  etcd:\n    volumes: [./milvus/etcd:/etcd]\n";
  const { files } = await inPlace({ [main]: standalone({ app }), [override]: text });

  expect(files[override]).toBe(text);
  expect(files["cluster.mvs"]).toMatch(/out "milvus-generated".*data etcd "volumes\/etcd"/s);
});

test.each([
  ["etcd has no volume", standalone({ etcd: { volumes: [] } }), {}],
  ["services would be renamed", distributed(), {}],
  ["the data folder is an unset variable", standalone().replaceAll("DATA:-.", "DATA"), {}],
  ["the data folder is a relative path in .env", standalone(), { ".env": "DATA=./data" }],
  [
    "a Milvus service defines an anchor",
    `${standalone().replace("etcd:", "$& &data")}x-a: *data\n`,
    {},
  ],
  ["another service extends MinIO", standalone({ copy: { extends: "minio", image: "a" } }), {}],
  [
    "the default network has options",
    standalone({}, { networks: { default: { enable_ipv6: true } } }),
    {},
  ],
  [
    "another service uses the key data-check",
    standalone(
      { db: { image: "db", volumes: ["data-check:/data"] } },
      { volumes: { "data-check": { name: "orders" } } },
    ),
    {},
  ],
])("it writes nothing if %s", async (_, text, more) => {
  expect(obstaclesIn(await refused({ [main]: text, ...more }, "--in-place"))).toMatchSnapshot();
});

test.each([
  ["beside an application", standalone({ app })],
  ["alone", standalone()],
])("a plain import edits nothing, and its next command works: %s", async (_, text) => {
  const plain = await run(`import ${main} --out cluster.mvs`, { [main]: text });
  expect(plain.files).toEqual({
    [main]: text,
    "cluster.mvs": expect.stringContaining("service-name standalone milvus"),
  });
  await run(`import ${main} --out cluster.mvs --check`, plain.files);

  const next = await run(/milvusc (import .*)/.exec(plain.errors)[1], plain.files);
  expect(next.files).toEqual((await inPlace({ [main]: text })).files);
  const script = await run(`import ${main} --out cluster.mvs --script switch.sh`, plain.files);
  expect(script.files["cluster.mvs"]).toContain('out "."');
});

test("an edited program is used if it keeps the data and the version", async () => {
  const { files } = await run(`import ${main} --out cluster.mvs`, { [main]: standalone({ app }) });
  const withEdit = (from, to) => ({
    ...files,
    "cluster.mvs": files["cluster.mvs"].replace(from, to),
  });

  const harmless = withEdit("client 19530", "client 19531");
  expect((await inPlace(harmless)).files["milvus/compose.yaml"]).toContain("19531:19530");
  const script = ["import", main, "--out", "cluster.mvs", "--script", "switch.sh"];
  expect(await milvusc(script, { files: harmless })).toMatchObject({ exit: 2 });

  for (const harmful of [withEdit("volumes/etcd", "other"), withEdit("2.6.27", "2.6.26")]) {
    const ran = await milvusc(["import", main, "--in-place"], { files: harmful });
    expect([ran.exit, ran.files]).toEqual([1, harmful]);
  }
});

test("a second run changes nothing, and works again after going back", async () => {
  const { files } = await inPlace({ [main]: application });
  const again = await milvusc(["import", main, "--in-place"], { files });
  expect([again.exit, again.files]).toEqual([1, files]);
  expect(again.errors).toMatchSnapshot();

  expect((await inPlace({ ...files, [main]: application })).files).toEqual(files);
});

test("two Compose files become two programs that do not collide", async () => {
  const prod = "docker-compose.prod.yml";
  const first = await inPlace({ [main]: application, [prod]: application });
  const { files, errors } = await inPlace(first.files, prod);

  expect(errors).toContain(`docker compose -f ${prod} up -d`);
  expect(files[prod]).toContain("include: [milvus-prod/compose.yaml]");
  expect((await run("build cluster.mvs prod.mvs", files)).errors).not.toContain("wrote milvus");
  for (const command of ["check", "check prod.mvs"])
    expect((await run(command, files)).errors).not.toMatch(/\[(?:duplicate|shared|unused)-/);
});

test.each([
  ["expose client env PORT 127.0.0.1:19530", [`127.0.0.1:${variable("PORT:-19530")}:19530`]],
  ["expose client 0", ["19530"]],
  [
    "expose client 127.0.0.1:1953 and 127.0.0.2:1953",
    ["127.0.0.1:1953:19530", "127.0.0.2:1953:19530"],
  ],
])("ports stay: %s", async (statement, ports) => {
  const { files } = await inPlace({ [main]: standalone({ milvus: { ports } }) });
  expect(files["cluster.mvs"]).toContain(statement);
});

test("Milvus' public login in the application hides no name in the report", async () => {
  const client = { ...app, environment: ["MILVUS_TOKEN=root:Milvus"] };
  const { errors } = await inPlace({ "milvus.yml": standalone({ client }) }, "milvus.yml");
  expect(errors).toContain("docker compose -f milvus.yml up -d");
});

test.each([
  [standalone({ app }), { ".env": "DATA=/srv" }],
  [application, {}],
])("a build between the two imports passes, and points to the second: %#", async (text, more) => {
  const plain = await run(`import ${main} --out cluster.mvs`, { [main]: text, ...more });
  const built = await run("build", plain.files);
  expect(built.errors).toContain("`milvusc import --in-place`");
  expect((await inPlace(built.files)).files[main]).toContain("include: [milvus/compose.yaml]");
});

test("the data folders are kept out of Git", async () => {
  const { files } = await inPlace({ [main]: standalone({ app }) });
  expect(files[".gitignore"]).toContain("/volumes/etcd/\n");
});

test("an unset variable leads to .env, and then to the same import", async () => {
  const environment = { ETCD_ENDPOINTS: "etcd:2379", MINIO_ADDRESS: variable("OBJECTS") };
  const files = { [main]: standalone({ app, milvus: { environment } }) };
  const report = await refused(files, "--in-place");
  expect(obstaclesIn(report)).toMatchSnapshot();

  const again = /milvusc (import .*)/.exec(report)[1];
  const ran = await run(again, { ...files, ".env": "OBJECTS=minio:9000" });
  expect(ran.files[main]).toContain("include: [milvus/compose.yaml]");
});

test("after the copy of unsaved data, the printed import edits a file of any name", async () => {
  const files = { "dev.yml": standalone({ app, etcd: { volumes: [] } }) };
  const { errors } = await milvusc(["import", "dev.yml", "--in-place"], { files });
  const mounts = {
    "data-mounts.yaml": 'services: \n  etcd: {volumes: ["./copied-data/etcd:/etcd"]}\n',
  };

  const ran = await run(/milvusc (import .*)/.exec(errors)[1], { ...files, ...mounts });
  expect(ran.files["dev.mvs"]).toContain('data etcd "../copied-data/etcd"');
});

test("the report says nothing of a profile and a port that stay", async () => {
  const profiles = ["vectors"];
  const milvus = { profiles, ports: [`${variable("PORT")}:19530`] };
  const text = standalone({ etcd: { profiles }, minio: { profiles }, milvus });
  const { files, errors } = await inPlace({ [main]: text, ".env": "PORT=19531" });

  expect(files["cluster.mvs"]).toMatch(/env PORT 0.*profiles all "vectors"/s);
  expect(errors).toContain("docker compose --profile vectors up -d");
  expect(errors).not.toMatch(/PORT|Compose profiles/);
});

test("an external volume, and a login that is the same today, are no news", async () => {
  const environment = { MINIO_ROOT_USER: variable("USER_NAME:-minioadmin") };
  const volumes = { etcd: null, objects: { external: true }, milvus_data: null };
  const { files, errors } = await inPlace({
    [main]: inVolumes({ minio: { environment } }, { volumes }),
  });

  expect(files["cluster.mvs"]).toContain('data minio key "objects" external "objects"');
  expect(errors).not.toMatch(/external|accessKeyID/);
});

test("the report of an edit names each loss, because no second import can", async () => {
  const sysctls = Object.fromEntries(
    Array.from({ length: 30 }, (_, index) => [`net.core.setting_${index}`, 1]),
  );
  const { errors } = await inPlace({ [main]: standalone({ milvus: { sysctls } }) });
  expect(errors).toMatch(/setting_29 .*milvus/);
});

test("with --all, check does not repeat the findings of the program in its output", async () => {
  const { files } = await inPlace({ [main]: application });
  const codesOf = async (command) => (await run(command, files)).errors.match(/^\w+\[.*?\]/gm);
  expect(await codesOf("check --all")).toEqual(await codesOf("check"));
});

test("a distributed cluster with one service for each role keeps its names", async () => {
  const text = distributed("rootcoord datacoord querycoord proxy querynode datanode indexnode");
  const { files } = await inPlace({ [main]: text });
  expect(files["cluster.mvs"]).toMatch(/service-name pulsar queue/);
  expect(files["cluster.mvs"]).toMatch(/service-name proxy proxy3/);
});

test.each(
  [
    ["docker-compose.override.yml", ""],
    ["prod.yml", `COMPOSE_FILE=${main}:prod.yml\n`],
    ["compose.prod.yaml", "COMPOSE_FILE=compose.yaml:compose.prod.yaml\n", "compose.yaml"],
  ].map(([later, env, first = main]) => [later, env, first]),
)("the report names the folder that %s mounts", async (later, env, first) => {
  const files = {
    [first]: `services:
  etcd: {image: "quay.io/coreos/etcd:v3.5.25", command: etcd --listen-client-urls=http://0.0.0.0:2379 --data-dir=/etcd, volumes: ["./unused:/etcd"]}
  standalone:
    image: milvusdb/milvus:v2.6.11
    command: [milvus, run, standalone]
    environment: {ETCD_ENDPOINTS: "etcd:2379", COMMON_STORAGETYPE: local}
    volumes: ["./state:/var/lib/milvus"]
`,
    [later]: 'services: {etcd: {volumes: ["./ssd:/etcd"]}}',
    ".env": env,
  };
  expect((await inPlace(files, first)).errors).toContain("data ./ssd, ./state\n");
});

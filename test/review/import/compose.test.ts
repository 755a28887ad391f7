/** `import` of Compose files. */
import { expect, test } from "vitest";
import { importDeployment } from "../../../src/index.ts";
import { milvusc } from "../../support/command-line.ts";
import { linesWith } from "../lines.ts";
import { composeFiles, distributed, embedded, inVolumes, standalone, variable } from "./files.ts";
import { expectRendered, imported, obstaclesIn, refused } from "./support.ts";

const file = (text: string, more = {}) => ({ "docker-compose.yml": text, ...more });
const milvus = (fields: object) => standalone({ milvus: fields });
const onHost = { network_mode: "host" };
const data = "./milvus:/var/lib/milvus";

test("program and report for a standalone with an application", async () => {
  const services = {
    milvus: { container_name: "shop_milvus", ulimits: { nofile: 65536 }, mem_limit: "8g" },
    minio: { environment: { MINIO_ACCESS_KEY: "shop", MINIO_SECRET_KEY: "hunter2-key" } },
    app: { image: "shop:1", depends_on: ["milvus"] },
  };
  const text = inVolumes(services, { networks: { default: { name: "milvus" } } });
  const { program, report } = await importDeployment([{ name: "compose.yaml", text }], {
    project: "shop",
  });
  expectRendered("compose", `${program}\n${report}`);
});

test.each(Object.entries(composeFiles))(
  "the program builds beside the old file: %s",
  async (_, text) => {
    const { program } = await imported(file(text));
    const files = file(text, { "a.mvs": program });
    const { exit, errors } = await milvusc(["build"], { files });
    expect(exit, errors).toBe(0);
  },
);

test.each([
  ["storage rocksmq", standalone()],
  ["storage woodpecker", milvus({ environment: { MQ_TYPE: "woodpecker" } })],
  ['data standalone "volumes/milvus" below env DATA "."', standalone()],
  ['data etcd "meta data" below env DISK\n', composeFiles["a required variable"]],
  ['data standalone key "milvus_data"', inVolumes()],
  [
    'data etcd "./all/meta"',
    standalone({ etcd: { command: "etcd --data-dir /all/meta", volumes: ["./all:/all"] } }),
  ],
  ['image "minio/minio:latest"', standalone({ minio: { image: "minio/minio:latest" } })],
  [
    'etcd.rootPath env ROOT "shop"',
    milvus({ environment: { ETCD_ROOT_PATH: variable("ROOT:-shop") } }),
  ],
  [
    "expose client 19531",
    standalone({
      etcd: onHost,
      minio: onHost,
      milvus: { ...onHost, ports: [], environment: ["PROXY_PORT=19531"] },
    }),
  ],
  ['data standalone "./s/milvus"', milvus({ volumes: ["./s:/var/lib"] })],
  ['data minio "C:/data/m"', standalone({ minio: { volumes: ["C:/data/m:/objects"] } })],
  ["expose client off", milvus({ ports: [] })],
  ["expose client [::1]:19531", milvus({ ports: ["[::1]:19531:19530"] })],
  [
    "expose minio.console 9090",
    standalone({
      minio: { command: "server /objects --console-address :9090", ports: ["9090:9090"] },
    }),
  ],
  ['join "shared"', standalone({}, { networks: { default: { name: "shared", external: true } } })],
  ['join "work_default"', standalone({}, { networks: { default: { enable_ipv6: true } } })],
  ['GOGC "a \\" } > $b"', milvus({ environment: { GOGC: 'a " } > $$b' } })],
  ["querynode x2", distributed()],
  ['roles { image "registry.example.com/milvus:v2.4.24" }', distributed()],
])("the program has %s", async (words, text) => {
  expect((await imported(file(text))).program).toContain(words);
});

test("a mounted milvus.yaml shrinks to the keys that differ", async () => {
  const config = `etcd: {rootPath: by-dev, endpoints: "localhost:2379"}
minio: {bucketName: shop, rootPath: files}
rocksmq: {path: /var/lib/milvus/rdb_data}
pulsar: {tenant: unused}
proxy: {port: 19530, maxNameLength: 255, maxPasswordLength: 64}`;
  const text = milvus({ volumes: [data, "./milvus.yaml:/milvus/configs/milvus.yaml"] });
  const { program } = await imported(file(text, { "milvus.yaml": config }));
  expect(program).toContain("config { minio.bucketName shop; proxy.maxPasswordLength 64 }");
});

test("no password reaches the program or the report", async () => {
  const login = { MINIO_ROOT_USER: "hunter1", MINIO_ROOT_PASSWORD: variable("KEY:-hunter2-key") };
  const environment = {
    COMMON_SECURITY_AUTHORIZATIONENABLED: "true",
    COMMON_SECURITY_DEFAULTROOTPASSWORD: "hunter3",
    HTTPS_PROXY: "http://me:hunter4@proxy.example.com:3128",
    MILVUSAI_OPENAI_API_KEY: variable("OPENAI"),
    MILVUS_PW: "hunter8",
    "credential.a.apikey": "hunter5",
  };
  const text = standalone({
    minio: { environment: login },
    milvus: { environment, env_file: ".env" },
  });
  const { program, report } = await imported(
    file(text, { ".env": "OPENAI=hunter6\nSALT=hunter7\n" }),
  );
  expect(program + report).not.toContain("hunter");
  expect(program).toContain(
    "authorization on { root env MILVUS_ROOT_PASSWORD; management open not-inherited }",
  );
  expect(program).toContain("secret-key env KEY }");
  const line = text.split("\n").findIndex((one) => one.includes("hunter3")) + 1;
  expect(report).toMatch(
    new RegExp(`docker-compose.yml:${line}: .* \\.env .*MILVUS_ROOT_PASSWORD=`),
  );
});

test("a value that cannot be written is reported, and the rest is imported", async () => {
  const { program, report } = await imported(
    file(milvus({ environment: { PROXY_MAXNAMELENGTH: "long", GOGC: "a\nb" } })),
  );
  expect(program).not.toMatch(/config|variables/);
  expect(report.match(/^\S.*\n(?: .*\n)*? .*maxNameLength.*/im)?.[0]).toMatchSnapshot();
});

test("an override file counts, and is moved out of the way", async () => {
  const override = "services: {etcd: {volumes: [./elsewhere:/etcd]}}";
  const { program, report } = await imported(
    file(standalone(), { "docker-compose.override.yml": override }),
  );
  expect(program).toContain('data etcd "./elsewhere"');
  expect(report).toContain(
    "mv docker-compose.override.yml before-import.docker-compose.override.yml",
  );
});

test.each([
  ["the tag latest", milvus({ image: "milvusdb/milvus:latest" })],
  ["Milvus 2.1", milvus({ image: "milvusdb/milvus:v2.1.4" })],
  ["an embedded etcd outside the volume", embedded()],
  [
    "an etcd whose volume is mounted elsewhere",
    standalone({ etcd: { volumes: ["./etcd:/etcd-data"] } }),
  ],
  [
    "a MinIO on an anonymous volume",
    standalone({ minio: { volumes: [{ type: "volume", source: "", target: "/objects" }] } }),
  ],
  ["a MinIO without a command", standalone({ minio: { command: undefined } })],
  ["a missing env_file", milvus({ env_file: "milvus.env" })],
  ["a startup script", milvus({ command: "sh -c './prepare && milvus run standalone'" })],
  [
    "a variable in the middle of a path",
    standalone({ etcd: { volumes: [`./${variable("STAGE:-dev")}/etcd:/etcd`] } }),
  ],
  [
    "objects in a subfolder of the volume",
    inVolumes({ minio: { command: "minio server /objects/inner" } }),
  ],
  ["a missing role", distributed("querynode")],
  ["an undeclared volume", inVolumes({}, { volumes: {} })],
  [
    "an application with the name of a data store",
    standalone({ app: { image: "shop:1", container_name: "etcd" } }),
  ],
  [
    "a custom folder for Pulsar",
    distributed().replace("pulsar standalone", "$& --bookkeeper-dir data/own"),
  ],
  ["a network_mode", milvus({ network_mode: "service:etcd" })],
  ["Bitnami's MinIO", standalone({ minio: { image: "bitnami/minio:2024" } })],
  ["an old MinIO", standalone({ minio: { image: "minio/minio:RELEASE.2020-12-03T00-03-10Z" } })],
  [
    "a store in extra_hosts",
    milvus({ environment: { MINIO_ADDRESS: "store:9000" }, extra_hosts: ["store:192.0.2.1"] }),
  ],
  ["a file without Milvus", "services: {app: {image: shop}}"],
  ["invalid YAML", "services: ["],
])("it refuses %s", async (_, text) => {
  expect(obstaclesIn(await refused(file(text)))).toMatchSnapshot();
});

test("the error of invalid YAML is shown with the refusal", async () => {
  expect(await refused(file("services: ["))).toContain("error[invalid-yaml]");
});

test("standard input has no folder that names the project", async () => {
  const input = inVolumes();
  expect((await milvusc(["import", "-"], { input })).errors).toContain("--project NAME");
  const { output } = await milvusc(["import", "-", "--project", "shop"], { input });
  expect(output).toMatch(/project shop.*key "milvus_data"/s);
});

test("--out writes a new file, and never an existing one", async () => {
  const words = ["import", "it's/docker-compose.yml", "--out", "a.mvs", "--verbose"];
  const first = await milvusc(words, { files: { "it's/docker-compose.yml": standalone() } });
  expect(first.files["a.mvs"]).toContain("project its");
  expect(first.errors).toContain("cd -- 'it'\\''s'\n");
  expect(first.errors).toContain("milvusc build ../a.mvs ");
  const files = { ...first.files, "a.mvs": "mine" };
  expect(await milvusc(words, { files })).toMatchObject({ exit: 1, files });
});

test.each([
  ["another project than the folder's", file(inVolumes()), ["--project", "other"]],
  [
    "an override file",
    file(standalone(), { "compose.override.yaml": "services: {etcd: {volumes: [./e:/etcd]}}" }),
    [],
  ],
  ["its own .env.example", file(standalone(), { ".env.example": "A=1" }), []],
  ["the name of our file", { "compose.yaml": standalone() }, []],
])("the switch renames what would stop the build: %s", async (_, old, flags) => {
  const { program, report } = await imported(old, ...flags);
  const files: Record<string, string> = { ...old, "a.mvs": program };
  for (const [name] of report.matchAll(/(?<=\|\| mv )\S+(?= before-import)/g)) delete files[name];
  const { exit, errors } = await milvusc(["build", "a.mvs", "--target", "compose", "--out", "."], {
    files,
  });
  expect(exit, errors).toBe(0);
});

test.each([
  ["an application", "services: {db: {image: postgres, volumes: [./pg:/data]}}"],
  ["another Milvus", inVolumes()],
])("the switch builds beside a main file with %s, and leaves that file alone", async (_, main) => {
  const old = { "docker-compose.milvus.yml": standalone(), "docker-compose.yml": main };
  const words = ["import", "docker-compose.milvus.yml", "--script", "switch.sh"];
  const { output: program, errors: report, files: written } = await milvusc(words, { files: old });
  expect(report).toContain("with `-f docker-compose.yml`");
  let files: Record<string, string> = { ...old, "cluster.mvs": program };
  for (const [line] of written["switch.sh"].matchAll(/(?<=^ +milvusc )build cluster.*/gm)) {
    const ran = await milvusc(line.split(" "), { files });
    expect(ran.exit, ran.errors).toBe(0);
    const moved = Object.entries(ran.files).map(([name, text]) => [name.split("/").at(-1), text]);
    files = Object.fromEntries(moved);
  }
  expect(files).toMatchObject({ ...old, "compose.yaml": expect.stringContaining("volumes/etcd") });
});

test("a copy of the milvus.yaml of 2.6.0 names a folder that Woodpecker does not use", async () => {
  const config = [
    "minio: {rootPath: files}",
    "mq: {type: woodpecker}",
    "woodpecker: {storage: {type: minio, rootPath: /var/lib/milvus/woodpecker}}",
  ].join("\n");
  const volumes = [data, "./milvus.yaml:/milvus/configs/milvus.yaml"];
  const text = milvus({ image: "milvusdb/milvus:v2.6.0", volumes });
  expect((await imported(file(text, { "milvus.yaml": config }))).program).toContain("woodpecker");
});

test("a file with MinIO's password is not taken for the password", async () => {
  const environment = { MINIO_ROOT_PASSWORD_FILE: "/run/secrets/minio" };
  const { program, report } = await imported(file(standalone({ minio: { environment } })));
  expect(program).not.toContain("_FILE");
  expect(report.match(/^\S.*\n.*MINIO_ROOT_PASSWORD_FILE.*/m)?.[0]).toMatchSnapshot();
});

test("COMPOSE_FILE would keep Compose from finding the new file", async () => {
  const files = file(standalone(), { ".env": "COMPOSE_FILE=docker-compose.yml\n" });
  expect(linesWith("COMPOSE_FILE", (await imported(files)).report)).toMatchSnapshot();
});

test("an empty variable is no login, and an IP address is no host name", async () => {
  const networks = { default: { ipv4_address: "172.30.0.2" } };
  const text = standalone({ minio: { environment: { MINIO_ROOT_USER: "" }, networks } });
  expect((await imported(file(text))).program).not.toMatch(/credentials|172/);
});

test("a kept MinIO image without curl gets a health check that it can run", async () => {
  const image = "minio/minio:RELEASE.2024-01-16T16-07-38Z";
  const { program } = await imported(file(standalone({ minio: { image } })));
  const { output } = await milvusc(["build", "-", "--target", "compose"], { input: program });
  expect(output).toContain("|| mc ready local");
});

test("MinIO's documented login is no password, also in a variable that nothing reads", async () => {
  const environment = { MINIO_ACCESS_KEY: "minioadmin", MINIO_SECRET_KEY: "hunter2-key" };
  const { program } = await imported(file(milvus({ environment })));
  expect(program).toContain("MINIO_ACCESS_KEY minioadmin; MINIO_SECRET_KEY env MINIO_SECRET_KEY");
});

test("a store that Milvus dials through a link is not taken for an external one", async () => {
  const linked = milvus({ links: ["etcd:meta"], environment: { ETCD_ENDPOINTS: "meta:2379" } });
  expect((await imported(file(linked))).program).toContain("storage etcd");
});

test("stores that share a folder keep it, in a program that builds", async () => {
  const text = standalone({
    etcd: { command: "etcd --data-dir /etcd", volumes: ["./all:/etcd"] },
    minio: { command: "minio server /data", volumes: ["./all:/data"] },
  });
  const { program } = await imported(file(text));
  const build = async (source) =>
    (await milvusc(["build", "a.mvs", "--target", "compose"], { files: { "a.mvs": source } })).exit;
  expect(await build(program)).toBe(0);
  expect(await build(program.replace(/allow shared-data-folder.*/, ""))).toBe(1);
});

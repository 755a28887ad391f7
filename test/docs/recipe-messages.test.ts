/** Somebody who tries a job without the manual meets a message that names the recipe. */
import { describe, expect, test } from "vitest";
import { milvusc } from "../support/command-line.ts";
import { builtFolder, compose, k8s, programOf, stores, version } from "./built-folder.ts";

const standalone = (...lines) => programOf("standalone", version, ...lines);
const replacing = (old, now) => `- ${old}\n+ ${now}`;
const mode = replacing("cluster dev standalone <", "cluster dev distributed <");
const s3 = 'external s3 "s3.example.com:443" { bucket vectors; credentials secret s3 }';
const [oldRoot, newRoot] = ["OLD", "NEW"].map((name) => `authorization on { root env ${name} }`);

/** The job, its page, the edit, and the program before it if that is not the one of `init`. */
const attempts = [
  ["turn on a login", "passwords", "+ authorization on"],
  [
    "change the password of root",
    "passwords",
    replacing(oldRoot, newRoot),
    standalone(oldRoot, compose),
  ],
  ["go to production with default logins", "passwords", "+ environment production"],
  ["replace minioadmin", "passwords", replacing(stores, `${stores} { credentials secret minio }`)],
  [
    "grow a disk",
    "disks",
    replacing("storage etcd(3)", "storage etcd(3) { disk 20Gi }"),
    standalone("storage etcd(3)", k8s),
  ],
  ["move to another disk", "disks", '  target compose {\n+ data all "/mnt/big"'],
  ["add members", "moving-data", replacing(stores, "storage woodpecker, etcd(3), minio")],
  ["add S3 beside MinIO", "moving-data", `+ ${s3}`],
  ["put S3 in place of MinIO", "moving-data", replacing(stores, s3)],
  ["go distributed", "moving-data", mode],
  ["go distributed on Kubernetes", "moving-data", mode, standalone(k8s)],
  ["go distributed with RocksMQ", "moving-data", mode, standalone("storage rocksmq", compose)],
  ["go distributed with local files", "moving-data", mode, standalone("storage local", compose)],
  ["replace the target", "moving-data", replacing(compose, k8s), standalone(compose)],
  [
    "replace the target and its folder",
    "moving-data",
    replacing(compose, 'target k8s { out "k8s" }'),
    standalone(compose),
  ],
  ["change the version", "upgrades", replacing(version, "milvus 3.0.6")],
  [
    "go back a version",
    "upgrades",
    replacing(version, "milvus 2.5.27"),
    standalone("storage rocksmq", compose),
  ],
  ["write a size for gRPC", "connecting", "+ config { proxy.grpc.serverMaxRecvSize 512Mi }"],
  ["write `webui`", "connecting", "+ webui"],
  ["expose `webui`", "connecting", "+ expose webui 9091"],
  ["expose `standalone.webui`", "connecting", "+ expose standalone.webui 9091"],
];

const naming = (page) => new RegExp(`milvusc explain ${page}(?![\\w-])`);

test.each(attempts)("%s: %s", async (_, page, diff, program) => {
  const { edit, run } = await builtFolder(program);
  edit(diff);
  expect((await run("milvusc build")).errors).toMatch(naming(page));
});

test("remove the only cluster: removing", async () => {
  const { host, run } = await builtFolder();
  host.writeFile("cluster.mvs", "");
  expect((await run("milvusc build")).errors).toMatch(naming("removing"));
});

test("the steps of a restore: moving-data", async () => {
  const backup = 'backup { to s3 "s3.example.com:443" { bucket dumps; credentials secret dumps } }';
  const { read } = await builtFolder(standalone(backup, compose));
  expect(read("install-milvus.txt")).toMatch(naming("moving-data"));
});

test("a first build names the address of the WebUI", async () => {
  const files = { "cluster.mvs": standalone("expose standalone.metrics 127.0.0.1:9091", compose) };
  expect((await milvusc(["build"], { files })).errors).toContain("http://127.0.0.1:9091/webui/");
});

test("the plan of an upgrade: upgrades", async () => {
  const { run } = await builtFolder();
  expect((await run("milvusc upgrade --to 3.0.6")).output).toMatch(naming("upgrades"));
});

test.each(["authorization", "authorization root", "storage credentials"])(
  "explain %s: passwords",
  async (words) => {
    expect((await milvusc(["explain", ...words.split(" ")])).output).toMatch(naming("passwords"));
  },
);

describe("a script that starts Milvus: adopting", () => {
  const run = "sudo docker run -d milvusdb/milvus:v2.6.27 milvus run standalone\n";
  const files = {
    "standalone_embed.sh": `start() {\n  cat <<END >etcd.yaml\nname: one\nEND\n  ${run}}\ncase $1 in\n  start) start ;;\nesac\n`,
    "standalone_embed.bat": `@echo off\n${run}`,
    // This one is valid YAML too.
    start: `#!/usr/bin/env bash\n${run}`,
  };

  test.each(Object.keys(files))("import %s", async (name) => {
    const result = await milvusc(["import", name, "--out", "cluster.mvs"], { files });
    expect(result).toMatchObject({ exit: 1, files });
    expect(result.errors).toContain("milvusc explain adopting");
    expect(result.errors).toMatchSnapshot();
  });

  test("check", async () => {
    const { output, errors } = await milvusc(["check", "standalone_embed.sh"], { files });
    expect(output + errors).toMatch(naming("adopting"));
  });

  test("a Compose file that mentions the command is no script", async () => {
    const text = `# ${run}services:\n  milvus:\n    image: milvusdb/milvus:v2.6.27\n    command: milvus run standalone\n`;
    const { output, errors } = await milvusc(["check", "compose.yaml"], {
      files: { "compose.yaml": text },
    });
    expect(output + errors).toContain("checked 1 deployment");
  });
});

describe("a login in .env that the store would refuse: passwords", () => {
  async function buildWith(storage, variables) {
    const { host, run } = await builtFolder(standalone(`storage ${storage}`, compose));
    host.writeFile(".env", variables);
    return await run("milvusc build");
  }
  const secret = "{ credentials secret keys }";

  test.each([
    [
      `minio ${secret}`,
      "KEYS_ACCESSKEY=milvus\nKEYS_SECRETKEY=abcde\n",
      "password for minio has 5",
    ],
    [
      `rocksmq, minio(4) ${secret}`,
      "KEYS_ACCESSKEY=ab\nKEYS_SECRETKEY=12345678\n",
      "user for minio has 2",
    ],
    [
      `silo ${secret}`,
      "KEYS_SECRETKEY=12345678\nexport KEYS_SECRETKEY='abcde' # new\n",
      "password for silo has 5",
    ],
    [
      'minio { credentials { access-key milvus; secret-key env P "long-enough" } }',
      "P=abcde\n",
      "password for minio has 5",
    ],
  ])("%s, %j", async (storage, variables, message) => {
    const { exit, errors } = await buildWith(storage, variables);
    expect([exit, errors.match(/error\[.*/g)]).toEqual([
      1,
      [expect.stringContaining(`[short-credentials]: the ${message} characters`)],
    ]);
    expect(errors).toMatch(naming("passwords"));
    expect(errors).not.toContain("abcde");
  });

  test.each([
    "KEYS_ACCESSKEY=abc\nKEYS_SECRETKEY=12345678\n",
    "KEYS_SECRETKEY=\n",
    "KEYS_SECRETKEY=$FROM_SHELL\n",
  ])("%j is accepted", async (variables) =>
    expect((await buildWith(`minio ${secret}`, variables)).exit).toBe(0),
  );

  test("the files that run stay as they are", async () => {
    const { host, run, read, edit } = await builtFolder();
    const before = read("compose.yaml");
    edit(replacing(stores, `${stores} ${secret}`));
    host.writeFile(".env", "KEYS_ACCESSKEY=milvus\nKEYS_SECRETKEY=abcde\n");
    expect((await run("milvusc build")).exit).toBe(1);
    expect(read("compose.yaml")).toBe(before);
  });
});

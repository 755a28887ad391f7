/** Each refusal of `import` names a line and a workaround, and that leads to a program. */
import { expect, test } from "vitest";
import { milvusc } from "../../support/command-line.ts";
import { linesWith } from "../lines.ts";
import { embedded, standalone, variable } from "./files.ts";
import { expectRendered, imported, installed, obstaclesIn, refused, scripted } from "./support.ts";

const file = (text, more = {}) => ({ "docker-compose.yml": text, ...more });
const sed = [
  "bash",
  "-c",
  "sed -i s/a-bucket/docs/ /milvus/configs/milvus.yaml && milvus run standalone",
];
const withScript = {
  minio: {
    command: undefined,
    entrypoint: ["sh", "-c", "(sleep 9; mc mb a/b) & exec minio server /objects"],
  },
};
const lineOf = (text, words) => text.split("\n").findIndex((line) => line.includes(words)) + 1;

/** The switch renames some files, and then builds into their folder. */
async function expectBuild(all, report) {
  const files = { ...all };
  for (const [name] of report.matchAll(/(?<=\|\| mv )\S+(?= before-import)/g)) delete files[name];
  const { exit, errors } = await milvusc(["build", "a.mvs", "--target", "compose", "--out", "."], {
    files,
  });
  expect(exit, errors).toBe(0);
}

/** Writes the file of the printed commands, and runs the import that they end with. */
async function followed(files) {
  const report = await refused(files);
  const [, lines, name] = /printf '%s\\n' services: \\\n(.*?) >(\S+)/s.exec(report) ?? [];
  const text = [
    "services:",
    ...[...(lines ?? "").matchAll(/'(.*)'/g)].map(([, line]) => line),
  ].join("\n");
  const words = /^ {2}milvusc (import .*)$/m.exec(report)[1].split(" ");
  const ran = await milvusc([...words, "--script", "s.sh"], {
    files: { ...files, ...(name && { [name]: text }) },
  });
  expect(ran.exit, ran.errors).toBe(0);
  await expectBuild(ran.files, ran.files["s.sh"]);
  return { program: ran.files["a.mvs"], report: ran.errors + ran.files["s.sh"] };
}

test("the commands that copy data out of containers", async () => {
  const text = standalone({ etcd: { command: "etcd --name meta" }, milvus: { volumes: [] } });
  expectRendered("copy-out", await refused(file(text)));
});

test("with --script, those commands are a file and not in the report", async () => {
  const files = file(standalone({ milvus: { volumes: [] } }));
  const words = ["import", ...Object.keys(files), "--out", "a.mvs", "--script", "copy.sh"];
  const ran = await milvusc(words, { files });
  expect(ran.exit).toBe(1);
  expect(ran.errors).toContain("sh copy.sh");
  expect(ran.errors).not.toContain("set -e");
  expect(ran.files).toEqual({ ...files, "copy.sh": expect.any(String) });
  expect(ran.files["copy.sh"]).toContain(" cp milvus:/var/lib/milvus ./copied-data");
});

test.each([
  ['data etcd "./copied-data/etcd"', standalone({ etcd: { command: "etcd" } })],
  ['data etcd "./copied-data/etcd"', standalone({ etcd: { volumes: ["./etcd:/etcd-data"] } })],
  ['data minio "./copied-data/minio"', standalone({ minio: { volumes: ["/objects"] } })],
  ['data standalone "./copied-data/milvus"', standalone({ milvus: { volumes: [] } })],
  [
    'data standalone "./copied-data/milvus"',
    standalone({ milvus: { volumes: ["./m:/var/lib/milvus/data"] } }),
  ],
  ['ETCD_DATA_DIR "/var/lib/milvus/copied-etcd"', embedded()],
  [
    'data standalone "./copied-data/milvus"',
    embedded().replace(":/var/lib/milvus", ":/var/lib/milvus/data"),
  ],
  ['external etcd "etcd:2379"', standalone({ etcd: { image: "bitnami/etcd:3.5", volumes: [] } })],
  ['external s3 "minio:9000"', standalone(withScript)],
  [
    'external etcd "etcd:2379"',
    standalone({ etcd: { command: "etcd --config-file /etcd/own.yaml" } }),
  ],
  [
    'external s3 "minio:9000"',
    standalone({ minio: { image: "minio/minio:RELEASE.2020-12-03T00-03-10Z" } }),
  ],
  ['external etcd "etcd:2379"', standalone({ etcd: { volumes: [], tmpfs: "/etcd" } })],
  [
    "storage etcd",
    standalone({ other: { image: "milvusdb/milvus:v2.6.27", command: "milvus run standalone" } }),
  ],
])("the workaround leads to a program with %s", async (words, text) => {
  expect((await followed(file(text))).program).toContain(words);
});

test("a store that stays in the old file is neither stopped nor removed", async () => {
  const { report } = await followed(file(standalone(withScript)));
  expect(report).toContain("rm --stop --force etcd milvus\n");
  expect(report).toContain("up -d --no-deps minio\n");
});

test("what would be refused after a copy of the data is reported before it", async () => {
  const text = standalone({ milvus: { volumes: [], environment: { ETCD_ENDPOINTS: undefined } } });
  const report = await refused(file(text));
  expect(report).toContain(`:${lineOf(text, " milvus:")}: `);
  expect(obstaclesIn(report)).toMatchSnapshot();
});

test("a file above the folder leads to --root, and the switch builds without it", async () => {
  const volumes = ["./milvus:/var/lib/milvus", "../conf/user.yaml:/milvus/configs/user.yaml"];
  const files = {
    "deploy/docker-compose.yml": standalone({ milvus: { volumes } }),
    "conf/user.yaml": "minio: {bucketName: docs}",
  };
  expect(await refused(files, "--root", "deploy")).toContain(
    "import docker-compose.yml --root .. ",
  );
  const { program, report } = await imported(files);
  expect(program).toContain("minio.bucketName docs");
  expect(report).toContain("mv docker-compose.yml before-import.docker-compose.yml");
});

test("no command stops a container whose data is in memory", async () => {
  const report = await refused(
    file(standalone({ milvus: { volumes: [], tmpfs: "/var/lib/milvus" } })),
  );
  expect(report).not.toContain(" stop ");
  expect(report).toContain("`milvusc explain backups`");
});

test("the owner states what a script sets, and the report says that it rests on that", async () => {
  const files = file(standalone({ milvus: { command: sed } }));
  expect(await refused(files)).toContain("--script-sets milvus:NAME=VALUE");
  const settings = [
    `minio.bucketName=${variable("BUCKET:-docs")}`,
    "minio.secretAccessKey=hunter2-key",
  ];
  const { program, report } = await imported(
    files,
    ...settings.flatMap((one) => ["--script-sets", `milvus:${one}`]),
  );
  expect(program).toContain('minio.bucketName env BUCKET "docs"');
  expect(linesWith(/^Same data/, report)).toMatchSnapshot();
  expect(linesWith(/\bcommand\b.* milvus\b/, report)).toMatchSnapshot();
  await expectBuild({ ...files, "a.mvs": program }, report);
  expect(program + report).not.toContain("hunter");
});

test("the printed placeholders and unknown services are not taken for a statement", async () => {
  const files = file(standalone({ milvus: { command: sed } }));
  const words = ["import", "docker-compose.yml", "--script-sets", "milvus:NAME=VALUE"];
  expect((await milvusc(words, { files })).exit).toBe(2);
  expect(await refused(files, "--script-sets", "milvs")).toContain("services: etcd, minio, milvus");
});

test("the script of a store is reported at its line, and its folder is never guessed", async () => {
  const text = standalone(withScript);
  expect(await refused(file(text))).toContain(`docker-compose.yml:${lineOf(text, "sleep 9")}: `);
  expect((await imported(file(text), "--script-sets", "minio")).program).toContain(
    'data minio "volumes/minio"',
  );
  const hidden = standalone({ minio: { command: "sh -c './prepare && ./start'" } });
  expect(await refused(file(hidden), "--script-sets", "minio")).toContain(
    "minio:MINIO_VOLUMES=FOLDER",
  );
});

test("a service without replicas is named at its line", async () => {
  const text = standalone({ milvus: { deploy: { replicas: variable("WITH_MILVUS:-0") } } });
  expect(linesWith(`:${lineOf(text, "replicas")}: `, await refused(file(text)))).toMatchSnapshot();
  await imported(file(text, { ".env": "WITH_MILVUS=1" }));
});

test("Compose fills in the variables that a program cannot have", async () => {
  const text = standalone({
    etcd: { volumes: [`${variable(`DATA:-${variable("PWD")}`)}/etcd:/etcd`] },
  });
  expect(await refused(file(text))).toContain("-f docker-compose.yml config | milvusc import - ");
});

const chart =
  "apiVersion: v2\nname: shop\nversion: 1.2.0\ndependencies: [{name: milvus, version: 5.0.19}]";
const parent = {
  "values.yaml": "milvus: {enabled: true, cluster: {enabled: false}, pulsarv3: {enabled: false}}",
  "Chart.yaml": chart,
};

test.each([
  [
    "a file other than values.yaml comes first",
    { "prod.yaml": "milvus: {enabled: true}", ...parent },
  ],
  ["there is no Chart.yaml", { "values.yaml": parent["values.yaml"] }],
  [
    "the chart comes from another repository",
    { ...parent, "Chart.yaml": chart.replace("}", ", repository: oci://example.org/bitnami}") },
  ],
  ["Chart.yaml has another version", { ...parent, "Chart.yaml": chart.replace("5.0.19", "5.0.4") }],
])("values of a parent chart are refused if %s", async (_, files) => {
  expect(obstaclesIn(await refused(files, ...installed("5.0.19")))).toMatchSnapshot();
});

test("values of a parent chart lead to no command that changes the chart", async () => {
  const files = { ...parent, "prod.yaml": "etcd: {replicaCount: 5}\nqueryNode: {replicas: 2}" };
  const { program, report } = await imported(files, "prod.yaml", ...installed("5.0.19"));
  expect(program).toContain("standalone <");
  expect(program).toContain("etcd(3)");
  expect(report).toContain("--script compare.sh");
  const words = ["import", "values.yaml", "prod.yaml", ...installed("5.0.19"), "--script", "s.sh"];
  expect((await milvusc(words, { files })).files["s.sh"]).toMatch(
    /helm template search \. .*\n +-f values.yaml -f prod.yaml -f search-helm/,
  );
  const built = await milvusc(["build", "a.mvs", "--target", "helm", "--out", "out"], {
    files: { "a.mvs": program },
  });
  expect(built.files["out/values.yaml"]).toContain("\nmilvus:\n  enabled: true\n");
  expect(Object.values(built.files).join() + built.errors + built.output).not.toContain(
    "helm upgrade",
  );
  const upgrade = await milvusc(
    ["upgrade", "a.mvs", "--to", "2.6.27", "--target", "helm", "--script", "u.sh"],
    {
      files: built.files,
    },
  );
  // test/operate/scripts/kubernetes/neighbours.test.ts checks that its steps leave the release to its owner.
  expect(upgrade.exit, upgrade.errors).toBe(0);
  expect(upgrade.files["u.sh"]).not.toMatch(/^[^#\n]*helm upgrade/m);
});

test.each([
  [
    "etcd",
    { ETCD_AUTH_ENABLED: "true", ETCD_AUTH_USER_NAME: "root", ETCD_AUTH_PASSWORD: "a-word" },
  ],
  ["etcd", { ETCD_SSL_ENABLED: "true" }],
  ["minio", { MINIO_USE_SSL: "true" }],
])("%s stays in the user's file if Milvus has %j", async (store, environment) => {
  const files = file(standalone({ milvus: { environment } }));
  expect(await refused(files)).toContain(`--external ${store}`);
  const { program } = await imported(files, "--external", store);
  expect(program).not.toContain(`storage ${store}`);
  expect(program).toMatch(/external \w+ "\w+:\d+" \{[^}]*(?:credentials|tls on)/);
});

test("a login that is turned off is no obstacle", async () => {
  const environment = { ETCD_AUTH_ENABLED: "false", MINIO_USE_SSL: "false" };
  const { program } = await imported(file(standalone({ milvus: { environment } })));
  expect(program).toContain("storage etcd");
});

const seaweed = {
  minio: undefined,
  seaweed: { image: "example.org/objects:1", volumes: ["./objects:/data"] },
  milvus: { environment: { MINIO_ADDRESS: "seaweed:8333" }, depends_on: undefined },
};

test.each([
  [
    "an image without a version",
    { milvus: { image: "milvusdb/milvus:latest" } },
    ["--milvus", "2.5.27"],
  ],
  ["an object store of another make", seaweed, []],
])("the switch builds in the folder of the old file: %s", async (_, services, flags) => {
  const files = file(standalone(services));
  const { program, report } = await scripted(files, ...flags);
  await expectBuild({ ...files, "a.mvs": program }, report);
});

/** `docker compose config` says which files start together, and what their paths and variables come to. */
// biome-ignore-all lint/suspicious/noTemplateCurlyInString: these are variables of Compose
import { mkdirSync, mkdtempSync, readFileSync, realpathSync, writeFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { expect, test } from "vitest";
import { targetEntries } from "../../src/review/targets.ts";
import { findDeployments } from "../../src/view/find/deployments.ts";
import { readFiles } from "../../src/view/read.ts";
import { currentText } from "../../src/view/value.ts";
import { findCompose } from "./compose-tool.ts";
import { lastLines, oracleFolder, run, withOracle } from "./support.ts";

const cluster = `name: inner
services:
  etcd:
    image: quay.io/coreos/etcd:v3.5.25
    command: etcd --data-dir /etcd
    volumes: ["\${DATA:-./data}/etcd:/etcd"]
  minio:
    image: minio/minio:\${MINIO:-latest}
    command: minio server /data
    volumes: [objects:/data]
  milvus:
    image: milvusdb/milvus:v2.6.27
    command: [milvus, run, standalone]
    environment:
      ETCD_ENDPOINTS: etcd:2379
      MINIO_ADDRESS: minio:9000
      MINIO_BUCKET_NAME: \${BUCKET:-none}
    volumes: [./milvus:/var/lib/milvus]
volumes: { objects: }
`;
const moved = "services: { minio: { volumes: [./fast:/data] } }\n";
const app = 'services: { app: { image: app, environment: { SEEN: "${BUCKET:-none}" } } }\n';

const around = {
  "db/milvus.yml": cluster,
  "db/.env": "BUCKET=beside\nMINIO=inner\nCOMPOSE_PROJECT_NAME=ignored",
  "over/moved.yml": moved,
  "home/.env": "BUCKET=home",
  "a.env": "BUCKET=a\nDATA=./from-a",
  "b.env": "BUCKET=${BUCKET}-b",
};
const including = (entries, more = {}) => ({
  ...around,
  "compose.yaml": `include: ${entries}\n${app}`,
  ...more,
});

/** Each row has the files, and the `-f` of each deployment among them. None stands for Compose's own search. */
const cases = {
  "a path": [including("[db/milvus.yml]"), []],
  "`path` with one file": [including("[{ path: ./db/milvus.yml }]"), []],
  "`path` with a list of one": [including("[{ path: [db/milvus.yml] }]"), []],
  "`path` with an override": [including("[{ path: [db/milvus.yml, over/moved.yml] }]"), []],
  project_directory: [including("[{ path: db/milvus.yml, project_directory: home }]"), []],
  "project_directory: .": [including("[{ path: db/milvus.yml, project_directory: . }]"), []],
  env_file: [including("[{ path: db/milvus.yml, env_file: a.env }]"), []],
  "a list in env_file": [including("[{ path: db/milvus.yml, env_file: [a.env, b.env] }]"), []],
  "the outer .env wins": [including("[db/milvus.yml]", { ".env": "BUCKET=outer" }), []],
  "a variable in the path": [including('["${WHERE}/milvus.yml"]', { ".env": "WHERE=db" }), []],
  "a default in the path": [including('["${WHERE:-db}/milvus.yml"]'), []],
  "two levels": [
    including("[home/all.yml]", { "home/all.yml": "include: [../db/milvus.yml]" }),
    [],
  ],
  "two files with variables of their own": [
    including("[db/milvus.yml, home/web.yml]", { "home/web.yml": app.replace("app:", "web:") }),
    [],
  ],
  "an env_file of an included service": [
    including("[db/milvus.yml]", {
      "db/milvus.yml": cluster.replace("    environment:", "    env_file: own.env\n$&"),
      "db/own.env": "ETCD_ROOTPATH=${BUCKET:-unset}",
    }),
    [],
  ],
  "an override of an included service": [
    including("[db/milvus.yml]", { "compose.override.yaml": moved }),
    [],
  ],
  "extends from another folder": [
    {
      "compose.yaml": cluster.replace(
        "volumes: [objects:/data]",
        "extends: { file: over/moved.yml, service: minio }",
      ),
      "over/moved.yml": moved.replace("{ volumes", "{ image: minio, volumes"),
    },
    [],
  ],
  variants: [
    {
      "compose.yaml": cluster,
      "compose.override.yaml": "services: { milvus: { environment: { ONLY: default } } }",
      "compose.prod.yaml": moved,
      "compose.named.yaml": "name: other",
      "compose.web.yaml": app,
      "gpu.yml": "services: { milvus: { image: milvusdb/milvus:v2.6.27-gpu } }",
    },
    [],
    ["compose.yaml", "compose.prod.yaml"],
    ["compose.yaml", "compose.named.yaml"],
    ["compose.yaml", "gpu.yml"],
  ],
  "a variant of an included cluster": [
    including("[db/milvus.yml]", { "compose.prod.yaml": moved }),
    [],
    ["compose.yaml", "compose.prod.yaml"],
  ],
  "a variant of the file with the nearest name": [
    { "compose.yaml": cluster, "big.yml": cluster.replace("inner", "big"), "big-prod.yml": moved },
    [],
    ["big.yml"],
    ["big.yml", "big-prod.yml"],
  ],
};

function written(files) {
  const folder = join(realpathSync(mkdtempSync(join(oracleFolder("compose-files"), "a-"))), "shop");
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  return folder;
}

function load(path, from) {
  const name = resolve(dirname(from.name), path);
  try {
    return { name, text: readFileSync(name, "utf8") };
  } catch {
    return { problem: "missing", text: "no such file" };
  }
}

async function readByMilvusc(folder, files) {
  const sources = Object.keys(files)
    .filter((path) => /^[^/]*\.ya?ml$/.test(path))
    .map((path) => load(path, { name: join(folder, "any") }));
  const deployments = await findDeployments([sources], {
    entries: targetEntries,
    load,
    optionsOf: () => ({}),
  });

  return deployments
    .filter(({ state }) => state !== "foreign")
    .map(({ reading: { reader, files: own, given } }) => {
      const view = readFiles(reader, own, { ...given, folderName: "shop" }).value;
      expect(view.unread).toEqual([]);

      const services = [...view.workloads, ...view.neighbours].map((service) => [
        service.name,
        {
          image: currentText(service.image),
          environment: Object.fromEntries(
            [...service.variables].map(([name, { value }]) => [name, currentText(value)]),
          ),
          mounts: service.mounts.map(({ kind, source, path }) => [
            kind === "folder" ? resolve(folder, currentText(source)) : currentText(source),
            path,
          ]),
        },
      ]);
      return { name: currentText(view.place.project), services: Object.fromEntries(services) };
    });
}

function readByCompose([program, ...words], folder, names) {
  const flags = names.flatMap((name) => ["-f", name]);
  const ran = run(program, [...words, ...flags, "config", "--format", "json"], { cwd: folder });
  expect(ran.status, lastLines(ran)).toBe(0);

  const project = JSON.parse(ran.stdout);
  const services = Object.entries(project.services).map(([name, service]) => [
    name,
    {
      image: service.image,
      environment: service.environment ?? {},
      mounts: (service.volumes ?? []).map(({ type, source, target }) => [
        type === "volume" ? project.volumes[source].name : source,
        target,
      ]),
    },
  ]);
  return { name: project.name, services: Object.fromEntries(services) };
}

const compose = await findCompose();

withOracle(
  "compose",
  () => compose,
  ({ words }) => {
    test.each(Object.entries(cases))("%s", async (_, [files, ...commands]) => {
      const folder = written(files);
      const expected = commands.map((names) => readByCompose(words, folder, names));

      expect(await readByMilvusc(folder, files)).toEqual(expected);
    });
  },
);

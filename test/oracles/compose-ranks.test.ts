/** Compose judges `diff`: a service is said to restart only if `docker compose up` would replace it. */
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { sampleOf } from "../generator/runs.ts";
import { rankedEdits, rankOn } from "../review/changes/ranked-edits.ts";
import { diffOn } from "../review/changes/support.ts";
import { commandOrThrow } from "../support/command.ts";
import { compileText } from "../support/compile.ts";
import { composeFiles } from "../support/compose-project.ts";
import { writeFiles } from "../support/fixture.ts";
import { createMemoryHost } from "../support/memory-host.ts";
import { findCompose } from "./compose-tool.ts";
import { oracleFolder, withOracle } from "./support.ts";

type Files = Record<string, string>;

const written: Files = {
  "compose.yaml": `name: shop
services:
  etcd:
    image: quay.io/coreos/etcd:v3.5.25
    command: etcd --data-dir /etcd
    volumes: [etcd:/etcd]
  minio:
    image: minio/minio:RELEASE.2024-12-18T13-15-44Z
    command: minio server /data
    healthcheck: { test: mc ready local, interval: 60s }
    volumes: [./minio:/data]
  standalone:
    image: milvusdb/milvus:v2.6.27
    command: [milvus, run, standalone]
    environment: { ETCD_ENDPOINTS: "etcd:2379", MINIO_ADDRESS: "minio:9000" }
    labels: { team: search }
    mem_limit: 8g
    cpus: 2
    ports: ["19530:19530"]
    expose: [9091]
    volumes: [./milvus:/var/lib/milvus, ./user.yaml:/milvus/configs/user.yaml]
volumes: { etcd: {} }
`,
  "user.yaml": "minio: { bucketName: shop }\nlog: { level: info }\n",
};

/** Text and what replaces it. `rank` is set where the hash cannot see the effect. */
const handEdits: readonly (readonly [old: string, now: string, rank?: string])[] = [
  ["name: shop", "version: '3.8'\nname: shop"],
  ["etcd --data-dir /etcd", "[etcd, --data-dir, /etcd]"],
  ["[milvus, run, standalone]", "milvus run  standalone"],
  [
    '{ ETCD_ENDPOINTS: "etcd:2379", MINIO_ADDRESS: "minio:9000" }',
    "[MINIO_ADDRESS=minio:9000, ETCD_ENDPOINTS=etcd:2379]",
  ],
  ['"etcd:2379"', `"\${ETCD:-etcd}:2379"`],
  ["{ team: search }", "[team=search]"],
  ["test: mc ready local", "test: [CMD-SHELL, mc ready local]"],
  ["60s", "1m"],
  ["8g", "8192m"],
  ["cpus: 2", 'cpus: "2.0"'],
  ["[9091]", '["9091"]'],
  ['"19530:19530"', '"19530:19530/tcp"'],
  ['"19530:19530"', '{ target: 19530, published: "19530" }'],
  ["etcd:/etcd", "etcd:/etcd:rw"],
  ["./minio:/data", "./minio/:/data"],
  ["[etcd:/etcd]", "[{ type: volume, source: etcd, target: /etcd, volume: {} }]"],
  ...[
    "x-owner: search",
    "pull_policy: always",
    "depends_on: [etcd, minio]",
    "networks: [default]",
    "networks: { default: {} }",
    "scale: 1",
    "deploy: { replicas: 1 }",
    "privileged: false",
    "read_only: false",
    "stdin_open: false",
    "develop: { watch: [{ action: restart, path: ./user.yaml }] }",
    "restart: always",
    "container_name: milvus",
    "stop_grace_period: 1m",
  ].map((line) => ["    mem_limit:", `    ${line}\n    mem_limit:`] as const),
  ["volumes: { etcd: {} }", "volumes: { etcd: {}, spare: {} }"],
  ["volumes: { etcd: {} }", "volumes: { etcd: { name: shop_etcd } }"],
  ["services:", "services:\n  web: { image: example/web }"],
  ["8g", "9g"],
  ["level: info", "level: warn"],
  ["bucketName: shop", "bucketName: other", "data"],
  ["volumes: { etcd: {} }", "volumes: { etcd: { name: other } }", "data"],
];

function emitted(program: string): Files {
  const files = composeFiles(compileText(program).resolved[0]);
  return Object.fromEntries(files.map(({ path, text }) => [path, text]));
}

const edits = [
  ...rankedEdits.map((edit) => ({
    title: `${edit.before} becomes ${edit.after}`,
    sides: () => [edit.before, edit.after].map(emitted),
    rank: rankOn("compose", edit) === "data" ? "data" : undefined,
  })),
  ...handEdits.map(([old, now, rank]) => ({
    title: `${old} becomes ${now}`,
    sides() {
      const files = Object.entries(written).map(([path, text]) => [
        path,
        text.replace(old, () => now),
      ]);
      expect(Object.fromEntries(files)).not.toEqual(written);
      return [written, Object.fromEntries(files)];
    },
    rank,
  })),
];

const found = await findCompose();
withOracle(
  "compose",
  () => found,
  async (tool) => {
    const work = mkdtempSync(join(oracleFolder(), "ranks-"));
    afterAll(() => rmSync(work, { recursive: true, force: true }));

    /** For each service, all that makes Compose or its user replace the containers. */
    async function statesOf(files: Files): Promise<Map<string, string>> {
      // The hash has absolute paths, so both sides must be in the same folder.
      const folder = join(work, "project");
      rmSync(folder, { recursive: true, force: true });
      mkdirSync(folder);
      writeFiles(folder, new Map(Object.entries(files)));
      const required = files["compose.yaml"].match(/(?<=\$\{)\w+(?=:?\?)/g) ?? [];
      const variables = required.map((name) => `${name}=/${name}`);
      const config = async (...words: string[]) =>
        (
          await commandOrThrow(
            ["env", ...variables, ...tool.words, "--profile", "*", "config", ...words],
            { cwd: folder },
          )
        ).output;
      const hashes = new Map(
        (await config("--hash", "*"))
          .trim()
          .split("\n")
          .map((line) => line.split(" ")),
      );
      const { services, configs, volumes: declared } = JSON.parse(await config("--format", "json"));
      const ownState = (name: string) => {
        const { volumes = [], configs: used = [] } = services[name];
        const mounted = volumes.map(
          ({ source }) => declared?.[source]?.name ?? files[source?.slice(folder.length + 1)],
        );
        return [hashes.get(name), mounted, used.map(({ source }) => configs[source])];
      };
      return new Map(
        Object.keys(services).map((name) => {
          const restarting = Object.entries(services[name].depends_on ?? {}).filter(
            ([, one]) => one.restart,
          );
          return [
            name,
            JSON.stringify([ownState(name), restarting.map(([other]) => ownState(other))]),
          ];
        }),
      );
    }

    test.for((await sampleOf(edits, 3)).map((edit) => [edit.title, edit]))(
      "%s",
      { timeout: 120_000 },
      async ([, { sides, rank }]) => {
        const [before, after] = sides();
        const [old, now] = [await statesOf(before), await statesOf(after)];
        const within = (folder: string, files: Files) =>
          Object.entries(files).map(([path, text]) => [`${folder}/${path}`, text]);
        const files = Object.fromEntries([...within("a", before), ...within("b", after)]);
        const { changes, differences, errors } = await diffOn(
          createMemoryHost({ files }),
          "a/compose.yaml",
          "b/compose.yaml",
        );
        expect(errors).toBe("");
        const said = changes
          .filter(({ code }) => code === "replaced-together" || code === "rolling-restart")
          .flatMap(({ object }) => object.split(", "));
        expect(said.filter((name) => old.get(name) === now.get(name))).toEqual([]);
        // The other way round: a new hash or a new mounted file is never reported as nothing.
        const isReplaced = [...old].some(([name, state]) => state !== now.get(name));
        if (isReplaced) expect(differences[0].rank).not.toBe("nothing");
        // An equal hash does not make a change harmless.
        if (rank !== undefined) expect(differences[0].rank).toBe(rank);
      },
    );
  },
);

/**
 * Compares what `milvusc diff` says about a change with what happens to a running cluster. No change may lose data:
 * the old files bring it back. README.md says what this needs.
 */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { lineOf } from "../../src/compiler/catalog/version.ts";
import { lastOf } from "../support/command.ts";
import { Cluster, type Difference } from "./cluster.ts";
import { milvusVersion, smoke, trySmoke, withClusters } from "./smoke.ts";

type Edit = readonly [name: string, find: string, replace: string];

const statement = (text: string): Edit => [text, "expose", `${text}\n  expose`];

const standalone = (name: string, port: number) => `cluster ${name} standalone <
  milvus ${milvusVersion}
  storage rocksmq, etcd, minio
  expose client ${port}
>
`;
const distributed = (name: string, port: number) => `cluster ${name} distributed <
  milvus ${milvusVersion}
  storage kafka, etcd, minio
  expose client ${port}
>
`;

const { newest } = lineOf(milvusVersion);
const newerPatch: readonly Edit[] =
  newest === milvusVersion ? [] : [[`milvus ${newest}`, milvusVersion, newest]];

const ofStandalone: readonly Edit[] = [
  ["a comment", "cluster", "// Same content.\ncluster"],
  statement("standalone { memory 4Gi }"),
  statement("config { log.level debug }"),
  statement("expose minio.console 127.0.0.1:9901"),
  statement("authorization on"),
  ["etcd { memory 2Gi }", "etcd", "etcd { memory 2Gi }"],
  ...newerPatch,
  ["expose client 19531", "19530", "19531"],
  ["minio { credentials secret }", "minio", 'minio { credentials secret "keys" }'],
  ["etcd(3)", "etcd", "etcd(3)"],
  ["minio(4)", "minio", "minio(4)"],
  ["kafka in place of rocksmq", "rocksmq", "kafka"],
  [
    "distributed, with its default queue",
    `standalone <\n  milvus ${milvusVersion}\n  storage rocksmq,`,
    `distributed <\n  milvus ${milvusVersion}\n  storage`,
  ],
  ["another name", "cluster changes", "cluster renamed-changes"],
];

const ofDistributed: readonly Edit[] = [
  statement("proxy x2"),
  statement("querynode x2"),
  statement("datanode { memory 4Gi }"),
  statement("config { log.level debug }"),
  ...newerPatch,
  ["etcd(3)", "etcd", "etcd(3)"],
  ["pulsar in place of kafka", "kafka", "pulsar"],
];

const toStdout = "milvusc build cluster.mvs --target compose >new; mv new compose.yaml";
const rows: string[] = [];

function note(...cells: readonly string[]): void {
  rows.push(`| ${cells.join(" | ")} |`);
  process.stderr.write(`${rows.at(-1)}\n`);
}

async function start(cluster: Cluster, program: string): Promise<void> {
  await cluster.remove();
  cluster.write(program);
  await cluster.build();
  const ended = await cluster.up();
  expect(ended.isGood, lastOf(ended, 20)).toBe(true);
  await smoke(cluster.place, "--keep");
}

async function hasRows(cluster: Cluster): Promise<boolean> {
  return (await trySmoke(cluster.place, "--check")).isGood;
}

/** Services whose containers stop. */
function stoppedBy({ changes }: Difference): string {
  const codes = ["replaced-together", "rolling-restart", "removed-component", "removed-console"];
  const names = changes.filter(({ code }) => codes.includes(code)).map(({ object }) => object);
  return names
    .flatMap((all) => all.split(", "))
    .sort()
    .join(", ");
}

/** Applies the program, and then the old one again. */
async function apply(cluster: Cluster, old: string, program: string) {
  cluster.write(program);
  const said = await cluster.diff();
  const isBuilt = (await cluster.build()).isGood;
  // `build --out` refused the change. Standard output still shows the files, as in a pipeline without `--out`.
  if (!isBuilt) await cluster.shell(toStdout);
  const before = await cluster.containers();
  let isStarted = false;
  const gap = await cluster.gapDuring(async () => {
    isStarted = (await cluster.up()).isGood;
  });
  const after = await cluster.containers();
  const gone = before.filter((one) => !after.includes(one)).map((one) => one.split(" ")[0]);
  const stopped = [...new Set(gone)]
    .filter((name) => name !== "data-check-watch")
    .sort()
    .join(", ");
  const keepsRows = isStarted && (await hasRows(cluster));
  if (isStarted && !/standalone|node|coord/.test(stopped)) await cluster.restartMilvus();
  const keepsRowsAfterRestart = isStarted && (await hasRows(cluster));

  await cluster.removeRenamed();
  cluster.write(old);
  await cluster.shell(toStdout);
  const isBack = (await cluster.up()).isGood && (await hasRows(cluster));
  return {
    said,
    gap,
    seen: { isBuilt, isStarted, stopped, keepsRows, keepsRowsAfterRestart, isBack },
  };
}

await withClusters(applyEdits);

function applyEdits(): void {
  afterAll(() => {
    process.stderr.write(`\n${rows.join("\n")}\n`);
  });

  describe.each([
    ["standalone", standalone("changes", 19530), ofStandalone],
    ["distributed", distributed("grown", 19630), ofDistributed],
  ] as const)("a change of a %s cluster", (mode, program, edits) => {
    const cluster = new Cluster(program);
    beforeAll(() => start(cluster, program), 1_800_000);
    afterAll(() => cluster.remove(), 900_000);

    test("a restart, and `down` and `up`", async () => {
      await cluster.shell("docker compose restart --timeout 10 && docker compose up -d --wait");
      expect(await hasRows(cluster)).toBe(true);
      await cluster.shell("docker compose down --timeout 10 && docker compose up -d --wait");
      expect(await hasRows(cluster)).toBe(true);
    }, 1_800_000);

    test.each(edits)(
      "%s",
      async (name, find, replace) => {
        const { said, gap, seen } = await apply(cluster, program, program.replace(find, replace));
        const { isStarted, stopped, isBack } = seen;
        const what = isStarted ? stopped || "nothing" : "does not start";
        note(mode, name, said.rank, what, gap.toFixed(0), isBack ? "yes" : "no");
        const starts = said.rank !== "data" && said.rank !== "refused";
        expect(seen).toEqual({
          isBuilt: said.rank !== "data",
          isStarted: starts,
          stopped: starts ? stoppedBy(said) : stopped,
          keepsRows: starts,
          keepsRowsAfterRestart: starts,
          isBack: true,
        });
        if (said.rank === "nothing" || said.rank === "restart") expect(gap).toBeLessThan(5);
      },
      1_800_000,
    );
  });
}

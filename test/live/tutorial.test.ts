/** Pastes the whole tutorial. `UPDATE=1` rewrites the output of its steps that need Docker. */
import { afterAll, expect, test } from "vitest";
import { stableVersion } from "../../src/compiler/catalog/version.ts";
import { shortened, show, steps, Terminal } from "../docs/tutorial.ts";
import { withOracle } from "../oracles/support.ts";
import { canSearch, milvusVersion, usualQueue, withClusters, woodpeckerKeySed } from "./smoke.ts";

const prepare = process.env.MILVUSC_LIVE_PREPARE ?? ":";
const python = process.env.MILVUSC_LIVE_PYTHON ?? "python3";
const project = "manual-books";

/** What differs in the program, so that the test runs beside a reader's cluster and with each Milvus line. */
const inProgram = [
  ["127.0.0.1:19530", "127.0.0.1:21800"],
  [`milvus ${stableVersion}`, `milvus ${milvusVersion}`],
  ["storage woodpecker", `storage ${usualQueue}`],
];

/** In place of the page's script, for a Milvus that cannot search. */
const counting = `from pymilvus import DataType, MilvusClient

client = MilvusClient("http://127.0.0.1:21800")
if "novels" not in client.list_collections():
    schema = client.create_schema().add_field("id", DataType.INT64, is_primary=True)
    client.create_collection("novels", schema=schema.add_field("vector", DataType.FLOAT_VECTOR, dim=3))
    client.insert("novels", [{"id": id, "vector": [id, 0.0, 1.0]} for id in range(3)])
    print("Inserted 3 rows.")
client.flush("novels")
print(client.get_collection_stats("novels")["row_count"], "rows")
`;

const withoutSearch = (text) =>
  canSearch
    ? text
    : text
        .replace(/^from pymilvus .*?(?=^EOF)/ms, counting)
        .replace("Moby-Dick\nTreasure Island", "3 rows");

function adapted(
  script,
  images = `milvusc build --target compose >../images 2>/dev/null; ${prepare} ../images >/dev/null`,
) {
  const edits = inProgram.map(([from, to]) => `-e 's/${from}/${to}/'`).join(" ");
  return inProgram
    .reduce((text, [from, to]) => text.replaceAll(from, to), withoutSearch(script))
    .replaceAll("books", project)
    .replace(/milvusc init.*/, `$&; sed -i.old ${edits} -e '${woodpeckerKeySed}' cluster.mvs`)
    .replace("milvusc apply", (apply) => `${images}; ${apply}`)
    .replace(/\S*\.venv\/bin\/python/, `${python} -W ignore`);
}

/** The output as a reader would have it, without Docker's progress. */
const asShown = (output, home) =>
  output
    .replace(/^ *(?:Container|Network|Volume) .*\n/gm, "")
    // The backup repeats its last step every 15 seconds, until Milvus has started.
    .replace(/(?<=^Wrote .*\n)(?:\[\d+:\d\d\] Step 4 of 4: start Milvus\n)+/m, "")
    // Only an older Milvus than the tutorial's has such warnings.
    .replace(/^warning\[known-vulnerability\].*\nFor the details, .*\n\n/m, "")
    .replaceAll(home, "/home/you")
    .replaceAll(project, "books")
    .replaceAll(":21800", ":19530")
    .replace(/_\d{8}_\d{6}/g, "_20261224_093000");

/** Times and line numbers differ between runs. */
const steady = (output) => output.replace(/\d+ \w+ ago|\d+/g, "N");

/** After a start, Milvus 2.3 reports no checkpoint until it has flushed, and the doctor says so. */
const awaitCheckpoint = `${python} -W ignore -c 'from pymilvus import *
connections.connect(host="127.0.0.1", port=21800); Collection("novels").flush()'
while milvusc doctor | grep 'have no checkpoint'; do sleep 10; done`;

const isOnKubernetes = ({ heading }) => heading === "Start on Kubernetes";

const { MILVUSC_NODE_KUBECONFIG: kubeconfig, MILVUSC_NODE_PREPARE: load = ":" } = process.env;

withOracle(
  "kubernetes-node",
  () => (kubeconfig ? { oracle: kubeconfig } : { reason: "MILVUSC_NODE_KUBECONFIG is not set" }),
  () => {
    test("the part for Kubernetes ends with a search", { timeout: 30 * 60_000 }, async ({
      onTestFinished,
    }) => {
      process.env.KUBECONFIG = kubeconfig;
      const terminal = new Terminal();
      onTestFinished(async () => {
        await terminal.paste(
          `kubectl delete namespace films-milvus --ignore-not-found; rm -rf "${terminal.home}"`,
        );
      }, 600_000);
      const client = steps.find(({ script }) => script.includes("cat > search.py")).script;
      await terminal.paste(
        `mkdir ${project}; (cd ${project}\n${adapted(client).replace(/(?<=^EOF\n).*/ms, "")})`,
      );
      for (const { script, shown, isLive } of steps.filter(isOnKubernetes)) {
        const { isGood, output } = await terminal.paste(
          adapted(script, `milvusc build 2>/dev/null; ${load} deploy/*.yaml >/dev/null`).replace(
            "standalone 19530",
            "standalone 21800",
          ),
        );
        expect(isGood, script + output).toBe(true);
        if (isLive && shown) expect(output).toContain(withoutSearch(shown));
      }
    });
  },
);

await withClusters(() => {
  const terminal = new Terminal();
  afterAll(
    () =>
      terminal.paste(`docker compose -p ${project} down -v --timeout 1; rm -rf "${terminal.home}"`),
    300_000,
  );

  test(
    "a reader gets to the end by pasting",
    async () => {
      for (const { index, script, shown, isLive } of steps.filter((one) => !isOnKubernetes(one))) {
        // The client is installed already.
        if (script.includes("pip install")) continue;
        // A Milvus without its search engine writes no insert_log, which the doctor rightly reports as missing.
        if (!canSearch && script.includes("milvusc doctor")) continue;
        if (!canSearch && script.includes("milvusc apply")) {
          await terminal.paste(adapted(script));
          continue;
        }
        if (script.includes("stop minio")) await terminal.paste(awaitCheckpoint);
        const { isGood, output } = await terminal.paste(adapted(script));
        const mustFail = /project library|stop minio/.test(script);
        expect(isGood, script + output).toBe(!mustFail);
        if (!isLive || shown === undefined) continue;
        const seen = shortened(asShown(output, terminal.home));
        if (!canSearch && script.includes("search.py")) expect(seen).toBe(withoutSearch(shown));
        else if (process.env.UPDATE === "1") show(index, seen);
        else expect.soft(steady(seen), script).toBe(steady(shown));
      }
    },
    30 * 60_000,
  );
});

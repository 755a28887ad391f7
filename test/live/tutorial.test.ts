/** Pastes the whole tutorial. `UPDATE=1` rewrites the output of its steps that need Docker. */
import { afterAll, describe, expect, test } from "vitest";
import { stableVersion } from "../../src/catalog/version.ts";
import { shortened, show, steps, Terminal } from "../docs/tutorial.ts";
import { openJourney, pythonFor } from "./cluster.ts";
import { kubeconfig, withNode } from "./node.ts";
import { usualQueue } from "./releases.ts";

const { name: project, port, version } = openJourney("tutorial");
const python = `${pythonFor(version)} -W ignore`;
// npm adds these folders, and milvusc warns about them after a failed command. A reader's shell doesn't have them.
process.env.PATH = process.env.PATH.split(":")
  .filter((folder) => !folder.endsWith("/node_modules/.bin"))
  .join(":");
const terminal = new Terminal();
afterAll(() => terminal.paste(`rm -rf "${terminal.home}"`));

/** What differs in the program, so that the test runs beside a reader's cluster and with each series of Milvus. */
const inProgram = [
  ["127.0.0.1:19530", `127.0.0.1:${port}`],
  [`milvus ${stableVersion}`, `milvus ${version}`],
  ["storage woodpecker", `storage ${usualQueue(version)}`],
];

function adapted(script) {
  const edits = inProgram.map(([from, to]) => `-e 's/${from}/${to}/'`).join(" ");
  return inProgram
    .reduce((text, [from, to]) => text.replaceAll(from, to), script)
    .replaceAll("books", project)
    .replaceAll("films-milvus", project)
    .replace(/milvusc init.*/, `$&; sed -i.old ${edits} -e s/films-milvus/${project}/ cluster.mvs`)
    .replace("standalone 19530", `standalone ${port}:19530`)
    .replace(/\S*\.venv\/bin\/python/, python);
}

/** The output as a reader would have it, without Docker's progress. */
const asShown = (output) =>
  output
    .replace(/^ *(?:Container|Network|Volume) .*\n/gm, "")
    // The backup repeats its last step every 15 seconds, until Milvus has started.
    .replace(/(?<=^Wrote .*\n)(?:\[\d+:\d\d\] Step 4 of 4: start Milvus\n)+/m, "")
    // Only an older Milvus than the tutorial's has such warnings.
    .replace(/^warning\[known-vulnerability\].*\n.*`milvusc check.*\n\n/m, "")
    .replaceAll(terminal.home, "/home/you")
    .replaceAll(project, "books")
    .replaceAll(`:${port}`, ":19530")
    .replace(/_\d{8}_\d{6}/g, "_20261224_093000");

/** Times and line numbers differ between runs. */
const steady = (output) => output.replace(/\d+ \w+ ago|\d+/g, "N");

/**
 * Waits for the idle cluster that a reader has. After a start, Milvus 2.3 reports no checkpoint until it has flushed.
 * The data check then renews its marker at its next look, within 10 seconds, and warns if MinIO stops meanwhile.
 */
const awaitIdle = `${python} -c 'from pymilvus import *
connections.connect(host="127.0.0.1", port=${port}); Collection("novels").flush()'
while milvusc doctor --format json | grep '"flush-lag"'; do sleep 10; done
marks() { docker compose exec -T etcd etcdctl get --prefix by-dev/milvusc; }
until before=$(marks); sleep 25; [ "$(marks)" = "$before" ]; do :; done`;

const isOnKubernetes = ({ heading }) => heading === "Start on Kubernetes";

describe("on Docker", () => {
  test("a reader gets to the end by pasting", async () => {
    for (const { index, script, shown, isLive } of steps.filter((step) => !isOnKubernetes(step))) {
      // The client is installed already.
      if (script.includes("pip install")) continue;
      if (script.includes("stop minio"))
        expect((await terminal.paste(awaitIdle)).isGood).toBe(true);

      const { isGood, output } = await terminal.paste(adapted(script));
      const mustFail = /project library|stop minio/.test(script);
      expect(isGood, script + output).toBe(!mustFail);
      if (!isLive || shown === undefined) continue;

      const seen = shortened(asShown(output));
      if (process.env.UPDATE === "1") show(index, seen);
      else expect.soft(steady(seen), script).toBe(steady(shown));
    }
  });
});

withNode(() => {
  test("the part for Kubernetes ends with a search", async () => {
    process.env.KUBECONFIG = kubeconfig;
    await terminal.paste(`cd ${terminal.home}`);
    for (const { script, shown, isLive } of steps.filter(isOnKubernetes)) {
      const { isGood, output } = await terminal.paste(adapted(script));
      expect(isGood, script + output).toBe(true);
      if (isLive && shown) expect(output).toContain(shown);
    }
  });
});

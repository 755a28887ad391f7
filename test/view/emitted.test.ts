/** The stores that a reader finds in emitted files are those of the IR. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { withoutAccount } from "../../src/catalog/components/cloud-stores.ts";
import { dataLine } from "../../src/ir/data-line.ts";
import { externalOf } from "../../src/ir/queries.ts";
import { targetEntries } from "../../src/review/targets.ts";
import { readView } from "../../src/view/read.ts";
import { unreadClausesOf } from "../../src/view/view.ts";
import { targets } from "../../targets/all.ts";
import { compileProgram, emitted, isAccepted, isSupported } from "../generator/compiled.ts";
import { oneCluster } from "../generator/program.ts";
import { runs } from "../generator/runs.ts";
import { printProgram } from "../generator/tree.ts";

/** Half of the text to parse, and nothing about data. */
const unrelated = /^(?:network-?polic|serviceaccount|poddisruption)/;

/** Stores that the generator seldom makes. */
const rare = [
  "cluster a distributed < milvus 3.0.6; storage woodpecker(4), rustfs(4) { sync on } >",
  "cluster a standalone < milvus 2.6.27; storage seaweedfs; monitor >",
  "cluster a distributed < milvus 3.0.6; storage woodpecker(4) >",
  "cluster a standalone < milvus 2.2.16; storage kafka(3); config { common.chanNamePrefix.cluster c } >",
  "cluster a standalone < milvus 2.6.27; storage embedded-etcd, local, rocksmq; standalone { disk off } >",
  'cluster a standalone < milvus 2.6.27; storage etcd { image "my/a:1"; disk off }, minio { image "my/b:1" } >',
  'cluster a standalone < milvus 2.6.27; external azure "acct.blob.core.windows.net:443" { bucket one } >',
];

const textOf = (template) => (typeof template === "string" ? template : "symbolic");

function storesOfIr(deployment) {
  const { metadataPrefix, bucket, objectPrefix, channelPrefix } = deployment.dataNames;
  return deployment.dependencies.map(({ kind, product, placement, members }, index) => ({
    product,
    placement,
    members: placement === "deployed" ? members : 0,
    isDiskOff: /^[\w-]+\([\d,]*disk-off/.test(dataLine(deployment).split(" ")[index]),
    hosts: (externalOf(deployment, kind)?.addresses ?? []).map(({ host, port }) =>
      `${product === "azure" ? withoutAccount(host).address : host}:${port}`.toLowerCase(),
    ),
    names: {
      metadata: [metadataPrefix],
      objects: product === "local" ? [] : [bucket, objectPrefix],
      queue: [channelPrefix],
    }[kind].map(textOf),
    reasons: [],
  }));
}

function storesOfView({ stores }) {
  return stores.map((store) => ({
    product: store.product,
    placement: store.placement,
    members: store.members,
    // Woodpecker on the local disk shares the fate of the objects, and Kafka's ZooKeeper has a disk of its own.
    isDiskOff:
      store.disks[0]?.kind === "none" && (store.product !== "woodpecker" || store.members > 0),
    hosts: store.addresses.map(({ text }) => text),
    names: ["bucket", "prefix", "channels"]
      .flatMap((name) => store.names[name] ?? [])
      .map(({ kind, text }) => (kind === "known" ? text : kind)),
    reasons: unreadClausesOf(store),
  }));
}

/** Without comments and without the data check's copy of the answer. */
function bare({ path, text }, deployment) {
  const [metadata] = dataLine(deployment).split(/[/ @]/);
  return { name: path, text: text.replace(/^#.*\n/gm, "").replaceAll(`${metadata}/by-dev `, "") };
}

test("stores read from emitted files without comments equal those of the IR", {
  timeout: 600_000,
}, async () => {
  const counts = new Map(targets.map(({ name }) => [name, 0]));
  const { seed, numRuns } = runs(50);
  const share = rare.length + numRuns;
  for (const text of [
    ...rare,
    ...(await fc.sample(oneCluster, { seed, numRuns: 100 + numRuns * 8 })).map(printProgram),
  ]) {
    const open = targets.filter(({ name }) => counts.get(name) < share);
    if (open.length === 0) break;

    const checked = compileProgram(text);
    const [one] = checked.resolved;
    for (const target of isAccepted(checked) ? open.filter((each) => isSupported(each, one)) : []) {
      const { deployment } = one;
      const files = emitted(one, target).filter(
        ({ path }) => path.endsWith(".yaml") && !unrelated.test(path),
      );
      const { value: view, diagnostics } = await readView(
        files.map((file) => bare(file, deployment)),
        targetEntries,
        { milvus: deployment.milvusVersion },
      );
      const about = `${target.name}: ${text}`;
      expect(
        diagnostics.map(({ message }) => message),
        about,
      ).toEqual([]);
      expect([view.target, view.mode, view.neighbours.map(({ name }) => name)], about).toEqual([
        target.name,
        deployment.mode,
        [],
      ]);
      expect(storesOfView(view), about).toEqual(storesOfIr(deployment));
      counts.set(target.name, counts.get(target.name) + 1);
    }
  }
  expect([...counts.values()]).toEqual(targets.map(() => share));
});

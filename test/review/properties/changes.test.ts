/** `build` and `diff` agree, and what they find depends on the body of the old files alone. */
import * as fc from "fast-check";
import { beforeAll, expect, test } from "vitest";
import { isSame } from "../../../src/base/fields.ts";
import { toolVersion } from "../../../src/base/version.ts";
import { diff } from "../../../src/index.ts";
import { ranks } from "../../../src/review/changes/kind.ts";
import { targets } from "../../../targets/all.ts";
import { emittedFor } from "../../../targets/shared/emitted.ts";
import { produce } from "../../../targets/shared/produce.ts";
import { compileProgram, isAccepted, isSupported } from "../../generator/compiled.ts";
import { soleCluster } from "../../generator/program.ts";
import { runs } from "../../generator/runs.ts";
import { printProgram } from "../../generator/tree.ts";
import { milvusc, milvuscOn } from "../../support/command-line.ts";
import { createMemoryHost } from "../../support/memory-host.ts";
import {
  diffOn,
  distributed,
  reformatted,
  standalone,
  withoutComments,
} from "../changes/support.ts";

const patience = 900_000;
const other = standalone("expose client 127.0.0.1:19599", "z");

/** What a program can say about each subject. Most of it decides about data. */
const subjects = [
  ["a", "b"],
  ["standalone", "standalone", "standalone", "distributed"],
  ["", "", "", "", "", "", "", other],
  ["milvus 2.6.27", "milvus 2.6.20", "milvus 2.5.27"],
  ["", "storage etcd(3)", "storage etcd { disk off }", 'external etcd "e.example.com:2379"'],
  [
    "",
    "storage woodpecker, minio(4) { sync on; heal on }",
    "storage minio { disk 50Gi }",
    'storage minio { credentials secret "keys" }',
  ],
  ["", "", "storage rocksmq", "storage kafka"],
  [
    "",
    "config { etcd.rootPath x }",
    "config { minio.bucketName other }",
    "config { log.level warn }",
  ],
  [
    "",
    "target compose { project p }",
    'target compose { data all "./v" }',
    'target compose { data all env D "/v" }',
  ],
  ["", "target k8s { namespace n }", "target helm { release r }"],
  ["", 'authorization on; allow default-root-password "a test"'],
  [
    "",
    'allow data-left-behind "one"',
    'allow data-left-behind "two"',
    'allow data-left-behind for minio "one"',
  ],
];
const choices = fc.tuple(...subjects.map((all) => fc.constantFrom(...all)));

function programOf([name, mode, rest, ...statements]: string[]): string {
  return (
    (mode === "standalone" ? standalone : distributed)(
      statements.filter(Boolean).join("; "),
      name,
    ) + rest
  );
}

/** An old program, and several edits of it. */
const family = fc.record({
  old: choices,
  target: fc.constantFrom(
    "compose",
    "compose",
    "helm",
    "operator",
    "compose",
    "helm",
    "operator",
    "k8s",
  ),
  edits: fc.array(fc.tuple(choices, fc.nat(10), fc.nat(10)), { minLength: 8, maxLength: 8 }),
});

const pairs = [];

beforeAll(async () => {
  const { seed, numRuns } = runs(200);
  for (const { old, target, edits } of await fc.sample(family, {
    seed,
    numRuns: numRuns + 50,
    plugins: [fc.unbiased()],
  })) {
    if (pairs.length >= numRuns) break;
    const build = ["build", "c.mvs", "--target", target, "--out", "o"];
    const first = await milvusc(build, { files: { "c.mvs": programOf(old) } });
    for (const [now, ...changed] of first.exit === 0 ? edits : []) {
      const text = programOf(old.map((one, at) => ([...changed, 11].includes(at) ? now[at] : one)));
      const files = { ...first.files, "old.mvs": programOf(old), "c.mvs": text };
      const found = await diffOn(createMemoryHost({ files }), "o", "c.mvs");
      // An edit that makes the program invalid does not count.
      if (found.errors === "" && text !== files["old.mvs"])
        pairs.push({ files, target, build, found, name: `${target}\n${files["old.mvs"]}${text}` });
    }
  }
  expect(pairs.length).toBeGreaterThanOrEqual(numRuns);
}, patience);

test("build refuses exactly when diff reports data that nothing accepts", {
  timeout: patience,
}, async () => {
  const outcomes = { refused: 0, accepted: 0, safe: 0 };
  for (const { files, target, build, found, name } of pairs) {
    const isRisked = found.changes.some(({ rank, allowed }) => rank === "data" && !allowed);
    const host = createMemoryHost({ files });
    const ofPrograms = await diffOn(host, "old.mvs", "c.mvs", "--target", target);
    const ran = await milvuscOn(host, [...build, "--force"]);
    expect([found.exit, ofPrograms.exit, ran.exit], name).toEqual(Array(3).fill(isRisked ? 1 : 0));
    if (isRisked) expect(ran.files, name).toEqual(files);
    else expect(ran.errors.includes("accepted data at risk"), name).toBe(found.data.length > 0);
    outcomes[isRisked ? "refused" : found.data.length > 0 ? "accepted" : "safe"] += 1;
  }
  // A small sample may lack an outcome by chance.
  if (pairs.length >= 200) expect(Math.min(...Object.values(outcomes))).toBeGreaterThan(20);
});

test("old files without comments, or reformatted, never give a lower rank", {
  timeout: patience,
}, async () => {
  const texts = [new Map<string, string>(), new Map<string, string>()];
  const worst = ({ differences }) =>
    Math.max(...differences.map(({ rank }) => ranks.indexOf(rank)));
  for (const [index, { files, target, found, name }] of pairs.entries()) {
    const [save, saved] = index % 3 === 0 ? [reformatted, texts[0]] : [withoutComments, texts[1]];
    const host = createMemoryHost({ files });
    for (const [path, text] of Object.entries<string>(files).filter(([one]) =>
      one.endsWith(".yaml"),
    )) {
      saved.set(text, saved.get(text) ?? save(text));
      host.writeFile(path, saved.get(text));
    }
    const again = await diffOn(host, "o", "c.mvs", "--target", target);
    expect(worst(again), name).toBeGreaterThanOrEqual(worst(found));
    if (save === reformatted) expect(again.codes, name).toEqual(found.codes);
  }
});

test("a program does not differ from its files, and each change of them is reported", {
  timeout: patience,
}, async () => {
  await fc.assert(
    fc.property(soleCluster, fc.nat(), async (cluster, at) => {
      const entries = cluster.entries.toSpliced(at % Math.max(1, cluster.entries.length), 1);
      const texts = [cluster, { ...cluster, entries }].map((one) =>
        printProgram({ clusters: [one] }),
      );
      // `data etcd "dev_etcd"` writes out the name that the volume has anyway: other files, and no change.
      const [hadName, hasName] = texts.map((text) => text.includes('"dev_'));
      fc.pre(hadName === hasName);
      fc.pre(texts.map(compileProgram).every(isAccepted));
      const [old, now] = texts.map((text) => compileProgram(text).resolved[0]);
      for (const target of targets.filter(
        (one) => isSupported(one, old) && isSupported(one, now),
      )) {
        const written = produce(old, target, { toolVersion });
        const files = written.map(({ path, text }) => ({ name: path, text }));
        const [same, changed] = await Promise.all(
          texts.map((text) => diff(files, [{ name: "main.mvs", text }])),
        );
        expect(same.differences).toMatchObject([{ changes: [], warnings: [], note: undefined }]);
        if (!isSame(emittedFor(old, target).documents, emittedFor(now, target).documents))
          expect(changed.differences[0].changes, target.name).not.toEqual([]);
      }
    }),
    runs(5),
  );
});

/** A program that is split over templates and files has the output of the whole. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { statements } from "../../../grammar/vocabulary.ts";
import { bind } from "../../../src/compiler/bind/bind.ts";
import { documentOf } from "../../../src/compiler/syntax/parse.ts";
import { compileWith, errorsOf, outputOf, ownValues } from "../../generator/compiled.ts";
import { soleCluster } from "../../generator/program.ts";
import { patience, runs } from "../../generator/runs.ts";
import { printProgram } from "../../generator/tree.ts";

/** Three statements, in which § is a digit and @ a store. */
const thrice = (text) =>
  ["etcd", "minio", "kafka"].map((store, index) =>
    text.replaceAll("§", index + 1).replaceAll("@", store),
  );
const together = (text) => thrice(text).join("; ");
const within = (block, ...texts) => texts.flatMap(thrice).map((text) => `${block} { ${text} }`);

/** Each line may stand at any level. What a child would replace whole is on one line. */
const repeated = [
  "milvus 2.6.27",
  "storage etcd, minio, kafka",
  "expose client 127.0.0.1:19530",
  "expose etcd 127.0.0.1:2379",
  "expose minio 127.0.0.1:9000",
  "config { log.level warn }",
  "config { proxy.maxFieldNum 128 }",
  together('config file "§.yaml"'),
  together("network net§ { members all }"),
  ...thrice('registry "r§.example.com" "mirror.example.com/r§"'),
  ...thrice('allow single-replica for @ "reason §"'),
  "authorization on { root secret root }",
  ...thrice("user app§ { password secret app§; read data§ }"),
  ...thrice("workload data§ { vectors §k; dim 8 }"),
  ...within("roles", 'variables { OWN_§ "§" }'),
  ...within("storage etcd", "alias meta§"),
  ...within("roles", 'mount "/own/§" { secret own§ }'),
  ...within("monitor", "label team§ search"),
  `monitor { from watch { ${together("pod-label app§ prometheus")} } }`,
  ...within(
    "target compose",
    "service-name @ store§",
    "container-name @ box§",
    "profiles @ profile§",
    'data @ key "disk§"',
    'volume-options "disk§" { option type none; option o bind; option device "/mnt/§"; label a "1"; label b "2" }',
    "join outer§ { members @ }",
    "network shared§ { members @ }",
    "egress @ anywhere",
    "alias @ other§",
    'label @ "team§" "search"',
  ),
  'target compose { data-path etcd "/one" }',
  'target compose { data-path minio "/two" }',
  `target k8s { ${together("clients namespace app§ { pod-label a one; pod-label b two }")}; clients { address "10.1.0.0/16"; address "10.2.0.0/16" } }`,
  ...within(
    "target k8s",
    "storage-class @ class§",
    "egress namespace other§",
    'place @ { node-label "pool" "§" }',
    'place etcd { node-label "zone§" "a"; tolerate "taint§" }',
    'annotate pod @ "note§" "a"',
    'label pod @ "team§" "a"',
    "pull-secret pull§",
  ),
  ...within("target helm", 'values "values§.yaml"', "set labels.own§ a", "omit labels.gone§ off"),
  "target helm { claims { existing minio one } }",
  "target helm { claims { existing kafka two } }",
];
const linesByMode = {
  standalone: repeated,
  distributed: [...repeated, ...thrice("group pool§ { querynode x§ }")],
};

const namedFiles = {
  ...ownValues,
  "1.yaml": "proxy: { maxNameLength: 200 }",
  "2.yaml": "proxy: { maxShardNum: 8 }",
  "3.yaml": "proxy: { maxDimension: 4096 }",
  ...Object.fromEntries([1, 2, 3].map((n) => [`values${n}.yaml`, `annotations: { own${n}: a }`])),
};

const cluster = (head, lines) => `cluster ${head} <\n${lines.join("\n")}\n>\n`;

/** Returns the program with three levels, and the same statements in one cluster. */
function compileBoth(mode, [top, middle, own], fileCount) {
  const texts = [
    cluster("top", top),
    cluster("middle extends top", middle),
    cluster(`dev ${mode} extends middle`, own),
  ];
  const files = { ...namedFiles };
  for (let level = 1; level < fileCount; level += 1) {
    files[`${level}.mvs`] = texts.shift();
    texts[0] = `import "${level}.mvs"\n${texts[0]}`;
  }
  return [
    compileWith(files, texts.join("")),
    compileWith(files, cluster(`dev ${mode}`, [...top, ...middle, ...own])),
  ];
}

const fileCount = fc.integer({ min: 1, max: 3 });
const levels = fc.noBias(fc.array(fc.nat(2), { minLength: 150, maxLength: 150 }));
const deal = (lines, levelOf) =>
  [0, 1, 2].map((level) => lines.filter((line, at) => levelOf(line, at) === level));

test("the lines have each repeatable statement several times", () => {
  const listRepeatable = (entries = {}) =>
    Object.values(entries).flatMap((entry) => [
      ...(entry.keyBy || entry.child === "replaces-all" ? [entry.summary] : []),
      ...listRepeatable(entry.settings),
      ...listRepeatable(entry.settingsBy),
    ]);
  const listRepeated = (body) =>
    [...body.values()].flatMap(({ entry, settings }, _, all) => [
      ...(all.filter((other) => other.entry === entry).length > 1 ? [entry.summary] : []),
      ...listRepeated(settings),
    ]);

  const { "standby-of": _notInherited, ...inherited } = statements;
  const text = cluster("a distributed", linesByMode.distributed);
  const seen = listRepeated(bind(documentOf({ name: "a.mvs", text }).clusters[0]).value);
  expect(
    [...new Set(listRepeatable(inherited))].filter((summary) => !seen.includes(summary)),
  ).toEqual([]);
});

test.each(Object.entries(linesByMode))(
  "a %s inherits each repeated statement",
  patience,
  async (mode, lines) => {
    const allInTemplate = [lines.map(() => 0), 2];
    await fc.assert(
      fc.property(fc.tuple(levels, fileCount), ([drawn, count]) => {
        const [split, whole] = compileBoth(
          mode,
          deal(lines, (_, at) => drawn[at]),
          count,
        );
        expect(errorsOf(whole) + errorsOf(split)).toBe("");
        expect(split.workspace).toEqual(whole.workspace);
        expect(outputOf(split)).toEqual(outputOf(whole));
      }),
      runs(10, allInTemplate),
    );
  },
);

test("a generated cluster is the same when split", patience, async () => {
  const print = (entry) =>
    printProgram({ clusters: [{ name: "a", entries: [entry] }] }).replace(/^.*\n|\n>\n$/g, "");

  await fc.assert(
    fc.property(soleCluster, levels, fileCount, ({ mode, entries }, drawn, count) => {
      // `out` is not inherited, a child's `root-path` overrides those of stores, and its networks replace all others.
      const levelOf = (line, at) => {
        if (/[{;] out /.test(line)) return 2;
        if (entries[at].name === "root-path") return 0;
        return entries[at].name === "network" ? drawn[0] : drawn[at];
      };
      const [split, whole] = compileBoth(mode, deal(entries.map(print), levelOf), count);
      expect(split.workspace).toEqual(whole.workspace);
      expect(outputOf(split)).toEqual(outputOf(whole));
    }),
    runs(15),
  );
});

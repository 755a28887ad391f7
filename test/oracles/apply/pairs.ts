/** Draws pairs of programs from the samples of the vocabulary. Each sample is an edit in both directions. */
import * as fc from "fast-check";
import { diff } from "../../../src/index.ts";
import { targets } from "../../../targets/all.ts";
import { compileWith, isAccepted, isSupported } from "../../generator/compiled.ts";
import { after, before } from "../../targets/vocabulary/forms.ts";
import { files } from "../../targets/vocabulary/samples.ts";
import { samples } from "../../targets/vocabulary/words.ts";

/** Nothing listens here. With a registry, Helm also takes its chart from a file. */
export const registry = "127.0.0.1:29698/pairs";
/** Stands for the namespace or the project. */
export const place = "the-place";

const mostEdits = 8;

const standalone = (body) => `cluster p standalone < milvus 2.6.27; ${body} >`;

/** The samples change these statements, but never add or remove them as a whole. */
const wholeStatements = [
  "cluster p «standalone|distributed» < milvus 2.6.27; storage kafka >",
  "cluster p standalone < milvus «2.6.27|3.0.6»; storage woodpecker >",
  "cluster p distributed < milvus 2.6.27; proxy «x1|x2» >",
  ...[
    '«authorization off; target TARGET { ingress "g.example.com" }»',
    '«authorization on { root secret r }; target TARGET { gateway "g.example.com" { parent a } }»',
    "«authorization off; target TARGET { service load-balancer }»",
    "«tls server { certificate secret t }»",
    "«network back { members all }»",
    "«config { dataCoord.enableGarbageCollection false }»",
    "«config { minio.bucketName other }»",
  ].map(standalone),
].map((text) => ({ path: text, text }));

/** They name a real cloud, another context or several clusters, or need a file that only a user has. */
const unusable = /googleapis|context |standby-of|passwords |parent "|«chart |values "/;

/**
 * Yields pairs until each edit was used once. A refused edit would hide the others, so an edit that `diff` ranks as
 * refused or as data at risk stays alone, and at most each fourth pair is of that kind while others remain.
 */
export async function* drawPairs(platform, seed) {
  const waiting = await listEdits(platform, seed);
  const lonely = [];

  for (let count = 1; waiting.length + lonely.length > 0; count += 1) {
    const isLonelyTurn = lonely.length > 0 && (count % 4 === 0 || waiting.length === 0);
    const pair = isLonelyTurn ? lonely.shift() : await joinEdits(platform, waiting, lonely);
    if (pair) yield pair;
  }
}

/** Returns the compiled cluster, or undefined if the program is not valid for the target. */
export function compileFor(name, text) {
  const checked = compileWith(files, text);
  const target = targets.find((entry) => entry.name === name);
  return isAccepted(checked) && isSupported(target, checked.resolved[0])
    ? checked.resolved[0]
    : undefined;
}

/** A setting that each component has is tried on one of them, which the seed chooses. */
async function listEdits({ target, excluded }, seed) {
  const shuffle = async (items) =>
    (
      await fc.sample(fc.shuffledSubarray(items, { minLength: items.length }), { seed, numRuns: 1 })
    )[0];
  const isForTarget = ({ path, subject }) =>
    !path.startsWith("target ") ||
    path.startsWith(`target ${target} `) ||
    (subject !== undefined && target !== "compose");

  const usable = [...samples, ...wholeStatements].filter(
    (sample) => isForTarget(sample) && !unusable.test(sample.text) && !excluded?.test(sample.text),
  );
  const bySetting = new Map(
    (await shuffle(usable)).map((sample) => [
      sample.subject
        ? /«(?:target k8s \{ )?\S+/.exec(sample.text)[0] + sample.path.split(" ").at(-1)
        : sample.text,
      sample,
    ]),
  );

  const edits = [...bySetting.values()].flatMap(({ text }) => {
    const local = text
      .replaceAll("r.example.com/", `${registry}/`)
      .replaceAll(".example.com", ".invalid")
      // The operator's definition accepts unknown fields only here.
      .replace(/\bown(?=\.first|\.second)/g, target === "operator" ? "spec.config.own" : "own")
      .replace("cpu 3", "cpu 2");
    const sides = [before(local), after(local)].map(takeApart);
    return [sides, sides.toReversed()];
  });
  return shuffle(edits);
}

function takeApart(text) {
  const [, head, body] = /^cluster \w+ (\w+ <(?: milvus [\d.]+;)?)(.*)>$/.exec(text);
  const [, statements, settings = ""] = /^(.*?)(?:target \w+ \{(.*)\}\s*)?$/.exec(body);
  return { head, statements, settings };
}

/** Takes edits out of `waiting` as long as they fit into one pair. */
async function joinEdits(platform, waiting, lonely) {
  let pair = null;
  const joined = [];

  for (const edit of [...waiting]) {
    if (joined.length === mostEdits) break;
    const hasOtherHead = joined[0]?.some(({ head }, side) => head !== edit[side].head);
    if (hasOtherHead) continue;

    const larger = await makePair(platform, [...joined, edit]);
    const fits = larger !== undefined && !larger.mayBeRefused;
    if (fits || joined.length === 0) waiting.splice(waiting.indexOf(edit), 1);

    if (fits) {
      pair = larger;
      joined.push(edit);
    } else if (larger && joined.length === 0) lonely.push(larger);
  }
  return pair;
}

async function makePair(platform, edits) {
  const texts = [0, 1].map((side) =>
    print(
      platform,
      edits.map((edit) => edit[side]),
    ),
  );
  if (texts[0] === texts[1] || !texts.every((text) => compileFor(platform.target, text)))
    return undefined;

  const [old, now] = texts.map((text) => ({ name: "cluster.mvs", text }));
  const [difference] = (await diff([old], [now], { files, targets: [platform.target] }))
    .differences;
  if (difference === undefined) return undefined;

  const codes = difference.changes.map(({ code }) => code);
  const mayBeRefused = difference.changes.some(
    ({ rank, code }) =>
      (["data", "refused"].includes(rank) && code !== "missing-secret") ||
      // A server without controllers binds no PVC, and only a bound one can grow.
      (code === "grown-claim" && difference.target === "helm") ||
      ["older-patch", "other-milvus-line", "added-members", "dropped-section"].includes(code),
  );
  return {
    texts,
    codes,
    mayBeRefused,
    isDataAtRisk: difference.rank === "data",
    edits: edits.length,
  };
}

function print({ target, defaults = {}, required = [] }, parts) {
  const lines = (key) =>
    [...new Set(parts.map((part) => part[key].replace(/^[\s;]+|[\s;]+$/g, "")))].filter(Boolean);
  const statements = lines("statements");
  const unwritten = Object.entries(defaults)
    .filter(([start]) => !statements.some((line) => line.startsWith(start)))
    .map((words) => words.join(" "));
  const settings = [
    'out "deploy"',
    `${target === "compose" ? "project" : "namespace"} ${place}`,
    ...required,
    ...lines("settings"),
  ];

  return [
    `cluster p ${parts[0].head}`,
    ...[`registry "${registry}"`, ...unwritten, ...statements].map((line) => `  ${line}`),
    `  target ${target} { ${settings.join("; ")} }`,
    ">\n",
  ].join("\n");
}

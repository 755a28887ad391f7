/** The files that are judged. `MILVUSC_COUNT` and `SEED` choose how many mutations, and which. */

import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { yamlOf } from "../../../src/advice/rules/yaml-examples.ts";
import { fileRules } from "../../../src/advice/yaml-rules/index.ts";
import { right, wrong } from "../../advice/rules/yaml-cases.ts";
import { runs } from "../../generator/runs.ts";
import { findingsOf, saysRefused } from "./compare.ts";
import { edits } from "./edits.ts";
import { mutationsOf } from "./mutations.ts";

const fixtures = join(import.meta.dirname, "../../../fixtures/hand-written");

function sampleIn(folder, name, file) {
  const names = readdirSync(folder).filter((one) => one !== "expected" && one !== file);
  const read = (one) => readFileSync(join(folder, one), "utf8");
  return {
    name,
    file,
    text: read(file),
    files: Object.fromEntries(names.map((one) => [one, read(one)])),
  };
}

function examplesOf(file) {
  const fileOf = (text) =>
    /^services:/m.test(text)
      ? "compose.yaml"
      : /^kind: Milvus/m.test(text)
        ? "milvus.yaml"
        : /^kind:/m.test(text) && "manifests.yaml";
  return fileRules
    .filter(({ code }) => /^(?:unknown-field|invalid-field|undefined-reference)$/.test(code))
    .flatMap(({ code, yaml }) =>
      [...Object.values(yaml.examples), ...wrong[code], ...right[code]].map((example) => ({
        name: `example of ${code}: ${JSON.stringify(example).slice(-200)}`,
        file,
        text: yamlOf(example),
        files: { ".env": "DATA=./data" },
      })),
    )
    .filter(({ text }) => fileOf(text) === file);
}

/** `file` is `compose.yaml`, `manifests.yaml` or `milvus.yaml`. */
export async function casesOf(file, share) {
  const rich = sampleIn(join(import.meta.dirname, "samples"), "sample", file);
  const written = readdirSync(fixtures)
    .filter((name) => existsSync(join(fixtures, name, file)))
    .map((name) => sampleIn(join(fixtures, name), name, file));
  const edited = edits[file].map(([from, to]) => {
    if (!rich.text.includes(from)) throw new Error(`the sample ${file} lacks ${from}`);
    return { ...rich, name: `sample with ${to}`, text: rich.text.replace(from, () => to) };
  });
  const count = Number(process.env.MILVUSC_COUNT ?? 200) * share;
  const mutated = [...(await chosen([rich], count)), ...(await chosen(written, count / 2))];
  return [rich, ...written, ...examplesOf(file), ...edited, ...mutated];
}

async function chosen(samples, count) {
  const before = new Map();
  for (const one of samples) {
    const found = await findingsOf(one);
    // A second mistake in a file that is refused already shows nothing.
    if (!found.some(saysRefused))
      before.set(
        one,
        found.map(({ message }) => message),
      );
  }
  const all = [...before.keys()].flatMap(mutationsOf);
  const [order] = await fc.sample(fc.shuffledSubarray(all, { minLength: all.length }), {
    ...runs(1),
    numRuns: 1,
  });
  const cases = [];
  for (const { sample, name, make } of order) {
    if (cases.length >= count) break;
    const text = make();
    if (text)
      cases.push({ ...sample, name: `${sample.name}: ${name}`, text, before: before.get(sample) });
  }
  return cases;
}

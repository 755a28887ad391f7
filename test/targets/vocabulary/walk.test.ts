/**
 * Nothing written is dropped: a setting changes what is deployed for each component it names, or is reported with help.
 * That holds for each form of a statement, and with all its optional parts together.
 */

import { expect, test } from "vitest";
import { once } from "../../../src/base/text/once.ts";
import { plain } from "../../../src/compiler/artifact.ts";
import type { Checked } from "../../../src/compiler/compile.ts";
import type { Target } from "../../../src/compiler/target.ts";
import type { Resolved } from "../../../src/ir/origins.ts";
import { userLines } from "../../../src/ir/users.ts";
import { targets } from "../../../targets/all.ts";
import { compileWith, errorsOf } from "../../generator/compiled.ts";
import { derivedFrom, after as textAfter, before as textBefore } from "./forms.ts";
import { partOf } from "./parts.ts";
import { files, forAllForms, forChecksOnly, type Sample, sameOutput } from "./samples.ts";
import { blocks, inEachBlock, samples, vocabulary } from "./words.ts";

const compiled = new Map<string, Checked>();
function compile(text: string): Checked {
  if (!compiled.has(text)) compiled.set(text, compileWith(files, text));
  return compiled.get(text) as Checked;
}

const derived = derivedFrom(
  samples,
  forAllForms.flatMap(inEachBlock),
  (text) => errorsOf(compile(text)) === "",
);

/** Helm and the operator also read `target k8s`, so one program serves all three. */
function targetsOf({ path, subject }: Sample) {
  // Docker's volumes have no size. There, the size of a disk only counts for the rules.
  if (/(?:(?<!node-)disk|max-degree)$/.test(path))
    return targets.filter(({ name }) => blocks.includes(name));
  const [word, block] = path.split(" ");
  return targets.filter(
    ({ name }) => word !== "target" || name === block || (subject && blocks.includes(name)),
  );
}

const documentsOf = once((target: Target) =>
  once((one: Resolved) => {
    const files = target.emit(one);
    const documents = files.flatMap((file): unknown[] =>
      file.kind === "yaml" ? file.documents.map(plain) : [file.text],
    );
    // `apply` creates the users, so only the header and the steps name them and their secrets.
    const users = userLines(one.deployment);
    return users.length > 0 ? [...documents, users, files[0].header, files[0].steps] : documents;
  }),
);

/** The chart has no value for the time to stop, so the header has a patch, which `apply` runs. */
const stopPatchesOf = (target: Target, resolved: Resolved, role: string) =>
  target
    .emit(resolved)
    .flatMap(({ header }) => header)
    .filter((line) => line.includes(`-milvus-${role}`))
    .flatMap((line) => line.match(/stop-timeout=\d+/) ?? [])
    .join();

/** Of Pulsar's processes, only the broker has clients, and only the others have claims. `disk` is the bookies'. */
function isMeant(path: string, name: string) {
  if (path.endsWith("alias")) return !/bookie|zookeeper/.test(name);
  if (path.endsWith("disk")) return !/broker|zookeeper/.test(name);
  return !(path.endsWith("storage-class") && name === "pulsar-broker");
}

/** For each target: `changed`, `reported`, or what is dropped. */
function outcomes(sample: Sample): readonly string[] {
  const [before, after] = [textBefore, textAfter].map((side) => compile(side(sample.text)));
  if (sample.form !== undefined && errorsOf(before) !== "") return [`reported ${errorsOf(before)}`];
  expect(errorsOf(before), sample.text).toBe("");
  const [old, now] = [before.resolved[0], after.resolved[0]] as [Resolved, Resolved];
  const general = after.diagnostics.filter(({ code }) => !code.startsWith("unsupported-by-"));
  if (general.some(({ severity }) => severity === "error")) return [`reported ${errorsOf(after)}`];
  const named = now.deployment.components.filter(
    ({ name, group, product }) =>
      [name, group, product].includes(sample.subject ?? "") && isMeant(sample.path, name),
  );
  expect(named.length > 0, sample.text).toBe(sample.subject !== undefined);
  return targetsOf(sample).map((target) => {
    const found = [
      ...general.filter(({ code }) => code.startsWith("unused-")),
      ...target.supports(now),
    ];
    const helped = found.filter(
      ({ severity, help, fixes }) => severity !== "note" && (help || fixes?.length),
    );
    if (helped.some(({ severity }) => severity === "error")) return "reported";
    const [was, is] = [documentsOf(target)(old), documentsOf(target)(now)];
    const isPatched = (role = "") =>
      sample.path.endsWith("stop-timeout") &&
      stopPatchesOf(target, old, role) !== stopPatchesOf(target, now, role);
    const same = named.filter(
      (one) =>
        partOf(target.name, was, one) === partOf(target.name, is, one) && !isPatched(one.role),
    );
    const hasAnyChange = () => JSON.stringify(was) !== JSON.stringify(is) || isPatched();
    if (named.length > 0 ? same.length === 0 : hasAnyChange()) return "changed";
    const known = new Set(
      sample.text.includes("|") || sample.form
        ? []
        : target.supports(old).map(({ message }) => message),
    );
    if (helped.some(({ message }) => !known.has(message))) return "reported";
    const isRight = sameOutput.some(
      ([change, on]) => change.test(sample.text) && on.test(target.name),
    );
    if (sample.form !== undefined && isRight) return "same";
    return `dropped by ${target.name} ${same.map(({ name }) => name)}: ${sample.text}`;
  });
}

test("every word of the vocabulary has a sample", () => {
  const tried = samples.flatMap((sample) =>
    targetsOf(sample).map(({ name }) => `${sample.path.replace(/^target \w+/, `target ${name}`)} `),
  );
  const missing = vocabulary.filter((path) => !tried.some((one) => one.startsWith(`${path} `)));
  expect(missing.sort()).toEqual([...forChecksOnly].sort());
});

test.each([...Map.groupBy(samples, ({ path }) => path)])("%s", (_, own) => {
  const all = own.flatMap(outcomes);
  expect(all.filter((one) => one.startsWith("dropped"))).toEqual([]);
  expect(all.join("\n")).toContain("changed");
});

const forms = [...Map.groupBy(derived, ({ path, form }) => `${path}: ${form}`)];

test.each(forms)("%s", (_, own) => {
  const all = own.flatMap(outcomes);
  expect(all.filter((one) => one.startsWith("dropped"))).toEqual([]);
  // Settings may exclude each other, but each form must be valid somewhere.
  if (own[0].form !== "together")
    expect(all.join("\n"), own[0].text).toMatch(/^(?:changed|same)$/m);
});

/** The property of `diff`: each edit of one leaf or one file is reported, or is listed as harmless with its reason. */
import { describe, expect, test } from "vitest";
import { createMemoryHost } from "../../support/memory-host.ts";
import { diffOn } from "../changes/support.ts";
import { editsOf, filesOf, repositories, type Texts } from "./every-edit/edits.ts";
import { harmless } from "./every-edit/harmless.ts";

/** With no deployment left, `diff` would refuse the folder, and so never show whether it misses the deleted one. */
const bystander = {
  "unrelated/compose.yaml":
    "name: unrelated\nservices: { db: { image: milvusdb/milvus:v2.6.27 } }\n",
};

async function reportOf(before: Texts, after: Texts): Promise<readonly string[]> {
  const isRemoval = Object.keys(after).length < Object.keys(before).length;
  const below = (folder: string, texts: Texts) =>
    Object.entries({ ...texts, ...(isRemoval && bystander) }).map(([path, text]) => [
      `${folder}/shop/${path}`,
      text,
    ]);
  const files = Object.fromEntries([...below("old", before), ...below("new", after)]);
  const { exit, errors, differences, codes } = await diffOn(
    createMemoryHost({ files }),
    "old/shop",
    "new/shop",
  );
  expect(exit, errors).toBeLessThan(2);
  return [
    ...codes,
    ...differences.flatMap(({ warnings, note }) => [...warnings, ...(note ? [note] : [])]),
    ...(exit === 1 ? ["fails"] : []),
  ];
}

async function unreportedEditsOf(repository: string): Promise<readonly string[]> {
  const files = filesOf(repository);
  const always = await reportOf(files, files);
  expect(always).not.toContain("fails");
  const titles: string[] = [];
  for (const edit of editsOf(files))
    if ((await reportOf(files, edit.files)).every((line) => always.includes(line)))
      titles.push(edit.title);
  return titles;
}

describe.each(repositories)("%s", (repository) => {
  test("each edit is reported or harmless", async () => {
    const titles = await unreportedEditsOf(repository);
    const patterns = (harmless[repository] ?? []).map(
      ([{ source }]) => new RegExp(`^(?:${source})$`),
    );
    expect(titles.filter((title) => !patterns.some((pattern) => pattern.test(title)))).toEqual([]);
    // An entry that is not needed would excuse a later fault.
    expect(patterns.filter((pattern) => !titles.some((title) => pattern.test(title)))).toEqual([]);
  });
});

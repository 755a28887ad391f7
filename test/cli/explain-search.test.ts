/** `milvusc explain WORD`, and the values that only the program's text has. */
import { describe, expect, test } from "vitest";
import { searchText } from "../../src/cli/explain/search.ts";
import { milvusc } from "../support/command-line.ts";

const explain = (...words) => milvusc(["explain", ...words]);

describe("a word that is no name", () => {
  const pages = {
    "how-to":
      "# How do I…?\n\n| topic | job |\n|---|---|\n| pets | [Feed a zebra](zoo.md#feed-a-zebra) |\n",
    zoo: "# The zoo\n\n## Feed a zebra\n\nHay.\n\n## Zebras at night\n\n```sh\n# zebra comment\n```\n",
    farm: "# The farm\n\nNo zebra, but hay, and more hay.\n",
  };

  test("lists recipes, then headings, from the pages as they are", () => {
    expect(searchText(["Zebras"], pages)).toMatchInlineSnapshot(`
      "Recipes:
        zoo  Feed a zebra

      Headings:
        zoo  Zebras at night

      Also mentioned in:
        how-to, farm

      To read more, run for example \`milvusc explain zoo\`.
      "
    `);
  });

  test("falls back to the sections that mention it, the one with most mentions first", () => {
    expect(searchText(["hay"], pages)).toMatch(/^.*:\n +farm +The farm\n +zoo +Feed a zebra\n/);
  });

  test("finds a heading by its keywords, with or without a hyphen", () => {
    const zoo = pages.zoo.replace("Hay.", "<!-- keywords: striped horse, okapi -->\nHay.");
    for (const typed of ["okapi", "striped-horse", "Striped horses"])
      expect(searchText([typed], { ...pages, zoo }), typed).toMatch(
        /^Recipes:\n +zoo +Feed a zebra\n\n.*explain zoo/,
      );
  });

  test.each([
    ["rollback", "upgrades"],
    ["PVC", "disks"],
    ["argocd", "gitops"],
    ["airgapped", "offline"],
    ["hpa", "scheduling"],
    ["disaster-recovery", "backups"],
    ["external-secrets", "other-tools"],
    ["terraform", "other-tools"],
  ])("the trade's word %s leads to the page %s", (word, name) => {
    const lists = searchText([word]).match(/^(?:Recipes|Headings):\n(?:.+\n)+/gm);
    expect(lists.join("")).toContain(`\n  ${name} `);
  });

  test.each([
    ["restart", "stopping"],
    ["scale", "scaling"],
    ["increase memory", "scaling"],
    ["renew certificate", "tls"],
    ["unlock", "teams"],
    ["change port", "connecting"],
    ["rotate secret", "passwords"],
    ["subnet", "compose-networks"],
    ["slow", "queues"],
    ["inserts are slow", "queues"],
    ["backup", "backups"],
  ])("the last line for %s names the guide %s", async (words, name) => {
    const { output } = await explain(...words.split(" "));
    expect(output).toMatch(new RegExp(`milvusc explain ${name}\\W+$`));
  });

  test("a page is printed without its keywords", async () => {
    expect((await explain("other-tools")).output).not.toContain("keywords");
  });

  test("needs all words", () => {
    expect(searchText(["zebra", "night"], pages)).not.toContain("Feed");
    expect(searchText(["zebra", "giraffe"], pages)).toBeUndefined();
  });

  test.each([
    ["disk", /^Recipes:\n(?:.+\n)*.*Grow a disk\n/, "querynode disk"],
    ["password", /^Recipes:\n(?:.+\n)*.*forgotten root password/, "authorization root"],
    ["mmap", /\n {2}sizes\b/, "queryNode.mmap.mmapEnabled"],
    ["out", /target compose out /, "out-of-memory"],
  ])("finds %s in the manual", async (word, pattern, setting) => {
    const { exit, output } = await explain(word);
    expect([exit, output]).toEqual([0, expect.stringMatching(pattern)]);
    expect(output).toContain(setting);
  });

  test.each(["disk", "secret", "label", "image"])(
    "each line for %s starts with a name",
    async (word) => {
      const lists = (await explain(word)).output.match(
        /^(?:Recipes|Headings|Settings):\n(?:.+\n)+/gm,
      );
      const names = lists.join("").match(/(?<=^ {2})\S.*?(?= {2})/gm);
      for (const name of new Set(names)) {
        const { exit, output } = await explain(...name.split(" "));
        expect([exit, output.includes("To read more, run")], name).toEqual([0, false]);
      }
    },
  );

  test.each(["xylophone", "a(b[", " "])("%j is a usage error", async (word) => {
    const { exit, errors } = await explain(word);
    expect(exit).toBe(2);
    expect(errors.split("\n")[0]).toMatchSnapshot();
  });
});

describe("a value", () => {
  const files = {
    "a.mvs": `cluster a standalone <
      milvus 2.6.27; log-files { keep 3 }; target compose { out "x/y"; data etcd "./e" } >`,
  };
  const value = (...words) => milvusc(["explain", ...words], { files });

  test.each([
    ["a.log-files.keep", "3"],
    ["a.target.compose.out", '"x/y"'],
    ["a.target.compose.data.etcd", '"./e"'],
  ])("%s is shown as written, also without the file", async (path, text) => {
    const { output } = await value("a.mvs", path);
    expect(output).toContain(`${path} = ${text}\n  set here:`);
    expect((await value(path)).output).toBe(output);
  });

  test("of a known statement is not called unknown", async () => {
    const { exit, errors } = await value("a.mvs", "a.log-files.max-size");
    expect([exit, errors]).toEqual([2, expect.stringContaining("`milvusc explain log-files`")]);
  });
});

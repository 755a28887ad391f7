/** Kustomize judges the property of `diff`: if the objects of Milvus differ, `diff` does not say "nothing changes". */
import { readdirSync } from "node:fs";
import { afterAll, describe, expect, test, vi } from "vitest";
import { parseAllDocuments } from "yaml";
import { isSample, sampleOf } from "../generator/runs.ts";
import { editsOf, filesOf, type Texts } from "../review/repository/every-edit/edits.ts";
import { createRepository } from "../support/repository.ts";
import { findRenderers } from "./renderers.ts";
import { run, withOracle } from "./support.ts";

/** The overlay of each repository, and the names of its objects that are not Milvus'. No edit makes a path remote. */
const overlays = [
  ["kustomize", "prod", /web|names/],
  ["kustomize-manifests", "prod", /^$/],
] as const;

withOracle("renderers", findRenderers, (searched) => {
  describe.each(overlays)("%s", (repository, overlay, foreign) => {
    const { top, write, remove, commit, milvusc } = createRepository();
    afterAll(() => {
      remove(".");
      vi.unstubAllEnvs();
    });

    function checkOut(files: Texts): void {
      for (const name of readdirSync(top)) if (name !== ".git") remove(name);
      for (const [path, text] of Object.entries(files)) write(path, text);
    }

    /** Undefined if Kustomize refuses the files, so that nothing is applied. */
    function objectsOfMilvus(): string | undefined {
      const { status, stdout } = run("kustomize", ["build", overlay], { cwd: top });
      const objects = parseAllDocuments(stdout).map((document) => document.toJS());
      return status === 0
        ? JSON.stringify(objects.filter(({ metadata }) => !foreign.test(metadata.name)))
        : undefined;
    }

    test("each edit that reaches Milvus is reported, with and without rendering", {
      timeout: 900_000,
    }, async () => {
      vi.stubEnv("PATH", searched);
      const files = filesOf(repository);
      checkOut(files);
      commit();
      const before = objectsOfMilvus();
      expect(before).toContain("milvus");
      const [reaching, missed]: string[][] = [[], []];
      for (const { title, files: edited } of await sampleOf(editsOf(files), 2)) {
        checkOut(edited);
        if ((objectsOfMilvus() ?? before) === before) continue;
        reaching.push(title);
        for (const flags of [[], ["--no-render"]]) {
          const said = await milvusc("diff", ".", "--against", "main", ...flags);
          const headings = said
            .split("\n")
            .filter((line) => /^\S/.test(line) && !line.startsWith("warning"));
          if (
            headings.every((line) => line.includes("nothing changes")) &&
            !/warning: the \w+'s `/.test(said)
          )
            missed.push([title, ...flags].join(" "));
        }
      }
      expect(reaching.length).toBeGreaterThan(isSample ? 3 : 20);
      expect(missed).toEqual([]);
    });
  });
});

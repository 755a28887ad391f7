/** Each value of the IR has an origin: words in the program, or a reason. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { parse } from "../../../src/compiler/syntax/parse.ts";
import { type IrPath, type Origin, publicationPath } from "../../../src/ir/origins.ts";
import { resolved } from "../../generator/deployment.ts";
import { patience, runs } from "../../generator/runs.ts";

/** Paths of all values. Members of lists are found by name, like in `explain`. */
function leaves(value: unknown, path: readonly string[] = []): (readonly string[])[] {
  if (typeof value !== "object" || value === null) return [path];
  const below = (key: string) => [...path, key];
  if (!Array.isArray(value))
    return Object.entries(value).flatMap(([key, inner]) => leaves(inner, below(key)));
  return value.flatMap((inner: unknown) => {
    const { name, key } = (typeof inner === "object" && inner !== null ? inner : {}) as {
      name?: string;
      key?: string;
    };
    const own = name ?? key;
    return own === undefined ? leaves(inner, path) : leaves(inner, below(own));
  });
}

/** Starts and ends of words: no span may start or end inside of a word. */
function edgesOf(text: string): { readonly starts: Set<number>; readonly ends: Set<number> } {
  const starts = new Set<number>();
  const ends = new Set<number>();
  for (const { index, 0: word } of text.matchAll(/"(?:[^"\\\n]|\\.)*"|[\w.:[\]-]+|\S/g)) {
    starts.add(index);
    ends.add(index + word.length);
  }
  return { starts, ends };
}

test("each value has an origin, and its place consists of whole words", patience, async () => {
  await fc.assert(
    fc.property(resolved, ({ deployment, origins }) => {
      for (const path of leaves(deployment))
        expect(origins.placeOf(path as IrPath), path.join()).toBeDefined();
      for (const [path, origin] of origins.entries()) {
        if (origin.kind !== "written") continue;
        const { source, start, end } = origin.span;
        const { starts, ends } = edgesOf(source.text);
        expect(starts.has(start) && ends.has(end) && start < end, path).toBe(true);
      }
    }),
    runs(15),
  );
});

test(
  "a default has a source, and a derived value names the values that it follows from",
  patience,
  async () => {
    const saysWhy = (origin: Origin) =>
      origin.kind === "written" ||
      (origin.kind === "default" ? origin.source : origin.because).trim().length > 10;
    await fc.assert(
      fc.property(resolved, ({ origins }) => {
        for (const [path, origin] of origins.entries()) {
          expect(saysWhy(origin), path).toBe(true);
          if (origin.kind === "derived")
            for (const from of origin.from) expect(origins.get(from), path).toBeDefined();
        }
      }),
      runs(15),
    );
  },
);

test("a written value is found at its words", patience, async () => {
  await fc.assert(
    fc.property(resolved, ({ deployment, origins }) => {
      const wordsOf = (path: IrPath) => {
        const origin = origins.get(path);
        if (origin?.kind !== "written") return undefined;
        const { source, start, end } = origin.span;
        return source.text.slice(start, end);
      };
      const version = wordsOf(["milvusVersion"]);
      if (version !== undefined) expect(version).toContain(deployment.milvusVersion);
      const { text } = origins.placeOf([]).source;
      // A standby adds keys that nobody wrote.
      for (const { key } of deployment.configuration.settings.filter((one) =>
        text.includes(one.key),
      ))
        expect(wordsOf(["configuration", key])).toContain(key);
      for (const { group } of deployment.components)
        for (const size of ["cpu", "memory"] as const) {
          const words = wordsOf(["components", group, "requirements", size]);
          if (words !== undefined) expect(words, group).toMatch(new RegExp(`^${size} `));
        }
      const restart = deployment.targets.compose?.find(({ name }) => name === "restart");
      for (const { name } of deployment.components)
        if (restart !== undefined)
          expect(wordsOf(["components", name, "restart"])).toMatch(/^restart /);
      for (const publication of deployment.publications) {
        const exposed = wordsOf(publicationPath(publication));
        if (exposed !== undefined)
          expect(exposed).toMatch(new RegExp(`^expose .*${publication.port}$`));
      }
    }),
    runs(15),
  );
});

test("an origin belongs to the program that was read", patience, async () => {
  await fc.assert(
    fc.property(resolved, ({ origins }) => {
      const sources = new Set(
        [...origins.entries()].flatMap(([, one]) =>
          one.kind === "written" ? one.span.source : [],
        ),
      );
      expect(sources.size).toBe(1);
      for (const source of sources) expect(parse(source).diagnostics).toEqual([]);
    }),
    runs(10),
  );
});

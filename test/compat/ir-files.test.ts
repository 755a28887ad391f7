/** `check FILE.json` takes the IR of every release. */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { textOfSpan } from "../../src/base/text/source.ts";
import { check } from "../../src/index.ts";
import { runs } from "../generator/runs.ts";
import { milvusc } from "../support/command-line.ts";
import { frozenText, programs, releases } from "./releases.ts";

test.each(programs)("$name of $release opens, and --fix leaves it alone", async ({ files }) => {
  const ran = await milvusc(["check", "--fix", "ir.json"], { files });
  // Some of these clusters can lose data, for example through a queue's size limit. Nothing else may fail the check.
  expect(ran.errors).not.toMatch(/^error/m);
  expect(ran.exit, ran.errors).toBe(ran.errors.includes("= risk: may cause data loss") ? 1 : 0);
  expect(ran.files).toEqual(files);
});

test.each(programs.filter(({ release }) => release === "6148f940"))(
  "today's IR of $name passes",
  async ({ name, files }) => {
    const { output: input } = await milvusc(["build", "main.mvs", "--emit", "ir"], { files });
    const { exit, errors } = await milvusc(["check", "-"], { input });
    expect(exit).toBe(0);

    // Two of Pulsar's pods have no limit in either chart.
    const risks = ["missing-memory-limit", "missing-memory-limit"];
    expect(errors.match(/(?<=^warning\[)[\w-]+/gm) ?? []).toEqual(
      name === "production" ? risks : [],
    );
  },
);

test("broken JSON is one error", async () => {
  expect(
    await check([{ name: "a.json", text: '{ "irVersion": 1, "deployments": [' }]),
  ).toMatchObject([{ code: "invalid-ir", message: expect.stringContaining("invalid JSON") }]);
});

describe.each(releases)("an edited IR of %s", (release) => {
  const original = frozenText(release, "standalone/ir.json");
  async function errorsAfter(edit) {
    const ir = JSON.parse(original);
    edit(ir.deployments[0]);
    const found = await check([{ name: "a.json", text: JSON.stringify(ir) }]);
    return found.filter(({ severity }) => severity === "error");
  }

  test("is checked by the rules", async () => {
    const [found] = await errorsAfter(({ publications }) =>
      publications.push({
        component: "standalone",
        endpoint: "metrics",
        port: 19530,
        address: "127.0.0.1",
      }),
    );
    expect([found.code, textOfSpan(found.primary), found.fixes]).toEqual([
      "duplicate-host-port",
      "19530",
      [],
    ]);
  });

  test("is compared with programs", async () => {
    const found = await check([
      { name: "a.json", text: original.replace('"mode"', '"host":"one","mode"') },
      { name: "b.mvs", text: 'cluster b standalone < host "one" >' },
    ]);
    expect(found.map(({ code }) => code)).toContain("duplicate-host-port");
  });

  test.each([
    [
      "an unknown component",
      "to",
      '"ghost"',
      (one) => Object.assign((one.needs ?? one.connections)[0], { to: "ghost" }),
    ],
    [
      "an unknown endpoint",
      "endpoint",
      '"web"',
      (one) => Object.assign(one.publications[0], { endpoint: "web" }),
    ],
    [
      "a port of 70000",
      "port",
      "70000",
      (one) => Object.assign(one.publications[0], { port: 70000 }),
    ],
    [
      "Milvus 9.0.0",
      "milvusVersion",
      '"9.0.0"',
      (one) => Object.assign(one, { milvusVersion: "9.0.0" }),
    ],
    ["a missing queue", "dependencies", '"dependencies"', (one) => one.dependencies.pop()],
    ["a missing mode", "mode", "{", (one) => delete one.mode],
    [
      "a cycle of waits",
      "startDependencies",
      /"waits"|"startDependencies"/,
      (one) =>
        (one.waits ?? one.startDependencies).push({
          component: "etcd",
          for: "standalone",
          until: "ready",
        }),
    ],
  ])("reports %s", async (_, field, words, edit) => {
    const found = await errorsAfter(edit);
    expect(found).toMatchObject([{ code: "invalid-ir" }]);
    // The message is the same for every release, so one snapshot is enough.
    expect(found[0].message).toContain(`/${field}: `);
    if (release === releases[0]) expect(found[0].message).toMatchSnapshot();
    expect(textOfSpan(found[0].primary)).toMatch(words);
  });

  test("never throws, whichever value is replaced", async () => {
    const pathsOf = (value, path) =>
      Object.entries(typeof value === "object" ? value : {}).flatMap(([key, one]) => [
        [...path, key],
        ...pathsOf(one, [...path, key]),
      ]);
    const paths = fc.constantFrom(...pathsOf(JSON.parse(original).deployments[0], []));
    await fc.assert(
      fc.property(paths, fc.constantFrom(undefined, "x", 7, [], {}), async (path, value) => {
        const edit = (one) =>
          Object.assign(
            path.slice(0, -1).reduce((part, key) => part[key], one),
            { [path.at(-1)]: value },
          );
        for (const { primary } of await errorsAfter(edit))
          expect(primary.source.name).toBe("a.json");
      }),
      runs(60),
    );
  });
});

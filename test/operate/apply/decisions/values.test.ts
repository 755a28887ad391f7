/** The comparison of values that `diff`, `doctor` and `apply` share, and its lines in a plan. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { isSame } from "../../../../src/base/fields.ts";
import { changedFields, printField } from "../../../../src/operate/apply/fields.ts";

const mount = (mountPath: string, subPath: string) => ({ name: "files", mountPath, subPath });
const variable = (name: string, value: string) => ({ name, value });
const port = (target: number, published: string) => ({ target, published });

test.each<[string, unknown, unknown, string]>([
  [
    "the first of two mounts of one volume",
    [mount("/a", "a"), mount("/b", "b")],
    [mount("/a", "c"), mount("/b", "b")],
    "x./a.subPath: a -> c",
  ],
  [
    "reordered variables",
    [variable("A", "1"), variable("B", "2")],
    [variable("B", "2"), variable("A", "1")],
    "x: the order changes",
  ],
  ["a new variable", { env: [] }, { env: [variable("TZ", "UTC")] }, "x.env.TZ: unset -> UTC"],
  ["a default list that is emptied", undefined, [], "x: unset -> []"],
  ["false", undefined, false, "x: unset -> false"],
  ["a number that -> a string", { port: 1 }, { port: "1" }, 'x.port: 1 -> "1"'],
  [
    "a port before another",
    [port(19530, "29601")],
    [port(9091, "29602"), port(19530, "29601")],
    "x.9091.published: unset -> 29602",
  ],
  [
    "an item without a key before another",
    [{ weight: 1 }],
    [{ weight: 2 }, { weight: 1 }],
    "x.0.weight: unset -> 2",
  ],
  ["a network without settings", {}, { backend: null }, "x.backend: added"],
  ["a first limit on Docker", { memory: 0 }, { memory: "3g" }, "x.memory: unset -> 3g"],
  [
    "the first key of a file",
    { "u.yaml": "# none" },
    { "u.yaml": "log.level: warn" },
    "x.u.yaml.log.level: unset -> warn",
  ],
  [
    "a key of a file",
    { "u.yaml": "log.level: info" },
    { "u.yaml": "log.level: warn" },
    "x.u.yaml.log.level: info -> warn",
  ],
])("%s is one line", (_, before, after, line) => {
  expect(changedFields({ x: before }, { x: after }).map(printField)).toEqual([line]);
});

test("the rules of a network policy take one line", () => {
  const policy = (...egress: unknown[]) => ({ spec: { egress } });
  const narrow = { to: [{ ipBlock: { cidr: "10.0.0.0/8" } }], ports: [{ port: 8080 }] };
  expect(changedFields(policy(narrow), policy({})).map(printField)).toEqual([
    expect.stringMatching(/^spec\.egress: [a-z ]+$/),
  ]);
});

test("two trees have a line exactly if they differ", async () => {
  const { tree } = fc.letrec((tie) => ({
    tree: fc.oneof(
      { maxDepth: 3 },
      fc.constantFrom(null, 0, "0", ""),
      fc.array(tie("tree"), { maxLength: 3 }),
      fc.dictionary(fc.constantFrom("name", "port", "a"), tie("tree"), { noNullPrototype: true }),
    ),
  }));
  const listAndPart = fc
    .array(tree, { maxLength: 4 })
    .chain((items) => fc.tuple(fc.constant(items), fc.shuffledSubarray(items)));

  const property = fc.property(fc.oneof(fc.tuple(tree, tree), listAndPart), ([before, after]) => {
    expect(changedFields(before, after).length === 0).toBe(isSame(before, after));
  });
  await fc.assert(property, { seed: 1, numRuns: 1000 });
});

test("no password is shown, also of a repeated variable or in a section that replaces a scalar", () => {
  const twice = (value: string) => [
    variable("DB_PASSWORD", "same"),
    variable("DB_PASSWORD", value),
  ];
  const lines = changedFields(
    { env: twice("hunter2-old"), auth: false, plain: "hunter2-a" },
    { env: twice("hunter2-new"), auth: { password: "hunter2" }, plain: "hunter2-b" },
    { plain: "hunter2-b" },
  );
  expect(lines).toHaveLength(3);
  expect(JSON.stringify(lines)).not.toContain("hunter2");
});

test("a version label counts only where nothing else changes, and then as a side effect", () => {
  const metadata = (version: string) => ({ labels: { "app.kubernetes.io/version": version } });
  const compare = (image: string) =>
    changedFields({ metadata: metadata("1"), image: "m:1" }, { metadata: metadata("2"), image });

  expect(compare("m:1")).toMatchObject([{ isSideEffect: true }]);
  expect(compare("m:2")).toMatchObject([{ path: ["image"], isSideEffect: false }]);
});

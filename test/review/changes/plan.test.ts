/** How the report of `diff` reads: the worst first, old and new values, the edited line, and the totals. */
import { describe, expect, test } from "vitest";
import { milvusc } from "../../support/command-line.ts";
import { entriesWith, linesWith } from "../lines.ts";
import { built, handWritten } from "./support.ts";

const program = (more = "", workload = "vectors 25M; dim 768") => `cluster shop distributed <
  milvus 2.6.27
  external s3 "s3.example.com:443" { bucket vectors; credentials secret s3 }
  workload { ${workload} }
  config { proxy.maxNameLength 100 }
  ${more}
>
`;

async function diff(old, now, words = ["--target", "k8s"], ending = "mvs", others = {}) {
  const files = { [`old.${ending}`]: old, [`new.${ending}`]: now, ...others };
  const { output } = await milvusc(["diff", `old.${ending}`, `new.${ending}`, ...words], { files });
  return output;
}

const linesIn = (report) => [...new Set(report.match(/(?<=\.(?:mvs|yaml):)\d+/g))].map(Number);

const additions = [
  'backup "0 2 * * *" { to s3 "s3.example.com:443" { bucket backups; credentials secret backups } }',
  "tls server { certificate secret certificate }",
  "authorization on { root secret root }",
  "proxy { stop-timeout 5m }",
  "datanode { variables { TZ UTC } }",
  "proxy x2",
  "monitor",
];

describe.each(["compose", "k8s"])("on %s", (target) => {
  test.each(additions)("only the added line is blamed for `%s`", async (statement) => {
    const report = await diff(program(), program(statement), ["--target", target]);
    expect(report).toContain("\nresult: ");
    expect([6], report).toEqual(expect.arrayContaining(linesIn(report)));

    const { host, build } = await built(program(), target);
    host.writeFile("c.mvs", program(statement));
    const { errors } = await build();
    // Line 1 has the name of the cluster.
    expect([1, 6], errors).toEqual(expect.arrayContaining(linesIn(errors)));
  });

  test("a removed statement is blamed on no other", async () => {
    const report = await diff(program("proxy { memory 2Gi }"), program(), ["--target", target]);
    expect(report).toMatch(/proxy".* 2Gi -> 8Gi\)\.\n/);
  });
});

test("each change of a growth points at the number of vectors", async () => {
  const report = await diff(program(), program("", "dim 768; vectors 30M"));

  expect(report).toMatch(/proxy".* 2 -> 8, .* 8Gi -> 32Gi\)\. {2}\(new.mvs:4:23\)\n/);
  expect(linesIn(report)).toEqual([4]);
  expect(report).toContain("\n  querynode x8 { cpu 4; memory 16Gi }\n");
  expect(report.trimEnd().split("\n").slice(-4).join("\n")).toMatchSnapshot();
});

test("`build` has the totals and the statements too", async () => {
  const { host, build } = await built(program(), "k8s");
  host.writeFile("c.mvs", program("", "vectors 30M; dim 768"));

  const { errors } = await build();
  expect(errors).toContain("\n  querynode x8 { cpu 4; memory 16Gi }\n");
  expect(errors).toMatch(/ 53 cores.*\n.* 117 cores/);
});

test("an edit that changes no size has no totals", async () => {
  const report = await diff(program(), program().replace("Length 100", "Length 200"));
  expect(report).toContain("(proxy.maxNameLength 100 -> 200).  (new.mvs:5:12)\n");
  expect(report).not.toMatch(/\d+ cores|current nodes/);
});

test("a smaller amount is said once, with its risk", async () => {
  const standalone = (memory) => `cluster a standalone < standalone { memory ${memory} } >`;
  const report = await diff(standalone("8Gi"), standalone("4Gi"), []);

  expect(report.match(/"standalone".*/g)).toEqual([
    expect.stringContaining(" 8Gi -> 4Gi).  (new.mvs:1:37)"),
  ]);
  expect(entriesWith("8Gi -> 4Gi", report)).toMatchSnapshot();
});

test("the data comes before each warning, and the worst cluster first", async () => {
  const both = (memory, bucket) =>
    program(`proxy { memory ${memory} }`).replace("shop", "dev") +
    program().replace("bucket vectors", `bucket ${bucket}`);
  const report = await diff(both("2Gi", "first"), both("4Gi", "other"));

  expect(report).toMatch(/^Cluster "shop".*data at risk\n\n.*data at risk:\n {2}.*bucket/);
  expect(report).toMatch(/\nwarning: .*\n\nCluster "dev"[^\n]*rolling restart\n/s);
});

describe("in hand-written files", () => {
  const withMilvus = (lines) => `${handWritten}    ${lines.join("\n    ")}\n`;

  test("a value is shown at its own line", async () => {
    const [old, now] = ["8g", "16g"].map((memory) => withMilvus([`mem_limit: ${memory}`]));
    const report = await diff(old, now, [], "yaml");

    expect(report).toContain(" 8Gi -> 16Gi).  (new.yaml:15:16)\n");
    expect(linesWith(/3 containers.*16Gi/, report)).toMatchSnapshot();
  });

  test("a value of a chart is shown at its own line", async () => {
    const values = (tag) =>
      `image: { all: { tag: v2.6.27 } }\nqueryNode:\n  replicas: 2\n  ${tag}\n`;
    const [old, now] = ["low", "high"].map((name) => values(`runtimeClassName: ${name}`));
    expect(await diff(old, now, [], "yaml")).toMatch(
      /"queryNode".*\(queryNode.runtimeClassName low -> high\)\. {2}\(new\.yaml:4:/,
    );
  });

  test.each([
    ["a secret", (value) => handWritten.replace("{ ETCD", `{ API_TOKEN: ${value}, ETCD`)],
    [
      "a password in an address",
      (value) => handWritten.replace("{ ETCD", `{ A: "x://u:${value}@h", ETCD`),
    ],
    ["a variable from a file", (value) => withMilvus([`env_file: ${value[0]}.env`])],
    [
      "a variable from .env",
      (value) => handWritten.replace("{ ETCD", `{ A: "\${${value[0]}}", ETCD`),
    ],
    ["a name from .env", (value) => withMilvus([`hostname: \${${value[0]}}`])],
  ])("%s is not shown", async (_, write) => {
    const others = {
      ".env": "a=a-marker\nb=b-marker\n",
      "a.env": "A=a-marker\n",
      "b.env": "A=b-marker\n",
    };
    const report = await diff(write("a-marker"), write("b-marker"), [], "yaml", others);

    expect(report).toMatch(/"standalone".*\(\w+ changed\)/);
    expect(report).not.toContain("marker");
  });
});

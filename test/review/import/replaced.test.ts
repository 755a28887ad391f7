/** An import is compared with what it replaces: the old files, the neighbours' names, and a copied chart. */
import { describe, expect, test } from "vitest";
import { parse, stringify } from "yaml";
import { milvusc } from "../../support/command-line.ts";
import { linesWith } from "../lines.ts";
import { values } from "../repository/support.ts";
import { distributed, inVolumes, standalone } from "./files.ts";
import { imported, installed, obstaclesIn, refused, scripted } from "./support.ts";

const main = "docker-compose.yml";

describe("the first command of the switch", () => {
  const withScript = { milvus: { command: ["sh", "-c", "./prepare; milvus run standalone"] } };
  const override = "services: {etcd: {volumes: [./e:/etcd]}}";

  test.each([
    ["the name of our file", { "compose.yaml": standalone() }, []],
    ["an override file", { [main]: inVolumes(), "docker-compose.override.yml": override }, []],
    ["a project", { [main]: standalone() }, ["--project", "other"]],
    ["a store that stays", { [main]: standalone() }, ["--external", "minio"]],
    [
      "a start script",
      { [main]: standalone(withScript) },
      [
        "--script-sets",
        "milvus:minio.bucketName=docs",
        "--script-sets",
        "milvus:MINIO_SECRET_ACCESS_KEY=walnut77",
      ],
    ],
  ])("stops only an edit that leaves data behind: %s", async (_, old, flags) => {
    const { program, report } = await scripted(old, ...flags);
    const [command] = /(?<= milvusc )import .* --check$/m.exec(report);
    expect(command).not.toContain("walnut77");

    const run = (text: string, prefix = "") => {
      const isRenamed = (name: string) => command.includes(`before-import.${name}`);
      const files = Object.entries(old).map(([name, yaml]) => [
        isRenamed(name) ? prefix + name : name,
        yaml,
      ]);
      const words = command
        .replace(/"\$\(.*? \|\| echo (\S+)\)"/g, `${prefix}$1`)
        .replaceAll("'", "");
      return milvusc(words.split(" "), {
        files: { ...Object.fromEntries(files), "cluster.mvs": text },
      });
    };
    const add = (text: string, statement: string) => text.replace(/>\n$/, `${statement}\n>\n`);
    const same = { exit: 0, errors: expect.stringContaining("Same data") };
    expect(await run(add(program, "attu"))).toMatchObject(same);
    expect(await run(program, "before-import.")).toMatchObject(same);

    const edited = program.replace(/data etcd .*/, "");
    expect(await run(edited)).toMatchObject({
      exit: 1,
      errors: expect.stringMatching(/at risk:\n.*"etcd"/),
    });
    expect((await run(add(edited, 'allow data-left-behind "test data"'))).exit).toBe(0);
  });

  test.each([
    ["a program with errors", standalone(), "cluster a <"],
    ["a file without Milvus", "services: {}", "cluster a standalone < milvus 2.6.27 >"],
  ])("fails for %s", async (_, old, program) => {
    const files = { [main]: old, "a.mvs": program };
    expect(await milvusc(["import", main, "--out", "a.mvs", "--check"], { files })).toMatchObject({
      exit: 1,
      files,
    });
  });
});

describe("on a network that another project's `minio` is on", () => {
  const networks = { default: { name: "office", external: true } };
  const own = {
    [`vectors/${main}`]: standalone({}, { networks }).replace(/(?<= )minio(?=:|\n)/g, "objects"),
  };
  const shop = {
    "shop/compose.yaml": JSON.stringify({ services: { minio: { image: "example/s3" } }, networks }),
  };

  const twoProxies = parse(
    distributed("rootcoord datacoord querycoord proxy proxy querynode datanode indexnode"),
  );
  twoProxies.services.proxy4.ports = [];
  const renamed = { [`vectors/${main}`]: stringify({ ...twoProxies, networks }) };

  test("import gives its store no such name", async () => {
    const { program, report } = await imported({ ...own, ...shop });
    expect(program).toContain("service-name minio objects");
    expect(report).not.toContain("is named");
  });

  test("import refuses a new name that the other project has", async () => {
    const rival = shop["shop/compose.yaml"].replace("minio", "proxy");
    expect(await refused({ ...renamed, "shop/compose.yaml": rival })).toMatch(
      /shop\/compose.yaml:1: .* "proxy".*"office"/,
    );
  });

  test("import asks for a look if no file shows that project", async () => {
    expect(linesWith(/"office".*balancer/, (await imported(renamed)).report)).toMatchSnapshot();
  });

  test.each(["check", "build"])("`%s` warns of a program whose store joins", async (command) => {
    const run = async (members: string, more = "") => {
      const block = `target compose { out "."; join office { members ${members} } }`;
      const files = {
        ...shop,
        "vectors/a.mvs": `cluster a standalone < milvus 2.6.27; ${block}; ${more} >`,
      };
      const { output, errors } = await milvusc([command, "vectors/a.mvs"], { files });
      return output + errors;
    };
    expect(await run("standalone, minio")).toMatch(/\[ambiguous-host\].*"minio".*"office"/);
    expect(await run("standalone")).not.toContain("ambiguous-host");
    expect(await run("standalone, minio", 'allow ambiguous-host "never both"')).not.toMatch(
      /\[(?:ambiguous-host|unused-allow)/,
    );
  });
});

test.each([
  ["ours/values.yaml", "ours/Chart.yaml"],
  ["prod.yaml", "milvus/Chart.yaml"],
])("%s near the copied chart %s is not called unchanged", async (name, chart) => {
  const files = { [name]: values, [chart]: "{ apiVersion: v1, name: milvus, version: 5.0.19 }" };
  const { report } = await imported(files, ...installed("5.0.19"));
  expect(report).toMatchSnapshot();
});

test.each(["minio 9000", "minio：9000", "minio;9000"])(
  "the address %s is named as the obstacle",
  async (address) => {
    const report = await refused({
      [main]: standalone({ milvus: { environment: { MINIO_ADDRESS: address } } }),
    });
    expect(obstaclesIn(report)).toMatchSnapshot();
  },
);

test("beside a script, the report has the new memory limits, but not each other default", async () => {
  const { errors: report } = await milvusc(["import", main, "--script", "s.sh"], {
    files: { [main]: standalone() },
  });
  expect(report).toContain("etcd 1g, minio 2g");
  expect(report).not.toContain("NO_PROXY");
});

test.each([
  ["proxy3", "querynode4", "service_healthy", ["after querynode"]],
  ["proxy3", "querynode4", "service_started", null],
  ["rootcoord0", "proxy3", "service_healthy", ["after proxy"]],
])("%s waits for %s until %s", async (role, awaited, condition, statements) => {
  const file = parse(distributed());
  file.services[role].depends_on = { [awaited]: { condition } };
  const { program, report } = await imported({ [main]: stringify(file) });
  expect(program.match(/after \w+/g)).toEqual(statements);
  expect(report.includes("error[start-cycle]")).toBe(awaited === "proxy3");
});

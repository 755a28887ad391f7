/** Environments and tenants: what children inherit, the prefixes that separate them, and advice that has an end. */

import { describe, expect, test } from "vitest";
import { milvusc } from "../support/command-line.ts";
import { compileText, described } from "../support/compile.ts";
import { linesWith } from "../support/printed.ts";

const run = (text: string, ...words: string[]) =>
  milvusc([...words, "a.mvs"], { files: { "a.mvs": text } });

function deployments(text: string) {
  const { resolved, diagnostics } = compileText(text);
  const problems = diagnostics.filter(({ severity }) => severity !== "note");
  expect(described({ diagnostics: problems })).toBe("");
  return resolved.map(({ deployment }) => deployment);
}

const template = (queue = 'external kafka "k:9092"', etcd = "") => `cluster base <
  milvus 2.6.27
  external etcd "e:2379"${etcd}
  external s3 "s3.example.com:443" { bucket all; credentials secret s3 }
  ${queue}
  target k8s { storage-class fast }
>
`;
const child = (name: string, body = "", mode = "standalone") =>
  `cluster ${name} ${mode} extends base < ${body}${body && " "}>\n`;

describe("a store without an address", () => {
  test("has that of the parent", () => {
    const backup = 'backup { to s3 "b.example.com:443" { bucket old; credentials secret b } }';
    const [one] = deployments(
      template(backup) + child("a", "external s3 { bucket own }; backup { to { bucket new } }"),
    );
    expect([one.dataNames.bucket, one.backup?.bucket]).toEqual(["own", "new"]);
    const hosts = one.externals.flatMap(({ addresses }) => addresses.map(({ host }) => host));
    expect(hosts).toEqual(["e", "s3.example.com", "b.example.com"]);
  });

  test.each(["external pulsar { tenant t }", "external gcs { bucket own }"])(
    "is an error in %s, which the parent does not have",
    (body) => {
      const backup =
        'external kafka "k:9092"; backup { to s3 "b:443" { bucket old; credentials identity } }';
      const found = compileText(template(backup) + child("a", body)).diagnostics;
      const errors = found.filter(({ severity }) => severity === "error");
      expect(errors.map(({ code, message }) => `${code}: ${message}`)).toMatchSnapshot();
    },
  );
});

describe("root-path", () => {
  const names = Array.from({ length: 20 }, (_, index) => `tenant-number-${index}`);
  const prefixes = (text: string) =>
    deployments(text).map(({ dataNames: one }) =>
      [one.metadataPrefix, one.objectPrefix, one.channelPrefix].join(" "),
    );

  test.each(['external kafka "k:9092"', 'external pulsar "q:6650"', "storage woodpecker"])(
    "separates 20 tenants in one formatted line each, with %s",
    async (queue) => {
      const text = template(queue) + names.map((one) => child(one, `root-path ${one}`)).join("");
      expect(prefixes(text)).toEqual(names.map((one) => `${one} ${one} ${one}`));
      expect((await run(text, "check", "--strict")).exit).toBe(0);
      expect((await run(text, "fmt")).files["a.mvs"].match(/^cluster tenant.*>$/gm)).toHaveLength(
        20,
      );
    },
  );

  test("overrides the prefix of an inherited store, but not of its own", () => {
    const own = "root-path b; external s3 { root-path own }";
    const text =
      template(undefined, " { root-path old }") + child("a", "root-path a") + child("b", own);
    expect(prefixes(text)).toEqual(["a a a", "b own b"]);
  });

  test("is written only with --unsafe-fixes, which names each cluster that starts empty", async () => {
    const text = template() + child("a") + child("b") + child("c");
    const safe = await run(text, "check", "--fix");
    expect([safe.exit, safe.files["a.mvs"]]).toEqual([1, text]);
    expect(safe.errors).toContain("--fix --unsafe-fixes)\n9 + cluster b");
    const fixed = await run(text, "check", "--fix", "--unsafe-fixes", "--strict");
    expect(fixed.exit).toBe(0);
    expect(prefixes(fixed.files["a.mvs"])).toEqual(["by-dev files by-dev", "b b b", "c c c"]);
    expect(fixed.errors.match(/^warning: .*`root-path \w`/gm)).toHaveLength(2);
  });

  test("is refused by build for a cluster that may run", async () => {
    const build = ["build", "a.mvs", "--target", "k8s", "--out", "deploy"];
    const { files } = await milvusc(build, { files: { "a.mvs": template() + child("b") } });
    const changed = template() + child("a") + child("b", "root-path b");
    const result = await milvusc(build, { files: { ...files, "a.mvs": changed } });
    expect([result.exit, result.errors]).toEqual([1, expect.stringContaining("data-left-behind")]);
  });
});

describe("a template for both modes", () => {
  const base = `cluster base <
    milvus 2.6.27
    standalone { memory 9Gi }; proxy { memory 3Gi }; querynode x3
    expose proxy.metrics 127.0.0.1:9091; expose querynode.metrics off
    network back internal { members all }; network front { members proxy }
    target k8s { place querynode { tolerate "gpu" }; annotate proxy "lb/scheme" "internal"; label pod proxy "a/b" c }
  >\n`;

  test("gives a standalone the proxy's place towards clients, and nothing else of the roles", () => {
    const [one] = deployments(base + child("a"));
    expect(one.components.map(({ name }) => name)).toEqual(["etcd", "minio", "standalone"]);
    expect(one.networks.find(({ name }) => name === "front")?.members).toEqual(["standalone"]);
    expect(one.publications.map(({ endpoint }) => endpoint)).toEqual(["client", "metrics"]);
    expect(one.targets.k8s).toMatchObject([
      { name: "annotate", arguments: { component: ["standalone"] } },
    ]);
  });

  test("keeps the roles for a distributed child of a standalone", () => {
    const [, one] = deployments(`${base}${child("a")}cluster b distributed extends a < >`);
    expect(one.components.find(({ name }) => name === "querynode")?.count).toBe(3);
  });

  test("does not excuse a role in the standalone's own body", () => {
    expect(described(compileText(base + child("a", "querynode x2")))).toContain("wrong-mode");
  });
});

describe("advice", () => {
  const shared = (allow: string) =>
    `cluster base < milvus 2.6.27; target k8s { namespace milvus }; allow ${allow} "two sites" >\n`;

  test("counts an inherited allow as used if one child uses it", async () => {
    const children = child("a") + child("b");
    expect((await run(shared("conflicting-objects") + children, "check", "--strict")).exit).toBe(0);
    const { errors } = await run(shared("even-quorum") + children, "check");
    expect(errors.match(/warning\[unused-allow/g)).toHaveLength(1);
  });

  test("keeps an allow of an imported template, whose other children it cannot see", async () => {
    const files = {
      "base.mvs": shared("conflicting-objects"),
      "a.mvs": `import "base.mvs"\n${child("a")}`,
    };
    expect((await milvusc(["check", "--strict", "a.mvs"], { files })).exit).toBe(0);
  });

  test("does not offer an expose that an internal network would refuse", async () => {
    const networks = "network front { members standalone }; network back internal { members all }";
    const { errors } = await run(
      `cluster a standalone < milvus 2.6.27; attu; ${networks} >`,
      "check",
    );
    expect(errors).toContain("`internal`");
    expect(errors).not.toContain("= fix");
  });

  test.each(["k8s", "helm", "operator"])("for monitor follows --target %s", async (target) => {
    const check = (body: string) =>
      run(
        `cluster a standalone < milvus 2.6.27; ${body} >`,
        "check",
        "--strict",
        "--target",
        target,
      );
    const { errors } = await check('monitor; host "h"');
    expect(errors).not.toContain("expose grafana");
    expect(errors).toContain('label "release"');
    expect((await check('monitor { label "release" "stack" }')).exit).toBe(0);
  });

  test("warns when a second cluster moves the files of the first, and when they move back", async () => {
    const build = (text: string, files = {}) =>
      milvusc(["build", "a.mvs", "--target", "k8s", "--out", "deploy"], {
        files: { ...files, "a.mvs": template() + child("a") + text },
      });
    const second = await build(child("b", "root-path b"), (await build("")).files);
    expect(second.errors).toMatch(/\ba .*k8s .* deploy \w+ deploy\/a\./);
    expect((await build("", second.files)).errors).toMatch(/ deploy\/a \w+ deploy\./);
  });

  test("starts an included cluster from the folder of the application", async () => {
    const files = {
      "a.mvs": "cluster a standalone < milvus 2.6.27 >",
      "compose.yaml":
        "name: shop\ninclude: [milvus/compose.yaml]\nservices: { app: { image: app } }\n",
    };
    const { errors } = await milvusc(["build", "a.mvs", "--target", "compose", "--out", "milvus"], {
      files,
    });
    expect(linesWith(errors, /(?<!\/)compose\.yaml/)).toMatchSnapshot();
    expect(errors).toMatch(/By hand: +docker compose up/);
  });
});

describe("a key in a `config file`", () => {
  const [file, key] = ['config file "a.yaml"', "config { proxy.maxFieldNum 128 }"];

  test.each([
    [key, "", file, true],
    [key, file, "", true],
    [key.replace("config", 'config file "b.yaml"'), "", file, true],
    [key.replace("128", "200"), "", file, false],
    [file, key, "", false],
    [`${file}; ${key}`, "", "", false],
    [key, "", `${file}; ${key}`, false],
  ])(
    "with %j, %j and %j from parent to child: a warning is %s",
    async (top, middle, own, warns) => {
      const text = `cluster top < ${top} >\ncluster base extends top < ${middle} >\n${child("a", own)}`;
      const files = {
        "a.mvs": text,
        "a.yaml": "proxy: { maxFieldNum: 200 }",
        "b.yaml": "log: { level: warn }",
      };
      const { exit, errors } = await milvusc(["check", "a.mvs"], { files });
      expect([exit, errors.includes("inherited from here")]).toEqual([0, warns]);
    },
  );
});

test.each([
  ["", false],
  ["PORT=19600\n", true],
])("a port from a variable, with .env %j: it moves is %s", async (env, moves) => {
  const text =
    'cluster a standalone < milvus 2.6.27; expose client 127.0.0.1:19530; target compose { out "dev" } >';
  const built = await run(text, "build");
  const edited = {
    ...built.files,
    "a.mvs": text.replace("client", "client env PORT"),
    "dev/.env": env,
  };

  const { errors, files } = await milvusc(["build"], { files: edited });
  expect(errors.includes("warning[interrupted-service]")).toBe(moves);
  expect(files["dev/.gitignore"]).toContain("\n/.env\n");
});

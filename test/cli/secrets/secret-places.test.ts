/**
 * A marker in each place that holds a secret, in each spelling, appears in no output. The places come from the
 * vocabulary, from the keys of Milvus, and from the files that each target emits for them.
 */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { isScalar, parseAllDocuments, Scalar, visit } from "yaml";
import { roleStatement, statements } from "../../../grammar/vocabulary.ts";
import { kindOfName } from "../../../src/base/diagnostics/secrets/names.ts";
import { commands } from "../../../src/cli/commands/index.ts";
import { render } from "../../../src/index.ts";
import { loadYaml } from "../../../src/view/yaml.ts";
import { sampleOf } from "../../generator/runs.ts";
import { program, World } from "../../operate/apply/world.ts";
import { docker, observeWith } from "../../operate/doctor/support.ts";
import { milvusc, milvuscOn } from "../../support/command-line.ts";
import { createMemoryHost } from "../../support/memory-host.ts";
import {
  findingFormats,
  inFormats,
  leaksIn,
  leaksOf,
  programCommands,
  reportFormats,
  targets,
  validProgramCommands,
} from "./secret-commands.ts";

const markerOf = (index) => `Canary${index}Q${"x".repeat(index % 2 ? 24 : 0)}`;

function listEntries(table, path = []) {
  return Object.entries(table).flatMap(([name, entry]) => [
    { path: [...path, name].join(" "), entry },
    ...listEntries({ ...entry.settings, ...entry.settingsBy }, [...path, name]),
  ]);
}

const entries = listEntries({ ...statements, role: roleStatement });

/** The statement around each setting that holds a secret. The setting stands at `@`. */
const external = 'external s3 "s3.example.com:443" { bucket vectors; credentials { @; % } }';
const backup = 'backup { to s3 "b.example.com:443" { bucket dumps; credentials { @; % } } }';
const surroundings = {
  ...logins("storage", "storage minio { credentials { @; % } }"),
  ...logins("external", external),
  ...logins("backup to", backup),
  "authorization root": "authorization on { @ }",
  "user password": "authorization on { root secret root }; user shop { @ }",
  "monitor alert": "monitor { @ }",
};

function logins(path, text) {
  return {
    [`${path} credentials access-key`]: text.replace("%", "secret-key env S3_KEY"),
    [`${path} credentials secret-key`]: text.replace("%", "access-key env S3_USER"),
  };
}

const { keys } = JSON.parse(readFileSync("scripts/data/configuration-keys.json", "utf8"));
const secretKeys = Object.keys(keys).filter(
  (key) =>
    // A message may name a user.
    ![undefined, "login"].includes(kindOfName(key)) &&
    !key.startsWith("function.") &&
    Object.values(keys[key]).some((series) => series?.type === "string"),
);
const variableOf = (key) => key.replace(/\.|(?<=[a-z])(?=[A-Z])/g, "_").toUpperCase();
const misspelt = (key) => key.replace(/(.)(.)(.)$/, "$2$1$3");

const places = [
  ...entries
    .filter(({ entry }) => entry.holds)
    .map(({ path, entry }) => ({
      title: path,
      name: path.replace(/.* /, ""),
      around: surroundings[path],
      prefix: entry.holds === "webhook" ? "https://alerts.example.com/hook/" : "",
    })),
  ...[
    ["config { @ }", "common.security.defaultRootPassword"],
    ["config { @ }", "common.security.defaultRootPasword"],
    ["config { @ }", "credential.apikey1.apikey"],
    ["standalone { variables { @ } }", "DB_PASSWORD"],
    ["standalone { variables { @ } }", "DB_PASSWROD"],
    ["target helm { @ }", "set minio.secretKey"],
  ].map(([around, name]) => ({ title: name, name, around, prefix: "" })),
];

test("each setting that holds a secret says so, and has a place here", () => {
  const takesText = ({ forms }) =>
    forms
      .flat()
      .some(({ type, name }) => name === "default" || /^(?:optional-)?text$|^url$/.test(type));
  const undeclared = entries.filter(
    ({ path, entry }) =>
      !entry.holds &&
      takesText(entry) &&
      /password|token|webhook|\bkey$/.test(`${entry.summary} ${path}`),
  );
  // `keys` names the entries of a Secret.
  expect(undeclared.map(({ path }) => path).filter((path) => !path.endsWith(" keys"))).toEqual([]);
  expect(places.filter(({ around }) => around === undefined)).toEqual([]);
});

/** Valid or not. `«` stands for the name of the setting, and `»` for the value. */
const spellings = [
  '« "»"',
  '« env V "»"',
  '« /* new */ env V /* old */ "»"',
  '« env V "a\\"b\\\\»"',
  "« »",
  "« '»'",
  '« "»',
  '«: "»"',
  '« = env V "»"',
  '« "»" "»"',
  '« env V\n"»" x1',
  `« \${V:-»}`,
];

test("each command is tried, or reads no secret", () => {
  const tried = [...programCommands, ...validProgramCommands].map(([name]) => name);
  const triedBelow = ["import", "doctor", "apply", "status", "history", "logs", "stop", "destroy"];
  // test/cli/lsp.test.ts has the language server.
  expect(Object.keys(commands).filter((name) => ![...tried, ...triedBelow].includes(name))).toEqual(
    ["init", "lsp", "completion"],
  );
});

test.each(places)("$title in a program", async ({ name, around, prefix }) => {
  const [first, ...others] = spellings.entries();
  for (const [index, spelling] of [first, ...(await sampleOf(others, 4, name.length))]) {
    // All is on one line, and the `allow` causes a finding there.
    const programWith = (marker) => {
      const setting = spelling.replace("«", name).replaceAll("»", prefix + marker);
      const statement = around.replace("@", () => setting);
      return `cluster shop standalone < milvus 2.6.11; ${statement}; allow even-quorum "x" >\n`;
    };
    const files = {
      "old.mvs": programWith(markerOf(index + 100)),
      "new.mvs": programWith(markerOf(index)),
      "base.mvs": programWith(markerOf(index)).replace("shop", "base"),
      "child.mvs": 'import "base.mvs"\ncluster shop standalone extends base < >\n',
    };
    const host = createMemoryHost({ files });

    const { exit, errors } = await milvuscOn(host, ["check", "new.mvs"]);
    expect(errors, spelling).toMatch(/^ *[12] [│|] /m);
    const isTriedInFull = exit === 0 && index < 2;
    const commandLines = [...programCommands, ...(isTriedInFull ? validProgramCommands : [])];
    expect(await leaksOf(host, commandLines), files["new.mvs"]).toEqual([]);
  }
});

/** Returns what the target emits for all places that a program can have at once. */
async function emit(target, version) {
  const marker = (index) => markerOf(version * 100 + index);
  const text = program(
    target,
    `storage minio { credentials { access-key "milvus"; secret-key "${marker(1)}" } }
    ${target === "compose" ? `authorization on { root env V "${marker(2)}" }` : ""}
    ${target === "compose" ? `monitor { alert "https://alerts.example.com/hook/${marker(3)}" }` : ""}
    config { credential.apikey1.apikey "${marker(4)}"; kafka.producer.ssl.key.pasword "${marker(5)}" }
    standalone { variables { ${secretKeys
      .flatMap((key) => [variableOf(key), misspelt(key.replace(/[._]/g, "").toUpperCase())])
      .map((name, index) => `MY_${name} "${marker(10 + index)}"`)
      .join("; ")} } }`,
  );
  const { exit, errors, files } = await milvusc(["build", "--new-cluster"], {
    files: { "cluster.mvs": text },
  });
  expect(exit, errors).toBe(0);

  const emitted = Object.entries(files).filter(([path]) => path.startsWith("deploy/"));
  const marked = emitted.filter(
    ([path, yaml]) => path.endsWith(".yaml") && yaml.includes("Canary"),
  );
  return { text, yaml: marked.map(([, yaml]) => yaml).join("---\n") };
}

/** Each changes the pair that has a secret as its value. `anchors` is a map at the top of the document. */
const yamlSpellings = {
  "as emitted": () => {},
  "in quotes, with comments": ({ pair, map }) => {
    pair.value.type = Scalar.QUOTE_SINGLE;
    pair.key.commentBefore = " see above";
    for (const { value } of map.items) if (isScalar(value)) value.comment = " of the store";
  },
  "with `value` first": ({ map }) => map.items.reverse(),
  "as a flow": ({ map }) => {
    map.flow = true;
    map.items.reverse();
  },
  "as a block": ({ pair }) => {
    pair.value.type = Scalar.BLOCK_FOLDED;
  },
  "as an alias": ({ pair, anchors, document }) => {
    const name = `a${anchors.items.length}`;
    anchors.add({ key: name, value: pair.value });
    pair.value = document.createAlias(pair.value, name);
  },
};

/** Returns the file as if written by hand. */
function respell(text, change) {
  const documents = parseAllDocuments(text.replace(/^#.*\n/gm, ""));
  for (const document of documents) {
    const anchors = document.createNode({});
    const pairs = [];
    visit(document, {
      Pair: (_, pair, path) => {
        if (/^\S*Canary\S*$/.test(isScalar(pair.value) && pair.value.value))
          pairs.push({ pair, map: path.at(-1) });
      },
    });
    for (const place of pairs) change({ ...place, anchors, document });
    if (anchors.items.length > 0)
      document.contents.items.unshift(document.createPair("x-shared", anchors));
  }
  return documents.map((document) => document.toString({ lineWidth: 0 })).join("");
}

/** Returns the output for a finding at each marker, whose message quotes its line. */
async function renderFindingsAt(source) {
  loadYaml(source);
  const findings = [...source.text.matchAll(/Canary\w+/g)].map(({ 0: marker, index }) => ({
    code: "a",
    severity: "warning",
    message: `${index} is "${marker}"`,
    help: `Replace ${marker}.`,
    primary: { source, start: index - 1, end: index - 1 },
    labels: [],
    fixes: [],
  }));
  expect(findings.length).toBeGreaterThan(2 * secretKeys.length);
  return (await Promise.all(findingFormats.map((format) => render(findings, format)))).join("");
}

test.each(targets)("each place in the YAML of %s", async (target) => {
  const [old, current] = [await emit(target, 1), await emit(target, 2)];
  const place = ["--release", "shop", "--namespace", "shop"];

  for (const [index, [title, change]] of Object.entries(yamlSpellings).entries()) {
    const text = respell(current.yaml, change);
    expect(leaksIn(await renderFindingsAt({ name: "compose.yaml", text })), title).toEqual([]);

    // All commands ask the same reader for a file's secrets. So Compose tries them with each spelling, and the
    // other three targets with a third of the spellings each.
    if (target !== "compose" && index % 3 !== targets.indexOf(target) % 3) continue;

    const files = { "old/compose.yaml": respell(old.yaml, change), "new/compose.yaml": text };
    const leaks = await leaksOf(createMemoryHost({ files }), [
      ...inFormats(findingFormats, "check", "new/compose.yaml", "--as", "production"),
      ...inFormats(reportFormats, "diff", "old/compose.yaml", "new/compose.yaml"),
      [
        "import",
        "new/compose.yaml",
        "--out",
        "a.mvs",
        ...(target === "compose" ? ["--verbose"] : place),
      ],
    ]);

    if (target === "compose") {
      const { seen } = await observeWith(docker([]), ["compose.yaml"], {
        files: { "compose.yaml": text },
      });
      expect(seen.files.main[0].text).toContain("HIDDEN_");
      leaks.push(...leaksIn(JSON.stringify(seen)));
    }
    expect(leaks, title).toEqual([]);
  }
});

test.each(targets)("each place in the plans for %s", async (target) => {
  const world = new World((await emit(target, 1)).text);
  const runs = [await world.apply()];
  world.edit((await emit(target, 2)).text);
  for (const format of reportFormats)
    runs.push(await world.apply(["--dry-run", "--format", format]));
  const inspections = [
    await world.status(),
    await world.status(["--format", "json"]),
    await world.history(),
    await world.history(["--format", "json"]),
    await world.logs(),
    await world.stop(["--dry-run"]),
  ];
  runs.push(...inspections, await world.destroy(["--dry-run"]));

  for (const { exit, said } of [runs[0], ...inspections]) expect(exit, said).toBe(0);
  expect(runs.flatMap(({ said }) => leaksIn(said))).toEqual([]);
});

test.each(places.filter(({ title }) => title in surroundings))(
  "the value of $title in .env is not saved",
  async ({ title, name, around, prefix }) => {
    const standard = title === "user password" ? "" : `"${prefix}standard"`;
    const text = program("compose", around.replace("@", `${name} env V ${standard}`));
    const { files } = await milvusc(["build", "--new-cluster"], { files: { "cluster.mvs": text } });
    const variables = `V=${prefix}${markerOf(1)}\nS3_USER=milvus\nS3_KEY=${markerOf(2)}\n`;

    const { seen } = await observeWith(docker([]), ["compose.yaml"], {
      files: { "compose.yaml": files["deploy/compose.yaml"], ".env": variables },
    });
    expect(seen.files.loaded[".env"].text).toMatch(/^V=.*HIDDEN_/);
    expect(leaksIn(JSON.stringify(seen))).toEqual([]);
  },
);

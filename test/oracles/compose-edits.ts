/** An edit and each other spelling for every field of Compose's schema, and edits of the files beside a project. */

import { readFileSync } from "node:fs";
import { stringify } from "yaml";
import { diffOn } from "../review/changes/support.ts";
import { createMemoryHost } from "../support/memory-host.ts";

const schema = JSON.parse(readFileSync("src/catalog/generated/compose-fields.json", "utf8"));

/** The service that is edited. It belongs to the cluster, and none of its fields moves data. */
export const subject = "attu";

const project = {
  name: "shop",
  services: {
    milvus: {
      image: "milvusdb/milvus:v2.6.27",
      command: "milvus run standalone",
      environment: { ETCD_USE_EMBED: "true", COMMON_STORAGETYPE: "local" },
      volumes: ["./milvus:/var/lib/milvus"],
    },
    attu: { image: "zilliz/attu:v2.6.0" },
    one: { image: "example/web", user: "one" },
    two: { image: "example/web", user: "two" },
  },
  volumes: { one: {}, two: {} },
  networks: { one: {}, two: {} },
  configs: { one: { file: "one.env" }, two: { file: "two.env" } },
  secrets: { one: { file: "one.env" }, two: { file: "two.env" } },
};

const besideProject = {
  ".env": "A=1\n",
  "one.env": 'A="1"\n',
  "two.env": "A=2\n",
  "one.yaml": "services: { base: { image: example/web, user: one } }",
  "two.yaml": "services: { base: { image: example/web, user: two } }",
};

/** What a map needs beside the edited field, by the path of that field. The first row that matches counts. */
const companions = [
  [/ports\.0\.\w+$/, { target: 3000 }],
  [/volumes\.0\.bind$/, { type: "bind", source: "./one", target: "/one" }],
  [/volumes\.0\.tmpfs$/, { type: "tmpfs", target: "/one" }],
  [/volumes\.0\.image$/, { type: "image", source: "one", target: "/one" }],
  [/volumes\.0\.\w+$/, { type: "volume", source: "one", target: "/one" }],
  [/(?:configs|secrets)\.0\.\w+$/, { source: "one" }],
  [/^(?:configs|secrets)\.one\.(?!content|environment|external)\w+$/, { file: "one.env" }],
  [/watch\.0\.\w+$/, { target: "/one", action: "sync" }],
  [/attu\.devices\.0\.\w+$/, { target: "/one" }],
  [/extends\.file$/, { service: "base" }],
  [/build\.\w+$/, { context: "." }],
  [/(?:^include\.0)\.\w+$/, { path: "one.yaml" }],
  [/pre_start\.0\.\w+$/, { command: "one" }],
];

/** A value, another value, and then further spellings. Other fields get theirs from their types. */
const samples = [
  [/attu\.image$/, ["zilliz/attu:v2.6.1", "zilliz/attu:v2.6.2"]],
  [/^name$/, ["shop", "shop"]],
  [/(?:env|label)_file(?:\.0\.path)?$|\.one\.file$/, ["one.env", "two.env", "./one.env"]],
  [/extends\.file$|^include(?:\.0\.path)?$/, ["one.yaml", "two.yaml", "./one.yaml"]],
  [/exec$/, [{ command: "one" }, { command: "two" }]],
  [/provider$/, [{ type: "one" }, { type: "two" }]],
  [/format$/, ["raw", ""]],
  [/(?:build|context|watch\.0\.path|project_directory)$/, ["./one", "./two", "one"]],
  [
    /(?:interval|timeout|(?:start|grace)_period|delay|window|monitor|after)$/,
    ["90s", "2m", "1m30s", "0s"],
  ],
  [
    /(?:memory|mem\w*_limit|mem_reservation|shm_size|\.size|rate)$/,
    ["1g", "2g", "1024M", "1073741824"],
  ],
  [/(?:cpus|ratio)$/, [0.5, 1, "0.50"]],
  [/(?:configs|secrets)\.0\.mode$/, [288, 256, "0440"]],
  [/(?:command|entrypoint)$/, ["one 'a b'", "two", ["one", "a b"], 'one  "a b"']],
  [/test$/, ["one", "two", ["CMD-SHELL", "one"], ["CMD", "one"]]],
  [/(?:host_ip|ipv4_address|gateway)$/, ["0.0.0.0", "10.0.0.2"]],
  [/protocol$/, ["tcp", "udp"]],
  [/ports\.0\.mode$/, ["ingress", "host"]],
  [/pull_policy$/, ["always", "never"]],
  [/permissions$/, ["rwm", "r"]],
  [/\.count$/, ["all", 1, -1]],
  [/(?:volumes|devices|configs|secrets)\.0\.target$/, ["/one", "/two", "/one/"]],
  [
    /extra_hosts$/,
    [
      ["a:10.0.0.1", "b:::1"],
      ["a:10.0.0.2"],
      ["b=[::1]", "a=10.0.0.1"],
      { a: "10.0.0.1", b: "::1" },
      { a: ["10.0.0.1"], b: ["::1"] },
    ],
  ],
  [
    /attu\.ports$/,
    [
      ["80:3000"],
      ["81:3000"],
      ["80:3000/tcp"],
      ["0.0.0.0:80:3000"],
      [3000],
      [{ target: 3000, published: 80 }],
    ],
  ],
  [
    /attu\.volumes$/,
    [["one:/one"], ["two:/one"], ["one:/one/:rw"], ["two:/one", "one:/one"], ["one:/one:nocopy"]],
  ],
  [
    /attu\.devices$/,
    [
      ["/one"],
      ["/two"],
      ["/one:/one:rwm"],
      [{ source: "/one", target: "/one", permissions: "rwm" }],
    ],
  ],
  [
    /\.(?:configs|secrets)$/,
    [["one"], ["two"], [{ source: "one" }], [{ source: "one", target: "/run/secrets/one" }]],
  ],
  [/attu\.(?:networks|models)$/, [["one"], ["two"], { one: null }, { one: {} }]],
  [/depends_on$/, [["one"], ["two"], { one: { condition: "service_started" } }]],
  [/ulimits$/, [{ nofile: 1 }, { nofile: 2 }, { nofile: "1" }, { nofile: { soft: 1, hard: 1 } }]],
  [/gpus$/, ["all", [{ count: 1 }], [{ count: "all" }], [{}]]],
  [/ssh$/, [["a=./one"], ["a=./two"], { a: "./one" }]],
];

function valuesOfTypes(types) {
  const has = (pattern) => types.some((type) => pattern.test(type));
  if (has(/^=/)) return types.map((type) => type.slice(1));
  if (has(/^boolean/)) return [true, false, ...(has(/^text/) ? ["true", "yes"] : [])];
  if (has(/^(?:integer|number)/)) return [1, 2, ...(has(/^text/) ? ["1"] : [])];
  if (has(/^text/)) return ["one", "two"];
  if (has(/^\{\}(?:text|any)/))
    return [
      ...[{ a: "1", b: "" }, { a: "2", b: "" }, { b: "", a: "1" }, { a: "1" }],
      ...(has(/^\{\}number/) ? [{ a: 1, b: "" }] : []),
      ...(has(/^\{\}null/) ? [{ a: "1", b: null }] : []),
      ...(has(/^\[\]text/)
        ? [
            ["b=", "a=1"],
            ["a=1", "b"],
          ]
        : []),
    ];
  if (has(/^\[\]number/)) return [["1"], ["2"], [1]];
  return has(/^\[\]text/) ? [["one", "two"], ["two"], ["two", "one"], ["one", "two", "one"]] : [];
}

function lookUp(table, path) {
  return table.find(([pattern]) => pattern.test(path))?.[1];
}

function valuesAt(path, types) {
  const values = lookUp(samples, path) ?? valuesOfTypes(types);
  return types.includes("text") && types.includes("[]text") ? [...values, [values[0]]] : values;
}

function emptyValueOf(type) {
  if (type.startsWith("[]")) return [];
  return /^[{A-Z]/.test(type)
    ? {}
    : { boolean: false, integer: 0, number: 0, text: "", null: null }[type];
}

/** `wrap` returns the document in which a map of this type has the given fields. */
function* editsOfMap(type, prefix, wrap) {
  const required = Object.entries(schema[type])
    .filter(([, { isRequired }]) => isRequired)
    .map(([key, { types }]) => [key, valuesAt(prefix + key, types)[0]]);

  for (const [key, { types }] of Object.entries(schema[type])) {
    const path = prefix + key;
    const withValue = (value) =>
      wrap({ ...Object.fromEntries(required), ...lookUp(companions, path), [key]: value });
    const edit = (old, now) => ({
      field: `${type}.${key}`,
      title: `${path}: ${JSON.stringify(old)} becomes ${JSON.stringify(now)}`,
      sides: () => [old, now].map((value) => filesOf(withValue(value))),
    });

    const [first, ...others] = valuesAt(path, types);
    const additions = [first, ...types.map(emptyValueOf)].filter((value) => value !== undefined);
    for (const text of new Set(additions.map((value) => JSON.stringify(value))))
      yield edit(undefined, JSON.parse(text));
    for (const other of others) yield edit(first, other);

    for (const [, container, inner] of types.map((name) => /^(\W*)(.*)/.exec(name))) {
      if (!schema[inner]) continue;
      const name = inner === "Service" ? subject : "one";
      if (container === "") yield* editsOfMap(inner, `${path}.`, withValue);
      else if (container === "[]")
        yield* editsOfMap(inner, `${path}.0.`, (map) => withValue([map]));
      else yield* editsOfMap(inner, `${path}.${name}.`, (map) => withValue({ [name]: map }));
    }
  }
}

function filesOf(edited) {
  const document = { ...project, ...edited, name: project.name };
  const service = { ...project.services.attu };
  for (const section of ["volumes", "networks", "configs", "secrets", "models"]) {
    if (project[section]) document[section] = { ...project[section], ...edited[section] };
    if (edited[section]?.one) service[section] = [section === "volumes" ? "one:/one" : "one"];
  }

  const own = edited.services?.attu;
  if (own?.models) document.models = { one: { model: "one" }, two: { model: "two" } };
  document.services = { ...project.services, attu: { ...service, ...own } };
  return { ...besideProject, "compose.yaml": stringify(document, { version: "1.1" }) };
}

const override = (fields) => ({ "compose.override.yaml": `services: { attu: { ${fields} } }` });

/** Whether Compose replaces the container, the service's fields before and after, and the files that are edited. */
const writtenRows = [
  [true, "env_file: one.env", "env_file: one.env", { "one.env": "A=2" }],
  [true, "env_file: one.env", "env_file: one.env", { "one.env": "A=1\nB=" }],
  [false, "env_file: one.env", "env_file: one.env", { "one.env": "# Why\r\nexport A='1'\r\n" }],
  [true, "env_file: .env", "env_file: .env", { ".env": "A=2" }],
  [false, "env_file: one.env", "environment: [A=1]"],
  [false, "env_file: one.env", "env_file: .env"],
  [true, "env_file: [one.env, two.env]", "env_file: [two.env, one.env]"],
  [false, "env_file: [one.env, two.env]", "env_file: [one.env, two.env]", { "one.env": "A=3" }],
  [false, "env_file: one.env, environment: [A=3]", "env_file: two.env, environment: [A=3]"],
  [false, "", "env_file: [{ path: absent.env, required: false }]"],
  [
    true,
    "env_file: [{ path: new.env, required: false }]",
    "env_file: [{ path: new.env, required: false }]",
    { "new.env": "A=1" },
  ],
  [
    true,
    "env_file: [{ path: one.env, format: raw }]",
    "env_file: [{ path: one.env, format: raw }]",
    { "one.env": "A=1" },
  ],
  [true, "environment: [A]", "environment: [A]", { ".env": "A=2" }],
  [false, "environment: [A]", "environment: [A]", { ".env": "A=1\nB=2" }],
  [false, "environment: [A]", "environment: { A: 1 }"],
  [true, "environment: { A: 10 }", "environment: { A: 010 }"],
  [true, "environment: { A: 9007199254740992 }", "environment: { A: 9007199254740993 }"],
  [true, "labels: [a$A=1]", "labels: [a$A=1]", { ".env": "A=2" }],
  [true, "label_file: one.env", "label_file: one.env", { "one.env": "A=2" }],
  [false, "label_file: one.env", "label_file: one.env", { "one.env": "# Why\nA=1" }],
  [true, "label_file: one.env", "labels: [A=1]"],
  [
    true,
    "extends: { file: one.yaml, service: base }",
    "extends: { file: one.yaml, service: base }",
    { "one.yaml": besideProject["two.yaml"] },
  ],
  [true, "volumes: [./a:/a:z, ./b:/b]", "volumes: [./a:/a:z, ./b:/b:z]"],
  [true, "volumes: [./a:/a]", "volumes: [./a:/a:rshared]"],
  [false, "volumes: [./a:/a]", "volumes: [./a/:/a:cached]"],
  [true, "volumes: [./a:/a, ./b:/b]", "volumes: [./b:/b, ./a:/a]"],
  [true, "volumes: [./a:/a]", "volumes: [{ type: bind, source: ./a, target: /a }]"],
  [
    false,
    "volumes: ['./a:/a:ro,Z']",
    "volumes: [{ type: bind, source: a, target: /a, read_only: true, bind: { selinux: Z, create_host_path: true } }]",
  ],
  [true, "volumes: [one:/a]", "volumes: [{ type: volume, source: one, target: /a }]"],
  [false, "volumes: [/cache]", "volumes: [{ type: volume, target: /cache, volume: {} }]"],
  [
    true,
    "volumes: [{ type: tmpfs, target: /a, tmpfs: { size: 1g } }]",
    "volumes: [{ type: tmpfs, target: /a, tmpfs: { size: 2g } }]",
  ],
  [true, "ports: [53:53/udp]", "ports: [54:53/udp]"],
  [true, "ports: [{ target: 80 }]", "ports: [{ target: 80, mode: host }]"],
  [false, "ports: [80-81:90-91]", "ports: ['80:90', '81:91']"],
  [false, "dns: [10.0.0.1, 10.0.0.2]", "dns: 10.0.0.1", override("dns: 10.0.0.2")],
  [false, "sysctls: { a: 1, b: 2 }", "sysctls: [a=1, b=1]", override("sysctls: { b: 2 }")],
  [
    false,
    "extra_hosts: [a=10.0.0.1, b=10.0.0.2]",
    "extra_hosts: { a: 10.0.0.1 }",
    override("extra_hosts: [b:10.0.0.2]"),
  ],
  [false, "healthcheck: { retries: 1 }", "healthcheck: { retries: 1, x-why: slow }"],
  [true, "labels: { a: 1 }", "labels: { a: 1, x-why: slow }"],
];

function filesWith(fields) {
  const files = filesOf({});
  const text = files["compose.yaml"].replace(
    /image: zilliz.*/,
    (image) => `{ ${image}, ${fields} }`,
  );
  return { ...files, "compose.yaml": text };
}

export const writtenEdits = writtenRows.map(([isReplaced, old, now, files = {}]) => ({
  title: `${old} becomes ${now}, with ${JSON.stringify(files)}`,
  isReplaced,
  sides: () => [filesWith(old), { ...filesWith(now), ...files }],
}));

export function generateEdits() {
  return [...editsOfMap("File", "", (document) => document)];
}

export function diffOfSides(sides) {
  const files = sides.flatMap((side, index) =>
    Object.entries(side).map(([path, text]) => [`${"ab"[index]}/${path}`, text]),
  );
  return diffOn(
    createMemoryHost({ files: Object.fromEntries(files) }),
    "a/compose.yaml",
    "b/compose.yaml",
  );
}

export function isReplacedIn({ changes }) {
  return changes.some(({ code, object }) => code === "rolling-restart" && object === subject);
}

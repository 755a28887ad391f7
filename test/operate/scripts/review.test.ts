/**
 * What a reviewer relies on. Migrations and upgrades are short plans. Other scripts have a short job, a library with a
 * checksum, one list of globals, and one section that deletes.
 */
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { describe, expect, test } from "vitest";
import { milvusc } from "../../support/command-line.ts";
import { kubernetesMoves, on, scriptedPlainly } from "./kubernetes-scripts.ts";
import { importWith, moves, scripted, switches } from "./scripts.ts";
import { codeOf, freeVariablesOf, functionsIn, jobOf, librariesIn } from "./shell-text.ts";

const large = (target, settings = "", stores = "pulsar(3), minio(16), etcd(5)") =>
  on(target, settings, `querynode x8; proxy x2; storage ${stores}`, "distributed");
const withoutQueue = "woodpecker, minio(16) { sync on; heal on }, etcd(5)";

const largeMoves = {
  "a large cluster to folders": [large("compose"), large("compose", 'data all "./disk"')],
  "many more members": [large("compose", "", "pulsar(3), minio, etcd"), large("compose")],
  "large manifests": [large("k8s"), large("k8s", "storage-class fast")],
  "a large release": [large("helm"), large("helm", "storage-class fast")],
  "a release with several changes": [
    large("helm", "", "pulsar(3), minio, etcd(3)"),
    large("helm", "storage-class fast", "pulsar(3), minio(4), etcd(3)"),
  ],
  "a cluster with the name of a store": kubernetesMoves["more replicas"].map((text) =>
    text.replace("cluster a", "cluster etcd"),
  ),
  "a release with passwords and an autoscaler": ["", "storage-class fast"].map((setting) =>
    on(
      "helm",
      `passwords "p.yaml" minio.accessKey minio.secretKey; ${setting}`,
      "querynode x2..8 { cpu 1 }; attu; storage pulsar(3), minio(4) { credentials given }, etcd(3)",
      "distributed",
    ),
  ),
  "a large resource": [large("operator"), large("operator", "storage-class fast")],
  "a large cluster from Compose": [
    large("compose", "", withoutQueue),
    large("k8s", "", withoutQueue),
  ],
};

const toBucket = 'backup { to s3 "s3.example.com:443" { bucket dumps; credentials secret d } }';
const toFolder = 'backup { to "./backups" }';
const backups = {
  "a backup": ["backup.sh", on("compose", "", toFolder)],
  "a large backup": ["backup.sh", large("compose", "", `${withoutQueue}; ${toFolder}`)],
  "a restore": ["restore-backup.sh", on("k8s", "", toBucket)],
  "a restore with Helm": ["restore-backup.sh", on("helm", "namespace other", toBucket)],
};

const scripts = new Map();
async function add(title, file, running) {
  const { files, errors } = await running;
  if (files[file] === undefined) throw new Error(`${title}: ${errors}`);
  scripts.set(title, files[file]);
}

for (const [title, programs] of Object.entries(moves))
  await add(title, "move.sh", scripted(...programs));
for (const [title, programs] of Object.entries({ ...kubernetesMoves, ...largeMoves }))
  await add(title, "move.sh", scriptedPlainly(...programs));
for (const target of ["compose", "k8s", "helm", "operator"])
  await add(
    `an upgrade on ${target}`,
    "u.sh",
    milvusc(["upgrade", "--to", "3.0.6", "--script", "u.sh"], {
      files: { "cluster.mvs": large(target) },
    }),
  );
const plans = [...scripts];
scripts.clear();

test.each(plans)(
  "%s is a plan of under 100 lines, with one call of milvusc for each cluster",
  (_, script) => {
    expect(script.split("\n").length).toBeLessThan(100);
    expect(script.match(/MILVUSC_STEP.* milvusc apply /g)).toHaveLength(
      script.match(/^# This script /gm).length,
    );
    expect(codeOf(script)).not.toMatch(/\b(?:docker|kubectl|rm) /);
  },
);

for (const [title, input] of Object.entries(switches))
  await add(`the switch of ${title}`, "s.sh", importWith(input, ["--script", "s.sh"]));
for (const [title, [file, program]] of Object.entries(backups))
  await add(title, file, milvusc(["build"], { files: { "cluster.mvs": program } }));

const libraries = Object.fromEntries(
  [...scripts.values()].flatMap(librariesIn).map(({ name, text }) => [name, text]),
);

/** The variables that are set outside any function. */
const globalsIn = (text) =>
  (codeOf(text).match(/^\w+=.*/gm) ?? []).flatMap((line) => line.match(/\w+(?==)/g));

describe.each([...scripts])("%s", (_, script) => {
  test("the job has at most 150 lines", () => {
    const [job] = script.split("\n# ==== The job ends here.");
    expect(job.split("\n").length).toBeLessThanOrEqual(150);
  });

  test("only the common libraries and the call of main follow it", () => {
    for (const { name, text } of librariesIn(script)) expect(text).toBe(libraries[name]);
    expect(codeOf(jobOf(script))).toMatch(/\n\}\n+main "\$@"\n$/);
  });

  test("the printed command gives the printed checksum", () => {
    const printed = [
      ...script.matchAll(/^# Checksum: (.*)\n# To compute it: (.*) FILE \| sha256sum$/gm),
    ];
    expect(printed).toHaveLength(librariesIn(script).length);

    for (const [, checksum, command] of printed) {
      const text = execFileSync("sh", ["-c", command], { input: script });
      expect(createHash("sha256").update(text).digest("hex")).toBe(checksum);
    }
  });

  test("functions share only the listed globals", () => {
    // These two stand in programs of sed and awk.
    const listed = [...globalsIn(script), "d", "i"];
    const unlisted = functionsIn(script).flatMap(({ name, body }) =>
      freeVariablesOf(body)
        .filter((variable) => !listed.includes(variable))
        .map((variable) => `${name}: ${variable}`),
    );
    expect(unlisted).toEqual([]);
  });

  test("no function replaces another", () => {
    const functions = functionsIn(script);
    const bodies = new Map(functions.map(({ name, body }) => [name, body]));
    expect(functions.filter(({ name, body }) => bodies.get(name) !== body)).toEqual([]);
  });
});

/** What `rm` may remove anywhere: the script's notes and trial files. */
const ownFile =
  /^"?(?:\$work|\$partial|\$unfinished|\$folder\/state|\.move\/|compose\.next\.|\/tmp\/go|\/to\/\.speed|restored snapshot\.db)/;
const deletion =
  /\bkube delete|\bdelete_(?:version|object|checked_pvc|workload|members)\b|\b(?:docker|engine)(?: \S+)? rm\b|\b(?:old|new|current|compose) [^\n]*\bdown$| -delete\b|\berase_location\b/m;

function deletes({ body }) {
  const code = body.replace(/\b(?:echo |printf |delete=)(?:"[^"]*"|'[^']*')/g, "");
  const removed = [...code.matchAll(/(?<!-)\brm (?:-\S+ )*(.*)/g)];
  return deletion.test(code) || removed.some(([, path]) => !ownFile.test(path));
}

describe.each(Object.entries(libraries))("the library %s", (_, text) => {
  const [, globals, deletions, ...others] = text.split(/^(?=# ---- )/m);

  test("lists each global once, and uses it", () => {
    const names = globalsIn(globals);
    expect(globalsIn(text)).toEqual([...new Set(names)]);

    const code = codeOf([deletions, ...others, ...[...scripts.values()].map(jobOf)].join(""));
    expect(names.filter((name) => !new RegExp(`\\b${name}\\b`).test(code))).toEqual([]);
  });

  test("deletes only in one section", () => {
    expect(deletions).toMatch(/^# ---- The functions that DELETE/);
    expect(functionsIn(deletions).some(deletes)).toBe(true);
    expect(
      functionsIn(others.join(""))
        .filter(deletes)
        .map(({ name }) => name),
    ).toEqual([]);
  });
});

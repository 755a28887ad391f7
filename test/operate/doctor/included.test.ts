/** The doctor reads an included file with what the application lays over it. */
import { expect, test } from "vitest";
import { parseArguments } from "../../../src/cli/arguments.ts";
import { doctor } from "../../../src/cli/commands/doctor.ts";
import { findDeployments } from "../../../src/cli/doctor/deployment.ts";
import { withOwner } from "../../../src/operate/cluster/deployment.ts";
import { absolutePath } from "../../../src/operate/cluster/docker/running-view.ts";
import { givenOf, readFileView } from "../../../src/operate/cluster/files.ts";
import { changesOf } from "../../../src/operate/doctor/changes.ts";
import { redact } from "../../../src/operate/doctor/redact.ts";
import { apply } from "../../../src/operate/doctor/remedies.ts";
import { isOnlyAbout } from "../../../src/review/changes/subject.ts";
import { currentText } from "../../../src/view/value.ts";
import { milvuscOn } from "../../support/command-line.ts";
import { createMemoryHost } from "../../support/memory-host.ts";
import { savedNames, savedText } from "./support.ts";

const program = `cluster shop standalone < milvus 2.6.27; target compose { out "milvus"; data etcd "./state" } >`;
const application = `name: shop
include: [milvus/compose.yaml]
services: {app: {image: app, environment: {LICENCE: abc123xyz}}}
volumes: {fast: {name: nvme}, uploads: {}}
`;
const mount = (volume) => `services: {etcd: {volumes: [${volume}]}}`;
const override = (volume) => ({ "compose.override.yaml": mount(volume) });

/** Returns the files as saved observations have them, and their view. */
async function observe(more, variables = {}) {
  const all = { "cluster.mvs": program, "compose.yaml": application, ...more };
  const host = createMemoryHost({ files: all, variables });
  expect((await milvuscOn(host, ["build"])).exit).toBe(0);

  const call = parseArguments(doctor, [], host);
  const deployment = await withOwner({ host }, (await findDeployments(call, []))[0]);
  const { files } = redact({ files: deployment.files }, deployment.view, []);
  return { files, view: (await readFileView(files, givenOf(files, undefined))).value };
}

test.each(
  [
    ["nothing", "/work/milvus/state", {}],
    ["an override file", "/work/ssd", override("./ssd:/etcd")],
    ["an absolute path", "/ssd", override("/ssd:/etcd")],
    ["the long form", "/work/ssd", override("{type: bind, source: ssd, target: /etcd}")],
    ["a default", "/work/ssd/e", override(`"\${DISK:-./ssd}/e:/etcd"`)],
    [".env", "/mnt/e", { ...override(`"\${DISK:-./ssd}/e:/etcd"`), ".env": "DISK=/mnt" }],
    ["the shell", "/work/hdd/e", override(`"\${DISK}/e:/etcd"`), { DISK: "./hdd" }],
    ["a volume of the main file", "nvme", override("fast:/etcd")],
    [
      "COMPOSE_FILE",
      "/work/prod",
      {
        ...override("./ssd:/etcd"),
        "sites/prod.yaml": mount("./prod:/etcd"),
        ".env": "COMPOSE_FILE=compose.yaml:sites/prod.yaml",
      },
    ],
    [
      "a second path of the entry",
      "/work/milvus/ssd",
      {
        "compose.yaml": "name: shop\ninclude: [{path: [milvus/compose.yaml, disks.yaml]}]",
        "disks.yaml": mount("./ssd:/etcd"),
      },
    ],
    [
      "a file that `include` ignores",
      "/work/milvus/state",
      { "milvus/compose.override.yaml": mount("./ssd:/etcd") },
    ],
  ].map(([name, place, more, variables]) => ({ name, place, more, variables })),
)("with $name, etcd's data is in $place", async ({ place, more, variables }) => {
  const { files, view } = await observe(more, variables);
  const [{ source }] = view.stores.find(({ kind }) => kind === "metadata").disks;

  expect(absolutePath(currentText(source), files.folder).replace(/^\.\//, "")).toBe(place);
  expect([view.unread, view.neighbours]).toEqual([[], []]);
  expect(view.root.value.volumes).not.toHaveProperty("uploads");
  expect(JSON.stringify(files)).not.toContain("abc123xyz");
});

test("an `env_file` counts from the application's folder", async () => {
  const { view } = await observe({
    "compose.override.yaml": "services: {standalone: {env_file: milvus.env}}",
    "milvus.env": "MINIO_ROOT_PATH=other",
  });
  const { variables } = view.workloads.find(({ name }) => name === "standalone");
  expect(currentText(variables.get("MINIO_ROOT_PATH").value)).toBe("other");
});

test("a remedy starts the containers through the application", async () => {
  const { files, view } = await observe(override("./ssd:/etcd"));
  const [{ command }] = apply({ files, file: view, platform: { tool: "docker" } }, "etcd");
  expect(command).toBe("docker compose up -d etcd");
});

test.each([
  ["compose.yaml", 0],
  ["compose.override.yaml", 0],
  ["unused.yaml", 1],
])("a running Attu that %s defines makes %i unapplied changes", async (name, count) => {
  const attu = "services: {attu: {image: zilliz/attu:v2.6}}";
  const text = name === "compose.yaml" ? application.replace(/^services.*/m, attu) : attu;
  const { files, view: file } = await observe({ [name]: text });
  const { view: running } = await observe({ "cluster.mvs": program.replace(";", "; attu;") });

  const changes = changesOf({ files, file, running, members: [] });
  expect(changes.filter((change) => isOnlyAbout(change, "attu"))).toHaveLength(count);
});

test("a broken override file is reported, and not left out", async () => {
  const { files } = await observe(override("./ssd:/etcd"));
  files.loaded["../compose.override.yaml"] = { name: "compose.override.yaml", text: "services: [" };

  const { value, diagnostics } = await readFileView(files, givenOf(files, undefined));
  expect([value, diagnostics[0].code]).toEqual([undefined, "invalid-yaml"]);
});

test("observations of 0.13 that lack the override file show no unapplied change", async () => {
  const examine = async (seen) => {
    const host = createMemoryHost({ files: { "seen.json": JSON.stringify(seen) } });
    const { output, errors } = await milvuscOn(host, ["doctor", "--from=seen.json"]);
    return output + errors;
  };
  const seen = JSON.parse(savedText(savedNames.find((name) => name.includes("unapplied-change"))));
  expect(await examine(seen)).toContain("[unapplied-change]");

  const gap = {
    what: "whether the containers are what the files say",
    why: "the application has an override file, which `milvusc apply --dry-run` reads",
  };
  const said = await examine({ ...seen, hasUnreadOverride: true, notLookedAt: [gap] });
  expect(said).toContain(gap.why);
  expect(said).not.toContain("[unapplied-change]");
});

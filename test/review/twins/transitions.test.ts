/** Edits from one form to its twin, and the advice that leads there. */
import { expect, test } from "vitest";
import { down } from "../../operate/apply/refusals/example.ts";
import { program, World } from "../../operate/apply/world.ts";
import { milvusc } from "../../support/command-line.ts";
import { createMemoryHost } from "../../support/memory-host.ts";
import { diffOn } from "../changes/support.ts";
import { linesWith } from "../lines.ts";
import { boundVolume } from "./table.ts";

const compose = (block, statements = "") => program("compose", statements, { block });
const bound = (key, folder) => `data minio key "${key}"; ${boundVolume(key, folder)}`;
const onNas = (key, path) =>
  `data minio key "${key}"
  volume-options "${key}" { option "type" "nfs"; option "o" "addr=nas"; option "device" ":${path}" }`;
const siloImage = 'storage minio { image "pgsty/silo:RELEASE.2026-11-12T00-00-00Z" }';

test.each([
  ["a folder becomes a volume on it", compose('data minio "/a"'), compose(bound("one", "/a/")), []],
  ["a volume becomes its folder", compose(bound("one", "./a")), compose('data minio "./a"'), []],
  ["an export gets another key", compose(onNas("one", "/a")), compose(onNas("two", "/a")), []],
  [
    "a key gets another export",
    compose(onNas("one", "/a")),
    compose(onNas("one", "/b")),
    ["moved-volume"],
  ],
  ["MinIO gets Silo's image", compose(""), compose("", siloImage), []],
  ["Silo gets MinIO's volume", compose(""), compose('data silo key "minio"', "storage silo"), []],
  ["Silo gets its own volume", compose(""), compose("", "storage silo"), ["moved-objects"]],
])("diff and apply agree if %s", async (_, before, after, codes) => {
  const host = createMemoryHost({ files: { "old.mvs": before, "new.mvs": after } });
  const { changes } = await diffOn(host, "old.mvs", "new.mvs");
  expect(changes.filter(({ rank }) => rank === "data").map(({ code }) => code)).toEqual(codes);

  const world = new World(before);
  await world.apply();
  world.clone(after);
  const { exit, said } = await world.apply(["--dry-run"]);
  expect(exit, said).toBe(codes.length);
});

async function askForMove(before, after) {
  const { files } = await milvusc(["build"], { files: { "cluster.mvs": compose(before) } });
  return await milvusc(["build", "--script=move.sh"], {
    files: { ...files, "cluster.mvs": compose(after) },
  });
}

test("a volume is not moved onto itself, and the printed edit gives a move", async () => {
  const edit = boundVolume("minio", "/a");
  const { errors, files } = await askForMove("", edit);
  expect(files["move.sh"]).toBeUndefined();

  const [, setting, old, now] = /`(data .*?)`.*`(volume-options .*?)` to `(.*?)`/s.exec(errors);
  const moved = await askForMove("", `${setting}; ${edit.replace(old, now)}`);
  expect(moved.files["move.sh"]).toContain("minio: from shop_minio to /a");
});

test.each([
  [`data etcd "/b"; ${bound("one", "/a")}`, "are both /a"],
  [bound("one", "/a/inner"), "overlaps"],
])("a folder is not moved into itself: %s", async (after, text) => {
  const { errors, files } = await askForMove('data minio "/a"', after);
  expect([files["move.sh"], errors]).toEqual([undefined, expect.stringContaining(text)]);
});

test("no allow lets a store run on another device than its program says", async () => {
  const world = new World(compose(""));
  await world.apply();
  world.clone(compose(boundVolume("minio", "/a"), 'allow data-left-behind "copied"'));
  expect(linesWith('"shop_minio"', (await world.apply()).said)).toMatchSnapshot();
  expect((await world.destroy(["--dry-run"])).said).not.toContain("rm -rf");
});

test("a record of 0.13 holds after its bound volume is deleted", async () => {
  const block = boundVolume("etcd", "/a");
  const world = new World(compose(block));
  await world.apply();
  down(world);
  for (const [name, labels] of world.docker.volumes) {
    const withoutDevices = (key, value) =>
      key === "hasDevice" || value === "/a" ? undefined : value;
    // 0.13 kept no files of revisions.
    if (/^shop(?:_|-milvusc-revisions-)/.test(name)) world.docker.volumes.delete(name);
    else
      labels["milvusc.content"] = JSON.stringify(
        JSON.parse(labels["milvusc.content"], withoutDevices),
      ).replace("[null]", "[]");
  }

  world.clone(program("compose", "", { block, version: "2.5.27" }));
  expect((await world.apply()).said).toContain("code: older-milvus");
});

test("apply says that a volume keeps its labels", async () => {
  const world = new World(compose(""));
  await world.apply();
  world.clone(compose('volume-options minio { label "backup" "daily" }'));
  expect(linesWith('"shop_minio"', (await world.apply()).said)).toMatchSnapshot();

  world.docker.volumes.get("shop_minio").backup = "daily";
  expect((await world.apply()).said).not.toContain("redeclared-volume");
});

const included = (block, override) => ({
  "cluster.mvs": `cluster shop standalone < milvus 2.6.27; target compose { out "milvus"; project shop; ${block} } >`,
  "compose.yaml": "name: shop\ninclude: [milvus/compose.yaml]",
  "compose.override.yaml": override,
});
const etcdMount = (mount) => `services: { etcd: { volumes: ["${mount}"] } }`;
const device = (key) =>
  `volumes: { ${key}: { driver_opts: { type: none, o: bind, device: /${key} } } }`;

test.each([
  [etcdMount("./ssd:/etcd"), "", "etcd"],
  [device("next"), "", "minio"],
  [etcdMount("./ssd:/etcd"), 'data etcd "../ssd";', undefined],
  [etcdMount("./logs:/etcd-logs"), "", undefined],
  [device("etcd"), "", undefined],
])(
  "a move beside an application's `%s` works or is refused %s",
  async (override, block, refused) => {
    const built = await milvusc(["build"], { files: included(block, override) });
    const { files, errors } = await milvusc(["build", "--script=move.sh"], {
      files: { ...built.files, ...included(`${block} data minio key "next"`, override) },
    });

    if (refused) expect(linesWith(new RegExp(`^\\w.* ${refused},`), errors)).toMatchSnapshot();
    expect(files["move.sh"]?.match(/^# {3}\w+: from /gm).length).toBe(refused ? undefined : 1);
  },
);

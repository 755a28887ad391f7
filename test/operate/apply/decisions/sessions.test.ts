/** Whole runs of `apply` that depend on no target: earlier output, manual steps, and what CI reads. */

import { beforeAll, expect, test } from "vitest";
import { milvuscOn } from "../../../support/command-line.ts";
import { headingOf, linesWith } from "../../../support/printed.ts";
import { program, World } from "../world.ts";

const edited = (statements = "", options = {}) => program("k8s", statements, options);
const model = new World(edited());
beforeAll(async () => {
  await model.apply();
  model.pass(3600);
}, 60_000);

async function report(world, ...words) {
  const ran = await world.apply(["--format=json", ...words]);
  const json = JSON.parse(ran.output);
  return { ...ran, ...json, codes: json.refusals.map(({ code }) => code) };
}

test("another release series is refused, also with --yes", async () => {
  const world = model.copy();
  world.edit(edited("", { version: "3.0.6" }));
  expect(await report(world, "--yes")).toMatchObject({
    exit: 1,
    outcome: "refused",
    codes: ["other-milvus-line"],
    changed: [],
    steps: [],
  });
});

test("output that was never applied refuses nothing", async () => {
  const world = model.copy();
  world.edit(edited("", { version: "3.0.6" }));
  await milvuscOn(world.host, ["build"]);
  world.edit(edited());

  expect(await report(world, "--yes")).toMatchObject({ exit: 0, outcome: "unchanged" });
  expect(world.host.files()).toEqual(model.host.files());
});

test("where nothing is installed, earlier output warns and protects the volumes", async () => {
  const world = new World(edited());
  await milvuscOn(world.host, ["build"]);
  const { output } = await world.apply(["--dry-run"]);
  expect([headingOf(output), linesWith(output, /^warning: /)]).toMatchSnapshot();

  world.kubernetes.put({ kind: "PersistentVolumeClaim", metadata: { name: "data-minio-0" } });
  world.edit(edited("config { minio.bucketName other }"));
  expect(await report(world, "--yes")).toMatchObject({
    exit: 1,
    codes: ["data-left-behind"],
    changed: [],
  });
});

test("an `allow` that earlier output has used up accepts no later loss", async () => {
  const allow = 'allow data-left-behind "copied"';
  const world = new World(program("operator", allow));
  await world.apply();
  world.edit(program("operator", `${allow}; config { minio.bucketName other }`));
  expect(await report(world, "--yes")).toMatchObject({
    exit: 1,
    codes: ["data-left-behind"],
    changed: [],
  });
});

test("a new password of root is refused until the user confirms its step", async () => {
  const world = model.copy();
  const login = "authorization on { root secret root }";
  world.kubernetes.put({ kind: "Secret", metadata: { name: "root" }, data: { password: "eA==" } });
  world.edit(edited(login));
  expect(await report(world, "--yes")).toMatchObject({
    exit: 1,
    codes: ["first-start-setting"],
    changed: [],
  });

  world.edit(edited(`${login}; allow manual-step "changed in Milvus"`));
  expect(await report(world, "--yes")).toMatchObject({
    exit: 0,
    differences: [{ rank: "outage" }],
  });
});

test("--fail-on finds drift, and applies only what is milder", async () => {
  const world = model.copy();
  expect((await report(world, "--dry-run", "--fail-on=restart")).exit).toBe(0);

  world.kubernetes.remove("networkpolicy/default-deny");
  expect(await report(world, "--dry-run", "--fail-on=restart")).toMatchObject({
    exit: 1,
    codes: ["exceeded-rank"],
  });
  await world.apply();

  world.edit(edited("standalone { memory 6Gi }"));
  expect(await report(world, "--yes", "--fail-on=outage")).toMatchObject({ exit: 1, changed: [] });
  expect(await report(world, "--yes", "--fail-on=data")).toMatchObject({
    exit: 0,
    outcome: "applied",
  });
});

test("--fail-on access refuses a plan that opens Milvus to more people", async () => {
  const world = model.copy();
  world.edit(edited("standalone { memory 6Gi }"));
  expect((await report(world, "--dry-run", "--fail-on=refused,access")).exit).toBe(0);

  world.edit(edited("authorization off", { block: "service load-balancer" }));
  expect(await report(world, "--yes", "--fail-on=refused,access")).toMatchObject({
    exit: 1,
    codes: ["exceeded-rank"],
    changed: [],
  });
});

test.each(["json", "markdown"])("--format %s has the plan, and no secret", async (format) => {
  const world = model.copy();
  world.edit(
    edited(
      'standalone { variables { SERVICE_TOKEN "first_k3y*Zq" } }; allow secret-in-variable "test"',
    ),
  );
  const { output } = await world.apply(["--dry-run", `--format=${format}`]);

  expect(output).toMatch(format === "json" ? /^\{\n {2}"version": 1/ : /^### .*"shop".*outage/);
  expect(output).toMatch(/SERVICE_TOKEN.*kubectl apply/s);
  expect(output).not.toContain("k3y");
});

test("a failed read is in the JSON too", async () => {
  const world = model.copy();
  world.fault = () => "refused";
  expect(await report(world, "--dry-run")).toMatchObject({
    exit: 1,
    outcome: "failed",
    differences: [],
    failure: expect.stringContaining("kubectl"),
  });
});

test("mounts that Docker lists in another order are no change since the plan", async () => {
  const world = new World(program("compose"));
  await world.apply();
  const { Mounts } = world.docker.named("shop-standalone-1");
  for (const path of ["/one", "/other"])
    Mounts.push({ Type: "bind", Source: `/other${path}`, Destination: path, RW: false });
  world.edit(program("compose", "standalone { memory 4Gi }"));

  const { exit, said } = await world.apply([], () => {
    Mounts.reverse();
    return "yes";
  });
  expect(said).toMatch(/\/other\/one.*\/other\/other/s);
  expect(exit, said).toBe(0);
});

/** Generated secrets, the password of root, and the values that `apply` refuses. */
import { execFileSync } from "node:child_process";
import { describe, expect, test } from "vitest";
import { run } from "../../../../src/cli/run.ts";
import { program, targets, World } from "../world.ts";
import { Milvus } from "./milvus.ts";

const ownRoot = "authorization on { root secret root }";
const generatedRoot = "authorization on { root generated secret root }";
const generatedStore = "storage minio { credentials generated secret shop-minio }";
const both = `${generatedRoot}; ${generatedStore}`;
const flag = "--set-root-password";

function create(target, statements, files = {}) {
  const world = new World(program(target, statements), files);
  return { world, milvus: new Milvus(world, target) };
}

async function succeed(world, ...words) {
  const result = await world.apply(["--yes", ...words]);
  expect(result.exit, result.said).toBe(0);
  return result;
}

async function expectRefusal(world, code, ...words) {
  const files = world.host.files();
  const { output, changed, said } = await world.apply(["--yes", "--format=json", ...words]);
  expect(
    JSON.parse(output).refusals.map((refusal) => refusal.code),
    said,
  ).toEqual([code]);
  expect([changed, world.host.files()]).toEqual([[], files]);
  return said;
}

describe.each(targets)("%s", (target) => {
  test("a secret is generated once, and not by a dry run", async () => {
    const { world, milvus } = create(target, both);
    await run(["build"], world.host);
    expect((await succeed(world, "--dry-run")).said).toMatch(/generate .*password in /i);
    expect(milvus.stored).toBeUndefined();

    expect((await succeed(world)).output).toMatch(
      /:\n {2}(?:sed|kubectl) .*\n(?:.*\n)*.*Milvus.*\n$/,
    );
    const password = milvus.stored;
    expect(password).toMatch(/^m[\da-f]{32}$/);
    expect((await succeed(world)).steps).toEqual([]);
    expect(milvus.stored).toBe(password);

    milvus.stored = undefined;
    world.docker.containers = [];
    await expectRefusal(world, "lost-secret");
  });

  test("generated credentials replace minioadmin, but not lost ones", async () => {
    const { world } = create(target, "");
    await succeed(world);
    world.edit(program(target, generatedStore));
    await succeed(world);

    world.clone(program(target, generatedStore));
    world.docker.containers = [];
    world.kubernetes.remove("secret/shop-minio");
    await expectRefusal(world, "lost-secret");
  });

  test("a secret that the program does not ask for is not generated", async () => {
    await expectRefusal(create(target, `${ownRoot}; ${generatedStore}`).world, "missing-secret");
  });

  test("the limit of a password counts bytes", async () => {
    const { world, milvus } = create(target, ownRoot);
    milvus.stored = "é".repeat(37);
    await expectRefusal(world, "unusable-secret");
    milvus.stored = "é".repeat(36);
    await succeed(world, "--dry-run");
  });
});

describe.each(["compose", "k8s"])("%s", (target) => {
  test("a password that a client has set needs no allow, and an unknown one needs --token-env", async () => {
    const { world, milvus } = create(target, generatedRoot);
    await succeed(world);
    [milvus.password, milvus.stored] = ["by-a-client-1", "by-a-client-1"];
    await succeed(world);

    [milvus.password, milvus.stored] = ["by-a-client-2", "wanted-3"];
    await expectRefusal(world, "unknown-root-password", flag);
    world.clone("", world.host.files(), { LOGIN: "root:by-a-client-2" });
    await succeed(world, flag, "--token-env=LOGIN");
    expect(milvus.password).toBe("wanted-3");

    milvus.stored = "short";
    await expectRefusal(world, "unusable-secret", flag);
  });

  test("authentication stays off if root has an unknown password", async () => {
    const { world, milvus } = create(target, "");
    await succeed(world);
    milvus.password = "by-a-client-1";
    world.edit(program(target, generatedRoot));
    expect(await world.apply()).toMatchObject({
      exit: 1,
      errors: expect.stringContaining("reset"),
    });
    expect(milvus.needsLogin).toBe(false);
  });

  test("a certificate must be valid, and match its key", async () => {
    const request =
      "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj /CN=a -keyout -";
    const issue = () =>
      execFileSync("openssl", request.split(" "), { encoding: "utf8", stdio: "pipe" }).split(
        /(?=-----BEGIN CERT)/,
      );
    const [[key, certificate], [otherKey]] = [issue(), issue()];
    const withFiles = (crt, key, days = 0) => {
      const files = { "deploy/secrets/front/tls.crt": crt, "deploy/secrets/front/tls.key": key };
      const { world } = create(target, "tls server { certificate secret front }", files);
      world.kubernetes.put({
        kind: "Secret",
        metadata: { name: "front" },
        data: { "tls.crt": btoa(crt), "tls.key": btoa(key) },
      });
      world.time = Date.now() / 1000 + days * 86400;
      return world;
    };

    await succeed(withFiles(certificate, key), "--dry-run");
    for (const [fault, world] of Object.entries({
      "another key": withFiles(certificate, otherKey),
      "an expired certificate": withFiles(certificate, key, 3),
      "swapped files": withFiles(key, certificate),
      "an empty key": withFiles(certificate, ""),
    })) {
      const [reason] = /^refused: .*/m.exec(await expectRefusal(world, "unusable-secret"));
      expect(reason.replace(/\d{4}-\d\d-\d\dT[\d:]+Z/, "DATE")).toMatchSnapshot(fault);
    }
  });
});

test.each([
  ["A=1", "A=1\nROOT_PASSWORD=NEW\n"],
  ["# ROOT_PASSWORD=old\n", "# ROOT_PASSWORD=old\nROOT_PASSWORD=NEW\n"],
  ["ROOT_PASSWORD=\r\nA=1\r\n", "ROOT_PASSWORD=NEW\r\nA=1\r\n"],
  ["ROOT_PASSWORD='my own'\n", "ROOT_PASSWORD='my own'\n"],
])("the other lines of .env stay: %j", async (before, after) => {
  const { world } = create("compose", generatedRoot, {
    "deploy/.env": before,
    "deploy/.gitignore": "a",
  });
  await succeed(world);
  expect(world.read("deploy", ".env").replace(/m[\da-f]{32}/, "NEW")).toBe(after);
  expect(world.read("deploy", ".gitignore")).toBe(before === after ? "a" : "a\n/.env\n");
});

test.each([
  [both, {}],
  [ownRoot, { "deploy/.env": "ROOT_PASSWORD='my own $word'\n" }],
])(
  "a lost .env comes back from the containers, and nothing restarts: %s",
  async (statements, files) => {
    const { world } = create("compose", statements, files);
    const readLines = () => world.read("deploy", ".env")?.split("\n").sort();
    await succeed(world);
    const lines = readLines();

    world.host.removeFile("deploy/.env");
    const plan = await succeed(world, "--dry-run", "--format=json");
    expect(readLines()).toBeUndefined();

    const { steps, changed, said } = await succeed(world);
    expect(steps).toEqual([expect.stringContaining("deploy/.env")]);
    expect(steps[0]).toMatchSnapshot();
    expect([readLines(), changed]).toEqual([lines, []]);
    expect(plan.said + said).not.toMatch(/m[\da-f]{32}|my own/);
  },
);

test("a new secret of the user's does not get the value that it is to replace", async () => {
  const { world } = create("compose", "");
  await succeed(world);
  world.edit(program("compose", generatedStore.replace("generated", "")));
  await expectRefusal(world, "missing-secret");
});

test("a Secret keeps its other keys, and a short one is refused", async () => {
  const { world } = create("k8s", generatedStore);
  const store = (user) =>
    world.kubernetes.put({
      kind: "Secret",
      metadata: { name: "shop-minio" },
      data: { accesskey: btoa(user) },
    });
  store("me");
  await expectRefusal(world, "unusable-secret");
  store("milvus");
  await succeed(world);
  expect(world.kubernetes.objects.get("secret/shop-minio").data).toEqual({
    accesskey: btoa("milvus"),
    secretkey: expect.any(String),
  });
});

test("minioadmin does not pass for a generated password", async () => {
  const { world } = create("compose", generatedStore, {
    "deploy/.env": "SHOP_MINIO_SECRETKEY=minioadmin",
  });
  await expectRefusal(world, "unusable-secret");
});

test("a record with the check digits of release 0.11 opens, and loses them", async () => {
  const { world } = create("compose", generatedRoot);
  const findLabels = () =>
    [...world.docker.volumes.values()].find((labels) => labels["milvusc.content"]);
  await succeed(world);
  await world.destroy(["--yes"]);
  const labels = findLabels();
  labels["milvusc.content"] = labels["milvusc.content"].replace(
    'Password":"own"',
    'Password":"3fa9"',
  );
  expect(labels["milvusc.content"]).toContain('"3fa9"');

  await succeed(world);
  expect(findLabels()["milvusc.content"]).not.toContain('"3fa9"');
});

test("a .env in Git gets no password, and `check` reports it once it has one", async () => {
  const { world, milvus } = create("compose", generatedRoot, { "deploy/.env": "A=1\n" });
  world.host.runGit = (words) =>
    words.includes(":(literal).env") ? { status: 0, output: ".env\n", errors: "" } : undefined;
  const check = async () => {
    await run(["check"], world.host);
    return world.host.written.errors + world.host.written.output;
  };

  await expectRefusal(world, "tracked-secrets");
  expect(await check()).not.toContain("committed-passwords");
  milvus.stored = "committed-1";
  expect(await check()).toContain("committed-passwords");
});

test.each([true, false])("`build` takes a tracked .env out of Git first: %s", async (isTracked) => {
  const { world } = create("compose", generatedRoot, { "deploy/.env": "A=1\n" });
  world.host.runGit = (words) =>
    isTracked && words.includes(":(literal).env")
      ? { status: 0, output: ".env\n", errors: "" }
      : undefined;
  await run(["build"], world.host);

  const [, firstStep] = /^Next:\n +(.*)/m.exec(world.host.written.errors);
  expect(firstStep).toMatch(isTracked ? /^First: +git rm --cached deploy\/\.env / : /^Run:/);
});

test("an upgrade with a copy generates no secret", async () => {
  const world = new World(program("compose", "", { version: "2.6.26" }));
  await succeed(world);
  world.edit(program("compose", generatedStore));

  const said = await expectRefusal(world, "missing-secret", "--upgrade", "copy");
  expect(said).toContain("code: missing-secret");
});

describe.each(["compose", "k8s"])("Milvus 2.3.5 on %s ignores the root password", (target) => {
  const old = (statements: string): string => program(target, statements, { version: "2.3.5" });
  function createOld(statements: string) {
    const world = new World(old(statements));
    return { world, milvus: Object.assign(new Milvus(world, target), { readsPassword: false }) };
  }

  test("so the first run sets it, and the second changes nothing", async () => {
    const { world, milvus } = createOld(generatedRoot);
    await succeed(world);
    expect(milvus.stored).toBeDefined();
    expect(milvus.password).toBe(milvus.stored);
    expect((await succeed(world)).steps).toEqual([]);
  });

  test("so a running cluster gets it before the login is turned on", async () => {
    const { world, milvus } = createOld("");
    await succeed(world);
    world.edit(old(generatedRoot));
    await succeed(world);
    expect(milvus).toMatchObject({ password: milvus.stored, needsLogin: true, wasPublic: false });
  });
});

/** Whole runs of `apply` with `user` statements. */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { runs } from "../../../generator/runs.ts";
import { program, targets, World } from "../world.ts";
import { Accounts, grant } from "./accounts.ts";

const withUsers = (target, users = "") =>
  program(target, `authorization on { root generated secret root }; ${users}`);
const declare = (name, access, secret = name) =>
  `user ${name} { password generated secret ${secret}; ${access} }\n`;

const shop = declare("shop", "write shop; read catalog");
const ofShop = [
  "CollectionReadOnly on catalog",
  "CollectionReadWrite on shop",
  "DatabaseAdmin on shop",
];

async function start(target, users = "") {
  const world = await World.installed(withUsers(target));
  const milvus = new Accounts(world, target);
  const change = async (text, words = []) => {
    world.edit(withUsers(target, text));
    milvus.writes = [];
    return await world.apply(["--yes", ...words]);
  };
  const passwordOf = (secret) =>
    target === "compose"
      ? new RegExp(`^${secret}_PASSWORD=(.+)`, "im").exec(world.read("deploy", ".env"))?.[1]
      : atob(world.kubernetes.objects.get(`secret/${secret}`).data.password);
  const rightsOf = (name, secret = name) => milvus.rightsOf(name, passwordOf(secret));

  if (users) expect(await change(users)).toMatchObject({ exit: 0 });
  return { world, milvus, change, passwordOf, rightsOf };
}

describe.each(targets)("on %s", (target) => {
  test("a user is created, gets a new password and is removed, and nothing restarts", async () => {
    const { world, milvus, change, passwordOf, rightsOf } = await start(target);
    const restarts = ({ changed }) => changed.filter((name) => !/secret|milvusc/i.test(name));

    const created = await change(shop);
    const first = passwordOf("shop");
    expect([created.exit, rightsOf("shop"), restarts(created)], created.said).toEqual([
      0,
      ofShop,
      [],
    ]);
    expect(created.said).toContain('User "shop" will be created (write shop; read catalog)');
    expect(created.said).toContain('Database "catalog" will be created');
    expect(created.said).toContain('User "shop" can log in');
    expect(created.said).not.toContain("warning[");
    expect(created.said + world.calls.join()).not.toContain(first);
    expect([(await change(shop)).steps, milvus.writes]).toEqual([[], []]);

    const renewed = await change(declare("shop", "write shop; read catalog", "next"));
    expect([rightsOf("shop", "next"), restarts(renewed)]).toEqual([ofShop, []]);
    expect(milvus.rightsOf("shop", first)).toBeUndefined();

    expect(restarts(await change(""))).toEqual([]);
    expect(milvus.state()).toMatchObject({
      users: new Map([["root", { password: "", roles: [] }]]),
      databases: new Set(["default", "catalog", "shop"]),
    });
    expect(milvus.roles.size).toBe(2);
  });

  test("a first start creates the users", async () => {
    const world = new World(withUsers(target, shop));
    const milvus = new Accounts(world, target);
    const { exit, said } = await world.apply();
    expect([exit, milvus.users.get("shop")?.roles], said).toEqual([0, ["milvusc_shop"]]);
  });
});

test("a backup brings back neither a removed user nor an old password", async () => {
  const { milvus, change, rightsOf } = await start("k8s", shop + declare("ads", "read ads"));
  const backup = milvus.state();
  const renewed = declare("shop", "write shop; read catalog", "next");
  await change(renewed);

  Object.assign(milvus, structuredClone(backup));
  await change(renewed);
  expect([rightsOf("shop", "next"), milvus.users.has("ads")]).toEqual([ofShop, false]);

  await change("");
  Object.assign(milvus, backup);
  await change("");
  expect([...milvus.users.keys()]).toEqual(["root"]);
});

test.each(["compose", "k8s"])("on %s, a grant by hand is reported, and revoked", async (target) => {
  const { world, milvus, change, rightsOf } = await start(target, shop);
  milvus.roles.get("milvusc_shop").push(grant("Search", "ads", "clicks", "Collection"));
  milvus.users.get("shop").roles.push("admin");

  const dryRun = await world.apply(["--dry-run", "--fail-on", "restart"]);
  expect(dryRun.exit).toBe(1);
  expect(dryRun.said).toContain('granted by hand: the role "admin" and Search on ads.clicks');

  const listCodes = async () => (await world.diagnose()).diagnostics.map(({ code }) => code);
  expect(await listCodes()).toContain("undeclared-grant");

  await change(shop);
  expect(rightsOf("shop")).toEqual(ofShop);
  expect(await listCodes()).not.toContain("undeclared-grant");
});

test("only a new or wider grant fails --fail-on access", async () => {
  const { change } = await start("k8s", shop);
  const exitOf = async (users) => (await change(users, ["--dry-run", "--fail-on=access"])).exit;

  expect(await exitOf(declare("shop", "write shop, catalog"))).toBe(1);
  expect(await exitOf(shop + declare("ads", "read shop"))).toBe(1);
  expect(await exitOf(declare("shop", "read shop"))).toBe(0);
  expect(await exitOf("")).toBe(0);
});

test.each(["compose", "k8s"])("on %s, a lost password isn't replaced", async (target) => {
  const { world, milvus, change } = await start(target, shop);
  if (target === "k8s") world.kubernetes.remove("secret/shop");
  else world.host.writeFile("deploy/.env", world.read("deploy", ".env").replace(/^SHOP_.*/m, ""));

  const { exit, said } = await change(shop);
  expect([exit, said.match(/(?<=code: ).*/g), milvus.writes]).toEqual([1, ["lost-secret"], []]);
});

test.each([
  ['s3cret: "é"', undefined],
  ["short", "unusable-secret"],
  [undefined, "missing-secret"],
])("the password %j from the shell leads to %s", async (password, code) => {
  const { world, milvus } = await start("compose");
  const text = withUsers("compose", "user shop { password env SHOP; read shop }");
  world.clone(text, { ...world.host.files(), "cluster.mvs": text }, { SHOP: password });

  const { said } = await world.apply();
  expect(/(?<=code: ).*/.exec(said)?.[0], said).toBe(code);
  expect(milvus.users.get("shop")?.password).toBe(code ? undefined : password);
});

test("a user of somebody else is only taken over on request", async () => {
  const { milvus, change, rightsOf } = await start("k8s");
  milvus.roles.set("theirs", [grant("CollectionAdmin", "default")]);
  milvus.users.set("shop", { password: "their own", roles: ["theirs"] });

  expect([(await change(shop)).exit, milvus.writes]).toEqual([1, []]);
  expect((await change(shop, ["--allow", "foreign-user"])).said).toContain("will be taken over");
  expect([rightsOf("shop"), milvus.roles.get("theirs").length]).toEqual([ofShop, 1]);
});

test("an older checkout doesn't remove a colleague's user unasked", async () => {
  const { world, milvus, change } = await start("k8s");
  const { host, computer } = world;
  world.clone(withUsers("k8s"));
  world.computer = "desk";
  await change(shop);

  Object.assign(world, { host, computer });
  expect((await change("")).said).toContain("code: undone-revision");
  expect(milvus.users.has("shop")).toBe(true);
});

const access = fc.dictionary(fc.constantFrom("a", "b", "c"), fc.constantFrom("write", "read"));
const declared = fc.dictionary(
  fc.constantFrom("ann", "bob", "cat"),
  fc.record({ access, secret: fc.constantFrom("one", "two") }),
);
const print = (users) =>
  Object.entries(users)
    .map(([name, { access, secret }]) => {
      const levels = Object.entries(Object.groupBy(Object.keys(access), (db) => access[db]));
      const settings = levels.map(([level, names]) => `${level} ${names.join(", ")}`);
      return declare(name, settings.join("; "), name + secret);
    })
    .join("");

const byHand = {
  "drop the user": ({ users }, name) => users.delete(name),
  "change its password": ({ users }, name) =>
    Object.assign(users.get(name) ?? {}, { password: "x" }),
  "bind another role": ({ users }, name) => users.get(name)?.roles.push("theirs"),
  "add a grant": ({ roles }, name) => roles.get(`milvusc_${name}`)?.push(grant("Insert", "*")),
  "revoke a grant": ({ roles }, name) => roles.get(`milvusc_${name}`)?.pop(),
};

test("from any state, one apply converges, even after a kill, and changes nothing foreign", {
  timeout: 600_000,
}, async () => {
  const story = fc.record({
    target: fc.constantFrom("compose", "k8s"),
    before: declared,
    after: declared,
    edits: fc.uniqueArray(
      fc.tuple(fc.constantFrom(...Object.keys(byHand)), fc.constantFrom("ann", "bob")),
      { maxLength: 3, selector: String },
    ),
    killedAt: fc.nat(12),
  });
  const property = fc.asyncProperty(story, async ({ target, before, after, edits, killedAt }) => {
    const { world, milvus, change, rightsOf } = await start(target, print(before));
    milvus.databases.add("theirs");
    milvus.roles.set("theirs", [grant("CollectionAdmin", "a")]);
    milvus.users.set("them", { password: "their own", roles: ["theirs"] });
    for (const [edit, name] of edits) byHand[edit](milvus, name);
    const { databases } = milvus.state();

    world.fault = () => (milvus.writes.length > killedAt ? "killed" : undefined);
    await change(print(after));
    world.fault = () => undefined;
    const { exit, said } = await change(print(after));
    expect(exit, said).toBe(0);

    const groups = {
      write: ["CollectionReadWrite", "DatabaseAdmin"],
      read: ["CollectionReadOnly"],
    };
    for (const [name, { access, secret }] of Object.entries(after))
      expect(rightsOf(name, name + secret)).toEqual(
        Object.entries(access)
          .flatMap(([database, level]) => groups[level].map((group) => `${group} on ${database}`))
          .sort(),
      );
    expect([...milvus.users.keys()].sort()).toEqual([...Object.keys(after), "root", "them"].sort());
    expect(milvus.roles.size).toBe(Object.keys(after).length + 3);
    expect(milvus.rightsOf("them", "their own")).toEqual(["CollectionAdmin on a"]);
    expect(milvus.databases.isSupersetOf(databases)).toBe(true);
    expect([(await change(print(after))).steps, milvus.writes]).toEqual([[], []]);
  });
  await fc.assert(property, runs(40));
});

/** What `check` says about `user` statements. */
import { expect, test } from "vitest";
import { check } from "../../src/index.ts";

const login = "authorization on { root secret root }";
const user = (name, secret = name) => `user ${name} { password secret ${secret}; read shop }`;
const many = (count) => Array.from({ length: count }, (_, index) => user(`u${index}`)).join("; ");

async function find(statements, version = "2.6.28") {
  const text = `cluster a standalone < milvus ${version}; ${statements} >`;
  return await check([{ name: "a.mvs", text }], {});
}

const errorsOf = async (...cluster) =>
  (await find(...cluster)).filter(({ severity }) => severity === "error");

test.each([
  [user("shop"), /needs `authorization on`/],
  [`${login}; ${user("root", "other")}`, /administrator/],
  [`${login}; ${user("shop", "root")}`, /same password as "root"/],
  [`${login}; ${user("a", "s")}; ${user("b", "s")}`, /"b" has the same password as "a"/],
  [`${login}; user shop { read shop }`, /password/],
  [`${login}; ${user("shop-api", "s")}`, /shop-api/],
  [`${login}; user shop { password secret s; write my-data }`, /my-data/],
  [`${login}; ${many(9)}`, /11 roles.*allows 10/],
  [`${login}; ${user("shop")}; tls mutual { certificate secret t; ca secret c }`, /tls mutual/],
  [`${login}; ${user("shop")}; target k8s { gitops flux }`, /GitOps/],
  [`${login}; user shop { password env SHOP }; target helm`, /SHOP from your environment/],
])("%s is one error with a way out", async (statements, message) => {
  const errors = await errorsOf(statements);
  expect(errors.map((error) => error.message)).toEqual([expect.stringMatching(message)]);
  expect(errors[0].help ?? errors[0].fixes[0]).toBeDefined();
});

test("eight users fit, and more do with a higher limit", async () => {
  expect(await errorsOf(`${login}; ${many(8)}`)).toEqual([]);
  expect(await errorsOf(`${login}; ${many(9)}; config { proxy.maxRoleNum 11 }`)).toEqual([]);
});

test.each([
  ["2.4.18", false, true],
  ["2.4.19", true, true],
  ["2.5.0", false, true],
  ["2.5.1", true, true],
  ["2.6.25", true, true],
  ["2.6.26", true, false],
])("Milvus %s: users work (%s), and grants leak (%s)", async (version, works, leaks) => {
  const found = await find(`${login}; ${user("shop")}`, version);
  expect(found.some(({ code }) => code === "invalid-user")).toBe(!works);
  expect(found.some(({ why }) => why?.includes("every other database"))).toBe(leaks);
});

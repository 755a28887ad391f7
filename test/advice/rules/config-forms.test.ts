/** A key is checked in each form in which a program can set it. */
import { expect, test } from "vitest";
import { check } from "../../../src/index.ts";

async function report(body, files = {}) {
  const text = `cluster a standalone < milvus 2.6.27; environment test; ${body} >`;
  const diagnostics = await check([{ name: "a.mvs", text }], { files });
  return diagnostics.map(({ severity, code }) => `${severity} ${code}`).join();
}

test.each([
  ["log.level", "loud", "warn"],
  ["proxy.http.port", "9091", "8080"],
  ["quotaAndLimits.limitWriting.memProtection.dataNodeMemoryLowWaterLevel", "0.99", "0.5"],
  ["quotaAndLimits.limitWriting.memProtection.dataNodeMemoryHighWaterLevel", "95", "0.9"],
])(
  "the default of a variable for %s gets the finding of %s, but no error",
  async (key, wrong, right) => {
    const ofLiteral = await report(`config { ${key} ${wrong} }`);
    expect(ofLiteral).not.toBe("");
    expect(await report(`config { ${key} env A "${wrong}" }`)).toBe(
      ofLiteral.replace("error", "warning"),
    );
    expect(await report(`config { ${key} env A "${right}" }`)).toBe(
      await report(`config { ${key} ${right} }`),
    );
  },
);

test.each([
  ["common: { security: { authorizationEnabled: true } }", "", "warning invalid-config"],
  ["common: { security: { tlsMode: 1 } }", "", "warning invalid-config"],
  [
    "common: { security: { authorizationEnabled: true } }",
    "authorization on { root secret r }",
    "",
  ],
  ["common: { security: { authorizationEnabled: false, tlsMode: 0 } }", "", ""],
])("`%s` in a file, with `%s`", async (keys, statement, findings) => {
  expect(await report(`config file "u.yaml"; ${statement}`, { "u.yaml": keys })).toBe(findings);
});

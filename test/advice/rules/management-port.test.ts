/** `open-management-port` depends on who reaches port 9091, and says the same of a program and of its output. */

import { expect, test } from "vitest";
import { listenersOf } from "../../../src/catalog/listeners.ts";
import { build, check } from "../../../src/index.ts";
import { milvusc } from "../../support/command-line.ts";
import { compileText } from "../../support/compile.ts";

const key = "config { common.security.managementMetricsOnly true }";

const severities = (found) =>
  found.filter(({ code }) => code === "open-management-port").map(({ severity }) => severity);

test("an upgrade to 3.0 replaces the key by that of the new series", async () => {
  const files = {
    "a.mvs": `cluster a standalone < milvus 2.6.27; authorization on { root secret "root" }; ${key} >`,
  };
  const { output, errors } = await milvusc(
    ["upgrade", "a.mvs", "--to", "3.0.6", "--target", "compose"],
    { files },
  );
  expect(output, errors).toContain("config { common.security.adminAuthEnabled true }");
});

test("after an edit of the version, the help names the key of the new series", async () => {
  const [finding] = await check([
    { name: "a.mvs", text: `cluster a standalone < milvus 3.0.6; ${key} >` },
  ]);
  expect(finding.message).toMatchSnapshot();
  expect(finding.help).toContain("common.security.adminAuthEnabled");
});

test.each([
  ["compose", "", ["note"]],
  ["compose", 'target compose { join "apps" { members standalone } }', ["warning"]],
  ["compose", key, []],
  ["k8s", "", []],
  ["k8s", "monitor", []],
  ["k8s", "target k8s { network-policies off }", ["warning"]],
  ["k8s", "expose standalone.metrics 127.0.0.1:9091", ["warning"]],
  ["helm", "", []],
  ["helm", "target k8s { network-policies off }", ["warning"]],
  ["helm", `target helm { network-policies off }; ${key}`, []],
  ["operator", "", []],
  ["operator", "target operator { network-policies off }", ["warning"]],
])("on %s with `%s`: %j", async (target, body, expected) => {
  const choice = body.includes(key) ? "" : "; management open";
  const text = `cluster a standalone < milvus 2.6.27; authorization on { root secret r${choice} }; ${body} >`;
  const sources = [{ name: "a.mvs", text }];
  expect(severities(await check(sources, { targets: [target] }))).toEqual(expected);
  const { files } = await build(sources, { targets: [target] });
  const emitted = files
    .filter(({ path }) => /(?<!kustomization)\.yaml$/.test(path))
    .map(({ path, text }) => ({ name: path, text }));
  expect(severities(await check(emitted))).toEqual(expected);
  expect(JSON.stringify(emitted).includes("managementMetricsOnly")).toBe(body.includes(key));
});

test.each([
  ["config { common.security.adminAuthEnabled true }", false],
  ["authorization on { root secret r; management closed }", true],
])("on 3.0 with `%s`, port 9091 counts as protected: %s", (body, isProtected) => {
  const text = `cluster a standalone < milvus 3.0.6; expose standalone.metrics 9091; ${body} >`;
  const { deployment } = compileText(text).resolved[0];
  const standalone = deployment.components.find(({ name }) => name === "standalone");
  const management = listenersOf(standalone, deployment).find(({ kind }) => kind === "management");
  expect(management.protection).toBe(isProtected ? "login" : "known-password");
});

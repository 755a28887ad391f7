/** Who gets into a hand-written deployment: open ports, and the roles that enforce logins. */
import { expect, test } from "vitest";
import { object, resource, values, yamlOf } from "../../../src/advice/rules/yaml-examples.ts";
import { milvusc } from "../../support/command-line.ts";

const report = async (files, ...words: string[]) =>
  (await milvusc(["check", ".", ...words], { files })).errors;

const login = 'COMMON_SECURITY_AUTHORIZATIONENABLED: "true"';
const password = "COMMON_SECURITY_DEFAULTROOTPASSWORD: $ROOT";

function distributed(coordinator: string, ...proxies: string[]): Record<string, string> {
  const role = (name: string, variables: string, ports = "") => [
    "image: milvusdb/milvus:v2.6.27",
    `command: milvus run ${name}`,
    `environment: { ETCD_ENDPOINTS: "e.example.com:2379", MINIO_ADDRESS: "s.example.com:9000", ${variables} }`,
    `ports: [${ports}]`,
  ];
  const roles = [
    role("mixcoord", coordinator),
    ...proxies.map((variables, index) => role("proxy", variables, `"${19530 + index}:19530"`)),
  ];
  return {
    "compose.yaml": `services:\n${roles.map((fields, index) => `  s${index}: { ${fields.join(", ")} }\n`).join("")}`,
  };
}

test.each([
  ["only the coordinator", distributed(login, ""), true],
  ["only the proxy", distributed("", login), false],
  ["the proxy, against the coordinator", distributed(login.replace("true", "false"), login), false],
  ["one of two proxies", distributed(login, login, ""), true],
])("authorization is on for %s", async (_, files, isOpen) => {
  for (const environment of ["development", "production"])
    expect((await report(files, "--as", environment)).includes("[missing-authorization]")).toBe(
      isOpen,
    );
});

test("the password of root counts at the coordinator", async () => {
  const [ofProxy, ofCoordinator] = [
    distributed(login, `${login}, ${password}`),
    distributed(password, login),
  ];
  expect(await report(ofProxy, "--as", "production")).toContain("[default-root-password]");
  expect(await report(ofCoordinator, "--as", "production")).not.toContain(
    "[default-root-password]",
  );
});

test.each([
  [["ports: [19530:19530, 127.0.0.1:9091:9091]"], true],
  [["ports: [19530]"], true],
  [["ports: [80:19600]", 'PROXY_PORT: "19600"'], true],
  [["ports: [127.0.0.1:19530:19530]"], false],
  [["ports: [19530:19530]", login], false],
])("the client port with %j", async (standalone, isOpen) => {
  expect(
    (await report({ "compose.yaml": yamlOf({ standalone }) })).includes("[missing-authorization]"),
  ).toBe(isOpen);
});

test("each kind of open port has one block, and all stay apart in JSON", async () => {
  const standalone = "ports: [19530:19530, 9091:9091]";
  const files = {
    "a/compose.yaml": yamlOf({ standalone, etcd: "ports: [2379:2379]" }),
    "b/compose.yaml": yamlOf({ standalone }),
  };
  const blocks = (await report(files)).split("\n\n").slice(0, -1);
  expect(blocks.map((block) => block.match(/(?<=^warning\[)[\w-]+/gm))).toEqual([
    ["exposed-store"],
    ["missing-authorization"],
    ["exposed-metrics"],
  ]);

  const { output } = await milvusc(["check", ".", "--format", "json"], { files });
  expect(JSON.parse(output).diagnostics).toHaveLength(5);
});

test.each([
  ["NodePort", "attu", true],
  ["ClusterIP", "attu", false],
  ["NodePort", "attu-guard", false],
])("an Attu with manifests of its own, and a %s for %s", async (type, app, isOpen) => {
  const pod =
    "{ metadata: { labels: { app: attu } }, spec: { containers: [{ image: zilliz/attu:v2.6 }] } }";
  const files = {
    "ui.yaml": object("Deployment ui", `spec: { template: ${pod} }`).replace("v1", "apps/v1"),
    "port.yaml": object(
      "Service ui",
      `spec: { type: ${type}, selector: { app: ${app} }, ports: [{ port: 3000 }] }`,
    ),
  };
  for (const milvus of [values(), resource("mode: standalone")])
    expect((await report({ ...files, "db.yaml": milvus })).includes("[exposed-console]")).toBe(
      isOpen,
    );
});

test("a folder names each unread key, and shows one about logins in full", async () => {
  const text = await report({ "db.yaml": values("mode: a", "shards: 2", "authorization: true") });
  expect(text).toMatch(/read "mode"\n.*= also: db.yaml:3:1, "shards"/s);
  expect(text).toContain("│ authorization: true");
});

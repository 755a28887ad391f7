/** What `import` writes to keep a deployment as it is builds, and accepts nothing for a child cluster. */
import { expect, test } from "vitest";
import { check } from "../../../src/index.ts";
import { milvusc } from "../../support/command-line.ts";

const standalone = `services:
  standalone:
    image: milvusdb/milvus:v2.6.27
    command: [milvus, run, standalone]
    environment: { ETCD_USE_EMBED: "true", ETCD_DATA_DIR: /var/lib/milvus/etcd, COMMON_STORAGETYPE: local, DEPLOY_MODE: STANDALONE, MORE }
    volumes: [./data:/var/lib/milvus]
`;
const attu = (version: string): string =>
  `  attu: { image: "zilliz/attu:${version}", ports: ["8000:3000"], environment: { MILVUS_URL: "standalone:19530" } }\n`;

test.each([
  ["no login and no Attu", "", "", []],
  [
    "the default root password",
    'COMMON_SECURITY_AUTHORIZATIONENABLED: "true"',
    "",
    ["default-root-password"],
  ],
  ["an open Attu 2", "", attu("v2.6.3"), ["exposed-console"]],
  ["an open Attu 3", "", attu("v3.0.1"), ["exposed-console", "unclaimed-attu"]],
])("with %s", async (_, variable, service, codes) => {
  const files = { "compose.yaml": standalone.replace("MORE", variable) + service };
  const imported = await milvusc(["import", "compose.yaml"], { files });
  expect(imported.exit, imported.errors).toBe(0);

  const findingsIn = async (text: string) =>
    await check([{ name: "a.mvs", text }], { targets: ["compose"] });
  const own = await findingsIn(imported.output);
  expect(
    own.filter(({ code, severity }) => severity === "error" || code === "unused-allow"),
  ).toEqual([]);

  const [, name] = /^cluster (\S+)/m.exec(imported.output);
  const child = `cluster child extends ${name} < host "other" >`;
  const errors = (
    await findingsIn(`${imported.output.replace("<", '< host "own"')}\n${child}`)
  ).filter(({ severity }) => severity === "error");
  expect(errors.map(({ code }) => code).sort()).toEqual(codes);
});

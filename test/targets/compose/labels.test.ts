/** `label` in `target compose`, and the notes about what a Compose file leaves to the user. */
import { describe, expect, test } from "vitest";
import { imported } from "../../review/import/support.ts";
import { milvusc } from "../../support/command-line.ts";
import { compiled } from "./support.ts";

const standalone = (body) => `cluster a standalone < milvus 2.6.27; ${body} >`;

describe("`label`", () => {
  test("the narrower setting wins, `$` stays text, and the checksum stays", () => {
    const { services } = compiled(`cluster a distributed < milvus 2.6.27; storage etcd(3)
      config { log.level warn }
      target compose { label proxy tier "$front"; label all tier back; label etcd empty "" } >`).file;
    expect(services.proxy.labels).toEqual({
      tier: "$$front",
      "checksum/configuration": expect.any(String),
    });
    expect(services["etcd-2"].labels).toEqual({ tier: "back", empty: "" });
    expect(services.balancer.labels).toEqual({ tier: "back" });
  });

  test.each(["checksum/configuration", "com.docker.compose.project"])("%s is reserved", (key) => {
    const { said } = compiled(standalone(`target compose { label all "${key}" a }`));
    expect(said).toMatch(new RegExp(`error\\[unsupported-by-compose\\] .*"${key}"`));
    expect(said).toMatchSnapshot();
  });

  test("`diff` names the label, and what is replaced", async () => {
    const files = {
      "a.mvs": standalone(""),
      "b.mvs": standalone('target compose { label standalone "traefik.enable" true }'),
    };
    const { output } = await milvusc(["diff", "a.mvs", "b.mvs", "--target", "compose"], { files });
    expect(output).toMatch(/standalone.*label traefik\.enable/);
    expect(output).not.toMatch(/etcd|data at risk/);
  });

  test.each([
    '{ traefik.enable: true, rule: "Path(`/$$1`)", host: "$HOST" }',
    '["traefik.enable=true", "rule=Path(`/$$1`)", "host=$HOST"]',
  ])("`import` carries over %s", async (labels) => {
    const text = `name: a
services:
  milvus:
    image: milvusdb/milvus:v2.6.27
    command: milvus run standalone
    environment: { DEPLOY_MODE: STANDALONE, ETCD_USE_EMBED: "true", ETCD_DATA_DIR: /var/lib/milvus/etcd, COMMON_STORAGETYPE: local }
    volumes: [./milvus:/var/lib/milvus]
    labels: ${labels}
`;
    const { program, report } = await imported({ "compose.yaml": text });
    expect(program).toContain('label standalone "traefik.enable" "true"');
    expect(program).toContain('label standalone "rule" "Path(`/$1`)"');
    expect(report).toContain("labels.host");
    expect(report).not.toMatch(/labels\.(?:traefik|rule)/);
  });
});

describe("a note says once", () => {
  const notes = (program, words) =>
    compiled(program)
      .said.split("\n")
      .filter((line) => line.includes(words));
  const s3 = 'to s3 "s3.example.com:443" { bucket copies; credentials secret copies }';

  test.each([
    ['backup "0 3 * * *" { to "./backups" }', 1],
    [`backup "0 3 * * *" { ${s3} }`, 1],
    ['backup { to "./backups" }', 0],
    [`backup { ${s3} }`, 0],
  ])("that Compose runs no schedule: %s", (body, count) => {
    const found = notes(standalone(body), "cron");
    expect(found.map((line) => line.slice(0, 4))).toEqual(Array(count).fill("note"));
  });

  test.each([
    ['distributed < milvus 2.6.27; roles { image "corp.example/milvus:v2.6.27" } >', 1],
    ['standalone < milvus 2.6.27; storage etcd(3) { image "corp.example/etcd:v3.5.25" } >', 1],
    ['standalone < milvus 2.6.27; registry "corp.example" >', 0],
    ['standalone < milvus 2.6.27; storage etcd { image "quay.io/coreos/etcd:v3.5.25" } >', 0],
    // The usual image of 3.0 keeps its capabilities too.
    ['standalone < milvus 3.0.6; standalone { image "corp.example/milvus:v3.0.6" } >', 0],
  ])("that an own image keeps its privileges: %s", (body, count) => {
    const found = notes(`cluster a ${body}`, "cap_drop");
    expect(found.map((line) => line.slice(0, 4))).toEqual(Array(count).fill("note"));
  });
});

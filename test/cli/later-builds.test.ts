/** What `init` and `build` say about a cluster's size, and what a later build adds. */
import { expect, test } from "vitest";
import { spellOutSize } from "../../src/ir/size.ts";
import { milvusc } from "../support/command-line.ts";

async function rebuild(target: string, before: string, after: string): Promise<string> {
  const source = (statement: string) => ({
    "cluster.mvs": `cluster a standalone < milvus 2.6.27; ${statement}; target ${target} { out "deploy" } >`,
  });
  const first = await milvusc(["build"], { files: source(before) });
  const { exit, errors } = await milvusc(["build"], {
    files: { ...first.files, ...source(after) },
  });
  expect(exit, errors).toBe(0);
  return errors;
}

test.each([
  [
    "compose",
    "expose client 127.0.0.1:19530",
    "expose client 127.0.0.1:29530",
    "http://127.0.0.1:29530",
  ],
  [
    "k8s",
    "authorization off; expose client 19530",
    "authorization off; expose client 29530",
    "http://standalone.a:29530",
  ],
])(
  "on %s, a later build prints an address only if it has changed",
  async (target, before, after, address) => {
    expect(await rebuild(target, before, after)).toContain(address);
    expect(await rebuild(target, after, `${after}; config { log.level warn }`)).not.toContain(
      address,
    );
  },
);

test.each(["k8s", "helm", "operator"])(
  "on %s, a later build prints the command for a new Secret only",
  async (target) => {
    const login = "authorization on { root secret login }";
    const command = "create secret generic login";
    expect(await rebuild(target, "authorization on", login)).toContain(command);
    expect(await rebuild(target, login, `${login}; config { log.level warn }`)).not.toContain(
      command,
    );
  },
);

test.each(["compose", "k8s", "helm", "operator"])(
  "init and the first build for %s print the size in the header",
  async (target) => {
    const created = await milvusc([
      "init",
      "distributed",
      "--as",
      "production",
      "--target",
      target,
    ]);
    const built = await milvusc(["build"], { files: created.files });
    const [size] =
      /(?<=^# Size: +)\d.*[Mm]emory.*/m.exec(Object.values(built.files).join("\n")) ?? [];
    expect(created.errors).toContain(spellOutSize(size));
    expect(built.errors).toContain(spellOutSize(size));
    expect(built.errors).toMatch(/\d cores/);
  },
);

test("a chart with unknown effects is not said to cause an outage for certain", async () => {
  const withChart = (chart) =>
    `external s3 "s3.example.com:443" { bucket vectors; credentials secret s3 }; target helm { chart ${chart} }`;
  const errors = await rebuild("helm", withChart("5.0.38"), withChart("5.0.99"));
  expect(/warning\[interrupted-service\].*/.exec(errors)?.[0]).toMatchInlineSnapshot(
    `"warning[interrupted-service]: this change may cause an outage: the Helm chart will change from version 5.0.38 to 5.0.99, which may restart any pod"`,
  );
});

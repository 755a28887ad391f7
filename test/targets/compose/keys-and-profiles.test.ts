/** `profiles`, `data … key`, and variables whose default is empty. */
import { expect, test } from "vitest";
import { parse } from "yaml";
import { milvusc } from "../../support/command-line.ts";

function build(block, body = "", mode = "standalone") {
  const text = `cluster a ${mode} < milvus 2.6.27\n${body}\ntarget compose { ${block} } >`;
  return milvusc(["build", "a.mvs", "--target", "compose"], { files: { "a.mvs": text } });
}

async function fileOf(...parts) {
  const { exit, output, errors } = await build(...parts);
  expect(exit, errors).toBe(0);
  return parse(output, { merge: true });
}

test("jobs, owners and the balancer follow the profiles, and the manual check keeps its own", async () => {
  const block = 'profiles all "vectors", "full"; data all "./data"';
  const { services } = await fileOf(block, "proxy x2; storage pulsar(3)", "distributed");
  const { "data-check": check, ...others } = services;

  expect(Object.keys(others).join()).toMatch(/-owner.*pulsar-init.*balancer/);
  for (const { profiles } of Object.values(others)) expect(profiles).toEqual(["vectors", "full"]);
  expect(check.profiles).toEqual(["data-check"]);
  expect(JSON.stringify(services)).not.toContain('"required"');
});

test("the narrowest setting wins, and a dependency that may be off is not required", async () => {
  const block = "profiles attu tools; profiles minio off; profiles all vectors";
  const { attu, minio, standalone } = (await fileOf(block, "attu")).services;

  expect([attu.profiles, minio.profiles]).toEqual([["tools"], undefined]);
  expect(attu.depends_on.standalone.required).toBe(false);
  expect(standalone.depends_on.minio.required).toBeUndefined();
});

test("a key replaces that of the component, with or without a name", async () => {
  const { services, volumes } = await fileOf(
    'data etcd key e0 e1 e2; data minio key s3 name env V "v1"; data standalone key own external "kept"',
    "storage etcd(3)",
  );

  expect(services["etcd-1"].volumes).toEqual(["e1:/etcd"]);
  expect(volumes).toEqual({
    e0: {},
    e1: {},
    e2: {},
    s3: { name: `\${V:-v1}` },
    own: { name: "kept", external: true },
    "data-check": {},
  });
});

test("a name can be a variable with a suffix, and a store can have its data at another path", async () => {
  const { services, volumes, networks } = await fileOf(
    `data minio key s3 name env P "a" suffix "-s3"; container-name etcd env P "" suffix "-etcd"
    network apps { name env P "a" suffix "_net"; members all }; data-path etcd "/meta"`,
  );

  expect([volumes.s3.name, networks.apps.name]).toEqual([`\${P:-a}-s3`, `\${P:-a}_net`]);
  expect(services.etcd).toMatchObject({ container_name: `\${P:-}-etcd`, volumes: ["etcd:/meta"] });
  expect(services.etcd.command).toContain("--data-dir=/meta");
});

test.each([
  ["data etcd key one two"],
  ["data etcd key minio"],
  ["data etcd key data-check"],
  ["data etcd key one; data minio key one name other"],
  ["data etcd key one; data minio key one"],
  ['data etcd key "./meta"'],
  ['data etcd key meta name "./meta"'],
  ['profiles all "$A"'],
  ['data-path standalone "/a"'],
  ["volume-options other { driver nfs }"],
  ['volume-options etcd { option "type" "nfs" }'],
  ["profiles all data-check"],
])("%s is an error", async (block) => {
  const { exit, errors } = await build(block);
  expect(exit).toBe(1);
  expect(errors.match(/^error.*/gm)).toMatchSnapshot();
});

test("with a default, also an empty one, Compose needs no variable", async () => {
  const body = `authorization on { root env ROOT "for-laptops" }
    storage minio { credentials { access-key env NAME ""; secret-key env KEY "" } }`;
  const text = JSON.stringify((await fileOf("project a", body)).services.standalone.environment);

  expect(text).toContain(`\${ROOT:-for-laptops}`);
  expect(text).toContain(`\${KEY:-}`);
});

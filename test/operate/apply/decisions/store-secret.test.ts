/** What `apply` does with the Secret of the operator's object store. test/oracles/charts/silo.test.ts asks the chart. */

import { expect, test } from "vitest";
import { lastLineOf } from "../../../support/printed.ts";
import { program, World } from "../world.ts";

const login = { accesskey: btoa("milvus"), secretkey: btoa("a long password") };
const copies = { rootUser: login.accesskey, rootPassword: login.secretkey };

function createWorld(credentials, version, data, { block, annotations } = {}) {
  const store = `storage minio { image "pgsty/silo:1"; credentials ${credentials} shop-minio }`;
  const world = new World(program("operator", store, { block }));
  const containers = [{ name: "main", image: `milvusdb/milvus-operator:v${version}` }];
  world.kubernetes.put({
    apiVersion: "apps/v1",
    kind: "Deployment",
    metadata: { name: "operator", labels: { "app.kubernetes.io/name": "milvus-operator" } },
    spec: { template: { spec: { containers } } },
  });
  if (data)
    world.kubernetes.put({
      apiVersion: "v1",
      kind: "Secret",
      metadata: { name: "shop-minio", annotations },
      data,
    });
  return world;
}

const secretIn = (world) => world.kubernetes.all("secret")[0];

test("a new Secret has both pairs before the operator gets the resource", async () => {
  const world = createWorld("generated secret", "1.3.13");
  const { exit, steps } = await world.apply();
  const { data } = secretIn(world);
  expect([exit, data.rootUser, data.rootPassword]).toEqual([0, data.accesskey, data.secretkey]);
  expect(steps.join()).toMatch(/generate .*copy .* rootPassword .*milvus\.yaml/);
  expect((await world.apply()).changed).toEqual([]);
});

test.each([
  ["generated secret", "1.3.13", "copy accesskey", login, copies],
  [
    "generated secret",
    "1.3.13",
    "code: unusable-secret",
    { ...login, rootUser: btoa("other") },
    {},
  ],
  ["secret", "1.3.13", "code: missing-secret-key", login, {}],
  ["secret", "1.3.13", undefined, { ...login, ...copies }, {}],
  ["secret", "1.3.8", undefined, login, {}],
  ["secret", "main", undefined, login, {}],
])(
  "a %s keeps its values under operator %s (%#)",
  async (credentials, version, text, data, added) => {
    const world = createWorld(credentials, version, data);
    const { said, output } = await world.apply();
    if (text) expect(said).toContain(text);
    else
      expect([said.match(/^Not checked:\n(?: .*\n)+/m)?.[0], lastLineOf(output)]).toMatchSnapshot();
    expect(secretIn(world).data).toEqual({ ...data, ...added });
  },
);

test.each([
  ["1.3.8", login],
  ["1.3.13", copies],
])(
  "a generated login replaces that of the chart at once, under operator %s",
  async (version, keys) => {
    const data = Object.fromEntries(Object.keys(keys).map((key) => [key, btoa("minioadmin")]));
    const world = createWorld("generated secret", version, data);
    const { exit, said } = await world.apply();

    expect(exit, said).toBe(0);
    expect(Object.values(secretIn(world).data)).not.toContain(btoa("minioadmin"));
    expect(secretIn(world).data.rootPassword).toBe(secretIn(world).data.secretkey);
  },
);

test("Helm keeps a Secret that the chart has made", async () => {
  const annotations = { "meta.helm.sh/release-name": "shop-minio" };
  const world = createWorld("secret", "1.3.8", login, { annotations });
  await world.apply();
  expect(secretIn(world).metadata.annotations["helm.sh/resource-policy"]).toBe("keep");
});

test("Silo's chart takes no second pull secret", async () => {
  const world = createWorld("secret", "1.3.13", login, { block: "pull-secret a; pull-secret b" });
  expect((await world.apply()).said).toContain("code: unstartable-store");
});

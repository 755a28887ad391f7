/** A role can be several services or groups. Each of them counts, whatever its name is. */
import { expect, test } from "vitest";
import { diff } from "../../../src/index.ts";

async function changes(old, now, options) {
  const [before, after] = [old, now].map((text) => [{ name: "a.yaml", text }]);
  const { differences } = await diff(before, after, options);
  const valuesIn = (message: string) =>
    /from \w+ to \w+|\w+(?: limit)? \w+ -> \w+/.exec(message)?.[0] ?? [];
  return differences[0].changes.map(({ code, object, message }) =>
    [`${code} ${object}`, valuesIn(message)].flat().join(": "),
  );
}

const role = (name, count = 1) =>
  `{ image: milvusdb/milvus:v2.6.27, command: milvus run ${name}, deploy: { replicas: ${count} } }`;
const compose = (services) =>
  `services:\n${Object.entries({ front: role("proxy"), ...services })
    .map(([name, service]) => `  ${name}: ${service}\n`)
    .join("")}`;

test("the role decides the rank, not the name or the place of the service", async () => {
  const of = (search, querynode) =>
    compose({
      a: role("querynode"),
      search: role("querynode", search),
      querynode: role("datanode", querynode),
    });
  expect(await changes(of(6, 2), of(1, 3))).toEqual([
    "moved-segments search: from 6 to 1",
    "other-replicas querynode: from 2 to 3",
  ]);
});

test("a second service of query nodes that goes away moves segments", async () => {
  const one = { a: role("querynode") };
  expect(await changes(compose({ ...one, b: role("querynode", 2) }), compose(one))).toContain(
    "moved-segments b: from 2 to 0",
  );
});

test("a service without replicas does not keep its role running", async () => {
  const of = (more) =>
    compose({ a: role("querynode").replace("{", `{ ${more}`), b: role("querynode", 0) });
  expect(await changes(of(""), of("cpus: 2,"))).toEqual([
    "replaced-together a: cpu limit none -> 2",
    "reduced-resources a: from unlimited to 2",
  ]);
});

test("the operator's groups count like replicas", async () => {
  const of = (hot, cold) =>
    "{ apiVersion: milvus.io/v1beta1, kind: Milvus, metadata: { name: a }, spec: { mode: cluster, components: " +
    `{ queryNode: { groups: [{ name: hot, replicas: ${hot} }, { name: cold, replicas: ${cold} }] } } } }`;
  expect(await changes(of(6, 2), of(2, 6))).toEqual([
    "moved-segments queryNode hot: from 6 to 2",
    "other-replicas queryNode cold: from 2 to 6",
  ]);
});

test("each resource group of the chart is a component", async () => {
  const of = (groups) => `queryNode: { replicas: 3 }\nreplicaResourceGroups: [${groups}]`;
  expect(await changes(of("a, b"), of("a"), { chart: "5.0.19" })).toContain(
    "removed-component queryNode b",
  );
});

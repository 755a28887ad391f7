/** Resource groups: what each target deploys, and what a change of the groups does. */

import { expect, test } from "vitest";
import { parse } from "yaml";
import { plain } from "../../src/compiler/artifact.ts";
import { targets } from "../../targets/all.ts";
import { built, edited } from "../review/changes/support.ts";
import { milvuscOn } from "../support/command-line.ts";
import { compileText } from "../support/compile.ts";

const label = "MILVUS_SERVER_LABEL_RESOURCE_GROUP";
const program = (body: string) => `cluster a distributed < milvus 2.6.27; ${body} >`;
const resolved = (body: string) => compileText(program(body)).resolved[0];
const targetNamed = (name: string) => targets.find((one) => one.name === name);
const documents = (name: string, body: string) =>
  targetNamed(name)
    .emit(resolved(body))
    .flatMap((file) => (file.kind === "yaml" ? file.documents.map(plain) : []));
const errors = (name: string, body: string) =>
  targetNamed(name)
    .supports(resolved(body))
    .flatMap(({ severity, message }) => (severity === "error" ? message : []));
const variablesOf = (body: string, name: string) =>
  Object.fromEntries(
    resolved(body)
      .deployment.components.find((one) => one.name === name)
      .variables.map((one) => [one.name, one.value]),
  );
const nodes = (text: string) =>
  compileText(text)
    .resolved.at(-1)
    .deployment.components.flatMap(({ name }) => (/^(query|streaming)node/.test(name) ? name : []));

const hot = "group hot { default; querynode x2 { memory 64Gi }; streamingnode }";
const cold = "group cold { querynode x2..6 { memory 16Gi } }";

test("a role that is in a group runs outside of it only if the program says so", () => {
  expect(nodes(program(cold))).toEqual(["streamingnode", "querynode-cold"]);
  expect(nodes(program(`${hot}; querynode`))).toEqual([
    "streamingnode-hot",
    "querynode",
    "querynode-hot",
  ]);
});

test("nodes outside of groups have the label of Milvus' default group, but only beside groups", () => {
  expect(variablesOf(`querynode; ${cold}`, "querynode")[label]).toBe("__default_resource_group");
  expect(variablesOf(`querynode; ${cold}`, "querynode-cold")[label]).toBe("cold");
  expect(variablesOf("querynode", "querynode")[label]).toBeUndefined();
});

test.each([
  [cold, "cold", "1"],
  [`${cold}; group big { querynode { memory 64Gi } }`, "big", "1"],
  [`${cold}; group small { querynode { memory 8Gi } }`, "cold", "1"],
  [`${cold}; group small { default; querynode { memory 8Gi } }; querynode`, "small", "1"],
  [`${hot}; group b { default; querynode; streamingnode }`, "b,hot", "2"],
  [`${cold}; querynode`, undefined, undefined],
  [`${hot}; ${cold}; config { queryCoord.clusterLevelLoadResourceGroups cold }`, undefined, "1"],
  [
    `${cold}; streamingnode x2; config { queryCoord.clusterLevelLoadReplicaNumber 2 }`,
    "cold",
    undefined,
  ],
])("the coordinator's defaults for loading: %s", (body, groups, replicas) => {
  const variables = variablesOf(body, "mixcoord");
  expect(variables.QUERYCOORD_CLUSTERLEVELLOADRESOURCEGROUPS).toBe(groups);
  expect(variables.QUERYCOORD_CLUSTERLEVELLOADREPLICANUMBER).toBe(replicas);
});

test("a child changes or removes a group, and a standalone inherits none", () => {
  const parent = `cluster p < milvus 2.6.27; ${hot}; ${cold}
    target k8s { place querynode-cold { tolerate "spot" } } >`;
  const child = (mode: string, body: string) => `${parent} cluster c ${mode} extends p < ${body} >`;
  for (const [text, expected] of [
    [child("distributed", "group cold off"), ["streamingnode-hot", "querynode-hot"]],
    [child("standalone", ""), []],
  ]) {
    expect(compileText(text).diagnostics.filter(({ severity }) => severity === "error")).toEqual(
      [],
    );
    expect(nodes(text)).toEqual(expected);
  }
  const { components } = compileText(child("distributed", "group hot { querynode x5 }")).resolved[0]
    .deployment;
  expect(components.find(({ name }) => name === "querynode-hot")).toMatchObject({
    count: 5,
    requirements: { memory: { limit: 64 * 2 ** 30 } },
  });
});

test("`querynode` in a list means all groups", () => {
  const body = `${hot}; ${cold}; target k8s { place querynode { tolerate "spot" } }`;
  const placed = documents("k8s", body).filter(({ spec }) => spec?.template?.spec.tolerations);
  expect(placed.map(({ metadata }) => metadata.name)).toEqual(["querynode-cold", "querynode-hot"]);
});

test("a new group changes no container of Milvus or of a store", () => {
  const rest = `${hot}; monitor; config { proxy.maxNameLength 128 }`;
  const { prometheus: _, ...services } = documents("compose", rest)[0].services;
  const after = documents("compose", `${rest}; ${cold}`)[0].services;
  for (const name of Object.keys(services)) expect(after[name], name).toEqual(services[name]);
  const workloads = (body: string) => documents("k8s", body).filter(({ spec }) => spec?.template);
  expect(workloads(`${rest}; ${cold}`)).toEqual(expect.arrayContaining(workloads(rest)));

  const roles = (body: string) => documents("operator", body)[0].spec.components;
  const more = roles(`${rest}; group z { querynode x3 { memory 64Gi; variables { A b } } }`);
  expect(more.queryNode.groups.pop()).toMatchObject({ name: "z", replicas: 3 });
  expect(more).toEqual(roles(rest));
});

test("the operator gets a deployment group for each group, and one for the nodes outside", () => {
  const body =
    "querynode x3 { memory 16Gi; cpu 2 }; group cold { querynode x2..6 { memory 16Gi; cpu 2 } }";
  expect(errors("operator", body)).toEqual([]);
  const [resource, ...objects] = documents("operator", body);
  expect(resource.spec.components.queryNode.groups).toEqual([
    {
      name: "default",
      replicas: 3,
      extraEnv: [{ name: label, value: "__default_resource_group" }],
    },
    { name: "cold", replicas: -1, extraEnv: [{ name: label, value: "cold" }] },
  ]);
  expect(objects.flatMap(({ spec }) => spec?.scaleTargetRef?.name ?? [])).toEqual([
    "a-milvus-querynode-cold-0",
    "a-milvus-querynode-cold-1",
  ]);
  expect(errors("operator", `${hot}; ${cold}`)).toEqual([expect.stringMatching(/same resources/)]);
});

test("the chart gets groups that are alike, and refuses others", () => {
  const group = (name: string, more = "") => `group ${name} { streamingnode; querynode ${more} };`;
  const alike = `${group("a")} ${group("b", "; default")}`;
  expect(errors("helm", alike)).toEqual([]);
  expect(documents("helm", alike)[0].replicaResourceGroups).toEqual(["b", "a"]);
  expect(errors("helm", cold)).toEqual([]);
  expect(documents("helm", cold)[0].queryNode.extraEnv).toContainEqual({
    name: label,
    value: "cold",
  });
  for (const body of [
    group("a") + group("b", "x2"),
    `${alike} target k8s { place querynode-a { tolerate "x" } }`,
    `${alike} target helm { chart 5.0.4 }`,
    `${alike} querynode`,
  ])
    expect(errors("helm", body)).toMatchSnapshot();
});

test.each([
  ["milvus 2.6.7; querynode; group a { querynode }", "unsupported-group"],
  ["milvus 2.6.15; group a { streamingnode }", "unsupported-group"],
  ["group a { default; streamingnode }", "invalid-arguments"],
  ["group default { querynode }", "invalid-value"],
  ["group a { default; querynode }; group b { default; querynode }", "unloadable-replicas"],
  [
    "group a { default; querynode }; querynode x4; streamingnode x2; config { queryCoord.clusterLevelLoadReplicaNumber 2 }",
    "unloadable-replicas",
  ],
  [
    `${hot}; ${cold}; config { streaming.strictResourceGroupIsolation.enabled true }`,
    "empty-group",
  ],
  [`${hot}; ${cold}; config { streaming.primaryResourceGroup cold }`, "empty-group"],
  [`group a { querynode { variables { ${label} b } } }`, "conflicting-variable"],
  [
    `environment test; ${cold}; workload { vectors 20M; dim 768 }; group b { querynode { memory 8Gi } }`,
    "workload-exceeds-memory",
  ],
])("%s is reported once", (body, code) => {
  const text = body.startsWith("milvus") ? `cluster a distributed < ${body} >` : program(body);
  const found = compileText(text).diagnostics.filter(
    (one) => one.severity === "error" || one.code === code,
  );
  expect(found.map((one) => one.code)).toEqual([code]);
});

test("the Compose file defines each anchor before it uses it", async () => {
  const { host } = await built(program(`querynode; ${hot}; ${cold}`));
  const read = (name) =>
    parse(host.files()[`o/${name}`], { merge: true, maxAliasCount: -1 }).services;
  const base = read("compose.yaml")["querynode-hot"].extends.service;
  expect(read("data-check.yaml")[base].command.slice(-2)).toEqual(["run", "querynode"]);
});

const alike = (name: string, mark = "", count = "x2") =>
  `group ${name} { ${mark} querynode ${count}; streamingnode };`;
const two = `${alike("a", "default;")} ${alike("b")}`;

test.each(["compose", "k8s", "operator", "helm"])("diff knows groups: %s", async (target) => {
  const changes = async (before: string, after: string) => {
    const found = (await edited(program(before), program(after), target)).changes;
    return found.filter(({ object }) => /node|collections/i.test(object));
  };
  const codes = (all) => [...new Set(all.map(({ code }) => code))];
  const added = await changes(two, two + alike("c"));
  const restarts = added.filter(({ code }) =>
    /^(?:rolling-restart|replaced-together|moved-)/.test(code),
  );
  expect(codes(added)).toContain("new-component");
  // The chart puts the names of the groups into the configuration of all pods.
  expect(codes(restarts)).toEqual(target === "helm" ? ["rolling-restart"] : []);

  const removed = await changes(two, alike("a", "default;"));
  expect([...new Set(removed.flatMap(({ why }) => why ?? []))]).toMatchSnapshot();
  expect(await changes(two, `${alike("a")} ${alike("b", "default;")}`)).toContainEqual(
    expect.objectContaining({
      code: "moved-collections",
      rank: "outage",
      message: expect.stringMatching(/"a" to "b"/),
    }),
  );
});

test("one group's restart is an outage, although the other group keeps running", async () => {
  const { changes } = await edited(
    program(`${hot}; ${cold}`),
    program(`${hot}; ${cold.replace("16", "32")}`),
  );
  expect(changes).toMatchObject([{ code: "replaced-together", object: "querynode-cold" }]);
});

test.each(["compose", "k8s", "operator", "helm"])(
  "`check` finds no error in the output: %s",
  async (target) => {
    const { host } = await built(
      program(`${alike("a", "default;")} ${alike("b", "default;")}`),
      target,
    );
    const { output } = await milvuscOn(host, ["build", "c.mvs", "--target", target]);
    host.writeFile("own.yaml", output.replace(/^#.*\n/gm, ""));
    const { exit, errors } = await milvuscOn(host, ["check", "own.yaml"]);
    expect(exit, errors).toBe(0);
  },
);

test("a setting of one group reaches its pods on the operator, or is reported", () => {
  const place = (setting: string) => `${two} target k8s { place querynode-b { ${setting} } }`;
  const [{ spec }] = documents("operator", place('node-label "pool" "m"'));
  expect(spec.components.queryNode.nodeSelector).toBeUndefined();
  expect(spec.components.queryNode.groups.map((one) => one.nodeSelector)).toEqual([
    undefined,
    { pool: "m" },
  ]);
  expect(errors("operator", place("priority-class own")).join()).toMatch(/same priorityClassName/);
  expect(errors("helm", place("runtime-class own")).join()).toMatch(/same runtimeClassName/);
});

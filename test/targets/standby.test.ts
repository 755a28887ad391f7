/** `standby-of`: what both clusters get, on each target. test/live/standby.test.ts runs the script. */

import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { check, diff } from "../../src/index.ts";
import { dataCheckModeOf, storeParts } from "../../src/ir/data-check.ts";
import { platform } from "../../src/operate/platforms/compose/platform.ts";
import { changeNotes } from "../../src/operate/scripts/upgrade/notes.ts";
import { targets } from "../../targets/all.ts";
import { emitted } from "../generator/compiled.ts";
import { compileText, described } from "../support/compile.ts";

const exposed = (body: string): string =>
  (body.includes("authorization") ? "" : "authorization off; ") +
  (body.includes("expose client") ? "" : "expose client 19530");
const east = (body = "", mode = "standalone") =>
  `cluster east ${mode} < milvus 2.6.27; host "east.example.com"; ${exposed(body)}; ${body} >\n`;
const west = (body = "", block = "") =>
  `cluster west distributed < milvus 2.6.27; host "west.example.com"; ${exposed(body)}
  standby-of east ${block}; ${body} >\n`;
const targetNamed = (name) => targets.find((one) => one.name === name);

function filesOf(text, target, index = 0) {
  const { resolved, diagnostics } = compileText(text);
  expect(diagnostics.filter(({ severity }) => severity === "error")).toEqual([]);
  const files = emitted(resolved[index], targetNamed(target));
  return Object.fromEntries(files.map(({ path, text }) => [path, text]));
}
const composeOf = (text, index = 0) =>
  parse(filesOf(text, "compose", index)["compose.yaml"], { merge: true });

describe("the pair", () => {
  test("the primary keeps its names, and the standby gets a prefix", () => {
    const [primary, standby] = compileText(east() + west()).resolved.map((one) => one.deployment);
    expect(primary.dataNames).toEqual(compileText(east()).resolved[0].deployment.dataNames);
    expect(standby.dataNames.channelPrefix).toBe("west");
    expect(primary.replication).toEqual(standby.replication);
  });

  test("a written prefix wins", () => {
    const text = east() + west("config { msgChannel.chanNamePrefix.cluster dr }");
    expect(described(compileText(text))).toBe("");
    expect(filesOf(text, "k8s")["standby.py"]).toContain('channels=["dr-rootcoord-dml_"');
  });

  test("a child of the standby is an ordinary cluster", () => {
    const text = `${east() + west()}cluster copy extends west < host "c.example.com" >`;
    const { components, replication, dataNames } = compileText(text).resolved[2].deployment;
    expect([replication, dataNames.channelPrefix]).toEqual([undefined, "by-dev"]);
    expect(components.map(({ name }) => name)).not.toContain("cdc");
  });

  test.each([
    ["a missing primary", west(), "east"],
    ["its own standby", east("standby-of east"), "east"],
    ["a primary without a mode", `cluster east < >\n${west()}`, "east"],
    ["two standbys of each other", east("standby-of west") + west(), "standby-of east"],
    ["the address of a third cluster", east() + west("", '{ address est "http://e:1" }'), "est"],
  ])("%s is an error", (_, text, place) => {
    const report = described(compileText(text));
    expect(report).toMatch(new RegExp(`^error\\[invalid-primary\\] .* «${place}»$`));
    expect(report).toMatchSnapshot();
  });

  test("cdc of a standalone only compares the record of the data check", () => {
    const { deployment } = compileText(east() + west()).resolved[0];
    expect(dataCheckModeOf(deployment.components.at(-1), deployment)).toBe("record");
    expect(storeParts(deployment)).toContain("roles");
  });
});

describe("Compose", () => {
  test.each(["standalone", "distributed"])("no store of a %s primary changes", (mode) => {
    const [before, after] = [east("monitor", mode), east("monitor", mode) + west()].map((text) =>
      composeOf(text),
    );
    for (const name of ["etcd", "minio"])
      expect(after.services[name]).toEqual(before.services[name]);
    expect(after.networks).toEqual(before.networks);
    expect(after.services.cdc.networks).toEqual(["backend", "frontend"]);
  });

  test("cdc joins each network on which the standalone may register its address", () => {
    const networks = `network front { members standalone }; network back internal { members etcd, minio, standalone }
      target compose { join "shop" { members standalone } }`;
    const { services } = composeOf(east(networks) + west());
    expect(services.cdc.networks).toEqual(Object.keys(services.standalone.networks));
  });
});

describe.each(targets.map(({ name }) => name))("%s", (target) => {
  const tls = "monitor; tls mutual { certificate secret t; ca secret c }";
  const text = east(tls) + west(tls, "{ ca secret c; certificate secret own }");

  test.each([0, 1])(
    "cluster %i has cdc, its certificate and the alerts, and passes check",
    async (index) => {
      const files = filesOf(text, target, index);
      const yaml = Object.entries(files).flatMap(([name, text]) =>
        name.endsWith(".yaml") ? { name, text } : [],
      );
      const all = yaml.map((one) => one.text).join("\n");
      for (const word of [
        "MilvusStandbyBehind",
        "clientPemPath: /milvus/standby/tls.crt",
        "standby.py pair",
      ])
        expect(all).toContain(word);
      const found = await check(yaml, { files });
      expect(described({ diagnostics: found.filter(({ severity }) => severity !== "note") })).toBe(
        "",
      );
    },
  );

  test("diff finds no data at risk when a cluster becomes a primary, and does when a standby loses its prefix", async () => {
    const rankOf = async (before, after, cluster) => {
      const sides = [before, after].map((text) => [{ name: "a.mvs", text }]);
      const { differences } = await diff(sides[0], sides[1], { targets: [target] });
      return differences.find((one) => one.cluster === cluster).rank;
    };
    const alone = west().replace("standby-of east", "");
    expect(await rankOf(east() + alone, east() + west(), "east")).toMatch(/restart|outage/);
    expect(await rankOf(east() + west(), east() + alone, "west")).toMatch(/data/);
  });
});

test("an upgrade plan says which cluster goes first", () => {
  const [resolved] = compileText(east() + west()).resolved;
  const stop = { resolved, view: { workloads: [] }, reasons: [] };
  expect(
    changeNotes(stop, stop, platform).filter((note) => note.includes("standby")),
  ).toMatchSnapshot();
});

test("the script reaches each cluster on its own target, and holds no password", () => {
  const login = 'authorization on { root secret "root" }';
  const text =
    east(`${login}; target compose { project shop }`) +
    west(`${login}; target helm { release dr; namespace db }`);
  const [ours, theirs] = [filesOf(text, "compose"), filesOf(text, "helm", 1)].map((files) =>
    files["standby.py"].replace(/^#.*\n/gm, ""),
  );
  expect(ours).toBe(theirs);
  expect(ours).toContain('run="docker compose -p shop exec -T cdc"');
  expect(ours).toContain('run="kubectl -n db exec deploy/dr-milvus-cdc -c cdc --"');
});

test.each([
  [
    "helm",
    'external etcd "e.example.com:2379" { credentials secret e }',
    /^error.* cdc\b.* ETCD_AUTH/m,
  ],
  ["helm", 'cdc { variables { TZ "UTC" } }', / cdc\b.* TZ\b/],
  ["helm", "target helm { chart 5.0.4 }", /^error.* deploy cdc/m],
  ["operator", "", /^warning.* PVC .*cdc/m],
])("%s reports: %s", (target, body, message) => {
  const [one] = compileText(east(body) + west()).resolved;
  expect(described({ diagnostics: targetNamed(target).supports(one) })).toMatch(message);
});

test.each([
  ["k8s", "namespace db", "milvus.example.com", 2],
  ["helm", "service cluster-ip", "milvus.example.com", 2],
  ["operator", "namespace db", "192.0.2.1", 2],
  ["k8s", "service load-balancer", "milvus.example.com", 0],
  ["k8s", "service node-port 30530", "milvus.example.com", 0],
  ["compose", "project db", "milvus.example.com", 0],
])(
  "%s { %s } with the address %s has %i Services that the other site cannot reach",
  async (target, settings, host, count) => {
    const block = (name) => `target ${target} { ${settings.replace("db", name)} }`;
    const addresses = `{ address east "http://${host}:1"; address west "http://${host}:2" }`;
    const text = east(block("one"), "distributed") + west(block("two"), addresses);
    const found = await check([{ name: "a.mvs", text }]);
    const closed = found.filter(
      ({ code, variant }) => code === "fragile-standby" && variant === "service",
    );
    expect(closed.map(({ severity }) => severity)).toEqual(Array(count).fill("warning"));
  },
);

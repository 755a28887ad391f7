import { describe, expect, test } from "vitest";
import { applyEdits } from "../../../src/base/diagnostics/fix.ts";
import { starter } from "../../../src/cli/starters.ts";
import { build, check } from "../../../src/index.ts";
import { frozenText } from "../../compat/releases.ts";
import { milvusc } from "../../support/command-line.ts";
import { compileText } from "../../support/compile.ts";
import { inLongForm, inShortForm } from "./long-forms.ts";

const cluster = (body, milvus = "2.6.27") => `cluster a distributed < milvus ${milvus}; ${body} >`;
const child = (parent, body, mode = "distributed") =>
  `cluster base < milvus 2.6.27; ${parent} >\ncluster a ${mode} extends base < ${body} >`;
const closed = "authorization on { root secret r; management closed }";
const mirror = 'registry "r.example.com/m"';

const deploymentOf = (text) => compileText(text, { rules: [] }).resolved[0].deployment;
const componentOf = (text, wanted) =>
  deploymentOf(text).components.find(({ name }) => name === wanted);
const keysOf = (text) =>
  deploymentOf(text).configuration.settings.map(
    ({ key, value }) => `${key.replace(/.*\.(?:clusterLevelLoad)?/, "")} ${value}`,
  );
const findingsOf = (text, target = "k8s") =>
  check([{ name: "a.mvs", text }], { targets: [target] });

async function outputOf(text, target) {
  const { files } = await build([{ name: "a.mvs", text }], { targets: [target] });
  expect(files).not.toEqual([]);
  return files.map((file) => [file.path, file.text]);
}

describe("changing a starter to these words restarts nothing", () => {
  test.each(["compose", "k8s", "helm", "operator"])("on %s", async (target) => {
    for (const mode of ["standalone", "distributed"]) {
      const text = starter(mode, target, "shop", "production");
      expect(inLongForm(text)).toContain("managementMetricsOnly");
      expect(await outputOf(text, target)).toEqual(await outputOf(inLongForm(text), target));
    }
  });

  test("for the one that 0.15 wrote", async () => {
    const released = frozenText("544f9404", "starter-0.15/cluster.mvs");
    const rewritten = inShortForm(released);
    expect(rewritten).not.toMatch(/^ *config|image "/m);
    expect(await outputOf(rewritten, "k8s")).toEqual(await outputOf(released, "k8s"));

    const messagesOf = async (text) => (await findingsOf(text)).map(({ message }) => message);
    expect(await messagesOf(released)).toEqual(await messagesOf(rewritten));
  });
});

const loaded = ["ReplicaNumber 2", "ResourceGroups __default_resource_group"];

test.each([
  [cluster("querynode { copies 2 }", "3.0.6"), ["ForceOverrideUserReplicaMode true", ...loaded]],
  [cluster("querynode { copies 2 }", "2.6.19"), loaded],
  [cluster("querynode { copies 2 }", "2.4.7"), loaded],
  [cluster("querynode { copies 2 }; group hot { querynode }"), loaded],
  [child("querynode { copies 2 }", "querynode { copies off }"), []],
  [child("querynode { copies 2 }", "", "standalone"), []],
  [cluster(closed, "2.6.25"), ["managementMetricsOnly true"]],
  [child(closed, "milvus 3.0.3"), ["adminAuthEnabled true"]],
  [child(closed, "authorization on { management open }; milvus 2.5.27"), []],
  [child(closed, "authorization off"), []],
])("%s sets %j", (text, keys) => {
  expect(compileText(text, { rules: [] }).diagnostics).toEqual([]);
  expect(keysOf(text)).toEqual(keys);
});

test("`copies` gives the counts that are not written", async () => {
  const text = cluster("querynode x3 { copies 2 }");
  const counts = ["querynode", "streamingnode", "proxy"].map(
    (name) => componentOf(text, name).count,
  );
  expect(counts).toEqual([3, 2, 1]);
  expect(await findingsOf(text)).toEqual([]);
});

test.each([
  [cluster("storage etcd { version v3.5.35 }"), "etcd", "quay.io/coreos/etcd:v3.5.35"],
  [
    cluster(`${mirror}; storage kafka { version 3.9.0 }`),
    "kafka",
    "r.example.com/m/apache/kafka:3.9.0",
  ],
  [
    cluster("storage minio { version RELEASE.2024-05-28T17-19-04Z }"),
    "minio",
    "milvusdb/minio:RELEASE.2024-05-28T17-19-04Z",
  ],
  [
    child('storage etcd { image "own/etcd:1" }', "storage etcd { version 3.5.35 }"),
    "etcd",
    "quay.io/coreos/etcd:v3.5.35",
  ],
  [
    child("storage etcd { version 3.5.35 }", 'storage etcd { image "own/etcd:1" }'),
    "etcd",
    "own/etcd:1",
  ],
])("%s gives %s the image %s", (text, name, image) => {
  expect(componentOf(text, name).image).toBe(image);
});

test.each(["helm", "operator"])("%s keeps its own etcd and Kafka, and warns", async (target) => {
  const text = cluster("storage etcd(3) { version 3.5.20 }, kafka(3) { version 3.9.0 }");
  expect(await outputOf(text, target)).toEqual(
    await outputOf(cluster("storage etcd(3), kafka(3)"), target),
  );

  const findings = (await findingsOf(text, target)).filter(({ message }) =>
    /version|3\.5/.test(message),
  );
  expect(findings.map(({ severity, message }) => `${severity}: ${message}`)).toEqual(
    ["etcd", "kafka"].map((name) =>
      expect.stringMatching(new RegExp(`^warning: .version. .* ${name}$`)),
    ),
  );
});

test("an upgrade keeps the words", async () => {
  const files = {
    "a.mvs": cluster(`${closed}; querynode { copies 2 }; storage etcd { version 3.5.35 }`),
  };
  const { output, errors } = await milvusc(
    ["upgrade", "a.mvs", "--to", "3.0.6", "--target", "k8s"],
    { files },
  );
  expect(output, errors).toMatch(/milvus 3\.0\.6.*management closed.*copies 2.*version 3\.5\.35/);
});

const redundant = "survive process; mixcoord x2; proxy x2; storage kafka(3), etcd(3), minio(4)";
const open =
  "authorization on { root secret r; management open }; target k8s { network-policies off }";

test.each([
  ["unmet-survival", cluster(`${redundant}; querynode x2`), "copies 2"],
  ["unmet-survival", cluster(`${redundant}; querynode x2 { copies 1 }`), "copies 2"],
  [
    "unmet-survival",
    cluster(`${redundant}; config { queryCoord.clusterLevelLoadReplicaNumber 1 }`),
    "ReplicaNumber 2",
  ],
  ["open-management-port", cluster(open), "{ root secret r; management closed }"],
  ["open-management-port", child(open, ""), "authorization on { management closed }"],
  [
    "known-data-loss",
    cluster(`${mirror}; environment production; storage etcd(3) { version 3.5.25 }`),
    "version 3.5.35",
  ],
  [
    "unmirrored-image",
    cluster(`${mirror}; storage etcd { image "quay.io/coreos/etcd:v3.5.35" }`),
    "{ version 3.5.35 }",
  ],
  [
    "unmirrored-image",
    cluster(`${mirror}; roles { image "acme/milvus:v2.6.27" }`),
    '"r.example.com/m/acme/milvus:v2.6.27"',
  ],
])("the fix of %s in %s writes %s", async (wanted, text, words) => {
  const [finding, ...others] = (await findingsOf(text)).filter(({ code }) => code === wanted);
  expect(others).toEqual([]);

  const fixed = applyEdits(text, finding.fixes[0].edits);
  expect(fixed).toContain(words);
  const codes = (await findingsOf(fixed)).map(({ code }) => code);
  expect(
    codes.filter((code) => [wanted, "unused-setting", "unforced-copies"].includes(code)),
  ).toEqual([]);
});

test.each([
  [mirror, "haproxy:3.0.26", true],
  [mirror, "r.example.com/team/haproxy:3.0.26", false],
  [mirror, "r.example.com.other.example/m/haproxy:3.0.26", true],
  ['registry "quay.io" "r.example.com"', "haproxy:3.0.26", false],
  ['registry "docker.io/acme"', "acme/haproxy:3.0.26", false],
  ['registry "acme"', "other/haproxy:3.0.26", true],
])("with %s, %s comes from elsewhere: %s", async (registry, image, isReported) => {
  const text = cluster(`${registry}; target compose { balancer { image "${image}" } }`);
  const codes = (await findingsOf(text, "compose")).map(({ code }) => code);
  expect(codes.includes("unmirrored-image")).toBe(isReported);
});

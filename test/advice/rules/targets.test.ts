/** `--target` decides which rules run. Blocks decide only if it is missing. */
import { expect, test } from "vitest";
import { check } from "../../../src/index.ts";

const cluster = (name, body) => `cluster ${name} standalone < milvus 2.6.27; ${body} >\n`;
const pair = (body) => cluster("a", body) + cluster("b", body);
const pulsar = (body) =>
  `cluster a distributed < milvus 2.6.27; storage pulsar { image "apachepulsar/pulsar:4.0.9" }; ${body} >`;

const forKubernetes = "target k8s { namespace search }";
const forCompose = "target compose { restart always }";

async function codesOf(text, targets) {
  return (await check([{ name: "a.mvs", text }], { targets })).map(({ code }) => code);
}

/** A code, a program with a place for blocks, the targets that have the mistake, and those that do not. */
const mistakes = [
  [
    "privileged-host-port",
    (block) => cluster("a", `authorization off; expose client 443; ${block}`),
    "compose",
    "k8s",
  ],
  [
    "ephemeral-host-port",
    (block) => cluster("a", `authorization off; expose client 53100; ${block}`),
    "compose",
    "helm",
  ],
  ["unexposed-attu", (block) => cluster("a", `attu; ${block}`), "compose", "k8s"],
  ["duplicate-host-port", (block) => pair(`host "one"; ${block}`), "compose", "k8s"],
  [
    "unsent-alerts",
    (block) => cluster("a", `monitor; expose grafana 127.0.0.1:3000; ${block}`),
    "compose",
    "k8s",
  ],
  [
    "unread-monitor",
    (block) => cluster("a", `monitor; expose grafana 127.0.0.1:3000; ${block}`),
    "k8s",
    "compose",
  ],
  ["incompatible-dependency", pulsar, "helm", "k8s"],
  ["incompatible-dependency", pulsar, "operator", "compose"],
];

test.each(mistakes)(
  "%s follows --target, whatever the blocks",
  async (code, program, wrong, right) => {
    for (const block of ["", forKubernetes, forCompose, "target helm { chart 5.0.19 }"]) {
      expect(await codesOf(program(block), [wrong]), block).toContain(code);
      expect(await codesOf(program(block), [right]), block).not.toContain(code);
    }
  },
);

test.each([
  ["conflicting-objects", pair(forKubernetes), "k8s", "compose"],
  ["duplicate-project", pair("target compose { project shop }"), "compose", "k8s"],
  ["duplicate-public-host", pair('target k8s { ingress "m.example.com" }'), "helm", "compose"],
])("%s is silent for a target that ignores the block", async (code, text, wrong, right) => {
  expect(await codesOf(text, [])).toContain(code);
  expect(await codesOf(text, [wrong])).toContain(code);
  expect(await codesOf(text, [right])).not.toContain(code);
});

test("without --target, the blocks decide, and a program without any is for Compose", async () => {
  const program = (block) => cluster("a", `authorization off; expose client 443; ${block}`);

  expect(await codesOf(program(""), [])).toContain("privileged-host-port");
  expect(await codesOf(program(forKubernetes), [])).not.toContain("privileged-host-port");
});

test("an allow that only another target needs is not unused", async () => {
  const allowing = (port) =>
    cluster("a", `authorization off; expose client ${port}; allow privileged-host-port "root"`);

  expect(await codesOf(allowing(443), ["k8s"])).not.toContain("unused-allow");
  expect(await codesOf(allowing(8443), ["k8s"])).toContain("unused-allow");
});

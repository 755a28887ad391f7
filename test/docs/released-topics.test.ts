/**
 * Each `milvusc explain WORD` that the manual or the output of 0.18 shows still finds its topic. Users have those
 * commands in their generated files, logs and notes, so never shorten these lists.
 */
import { expect, test } from "vitest";
import { milvusc } from "../support/command-line.ts";

async function explain(words: string): Promise<string> {
  const { exit, output } = await milvusc(["explain", ...words.split(" ")]);
  expect(exit).toBe(0);
  return output;
}

const statements = `attu, authorization root, backup, backup to credentials, data-check, expose, external bucket,
external credentials, external tls certificate, host, log-files, logging max-file, milvus, monitor, network, storage,
storage credentials, target, target compose, target compose project, target helm release, target k8s,
target k8s service, tls certificate, workload index, workload vectors`;

test.each(statements.split(/,\s/))("%s is a statement", async (words) => {
  expect(await explain(words)).toMatch(new RegExp(`^${words}: .*\\n\\nUsage:`));
});

const codes = `advertised-loopback data-left-behind denied-writes duplicate-host-port expired-certificate hidden-config
lagging-flush lost-etcd-member missing-data missing-objects partly-checked pruned-claim redeclared-volume
strict-liveness unexplained-change unsafe-woodpecker-store`;

test.each(codes.split(/\s/))("%s is a code", async (code) => {
  expect(await explain(code)).toMatch(new RegExp(`^${code} \\(`));
});

/** Each page, followed by the pages that some of its topics have moved to. */
const pages = `adopting, application, apply teams, backups restore, changes impact,
checking-yaml yaml-formats, compatibility, compose compose-networks compose-options linux-server,
connecting, data-check, disks, drain, editors, environments language, existing-deployments,
gitops, gitops-upgrades, groups, helm, high-availability, kubernetes external-access network-policies shared-clusters,
language, monitoring, moving-data, moving-hosts, moving-stores, object-stores, offline, operator, other-tools,
own-settings, passwords, podman, power-cuts, scripts, security authentication tls, sizes, standby, stopping, upgrades,
verification`;

test.each(pages.split(/,\s/))("%s: the page leads to its topics", async (line) => {
  const [name = "", ...successors] = line.split(" ");
  const output = await explain(name);
  expect(output).toMatch(/^##? /m);
  expect(successors.filter((page) => !output.includes(`(milvusc explain ${page})`))).toEqual([]);
});

test.each([
  ["changelog", /^# Changelog/m],
  ["removing", /milvusc destroy/],
  ["state", /milvusc-record-CLUSTER/],
  ["lock", /TAKE_OVER/],
  ["egress", /network-policies/],
  ["embedding", /embedding-functions/],
  ["ipFamilyPolicy", /own-settings/],
  ["password", /passwords +Change the root password/],
  ["quotaAndLimits", /quotaAndLimits\./],
  ["runAsUser", /own-settings/],
  ["slow", /queues +Inserts are slow/],
  ["subnet", /compose-networks +Choose the subnet/],
  ["Fail connecting to server", /milvusc doctor/],
  ["etcdserver: mvcc: database space exceeded", /etcd-quota-exceeded/],
])("%s finds %s", async (words, topic) => {
  expect(await explain(words)).toMatch(topic);
});

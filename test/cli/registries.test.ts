/** `explain` and `--help` show all that the registries have. */
import { expect, test } from "vitest";
import { commandGroups, commands } from "../../src/cli/commands/index.ts";
import { topicList, topicText } from "../../src/cli/explain/topic.ts";
import { refusalKinds } from "../../src/operate/apply/codes/index.ts";

const refusalsOfRelease10 =
  `added-members ambiguous-store data-in-pod data-left-behind deleted-claim diskless-store
dissolved-etcd docker-snap edit-not-undone exceeded-quota exceeded-rank files-in-the-way
first-start-setting foreign-object foreign-project foreign-release gitops-owner
invalid-passwords locked-cluster missing-chart missing-copy missing-crd missing-network
missing-output missing-right missing-secret missing-secret-key missing-volume
needless-procedure network-in-use no-rolling-upgrade not-installed occupied-host-port
older-milvus other-installer other-milvus-line other-project parent-chart pending-release
pinned-version protected-role refused-pod rejected-object rejected-release remote-mount
second-milvus shared-bucket shared-root-path skipped-merge skipped-version too-few-processors
unattended-step unfinished-procedure unfinished-upgrade unkept-data unknown-version
unpullable-image unscripted-move unsupported-engine unsupported-upgrade unusable-overlay`.split(
    /\s/,
  );

test("each released refusal is explained and listed", () => {
  const list = topicList();
  for (const code of refusalsOfRelease10) {
    expect(topicText([code]), code).toContain("Why: ");
    expect(list).toContain(`\n  ${code} `);
  }
});

test("each refusal has its own reason and its remedy, also if `check` or `diff` has its code", () => {
  expect(new Set(refusalKinds.map(({ summary }) => summary)).size).toBe(refusalKinds.length);
  for (const { code, summary, why, help } of refusalKinds)
    expect(topicText([code])).toContain(`${summary}\n\nWhy: ${why}\n\nHelp: ${help}`);
});

test("each command is in one section of the help", () => {
  expect(Object.values(commandGroups).flat().sort()).toEqual(Object.keys(commands).sort());
});

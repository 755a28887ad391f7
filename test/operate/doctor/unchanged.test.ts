/** What the doctor reads and prints after an `apply` that changes nothing. */

import { expect, test } from "vitest";
import { runningView } from "../../../src/operate/cluster/docker/running-view.ts";
import { givenOf, readFileView } from "../../../src/operate/cluster/files.ts";
import { systemOf } from "../../../src/operate/cluster/system.ts";
import { givesDoubt } from "../../../src/operate/doctor/collect/needed-logs.ts";
import { renderReport, renderSummary } from "../../../src/operate/doctor/report.ts";
import { linesWith } from "../../support/printed.ts";
import { examine, summary } from "./cluster.ts";
import { reply } from "./milvus.ts";
import { savedNames, savedText } from "./support.ts";

const options = { logs: "needed" };
const style = { colour: false, ascii: false };
const countLogs = ({ calls }) =>
  new Set(calls.filter(([, verb]) => verb === "logs").map((words) => words.at(-1))).size;

test.each([
  ["all is well", 0, { options }],
  ["a container has restarted", 3, { options, standalone: { RestartCount: 1 } }],
  ["a check fails", 3, { options, answers: { "/healthz": reply(500) } }],
  ["a check gets no answer", 3, { options, answers: { "9091/metrics": { status: "late" } } }],
  ["`doctor` asks", 3, {}],
])("if %s, %d logs are read", async (_, count, situation) => {
  expect(countLogs(await examine(situation))).toBe(count);
});

test.each(savedNames.filter((name) => /^(?:ready|unwritable|unresponsive|damaged)/.test(name)))(
  "the real cluster %s gives doubt unless it is ready",
  async (name) => {
    const seen = JSON.parse(savedText(name));
    const given = givenOf(seen.files, undefined);
    const file = seen.files && (await readFileView(seen.files, given)).value;
    const running = seen.objects ? undefined : runningView(seen, file, given);
    expect(givesDoubt(systemOf(seen, file, running))).toBe(!name.startsWith("ready"));
  },
);

test("the verdict of the data check is read, although all answers are good", async () => {
  const found = await examine({
    options,
    log: ["data check: warning: the stores disagree: the bucket is empty."],
    change: (containers) => containers[2].Config.Cmd.unshift("bash", "/data-check.sh"),
  });
  expect([summary(found), countLogs(found)]).toEqual(["failing disagreeing-stores", 1]);
});

test("the summary has two lines, and one more for each finding", async () => {
  const linesOf = async (situation) =>
    renderSummary(await examine({ options, ...situation }), style)
      .trim()
      .split("\n");

  const lines = await linesOf({});
  expect(lines).toEqual([expect.stringContaining("`milvusc doctor`"), expect.any(String)]);
  expect(lines[1]).toMatchSnapshot();
  const [finding, ...rest] = await linesOf({ options: {}, log: ["[WARN] Slow etcd operation"] });
  expect([finding, rest.length]).toEqual([expect.stringContaining("[slow-etcd-disk]"), 2]);
});

test("many checks that fail for one cause are counted", async () => {
  const why = "kubectl did not answer in time";
  const notLookedAt = Array.from({ length: 29 }, (_, n) => ({ what: `the log of pod-${n}`, why }));
  const report = renderReport({ ...(await examine({})), notLookedAt }, style);
  expect(linesWith(report, why)).toMatch(new RegExp(`^29 .*the log of pod-0: ${why}$`));
});

/** The doctor says that the data check is not running only if it has seen the processes of the container. */
import { expect, test, vi } from "vitest";
import { readStartScript } from "../../../src/operate/doctor/collect/inside/start-script.ts";

const path = "/data-check:/milvus/bin";
const helm = { variables: { PATH: path }, command: ["milvus", "run", "standalone"] };
const operator = { variables: {}, command: ["env", `PATH=${path}`, "milvus"] };
const onlySyncing = { ...helm, variables: { PATH: "/start-script:/milvus/bin" } };
const alone = { status: 0, output: "/tini -- milvus run standalone milvus run standalone " };
const checked = { status: 0, output: `${alone.output}bash /data-check/data-check.sh milvus run ` };

test.each([
  ["Helm with the check", helm, checked, false, 0],
  ["Helm without its ConfigMap", helm, alone, true, 0],
  ["the operator without its ConfigMap", operator, alone, true, 0],
  ["`data-check off`", onlySyncing, alone, undefined, 0],
  ["no answer", helm, { status: "late", output: "" }, undefined, 1],
])("%s", async (_, start, answer, expected, skippedChecks) => {
  const container = { name: "a", service: "standalone", image: "milvusdb/milvus", ...start };
  const session = { note: vi.fn() };

  await readStartScript({ exec: async () => answer, session }, container);
  expect(container.lacksDataCheck).toBe(expected);
  expect(session.note).toHaveBeenCalledTimes(skippedChecks);
});

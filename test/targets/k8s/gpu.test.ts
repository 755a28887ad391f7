/** A pool of GPUs: the classes of its pods, and how they are replaced. */
import { expect, test } from "vitest";
import { imported, installed } from "../../review/import/support.ts";
import { milvusc } from "../../support/command-line.ts";
import { find, manifests, resolveText } from "./manifests.ts";

const program = (settings: string, count = 2) =>
  `cluster a distributed < milvus 2.6.27; querynode x${count} { gpu 1 }; target k8s { ${settings} } >`;
const specOf = (settings: string, name: string) =>
  find(manifests(resolveText(program(settings))), "Deployment", name).spec;

test("a node with GPUs stops before its successor starts, unless a GPU is spare", () => {
  const surge = (settings: string, name: string) =>
    specOf(settings, name).strategy.rollingUpdate.maxSurge;
  expect([
    surge("", "querynode"),
    surge("", "datanode"),
    surge("spare-gpu on", "querynode"),
  ]).toEqual([0, 1, 1]);
});

test("the class of a component wins over that of all, in any order", () => {
  const settings = "place querynode { priority-class high }; place all { priority-class low }";
  const classOf = (name: string) => specOf(settings, name).template.spec.priorityClassName;
  expect([classOf("querynode"), classOf("proxy")]).toEqual(["high", "low"]);
});

test("the operator, which cannot stop a node first, says so", async () => {
  const files = { "a.mvs": program("") };
  const { errors } = await milvusc(["check", "a.mvs", "--target", "operator"], { files });
  expect(errors).toContain("spare GPUs");
});

test("diff names a new class", async () => {
  const files = {
    "a.mvs": program(""),
    "b.mvs": program("place querynode { runtime-class nvidia }"),
  };
  expect((await milvusc(["diff", "a.mvs", "b.mvs"], { files })).output).toContain("runtime class");
});

test("import keeps the classes, and the order of updates", async () => {
  const text = `pulsarv3: {enabled: true}
etcd: {priorityClassName: databases}
queryNode: {runtimeClassName: nvidia, resources: {limits: {nvidia.com/gpu: 1}}}`;
  const { program, report } = await imported({ "values.yaml": text }, ...installed("5.0.19"));
  for (const words of [
    "etcd { priority-class databases",
    "querynode { runtime-class nvidia",
    "spare-gpu on",
  ])
    expect(program).toContain(words);
  // The commands at the end name the keys whose values they may show.
  const [findings] = report.split("To compare ");
  expect(findings).not.toMatch(/ClassName|strategy/);
});

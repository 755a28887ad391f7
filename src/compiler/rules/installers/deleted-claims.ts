import { defineFileRule } from "../rule.ts";
import { resource } from "../yaml-examples.ts";
import { isOn, messages, reportTraps, type Trap } from "./traps.ts";

const traps: readonly Trap[] = [
  {
    in: ["operator"],
    at: /^dependencies\.(?:etcd|storage|pulsar|kafka)\.inCluster\.pvcDeletion$/,
    when: (found) =>
      isOn(found) &&
      found.above.value("deletionPolicy")?.text === "Delete" &&
      found.view.workloads.some(({ name }) => name === found.path[1]),
    says: "deletes the store's data together with the resource",
    help: "Write `pvcDeletion: false`.",
  },
];

const example = (flag: boolean): string =>
  resource(
    `dependencies: { etcd: { inCluster: { deletionPolicy: Delete, pvcDeletion: ${flag} } } }`,
  );

export const deletedClaims = defineFileRule({
  code: "deleted-claims",
  // The operator's own samples for trials do this.
  severity: { development: "off", test: "off", production: "warning" },
  harm: "data",
  summary: "in production the operator deletes the PVCs of a store when the resource is deleted",
  why: "One `kubectl delete`, or a tool that creates the resource anew, deletes all collections.",
  help: "Write `pvcDeletion: false`.",
  source: "zilliztech/milvus-operator pkg/controllers/milvus.go, Finalize",
  messages,
  examples: { wrong: example(true), right: example(false) },
  check: (context) => reportTraps(traps, context),
});

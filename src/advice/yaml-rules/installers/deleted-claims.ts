import { resource } from "../../rules/yaml-examples.ts";
import { defineFileRule } from "../rule.ts";
import { isOn, messages, reportTraps, type Trap } from "./traps.ts";

const traps: readonly Trap[] = [
  {
    in: ["operator"],
    at: /^dependencies\.(?:etcd|storage|pulsar|kafka)\.inCluster\.pvcDeletion$/,
    when: (found) =>
      isOn(found) &&
      found.above.value("deletionPolicy")?.text === "Delete" &&
      found.view.workloads.some(({ name }) => name === found.path[1]),
    says: ({ path }) =>
      `makes the operator delete the ${path[1]} PVCs when the Milvus resource is deleted`,
    help: "Set `pvcDeletion: false`.",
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
  summary:
    "in production, the Milvus Operator deletes a data store's PVCs when the Milvus resource is deleted",
  why: "A single `kubectl delete`, or a tool that recreates the resource, will delete all your collections.",
  help: "Set `pvcDeletion: false`.",
  source: "zilliztech/milvus-operator pkg/controllers/milvus.go, Finalize",
  messages,
  examples: { wrong: example(true), right: example(false) },
  check: (context) => reportTraps(traps, context),
});

import { loadedCopies } from "../../catalog/sizing/mapped.ts";
import { keyPath, keyValuesOf } from "../configuration/conflicting-config-keys.ts";
import { listed, milvusComponents } from "../queries.ts";
import { defineRule, message } from "../rule.ts";
import { userYaml, values } from "../yaml-examples.ts";

const key = "queryCoord.clusterLevelLoadReplicaNumber";
const holders = ["querynode", "streamingnode", "standalone"];

export const unloadableReplicas = defineRule({
  code: "unloadable-replicas",
  severity: "error",
  summary: "collections are to have more replicas than there are nodes",
  why: "Each replica needs a query node, and from 2.6 on a streaming node, of its own. Milvus refuses the load.",
  help: "Remove the key, or make the cluster `distributed`.",
  source: "milvus-io/milvus internal/querycoordv2/utils/meta.go; milvus-io/milvus#46925",
  messages: {
    few: message`collections are loaded ${"copies"} times, but the cluster has ${"nodes"}`,
  },
  examples: {
    wrong: `distributed < querynode x4; config { ${key} 2 } >`,
    right: `distributed < querynode x4; streamingnode x2; config { ${key} 2 } >`,
  },
  check(context) {
    const { deployment, report } = context;
    const values = keyValuesOf(deployment);
    if (!values.has(key)) return;
    const copies = loadedCopies(values);
    const few = milvusComponents(deployment).filter(
      ({ role, count }) => holders.includes(role) && count < copies,
    );
    if (few.length === 0) return;
    const enough = few.map(({ role }) => `${role} x${copies}`).join("; ");
    report("few", {
      at: keyPath(context, key),
      params: { copies, nodes: listed(few.map(({ role, count }) => `${role} x${count}`)) },
      ...(deployment.mode === "distributed" && {
        help: `Write \`${enough}\`, or lower the number.`,
      }),
    });
  },
  yaml: {
    via: "program",
    needs: ["version", "settings"],
    isTolerated: true,
    help: "Lower the number, or add query nodes.",
    examples: {
      wrong: values(userYaml("queryCoord: { clusterLevelLoadReplicaNumber: 2 }")),
      right: values(
        "queryNode: { replicas: 2 }",
        "streamingNode: { replicas: 2 }",
        userYaml("queryCoord: { clusterLevelLoadReplicaNumber: 2 }"),
      ),
    },
  },
});

import { advising, toWrite } from "../../../base/diagnostics/advice.ts";
import { uniqueBy } from "../../../base/text/lists.ts";
import { lineOf } from "../../../catalog/version.ts";
import { addStatements, write } from "../../../compiler/passes/fixes.ts";
import { mayHaveReplicas } from "../../../compiler/passes/ports/shared-host-port.ts";
import { listed } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { counterexamples } from "../../survival/failures.ts";
import { topologyOf } from "../../survival/topology.ts";
import { distributed, safeMinio } from "../examples.ts";
import { values } from "../yaml-examples.ts";
import { effectText, hasPart, judgedTargets } from "./wording.ts";

/** Replicas of these roles show that the cluster is meant to stay available. */
const servingRoles = ["proxy", "querynode", "streamingnode"];

export const singleReplica = defineRule({
  code: "single-replica",
  severity: { development: "off", test: "off", production: "warning" },
  summary:
    "in production, some roles have several replicas, but another role that clients need has only one",
  why: "There's no other replica to take over during a restart or failure.",
  help: "Run two replicas by putting `x2` after the role's name, as in `proxy x2`.",
  source:
    "milvus-io/milvus.io docs, High availability; measured: one proxy of two killed, clients " +
    "go on",
  messages: {
    single: message`${"role"} has only one replica, so ${"what"} if it fails`,
    several: message`${"roles"} each have only one replica, so if any of them fails, the cluster will be down until
      it's running again`,
  },
  examples: {
    wrong:
      `${distributed}; storage kafka(3) { disk 96Gi }, etcd(3), minio(4) { ${safeMinio} }; ` +
      "mixcoord x2; proxy x1; querynode x4; streamingnode x2 >",
    right:
      `${distributed}; mixcoord x2; proxy x2; querynode x2; streamingnode x2; ` +
      `storage kafka(3) { disk 96Gi }, etcd(3), minio(4) { ${safeMinio} } >`,
  },
  check({ deployment, targets, written, place, report }) {
    const { milvusVersion, mode, survival } = deployment;
    // With a goal, `unmet-survival` decides.
    if (survival) return;
    const topology = topologyOf(deployment, judgedTargets(targets)[0] as string);
    if (!topology.parts.some(({ role, count }) => servingRoles.includes(role) && count > 1)) return;

    // `unsupported-role` reports roles that this version does not have.
    const known: readonly string[] = lineOf(milvusVersion).roles[mode];
    const failures = counterexamples(topology, { unit: "process" })
      .filter(hasPart)
      .filter(
        ({ part, cause }) => cause !== "quorum" && part.count === 1 && known.includes(part.role),
      );
    const single = uniqueBy(failures, ({ part }) => part).map((failure) => {
      const { name, role } = failure.part;
      return { name, role, what: effectText(failure) };
    });

    for (const { name, role, what } of single) {
      const at = ["components", name] as const;
      if (written(at) === undefined) continue;
      const fixes = mayHaveReplicas(deployment, name) ? [write(`${role} x2`)] : [];
      report("single", { at, params: { role: name, what }, fixes });
    }
    const unwritten = single.filter(({ name }) => written(["components", name]) === undefined);
    // Default roles have no source text, so they are reported together, at the cluster.
    const [first, other] = unwritten;
    if (first === undefined) return;
    const names = unwritten.map(({ role }) => role);
    const statements = names.map((role) => `${role} x2`);
    const mayScale = names.every((name) => mayHaveReplicas(deployment, name));
    report(other === undefined ? "single" : "several", {
      at: ["components", first.role],
      params: { ...first, roles: listed(names) },
      ...advising`Use ${toWrite(statements.join("; "))}.`,
      fixes: mayScale ? addStatements(...statements)(place([])) : [],
    });
  },
  yaml: {
    via: "program",
    help: ({ field }) =>
      `Set ${field("count")} to 2. Coordinators also need \`enableActiveStandby\`.`,
    examples: {
      wrong: values("queryNode: { replicas: 2 }"),
      right: values(
        "queryNode: { replicas: 2 }",
        "proxy: { replicas: 2 }",
        "streamingNode: { replicas: 2 }",
        "dataNode: { replicas: 2 }",
        "mixCoordinator: { replicas: 2, activeStandby: { enabled: true } }",
      ),
    },
  },
});

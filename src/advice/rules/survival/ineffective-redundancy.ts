import { using } from "../../../base/diagnostics/define.ts";
import { uniqueBy } from "../../../base/text/lists.ts";
import { edit } from "../../../compiler/passes/fixes.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { isKubernetes } from "../../../ir/queries.ts";
import { counterexamples, domainsOf, type Loss } from "../../survival/failures.ts";
import { topologyOf } from "../../survival/topology.ts";
import { distributed, safeMinio } from "../examples.ts";
import { lacksMemory } from "../resources/workload-exceeds-memory.ts";
import { hasCopiesSetting, printStatements, remedyFor } from "./remedies.ts";
import { editCluster } from "./role-patch.ts";
import { causeText, effectText, hasPart, judgedTargets, lossText, pathOfPart } from "./wording.ts";

const example = (members: number): string =>
  `${distributed}; storage kafka(3) { disk 96Gi }, etcd(3), ` +
  `minio(${members}) { spread zone; ${safeMinio} }; ` +
  "querynode { stop-timeout 30m }; streamingnode { stop-timeout 30m }; target k8s { } >";

export const ineffectiveRedundancy = defineRule({
  code: "ineffective-redundancy",
  severity: { development: "off", test: "off", production: "warning" },
  summary:
    "in production, `spread zone` or multiple query nodes don't provide the availability that you'd expect",
  why: "Clients will have to wait until the failed processes are running again.",
  help:
    "Declare the failure that the cluster must survive, such as `survive " +
    "host`, and milvusc will say what to change.",
  source:
    "milvus-io/milvus internal/querycoordv2/meta/replica_manager_helper.go; minio/minio cmd/erasure.go",
  messages: { part: message`if ${"loss"} fails, ${"effect"}, because ${"cause"}` },
  examples: { wrong: example(4), right: example(6) },
  check({ deployment, targets, written, place, report }) {
    // With a goal, `unmet-survival` decides. A standalone suggests no availability.
    if (deployment.survival || deployment.mode === "standalone") return;
    const target = judgedTargets(targets).find(isKubernetes) ?? "compose";
    const topology = topologyOf(deployment, target);

    // `single-replica` and `single-member` report a single process.
    const failuresAt = (loss: Loss) =>
      counterexamples(topology, loss)
        .filter(hasPart)
        .filter(({ part }) => part.count > 1)
        .map((failure) => ({ failure, part: failure.part, loss }));
    const ofProcess = failuresAt({ unit: "process" });
    // `even-quorum` and `invalid-erasure-set` report a store that cannot even spare one member.
    const ofZone = failuresAt({ unit: "zone" }).filter(
      ({ failure, part, loss }) =>
        domainsOf(part, loss) > 1 && (failure.cause !== "quorum" || failure.lost > 1),
    );
    // Query nodes may be there for their memory alone, unless everything else is redundant too.
    const isRedundant = topology.parts.every(
      ({ product, count }) => product !== "milvus" || count > 1,
    );
    const ofCopies = ofProcess.filter(
      ({ part }) =>
        isRedundant && part.role === "querynode" && written(["components", part.name, "count"]),
    );

    for (const { failure, part, loss } of uniqueBy(
      [...ofZone, ...ofCopies],
      (finding) => finding.part.group,
    )) {
      // `workload-exceeds-memory` reports data that does not even fit all nodes.
      if (lacksMemory(deployment, part)) continue;
      const {
        help,
        advises,
        dataWarning,
        statements = [],
      } = remedyFor(part, {
        deployment,
        target,
        topology,
        loss,
        hasCopiesSetting: hasCopiesSetting(written),
      });
      const fix = edit(using(printStatements(statements)), (name) =>
        editCluster(name, deployment.name, statements),
      );
      report("part", {
        at: pathOfPart(part, deployment, target),
        component: part.name,
        params: {
          effect: effectText(failure),
          loss: lossText(loss),
          cause: causeText(failure, topology),
        },
        help,
        advises,
        dataWarning,
        fixes: statements.length > 0 ? fix(place([])) : [],
      });
    }
  },
  yaml: {
    via: "never",
    reason:
      "It needs the `spread` and `workload` statements, and YAML files don't say how clients load their collections.",
  },
});

import { edit, withSettings } from "../../../compiler/passes/fixes.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { formatCpu } from "../../../ir/quantity.ts";
import { isKubernetes } from "../../../ir/queries.ts";
import { standalone } from "../examples.ts";
import { nameComponents, placeSetting, productionSizeOf } from "./missing-memory-limit.ts";

export const missingCpuRequest = defineRule({
  code: "missing-cpu-request",
  severity: { development: "off", test: "off", production: "warning" },
  summary: "a process in production has no CPU request",
  why:
    "On a busy Kubernetes node, a container with no CPU request gets the smallest share. Milvus exits if it can't " +
    "renew its etcd lease in time.",
  help:
    "Give each of these components a request, such as `cpu 2`. Or describe your data, as in `workload { " +
    "vectors 5M; dim 768 }`, and milvusc will calculate the requests.",
  source: "stackrox/kube-linter unset-cpu-requirements; zegl/kube-score container-resources",
  messages: { unset: message`no CPU request is set for ${"components"}` },
  examples: {
    wrong: `${standalone}; standalone { memory 8Gi } >`,
    right: `${standalone}; standalone { cpu 2; memory 8Gi } >`,
  },
  check({ deployment, targets, written, report }) {
    // Compose reserves no CPU, and a program without a target may be for Compose.
    if (targets.length > 0 && !targets.some(isKubernetes)) return;
    // The components do not show what own values request.
    if (JSON.stringify(deployment.ownValues ?? {}).includes('"cpu":')) return;
    const severity = targets.length === 0 ? "note" : undefined;

    const groups = new Map(deployment.components.map((component) => [component.group, component]));
    const unset = [...groups.values()].flatMap((component) => {
      // A limit is also the request, unless there is one.
      const { limit, request = limit } = component.requirements.cpu;
      const least = productionSizeOf(deployment, component)?.cpuMillicores;
      if (request !== undefined || least === undefined) return [];

      const words = written(["components", component.name]);
      return placeSetting(deployment, component, words, `cpu ${formatCpu(least)}`);
    });
    if (unset.length === 0) return;

    report("unset", {
      at: [],
      severity,
      params: { components: nameComponents(unset) },
      fixes: [
        edit("add the smallest recommended sizes", (cluster) => withSettings(cluster, unset)),
      ],
    });
  },
  yaml: {
    via: "never",
    reason: "A Helm chart may request CPU by default, which a values file doesn't show.",
  },
});

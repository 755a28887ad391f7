import { adding } from "../../../base/diagnostics/define.ts";
import type { RoleName } from "../../../catalog/lines.ts";
import { nameInGroup } from "../../../catalog/milvus/groups.ts";
import { isIdle } from "../../../catalog/milvus/roles.ts";
import { smallestStoreSizes } from "../../../catalog/sizing/footprint.ts";
import { smallestRoleSizes } from "../../../catalog/sizing/roles.ts";
import { lineOf } from "../../../catalog/version.ts";
import {
  type ComponentSetting,
  edit,
  withSettings,
  write,
} from "../../../compiler/passes/fixes.ts";
import { formatAmount, listed, sizePath, statementOf } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import type { Component, Deployment } from "../../../ir/schema.ts";
import { keyText, valueEntries } from "../../../ir/value-keys.ts";
import { standalone } from "../examples.ts";
import { editCluster } from "../survival/role-patch.ts";

export const missingMemoryLimit = defineRule({
  code: "missing-memory-limit",
  severity: { development: "off", test: "off", production: "warning" },
  summary: "a process in production has no explicit memory limit",
  why: "The defaults are meant for development. Under load, a process or its host may run out of memory.",
  help:
    "Give each of these components a limit, such as `memory 8Gi`. Or describe your data, as in `workload " +
    "{ vectors 5M; dim 768 }`, and milvusc will calculate the limits.",
  source: "stackrox/kube-linter unset-memory-requirements; zegl/kube-score container-resources",
  messages: {
    unset: message`\`memory\` isn't set for ${"components"}`,
    open: message`${"component"} requests ${"request"} of memory, but has no limit`,
    helpers: message`with \`target ${"target"}\`, there is no memory limit for Pulsar's ${"pods"}`,
    inFile: message`${"subject"} no memory limit`,
  },
  examples: {
    wrong: `${standalone}; standalone { cpu 2 } >`,
    right: `${standalone}; standalone { cpu 2; memory 8Gi..16Gi } >`,
  },
  check({ deployment, origins, targets, written, report }) {
    for (const target of targets) {
      const { pods, hasOwnSizes } = unlimitedHelpers(deployment, target);
      if (pods.length === 0) continue;

      const fix = edit(adding("pulsar-limits on"), (cluster) =>
        editCluster(cluster, deployment.name, [[[`target ${target}`], ["pulsar-limits", "on"]]]),
      );
      report("helpers", {
        at: [],
        component: "pulsar",
        params: { target, pods: listed(pods) },
        why:
          "The Helm chart adds these pods, and `memory` doesn't apply to them. They can use up " +
          "all the memory on their node.",
        help: hasOwnSizes
          ? "Set their `resources.limits.memory` in your overrides, to more than their heap and " +
            "direct memory combined."
          : `Add \`pulsar-limits on\` in \`target ${target}\`.`,
        fixes: hasOwnSizes ? [] : [fix],
      });
    }

    const groups = new Map(deployment.components.map((one) => [one.group, one]));
    const unset: ComponentSetting[] = [];
    let isShort = false;
    for (const component of groups.values()) {
      const { name, group, requirements } = component;
      const { request, limit } = requirements.memory;
      const at = sizePath(component, "memory");
      const least = productionSizeOf(deployment, component)?.memoryBytes;
      if (origins.get(at)?.kind === "default") {
        if (least === undefined || (limit ?? 0) >= least) continue;
        // The default etcd has the size that Milvus publishes for a standalone, so alone it is no finding.
        isShort ||= group !== "etcd" || deployment.mode !== "standalone";
        const words = written(["components", name]);
        unset.push(placeSetting(deployment, component, words, `memory ${formatAmount(least)}`));
        continue;
      }
      if (request === undefined || limit !== undefined) continue;
      report("open", {
        at,
        component: name,
        params: { component: group, request: formatAmount(request) },
        why: "Without a limit, it can use up the host's memory, and the system will then kill processes.",
        help:
          "Give `memory` a single amount, which is both the request and the limit, or a range such as " +
          `\`${formatAmount(request)}..${formatAmount(2 * request)}\`.`,
        fixes: [write(`memory ${formatAmount(request)}`)],
      });
    }
    if (!isShort) return;
    report("unset", {
      at: [],
      params: { components: nameComponents(unset) },
      fixes: [
        edit("add the smallest recommended sizes", (cluster) => withSettings(cluster, unset)),
      ],
    });
  },
  yaml: { via: "yaml-rules" },
});

export const helperPods = { proxy: "proxy", autorecovery: "recovery pod" };

/** Returns the pods that Pulsar's chart adds without a limit, and whether own values change the memory of any. */
function unlimitedHelpers(
  { components, targets, ownValues }: Deployment,
  target: string,
): { readonly pods: readonly string[]; readonly hasOwnSizes: boolean } {
  const hasChart =
    ["helm", "operator"].includes(target) && components.some(({ product }) => product === "pulsar");
  const limits = targets[target]?.findLast(({ name }) => name === "pulsar-limits");
  if (!hasChart || limits?.arguments.choice === "on") return { pods: [], hasOwnSizes: false };

  const overrides = valueEntries(ownValues?.[target]?.values)
    .filter(([path, value]) => value !== null && path.some((key) => key.startsWith("pulsar")))
    .map(([path, value]) => `${keyText(path)}=${value}`)
    .join("\n");
  const pods = Object.entries(helperPods)
    .filter(([key]) => !overrides.includes(`.${key}.resources.limits.memory=`))
    .filter(([key]) => !overrides.includes(`.components.${key}=false`))
    .map(([, pod]) => pod);
  return { pods, hasOwnSizes: /\.(?:proxy|autorecovery)\.\S*(?:memory|_MEM|_GC)=/.test(overrides) };
}

/** Returns a setting with the statement that it goes into. */
export function placeSetting(
  deployment: Deployment,
  { role, group, resourceGroup }: Component,
  words: ComponentSetting["words"],
  setting: string,
): ComponentSetting {
  const statement = resourceGroup === undefined ? statementOf(deployment, group) : role;
  return { statement, group: resourceGroup, words, setting };
}

export function nameComponents(settings: readonly ComponentSetting[]): string {
  return listed(
    settings.map(({ statement, group }) =>
      nameInGroup(statement.replace(/^storage |\(.*/g, ""), group),
    ),
  );
}

/** Returns the size that the production starters give a component. Undefined if they have none, as for consoles. */
export function productionSizeOf(
  { dependencies, milvusVersion, mode }: Deployment,
  { product, role }: Component,
): { readonly memoryBytes: number; readonly cpuMillicores: number } | undefined {
  if (product === "milvus") {
    // Skip roles that are absent or idle in this Milvus version.
    const line = lineOf(milvusVersion);
    const name = role as RoleName;
    const isActive = line.roles[mode].includes(name) && !isIdle(name, line);
    return isActive ? smallestRoleSizes(name) : undefined;
  }
  const kind = dependencies.find((dependency) => dependency.product === product)?.kind;
  // No size is published for the Woodpecker service.
  return kind && product !== "woodpecker" ? smallestStoreSizes[kind] : undefined;
}

import { listed } from "../../../base/text/lists.ts";
import { chartFor, chartNamed } from "../../../catalog/charts/index.ts";
import { productOf } from "../../../catalog/products.ts";
import { searchersOf } from "../../../catalog/sizing/copies.ts";
import { spansZones } from "../../../catalog/stores/clouds.ts";
import { healsOn } from "../../../catalog/stores/heal-obstacles.ts";
import { isAtLeast } from "../../../catalog/version.ts";
import { type DeploymentContext, defineRule, message } from "../../../compiler/passes/rule.ts";
import { type Assumption, assumptions } from "../../../ir/assumptions.ts";
import { hasOwnSettings } from "../../../ir/own-values.ts";
import type { Deployment } from "../../../ir/schema.ts";
import { kubernetesSettingsOf, writtenChartOf } from "../../../ir/target-settings.ts";
import {
  counterexamples,
  type Loss,
  restsOnCopies,
  usualDomains,
} from "../../survival/failures.ts";
import { nodeLabelsOf, type Part, topologyOf } from "../../survival/topology.ts";
import { canForceCopies, isTied, type Problem, withoutForcing } from "./remedies.ts";
import { judgedTargets } from "./wording.ts";

const messages = {
  external: message`milvusc can't check \`survive\` for the external ${"names"}`,
  spread: message`\`survive\` assumes that the pods of ${"names"} are spread out, but the Helm chart only makes that a
    scheduling preference`,
  healing: message`\`survive\` assumes that you wait for ${"names"} to heal between node drains, because the Helm
    chart can't enforce that`,
  place: message`\`survive\` assumes that the nodes that \`place\` selects for ${"names"} span ${"domains"}`,
  taints: message`${"names"} won't be able to start on ${"domains"} if there's also a tainted node, such as a control
    plane node`,
  zones: message`\`survive\` assumes that your hosts are in ${"zones"} zones, because only \`spread zone\` keeps the
    pods of ${"names"} apart`,
  copies: message`\`survive\` assumes that no client loads a collection with just one in-memory replica, which Milvus
    ${"names"} can't prevent`,
  groups: message`milvusc can't check whether the collections in ${"names"} still fit in memory after the failure that
    \`survive\` covers`,
  range: message`without a \`workload\` statement, \`survive\` is only checked for the minimum number of ${"names"}
    replicas`,
  variables: message`\`survive\` assumes the default level of redundancy, but ${"names"} may reduce it`,
  keepalive: message`Milvus ${"names"} can hang for minutes if an etcd member disappears without closing its
    connections`,
  overrides: message`milvusc can't check \`survive\` against the overrides in \`target ${"names"}\``,
};

/** The first release with a keepalive for etcd (milvus-io/milvus pkg/util/etcd/etcd_util.go). */
const firstWithKeepalive = "2.6.7";

const advice: Partial<Record<Assumption, { readonly why: string; readonly step: string }>> = {
  spread: {
    why:
      "If a node is full or missing when the cluster first starts, its pods go " +
      "to another node, and their volumes keep them there.",
    step: "Check where the pods are running with `milvusc doctor`.",
  },
  healing: {
    why:
      "The Helm chart's replicas report ready while they're still healing. If " +
      "a disk fails during that time, you can lose files.",
    step: "Run `milvusc doctor --before-drain` before you drain or replace the next node.",
  },
  taints: {
    why:
      "`spread` counts the tainted node as an empty one, so the scheduler " +
      "puts only one replica on each of the other nodes.",
    step: "Add `tainted-nodes skip` in the `target` block.",
  },
  zones: {
    why:
      "All the pods in a zone may end up on one host. With fewer zones, " +
      "that host could run a majority of the replicas.",
    step: "If you have fewer zones, replace `spread zone` with `spread host`.",
  },
  copies: {
    why: "LangChain, Haystack and Attu ask for one in-memory replica by default.",
    step: withoutForcing,
  },
  keepalive: {
    why:
      "A failed host doesn't close its connections, and this Milvus " +
      "version has no keepalive on its etcd connections.",
    step: `Upgrade to Milvus ${firstWithKeepalive} or later.`,
  },
};

const example = (allowance: string): string =>
  "distributed < survive process; workload { vectors 1M; dim 768 }; mixcoord x2; proxy x2; streamingnode x2; " +
  'querynode x2; storage etcd(3); external s3 "s3.example.com:443" { bucket acme; credentials secret s3 }' +
  `; target k8s { }${allowance} >`;

export const assumedSurvival = defineRule({
  code: "assumed-survival",
  severity: "note",
  summary: "`survive` depends on an assumption that milvusc can't check from the cluster file",
  why:
    "`survive` states which failures the cluster must tolerate, but milvusc can only check that for " +
    "what it deploys itself.",
  help:
    "Check the assumption yourself, and then accept it with `allow assumed-survival for " +
    'NAME "REASON"`. Without `for`, the `allow` accepts every assumption.',
  source: "zilliztech/milvus-helm charts/milvus 5.0.19, the StatefulSets of its subcharts",
  messages,
  examples: {
    wrong: example(""),
    right: example('; allow assumed-survival for external "this S3 spans three zones"'),
  },
  check(context) {
    const { deployment, targets } = context;
    const loss = deployment.survival;
    if (loss === undefined || deployment.mode === "standalone") return;

    // While the goal is unmet, its errors come first.
    const met = judgedTargets(targets).filter(
      (target) => counterexamples(topologyOf(deployment, target), loss).length === 0,
    );
    const ofTargets = met.map((target) => assumptionsOf(context, target, loss));
    const { unit, domains = usualDomains } = loss;
    for (const assumption of assumptions) {
      const names = [...new Set(ofTargets.flatMap((ofTarget) => ofTarget[assumption]))];
      if (names.length === 0) continue;

      const { why, step = "Check this yourself." } = advice[assumption] ?? {};
      context.report(assumption, {
        at: ["survival"],
        component: assumption,
        params: {
          names: listed(names),
          domains: `${domains} ${unit}s`,
          zones: Math.min(domains, usualDomains),
        },
        ...(why && { why }),
        help:
          `${step} If you're sure that the cluster is safe as it is, add ` +
          `\`allow assumed-survival for ${assumption} "REASON"\` to silence this finding.`,
      });
    }
  },
  yaml: {
    via: "never",
    reason: "It checks the `survive` statement, which only cluster files have.",
  },
});

function assumptionsOf(
  { deployment, written }: DeploymentContext<typeof messages>,
  target: string,
  loss: Loss,
): Readonly<Record<Assumption, readonly string[]>> {
  const topology = topologyOf(deployment, target);
  const spread = topology.parts.filter(
    (part) =>
      loss.unit !== "process" && part.spread !== undefined && part.count > 1 && !isTied(part, loss),
  );
  const { unit } = loss;
  // An `allow` that matched nothing would get a warning.
  const isAccepted = deployment.allowances.some(
    ({ code, component = "external" }) => code === "assumed-survival" && component === "external",
  );

  return {
    external: deployment.dependencies
      .filter(
        ({ placement, product }) =>
          placement === "external" && (isAccepted || !isInSeveralZones(product, deployment)),
      )
      .map(({ product }) => product),
    spread: spread
      .filter((part) => isOnlyPreferred(part, deployment, target))
      .map(({ group }) => group),
    healing:
      unit !== "process" && (target === "helm" || target === "operator")
        ? deployment.components.flatMap((store) =>
            healsOn(store, deployment, target) ? store.name : [],
          )
        : [],
    place: spread
      .filter((part) => nodeLabelsOf(deployment, target, part).size > 0)
      .map(({ group }) => group),
    taints: spread
      .filter((part) => isBlockedByTaints(part, { deployment, target, topology, loss }))
      .map(({ group }) => group),
    zones: spread
      .filter((part) => unit === "host" && part.spread === "zone")
      .map(({ group }) => group),
    copies:
      !canForceCopies(deployment) && restsOnCopies(topology, loss)
        ? [deployment.milvusVersion]
        : [],
    groups: searchersOf(deployment).flatMap(({ component, copies }) =>
      copies === 0 ? component.name : [],
    ),
    range: searchersOf(deployment).flatMap(({ component }) =>
      component.maxCount && !deployment.workload ? component.name : [],
    ),
    variables: deployment.components.flatMap(({ name, product }) =>
      [...(productOf(product)?.variables?.copies?.names ?? []), ...parityVariables].filter(
        (variable) => written(["components", name, "variables", variable]),
      ),
    ),
    keepalive:
      unit === "process" || isAtLeast(deployment.milvusVersion, firstWithKeepalive)
        ? []
        : [deployment.milvusVersion],
    overrides: hasOwnSettings(deployment, target) ? [target] : [],
  };
}

function isInSeveralZones(store: string, { externals }: Deployment): boolean {
  return externals.some(
    ({ name, addresses }) => name === store && addresses.every(({ host }) => spansZones(host)),
  );
}

/** Returns whether a store has more members than hosts, and so needs `tainted-nodes skip`. */
export function isBlockedByTaints(
  part: Pick<Part, "product" | "group" | "count" | "spread">,
  { deployment, target, loss }: Problem,
): boolean {
  const { unit, domains = usualDomains } = loss;
  const isCrowded =
    unit === "host" && part.product !== "milvus" && part.spread === "host" && part.count > domains;
  if (!isCrowded || isOnlyPreferred(part, deployment, target)) return false;
  return kubernetesSettingsOf(deployment, target).every(
    ({ setting }) => setting.name !== "tainted-nodes",
  );
}

const parityVariables = ["MINIO_STORAGE_CLASS_STANDARD", "RUSTFS_STORAGE_CLASS_STANDARD"];

/** Whether the part's chart has no value for a strict spread, so that `spread` becomes a preferred anti-affinity. */
function isOnlyPreferred(
  { product, group }: Pick<Part, "product" | "group">,
  deployment: Deployment,
  target: string,
): boolean {
  const isRole = product === "milvus";
  const hasChart = target === "helm" || (target === "operator" && !isRole);
  // Pulsar's chart requires its anti-affinity.
  if (!hasChart || group === "pulsar") return false;

  const chart = chartNamed(writtenChartOf(deployment) ?? chartFor(deployment.milvusVersion));
  const path = [isRole ? "proxy" : group, "topologySpreadConstraints"];
  return !chart.reads(...path) || chart.isMap(...path);
}

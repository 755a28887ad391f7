import { advising, toWrite } from "../../../base/diagnostics/advice.ts";
import { adding } from "../../../base/diagnostics/define.ts";
import { listed } from "../../../base/text/lists.ts";
import { type Span, textOfSpan } from "../../../base/text/source.ts";
import { clientProtectionOf } from "../../../catalog/listeners.ts";
import { managementSwitchOf } from "../../../catalog/version.ts";
import type { IrPath } from "../../../ir/origins.ts";
import {
  type Exposure,
  endText,
  exposuresOf,
  listenerNames,
  placeOfRow,
  type Reach,
  type ReachTable,
  unprotectedExposuresOf,
} from "../../../ir/reach.ts";
import type { Deployment } from "../../../ir/schema.ts";
import { hasNetworkPolicies } from "../../../ir/target-settings.ts";
import { addToBlock } from "../../syntax/edit.ts";
import { edit, replaced, write } from "../fixes.ts";
import { publishes } from "../ports/published.ts";
import { accessRole, isOpen } from "../queries.ts";
import { type DeploymentContext, defineRule, message, type RulePlace } from "../rule.ts";
import { isJoinedStore, type Join, joinBehind } from "./joins.ts";

type Advice = Pick<RulePlace, "help" | "advises" | "fixes">;

/** A cluster on one target. */
interface Subject extends Pick<DeploymentContext<never>, "deployment" | "written"> {
  readonly table: ReachTable;
}

const login = 'authorization on { root secret "root"; management closed }';

export const unprotectedPort = defineRule({
  code: "unprotected-port",
  severity: { development: "off", test: "off", production: "warning" },
  hasOwnSeverities: true,
  summary: "other pods or containers can reach a port that Milvus's authentication doesn't protect",
  why:
    "Anyone who can reach a data store or an internal port can read, " +
    "change and delete data without logging in to Milvus.",
  help: "Close the port as described in `milvusc explain security`.",
  source:
    "milvus-io/milvus internal/distributed/mixcoord/service.go; " +
    "kubernetes.io/docs/concepts/services-networking/network-policies",
  messages: {
    open: message`${"who"} can reach ${"ports"} without authentication`,
    known: message`${"who"} can reach ${"ports"} with a well-known password or no password`,
    chart: message`the Helm chart's own network policy opens ${"ports"} to ${"who"}`,
  },
  examples: {
    wrong: `${login}; target compose { join "apps" { members standalone } }`,
    right: `${login}; target compose { join "apps" { members standalone; ports client } }`,
  },
  check(context) {
    const { deployment, written, tables, report } = context;
    for (const table of tables()) {
      const subject = { deployment, written, table };
      const byCause = Map.groupBy(findExposures(subject), ({ row }) =>
        placeOfRow(context, table, row),
      );

      for (const [at, exposures] of byCause) {
        const { row, listener } = exposures[0] as Exposure;
        const sources = exposures.map((exposure) => describeSource(exposure.row, deployment));
        const isAlwaysReported = exposures.some((exposure) => defeatsProtection(exposure, subject));
        report(chooseMessage(exposures), {
          at,
          component: listener.component?.name ?? listener.name,
          params: { who: listed([...new Set(sources)]), ports: listed(listenerNames(exposures)) },
          ...(isAlwaysReported && { severity: "warning" }),
          ...advise(row, exposures, subject),
        });
      }
    }
  },
  yaml: {
    via: "never",
    reason:
      "Services in YAML files often share a network on purpose, and network policies are often kept in other files.",
  },
});

/** A store's chart that admits everybody counts even if the store has a login, because the value sounds like a lock. */
function findExposures(subject: Subject): readonly Exposure[] {
  const { table } = subject;
  const unlocked = exposuresOf(table).filter(({ row }) => undoesPolicies(row, subject));
  const unprotected = unprotectedExposuresOf(table).filter(
    (exposure) => !isLeftToOtherRule(exposure, subject),
  );
  return [...unlocked, ...unprotected];
}

function undoesPolicies({ origin, from }: Reach, { deployment, table }: Subject): boolean {
  return (
    origin.kind === "chart" &&
    from.kind === "anybody" &&
    hasNetworkPolicies(deployment, table.target)
  );
}

/** Whether it gets around the login or the policies that the program has. */
function defeatsProtection({ listener, row }: Exposure, subject: Subject): boolean {
  return listener.kind === "internal" || undoesPolicies(row, subject);
}

function isLeftToOtherRule({ listener, row }: Exposure, { deployment, table }: Subject): boolean {
  const { kind, name, component } = listener;
  const { authorization, milvusVersion, publications } = deployment;

  // `missing-authorization`: there is no login to get around.
  if (component?.product === "milvus" && clientProtectionOf(deployment) === "none") return true;
  // `open-management-port`
  if (kind === "management" && authorization && managementSwitchOf(milvusVersion)) return true;
  // `exposed-store`, `exposed-console` and `exposed-metrics`
  if (publications.some((publication) => isOpen(publication) && publishes(publication, listener)))
    return true;

  // `joined-store`, for all ports of that store.
  const join = joinBehind(row, deployment);
  return (
    join !== undefined &&
    exposuresOf(table).some((other) => other.listener.name === name && isJoinedStore(other, join))
  );
}

function chooseMessage(exposures: readonly Exposure[]): "chart" | "known" | "open" {
  if (exposures.some(({ row }) => row.origin.kind === "chart")) return "chart";
  return exposures.every(({ listener }) => listener.protection === "none") ? "open" : "known";
}

function describeSource(row: Reach, deployment: Deployment): string {
  const join = joinBehind(row, deployment);
  if (join !== undefined) return `every container on network "${join.label}"`;
  return row.from.kind === "anybody" ? "every pod" : endText(row.from);
}

const accept = 'add `allow unprotected-port "REASON"` to the cluster file';

function advise(row: Reach, exposures: readonly Exposure[], subject: Subject): Advice {
  const { deployment, table } = subject;
  const join = joinBehind(row, deployment);
  if (join !== undefined) return adviseOnNetwork(join, exposures, subject);

  const { kind, at } = row.origin;
  if (kind === "expose")
    return {
      help:
        "Don't expose the port, and reach a pod with `kubectl port-forward` instead. If those pods need the port, " +
        `${accept}.`,
    };

  const ownPolicies = `If your own network policies already block access, ${accept} instead.`;
  const ofChart =
    kind === "chart" ? ", and remove `networkPolicy` from the data store's Helm values" : "";
  if (!hasNetworkPolicies(deployment, table.target))
    return {
      ...advising`Set ${toWrite("network-policies on")} in the \`target\` block${ofChart}. ${ownPolicies}`,
      fixes: at?.at(-1) === "network-policies" ? [write("network-policies on")] : [],
    };
  if (kind !== "chart")
    return { help: `None of milvusc's network policies apply to these pods. ${ownPolicies}` };

  return {
    help:
      "Remove `networkPolicy` from the data store's Helm values. milvusc's own policy already " +
      "protects it, but Kubernetes allows any traffic that either policy allows.",
  };
}

function adviseOnNetwork(join: Join, exposures: readonly Exposure[], subject: Subject): Advice {
  const { deployment, written } = subject;
  const isOwnNetwork = deployment.networks.some(
    ({ name }) => join.path.at(-1) === `network:${name}`,
  );
  if (isOwnNetwork) {
    const setting = `network apps { members ${accessRole(deployment)}; ports client }`;
    return {
      help:
        "Move the other containers to a new network, defined in `target compose` as " +
        `\`${setting}\`. Then ${accept}.`,
    };
  }

  const isInMilvus = exposures.some(
    ({ listener, row }) =>
      listener.component?.product === "milvus" && row.origin.kind === "unfiltered",
  );
  if (!isInMilvus)
    return {
      help:
        "Remove the component from `members`, or stop exposing it. milvusc's " +
        "load balancer forwards all of its ports to this network.",
    };

  const head = written(join.path);
  const ports = written([...join.path, "ports"] as IrPath);
  const edits = (words: Span) =>
    ports ? replaced(ports, "ports client") : addToBlock(words, "ports client");
  return {
    ...advising`Add ${toWrite("ports client")} inside the braces of \`${head ? textOfSpan(head) : "join"}\`. milvusc
      will then connect that network to Milvus through a load balancer, which forwards only the client port.`,
    fixes: [edit(adding("ports client"), edits)],
  };
}

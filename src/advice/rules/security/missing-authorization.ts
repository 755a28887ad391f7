import { advising, toWrite } from "../../../base/diagnostics/advice.ts";
import type { Span } from "../../../base/text/source.ts";
import type { AdvisoryId } from "../../../catalog/lines.ts";
import { vulnerabilitiesOf } from "../../../catalog/version.ts";
import { addStatements, fixAt, write } from "../../../compiler/passes/fixes.ts";
import { findOpenClientPort } from "../../../compiler/passes/ports/published.ts";
import { severityOfDefault } from "../../../compiler/passes/required-choice.ts";
import { type DeploymentContext, defineRule, message } from "../../../compiler/passes/rule.ts";
import { type IrPath, publicationPath } from "../../../ir/origins.ts";
import { isKubernetes } from "../../../ir/queries.ts";
import { waysInOf } from "../../../ir/target-settings.ts";
import { standalone, withoutLogin } from "../examples.ts";
import { findOverriddenWayIn } from "./open-client-port.ts";

const bypass: AdvisoryId = "CVE-2025-64513";

/** Returns the end of a help that advises a login, if this release lets anyone past it. */
export function bypassAdvice(version: string | undefined): string {
  const isOpen = version && vulnerabilitiesOf(version).some(({ id }) => id === bypass);
  return isOpen
    ? ` Upgrade Milvus too, because anyone can bypass authentication in ${version} (${bypass}).`
    : "";
}

const programHelp = advising`Add ${toWrite('authorization on { root secret "NAME" }')}. If the cluster is already
  running, see \`milvusc explain passwords\`.`;

interface WayIn {
  readonly name: string;
  readonly at: IrPath | Span;
  readonly isOverride?: true;
  readonly isPort?: true;
  readonly component?: "attu";
}

/** Returns the first load balancer, node port, Ingress, gateway or host port that leads to Milvus or to Attu. */
function findWayIn(context: Omit<DeploymentContext<never>, "report">): WayIn | undefined {
  const { deployment, targets } = context;
  // Attu has its own client certificate, so mutual TLS doesn't keep its visitors out.
  if (deployment.tls !== "mutual") {
    const [stated] = targets.filter(isKubernetes).flatMap((target) => waysInOf(deployment, target));
    if (stated !== undefined) return stated;

    const toMilvus = findOverriddenWayIn(context);
    if (toMilvus !== undefined) return { ...toMilvus, isOverride: true };

    const port = findOpenClientPort(context);
    if (port !== undefined && !port.isDefault)
      return { name: "`expose client`", at: publicationPath(port), isPort: true };
  }

  const toAttu = findOverriddenWayIn(context, "attu");
  return (
    toAttu && { ...toAttu, name: `${toAttu.name} to Attu`, isOverride: true, component: "attu" }
  );
}

export const missingAuthorization = defineRule({
  code: "missing-authorization",
  severity: { development: "off", test: "off", production: "warning" },
  hasOwnSeverities: true,
  summary: "authentication is off in production, or in a cluster that can be reached from outside",
  why: "Anyone who can reach Milvus's client port can read, change and drop every collection.",
  ...programHelp,
  source: "milvus-io/milvus configs/milvus.yaml, common.security.authorizationEnabled",
  messages: {
    open: message`authentication is off, and other hosts can reach Milvus's client port`,
    inside: message`authentication is off`,
    outside: message`authentication is off, and ${"door"} makes Milvus reachable from outside`,
    unstated: message`${"door"} makes Milvus reachable from outside, but the cluster file doesn't say whether clients
      must log in`,
  },
  examples: {
    wrong: `${withoutLogin}; standalone { cpu 2; memory 8Gi } >`,
    right: `${standalone}; standalone { cpu 2; memory 8Gi } >`,
  },
  check(context) {
    const { deployment, tables, written, place, report } = context;
    if (deployment.authorization) return;

    const { name } = deployment;
    const advice = advising`${programHelp}${bypassAdvice(deployment.milvusVersion)}`;
    const at = written(["authorization"]);
    const statement = `authorization on { root secret "${name}-root" }`;
    const fixes =
      at === undefined ? fixAt(place([]), addStatements(statement)) : fixAt(at, write(statement));

    const wayIn = findWayIn(context);
    const severity = severityOfDefault(context, ["authorization"], "missing-authorization");
    if (wayIn !== undefined && severity !== undefined) {
      report("unstated", {
        at: wayIn.at,
        params: { door: wayIn.name },
        ...(wayIn.component && { component: wayIn.component }),
        severity,
        help:
          `To require a login, add \`${statement}\`. To let in anyone who can reach that address, ` +
          `add \`authorization off\`.${bypassAdvice(deployment.milvusVersion)}`,
        fixes,
      });
      return;
    }

    // The check of YAML below warns of the ways in that overrides open.
    if (wayIn !== undefined && !wayIn.isOverride && !wayIn.isPort) {
      report("outside", {
        at: wayIn.at,
        params: { door: wayIn.name },
        severity: "warning",
        ...advice,
        fixes,
      });
      return;
    }

    const isReached = findOpenClientPort({ deployment, tables }) !== undefined;
    report(isReached ? "open" : "inside", { at: at ?? place([]), ...advice, fixes });
  },
  yaml: { via: "yaml-rules" },
});

/** The ports that `expose` opens beyond loopback, with those whom the targets really let in. */

import { listed } from "../../../base/text/lists.ts";
import { textOfSpan } from "../../../base/text/source.ts";
import { type IrPath, publicationPath, type Resolved } from "../../../ir/origins.ts";
import { dependencyOf } from "../../../ir/queries.ts";
import { endText, exposuresOf, type Listener, type ReachTable } from "../../../ir/reach.ts";
import type { Publication } from "../../../ir/schema.ts";
import { edit, guarded, onLoopback, replaced } from "../fixes.ts";
import { isOpen } from "../queries.ts";
import { severityOfDefault } from "../required-choice.ts";
import type { DeploymentContext, RulePlace } from "../rule.ts";

export interface PublishedPort {
  readonly publication: Publication;
  readonly listener: Listener;
  /** Who reaches it, such as `the namespace shop`. */
  readonly who: string;
  /** Only those whom `clients` names reach it. */
  readonly isNarrowed: boolean;
  /** How to close it. */
  readonly advice: Pick<RulePlace, "help" | "fixes">;
}

export const otherHosts = "other hosts";

/** Returns the message for the protection of a store or a console. */
export function loginVariantOf({ protection }: Listener): "loginless" | "known" | "login" {
  if (protection === "none") return "loginless";
  return protection === "known-password" ? "known" : "login";
}

/** Returns the error for an object store that everybody reaches, if the cluster file gives it no `credentials`. */
export function requireCredentials(
  context: Resolved,
  { listener, isNarrowed, advice }: PublishedPort,
  code: string,
): Pick<RulePlace, "severity" | "help"> | undefined {
  const { product } = dependencyOf(context.deployment, "objects");
  const severity = severityOfDefault(context, ["dependencies", "objects", "credentials"], code);
  if (listener.component?.product !== product || isNarrowed || severity !== "error")
    return undefined;

  const close = advice.help ?? "Publish the port on 127.0.0.1 only.";
  const login = `add \`storage ${product} { credentials generated secret ${context.deployment.name}-${product} }\``;
  return { severity, help: `${close} If other hosts need access, ${login}.` };
}

export function publishes({ component, endpoint }: Publication, listener: Listener): boolean {
  return listener.component?.name === component && listener.endpoint === endpoint;
}

/** Returns each such port of one kind once, as it is on the target that opens it most. */
export function findPublished(
  { deployment, tables }: Pick<DeploymentContext<never>, "deployment" | "tables">,
  kind: Listener["kind"],
): readonly PublishedPort[] {
  return deployment.publications.filter(isOpen).flatMap((publication) => {
    const ports = tables().flatMap((table) => readPublished(publication, kind, table) ?? []);
    const unprotected = ports.filter(({ listener }) => listener.protection === "none");
    const weakest = unprotected.length > 0 ? unprotected : ports;
    return weakest.find(({ isNarrowed }) => !isNarrowed) ?? weakest.slice(0, 1);
  });
}

function readPublished(
  publication: Publication,
  kind: Listener["kind"],
  table: ReachTable,
): PublishedPort | undefined {
  const exposures = exposuresOf(table).filter(({ listener }) => publishes(publication, listener));
  const listener = exposures[0]?.listener;
  if (listener?.kind !== kind) return undefined;

  const sources = exposures.map(({ row }) => row.from);
  const isNarrowed = sources.every(
    (end) => end.kind === "pods" || (end.kind === "range" && !end.cidr.endsWith("/0")),
  );
  const who = isNarrowed ? listed([...new Set(sources.map(endText))]) : otherHosts;
  const port = { publication, listener, who, isNarrowed };
  if (table.platform === "docker") return { ...port, advice: { fixes: [onLoopback(publication)] } };

  // On Kubernetes, a loopback address would lock the clients out, and let the whole namespace in.
  const help = isNarrowed
    ? "If those clients don't need the port, remove this `expose`. You can " +
      "still reach a pod with `kubectl port-forward`."
    : "Remove this `expose`, and reach a pod with `kubectl port-forward` " +
      "instead. Or use `clients` to limit who can connect.";
  const close = edit("stop exposing the port", (words) => {
    const [head] = /^expose\s+\S+/.exec(textOfSpan(words)) ?? [];
    return head === undefined ? [] : replaced(words, `${head} off`);
  });
  const obstacle = "clients inside Kubernetes would lose access to the port too";
  return { ...port, advice: { help, fixes: isNarrowed ? [] : [guarded(close, { obstacle })] } };
}

/**
 * Whoever closes a side port should not think that the cluster is closed. Only one finding gets this label: that of
 * the metrics port, or else the first.
 */
export function clientPortLabels(
  context: Pick<DeploymentContext<never>, "deployment" | "written" | "tables">,
  sidePort: Publication,
): readonly { at: IrPath; message: string }[] {
  const { deployment, written } = context;
  const open = deployment.publications.filter(isOpen);
  const client = findOpenClientPort(context);
  const others = open.filter(({ component }) => component !== client?.component);
  const metrics = open.find(
    ({ component, endpoint }) => component === client?.component && endpoint === "metrics",
  );
  if (client === undefined || sidePort !== (metrics ?? others[0])) return [];

  const at = publicationPath(client);
  const isGuarded = deployment.authorization || deployment.tls === "mutual";
  const message = `port ${client.port} is open too, and lets anyone access every collection without authentication`;
  return isGuarded || written(at) === undefined ? [] : [{ at, message }];
}

/** Returns the publication of the client port, if a target lets everybody reach it. */
export function findOpenClientPort(
  context: Pick<DeploymentContext<never>, "deployment" | "tables">,
): Publication | undefined {
  return findPublished(context, "client").find(
    ({ listener, isNarrowed }) => listener.endpoint === "client" && !isNarrowed,
  )?.publication;
}

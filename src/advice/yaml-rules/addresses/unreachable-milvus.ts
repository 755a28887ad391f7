import { get } from "../../../view/node.ts";
import type { View, Workload } from "../../../view/view.ts";
import { applicationFaults, type Fault, faultMessages } from "../applications/faults.ts";
import { applicationOf, type Client, milvusOf } from "../applications/from-files.ts";
import { podOf } from "../pods.ts";
import type { LintContext, SpanReport } from "../rule.ts";
import { defineFileRule } from "../rule.ts";
import { areConnected, hasOnlyServices } from "../view-queries.ts";
import { type ClientDial, dialsOf, spanOfVariable, storeDialsOf } from "./clients.ts";

export const unreachableMilvus = defineFileRule({
  code: "unreachable-milvus",
  severity: "warning",
  harm: "start",
  summary: "an application's address, proxy or credentials keep it from connecting to Milvus",
  why: "Milvus will run, but the application's connections will be refused or time out.",
  help: "Connect to Milvus's service name and its container port.",
  source: "langgenius/dify#8725, #14770; docs.docker.com/compose/how-tos/networking",
  messages: faultMessages,
  examples: {
    wrong: { app: ["image: example/app:1", "MILVUS_URI: http://localhost:19530"] },
    right: { app: ["image: example/app:1", "MILVUS_URI: http://standalone:19530"] },
  },
  check(context) {
    const { view, report } = context;
    for (const client of clientsIn(view))
      for (const fault of faultsOf(client, context)) reportFault(report, client, fault);

    for (const dial of storeDialsOf(view)) {
      const { client, host, at } = dial;
      const store = findStoreApart(context, dial);
      if (store === undefined) continue;
      report("apart", {
        at,
        component: client.component,
        params: { client: client.name, host, server: store.name },
        why: "The application won't be able to use Milvus's object store.",
        help:
          `Add \`${client.networks[0]?.key}\` to the \`networks\` of ` +
          `"${store.name}", or give the application its own object store.`,
      });
    }
  },
});

export function clientsIn(view: View): readonly Client[] {
  const workloads = new Set(dialsOf(view).map(({ client }) => client));
  return [...workloads].map((workload) => ({ workload, view }));
}

/** Returns what keeps a client from using the Milvus of `context`, which may be in other files. */
export function faultsOf(client: Client, context: LintContext): readonly Fault[] {
  const { workload, view } = client;
  const dials = dialsOf(view).filter((dial) => dial.client === workload);
  const faults = applicationFaults(
    applicationOf(client, context),
    milvusOf(context, client),
    dials,
  );

  // Attu asks its user for the login. An application may read it from a mounted file or a secret.
  const mayHaveLogin =
    workload.product === "attu" || get(workload.node, "secrets") || workload.mounts.length > 0;
  return faults.filter(({ kind }) => kind !== "loginless" || !mayHaveLogin);
}

export function reportFault(
  report: SpanReport<typeof faultMessages>,
  { workload }: Client,
  { kind, params, variable, isCertain, why, help }: Fault,
): void {
  // Two passwords in the same files contradict each other, whatever has happened since the first start.
  const isNote = !isCertain && kind !== "password";
  report(kind, {
    at: spanOfVariable(workload, variable),
    component: workload.component,
    params,
    why,
    help,
    ...(isNote && { severity: "note" }),
    ...(isNote && kind !== "desktop" && { harm: "none" }),
  });
}

/** Returns Milvus' store with this name, if the name leads the client nowhere. */
function findStoreApart(
  { view, servers }: LintContext,
  { client, host }: ClientDial,
): Workload | undefined {
  if (view.target !== "compose" || isOnHost(client) || !hasOnlyServices(client)) return undefined;

  const named = [...view.workloads, ...view.neighbours].filter(({ hosts }) =>
    hosts.some((name) => name.toLowerCase() === host),
  );
  if (!named.every((service) => isApart(client, service))) return undefined;
  return named.find((service) => servers.includes(service) && service.product !== "milvus");
}

function isOnHost({ networks }: Workload): boolean {
  return networks.some(({ key }) => key === "host");
}

/** In another container's network, a client resolves what that container resolves. */
function isApart(client: Workload, server: Workload): boolean {
  if (podOf(client)) return false;
  if ([client, server].some(({ networks }) => networks.some(({ key }) => key.includes(":"))))
    return false;
  const isMapped = get(client.node, "extra_hosts") ?? get(client.node, "links");
  return !isMapped && (isOnHost(client) || !areConnected(client, server));
}

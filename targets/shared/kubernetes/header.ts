/** What all Kubernetes targets say in the header of their main file, and in the steps beside it. */

import { uniqueBy } from "../../../src/base/text/lists.ts";
import type { Form } from "../../../src/compiler/target.ts";
import { gitOpsNames, gitOpsOf, gitOpsTitle } from "../../../src/ir/gitops.ts";
import { hasParentChart } from "../../../src/ir/own-values.ts";
import type { ReachTable } from "../../../src/ir/reach.ts";
import { restoreFileName } from "../../../src/ir/schedule.ts";
import { copyName, restoreLines } from "../drill.ts";
import { allowedLines, contextLines, noticeLines, placeOfSteps, startLine } from "../header.ts";
import { admissionAdvice, clientsText, loginText, outboundText } from "../reach/lines.ts";
import { type InstallStep, printAction, printSteps } from "../steps.ts";
import { type Layout, printKubectl } from "./layout.ts";
import { listFirstSteps } from "./requirements.ts";

/** How one target installs a cluster, and how clients then find it. */
export interface Setup {
  readonly steps: readonly InstallStep[];
  /** The words of kubectl commands that return when Milvus is ready. A port forward fails before that. */
  readonly waits: readonly string[];
  /** Further lines on the installation. */
  readonly remarks: readonly string[];
  /** What the user must know before the first start, even with `milvusc apply`. The steps say it too. */
  readonly caution?: readonly string[];
  /** The Service that applications connect to. */
  readonly service: string;
  /** What `kubectl get` shows the state with, if not the pods. */
  readonly status?: string;
  readonly table: ReachTable;
}

/** Returns the header of a main file. `page` is the target's page in the manual. */
export function kubernetesHeader(layout: Layout, form: Form, page: string): readonly string[] {
  const { deployment, target, context } = layout;
  const tool = gitOpsOf(deployment, target)?.tool;
  const start =
    tool === undefined
      ? [startLine(form, !hasParentChart(deployment, target))]
      : [
          gitOpsTitle + tool,
          `Start:  commit and push, and ${gitOpsNames[tool]} installs this folder. What to create first is listed ` +
            `${placeOfSteps(form)}.`,
        ];
  return [
    ...contextLines(context),
    ...start,
    ...noticeLines(deployment),
    ...allowedLines(deployment),
    `Manual: milvusc explain ${page}`,
  ];
}

/** Returns the lines that say how to install the cluster without `milvusc apply`, and what to do afterwards. */
export function byHandLines(layout: Layout, setup: Setup, form: Form): readonly string[] {
  const { deployment, context } = layout;
  const { waits, remarks, status = "pods", table } = setup;
  const waiting = waits.map(
    (words): InstallStep => ({
      label: "Wait",
      action: `${printKubectl(layout)} ${words} --timeout=20m`,
    }),
  );
  const outbound = outboundText(table, deployment);
  const backups = backupLines(layout);

  return [
    ...introduce(layout, form),
    "",
    ...printSteps([...listAllSteps(layout, setup), ...waiting], context),
    ...remarks,
    "",
    "Once the cluster is running:",
    "",
    ...[...connectLines(layout, setup), ...furtherConnectLines(layout, setup)].map(
      (line, index) => (index === 0 ? "Client: " : "        ") + line,
    ),
    ...(outbound === undefined ? [] : [`Note:   ${outbound}`]),
    `Status: ${printKubectl(layout)} get ${status}`,
    changeLine(layout),
    ...(backups.length === 0 ? [] : ["", ...backups]),
  ];
}

/** Returns the steps of a first installation, after those that create its Secrets and ConfigMaps. */
export function listAllSteps(layout: Layout, { steps }: Setup): readonly InstallStep[] {
  // The steps of a target may create the namespace too.
  const all = uniqueBy([...listFirstSteps(layout), ...steps], ({ action }) =>
    printAction(action, layout.context),
  );
  return all.toSorted((first, second) => Number(isNeed(second)) - Number(isNeed(first)));
}

function isNeed({ label }: InstallStep): boolean {
  return label === "Needs";
}

function introduce({ deployment, target }: Layout, form: Form): readonly string[] {
  const tool = gitOpsOf(deployment, target)?.tool;
  if (tool !== undefined)
    return [
      `${gitOpsNames[tool]} installs cluster "${deployment.name}", so you can skip the install commands below.`,
      "You do need to create any Secrets and ConfigMaps that they list. See `milvusc explain gitops`.",
    ];

  const where = form === "files" ? " in this folder" : "";
  return [
    `To install cluster "${deployment.name}" without \`milvusc apply\`, take these steps${where}:`,
  ];
}

function changeLine({ deployment, target }: Layout): string {
  return gitOpsOf(deployment, target)
    ? "Change: edit the cluster file, run `milvusc build`, then commit and push."
    : "Change: edit the cluster file and run `milvusc apply`. It detects changes that would cut Milvus off from its " +
        "data, as do `milvusc build --out` and `milvusc diff`.";
}

/** Returns the address of the cluster and who may use it, and then its host names outside Kubernetes. */
export function connectLines(layout: Layout, { service, table }: Setup): readonly string[] {
  const { deployment, namespace, client } = layout;
  const clients = clientsText(table);
  const expose = `add \`expose client ${client.port}\` to the cluster file`;
  if (clients === undefined)
    return [`clients can't connect, because no port is exposed. To let them in, ${expose}.`];

  const access = `${clients}, ${loginText(deployment)}`;
  if (service === "") return [`use a pod's IP address, ${access}. To get a Service, ${expose}.`];

  const scheme = deployment.tls === "off" ? "http" : "https";
  return [`${scheme}://${service}.${namespace}:${client.port}, ${access}`, ...routeLines(layout)];
}

function routeLines({ options: { ingress, gateway } }: Layout): readonly string[] {
  return Object.entries({ Ingress: ingress, Gateway: gateway }).flatMap(([kind, route]) => {
    if (route === undefined) return [];
    const rest = route.rest === undefined ? "" : `, and ${route.rest} for REST`;
    return `Through the ${kind}: ${route.host}${rest}`;
  });
}

/** Returns how clients in other places can connect. */
function furtherConnectLines(layout: Layout, { service, table }: Setup): readonly string[] {
  if (service === "" || clientsText(table) === undefined) return [];

  const advice = admissionAdvice(table, layout.deployment);
  return [
    ...(advice === undefined ? [] : [advice]),
    `From your computer: ${printKubectl(layout)} port-forward service/${service} ${layout.client.port}`,
  ];
}

/** Says for which names backups verify the certificate of Milvus: `services`, unless there is an alias. */
export function certificateLines(
  { deployment, client }: Layout,
  services: readonly string[],
): readonly string[] {
  if (deployment.tls === "off" || deployment.backup === undefined) return [];
  const [names = `${services.join(" and ")}, or for an \`alias\` that you add`] =
    client.component.aliases;
  return [`Note:   backups need a Milvus certificate that is valid for ${names}.`];
}

function backupLines(layout: Layout): readonly string[] {
  const { deployment, target, namespace } = layout;
  return deployment.components.flatMap(({ name, schedule, cloudIdentity }) => {
    if (schedule === undefined) return [];
    const copy = copyName(deployment);
    return [
      `Backup now: ${printKubectl(layout)} create job ${name}-now --from=cronjob/${name}`,
      ...restoreLines(deployment, target, (backup) => `sh ${restoreFileName} ${backup}`),
      ...(cloudIdentity
        ? [
            `        The cloud identity must also trust the ServiceAccount ${namespace}/${name},`,
            `        and the ServiceAccounts in namespace "${copy}".`,
          ]
        : []),
    ];
  });
}

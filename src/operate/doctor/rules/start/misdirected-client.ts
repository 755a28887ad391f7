import { adviseAddress } from "../../../../advice/yaml-rules/applications/address.ts";
import { dialsIn } from "../../../../advice/yaml-rules/applications/dials.ts";
import {
  applicationFaults,
  type Fault,
  faultMessages,
} from "../../../../advice/yaml-rules/applications/faults.ts";
import { listed } from "../../../../base/text/lists.ts";
import { shellWord } from "../../../../base/text/shell.ts";
import type { System } from "../../../cluster/system.ts";
import { type Client, judgeApplications } from "../../applications/judge.ts";
import {
  describeEvidence,
  describeReplacement,
  replaceApplication,
  restartApplication,
} from "../../applications/remedy.ts";
import { asWritten } from "../../applications/sides.ts";
import { type RemedyStep, toolStep } from "../../remedies.ts";
import { defineSystemRule } from "../../rule.ts";

export const misdirectedClient = defineSystemRule({
  code: "misdirected-client",
  severity: "error",
  effect: "none",
  summary: "an application's environment variables or networks prevent it from reaching Milvus",
  symptoms: ["an application can't connect, although Milvus is healthy"],
  why:
    "Inside a container, localhost is the container itself, and a service's name only resolves on that " +
    "service's networks.",
  help:
    "Connect to the Milvus service's name on port 19530, and use https:// only if Milvus has TLS enabled. Put " +
    "both containers on the same network. If you use an HTTP proxy, add Milvus to no_proxy.",
  source: "langgenius/dify#8725",
  messages: faultMessages,
  check(system, report) {
    for (const { client, faults = [], severity } of judgeApplications(system)) {
      const [fault] = faults;
      if (fault === undefined) continue;

      const { workload } = client;
      const variable = workload?.variables.get(fault.variable ?? "");
      report(fault.kind, {
        at: (fault.kind === "apart" ? undefined : variable?.at) ?? workload?.at,
        seen: [...describeNetworks(client, fault), ...describeEvidence(client, system)],
        severity,
        why: fault.why ?? "The application can't connect to Milvus.",
        ...advise(client, fault, faults, system),
        params: fault.params,
      });
    }
  },
});

function describeNetworks({ container, application, milvus }: Client, { kind }: Fault): string[] {
  if (kind !== "apart") return [];

  const ofMilvus = new Set(milvus.entrances.flatMap(({ network }) => network?.name ?? []));
  return [
    `${container.name} is on network ${listed(application.networks)}, but Milvus is on ${listed([...ofMilvus])}`,
  ];
}

function advise(
  client: Client,
  fault: Fault,
  faults: readonly Fault[],
  system: System,
): { readonly help: string; readonly commands: readonly RemedyStep[] } {
  const { application, milvus, container } = client;
  const commands = replaceApplication(client, system);
  if (isFileRight(client, fault))
    return {
      help:
        "The application's Compose file is already correct, but its container was created before that change. " +
        "Recreate the container.",
      commands,
    };

  const { network } = adviseAddress(application, milvus, fault.dial) ?? {};
  const isWithoutFile = container.project === undefined && container.pod === undefined;
  if (isWithoutFile && network && faults.length === 1 && fault.kind === "apart") {
    const words = `network connect ${shellWord(network.name)} ${shellWord(container.name)}`;
    return {
      help:
        `Connect the container to network "${network.name}", and add that network whenever you recreate the ` +
        "container.",
      commands: [toolStep(system, words), ...restartApplication(client, system)],
    };
  }

  const sentences = [
    ...faults.map(({ help }) => help),
    describeUnusedVariable(client, fault),
    describeReplacement(client, system),
  ];
  return { help: sentences.filter(Boolean).join(" "), commands };
}

/** The log shows another address than the variables have. */
function describeUnusedVariable({ application }: Client, { dial }: Fault): string | undefined {
  const [written] = dialsIn(application.variables);
  if (dial.variable !== undefined || written === undefined) return undefined;
  return `The application didn't use the address in ${written.variable}, so check which variable its code reads.`;
}

function isFileRight({ application, milvus, workload }: Client, { dial }: Fault): boolean {
  if (workload === undefined) return false;

  const written = asWritten(application, workload);
  const isChanged = (name: string | undefined): boolean =>
    name !== undefined && written.variables.get(name) !== application.variables.get(name);
  const dials = dialsIn(written.variables);
  // An address from the log stays in use, unless the file sets a new variable.
  const isReplaced =
    dial.variable !== undefined || dials.some(({ variable }) => isChanged(variable));

  return applicationFaults(written, milvus, isReplaced ? dials : [dial]).length === 0;
}

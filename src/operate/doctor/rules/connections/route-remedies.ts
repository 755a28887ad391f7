/** How to repair the route from Milvus to a store that is well itself. */

import { pathWord, shellWord } from "../../../../base/text/shell.ts";
import { hostOf } from "../../../../view/cluster/stores.ts";
import type { System } from "../../../cluster/system.ts";
import { type BrokenRoute, portOf, serversOf } from "../../evidence/store-routes.ts";
import { apply, applyProgram, isKubernetes, type RemedyStep, toolStep } from "../../remedies.ts";

interface Remedy {
  readonly help: string | undefined;
  readonly commands: readonly RemedyStep[];
  readonly effect?: "none";
}

export function remedyOf(route: BrokenRoute, system: System): Remedy {
  return isKubernetes(system) ? onKubernetes(route, system) : onEngine(route, system);
}

/** A container that has left a network, or has lost its name there, gets both back when it is recreated. */
function onEngine({ milvus, probe }: BrokenRoute, system: System): Remedy {
  const host = hostOf(probe.address ?? "");
  const server = serversOf(system, probe.kind).find(({ service }) => service === host);
  const isAddressRight =
    server !== undefined && (server.storePort ?? portOf(probe)) === portOf(probe);
  const words = isAddressRight ? ["--force-recreate", server.service, milvus.service] : [];
  return { help: undefined, commands: apply(system, ...words) };
}

function onKubernetes(route: BrokenRoute, system: System): Remedy {
  const { probe, cause } = route;
  const patch = patchOf(route, system);
  if (patch !== undefined)
    return {
      help:
        "Fix the Service with the command below. If your manifests or Helm values have the same mistake, fix " +
        "them too.",
      commands: [
        toolStep(system, `patch service ${shellWord(probe.service?.name ?? "")} ${patch}`),
      ],
      effect: "none",
    };
  if (cause === undefined && probe.service !== undefined)
    return {
      help: "The Service looks correct. Check that no NetworkPolicy blocks the connection and that DNS works.",
      commands: [toolStep(system, "get endpointslices,networkpolicies")],
      effect: "none",
    };
  const kustomization = system.files?.main.find(({ name }) =>
    /(?:^|\/)kustomization\.yaml$/.test(name),
  );
  const folder = kustomization?.name.replace(/\/?kustomization\.yaml$/, "") || ".";
  const canApply =
    cause !== undefined && kustomization !== undefined && system.files?.builtFrom === undefined;
  return {
    help:
      "Check that Milvus is configured with the name and port of the data store's Service, and that no " +
      "NetworkPolicy or firewall blocks the connection. Then apply your manifests or Helm release again.",
    commands: [
      (cause === undefined ? undefined : applyProgram(system)) ??
        (canApply
          ? toolStep(system, `apply -k ${pathWord(folder)}`, "replaces")
          : toolStep(system, "get services,endpointslices,networkpolicies")),
    ],
  };
}

/** `kubectl apply` removes no label that was added to a selector, and fails if a port has got another number. */
function patchOf({ probe, cause }: BrokenRoute, system: System): string | undefined {
  const { ports = [], correction, isHeadless } = probe.service ?? {};
  if (cause?.field === "selector" && correction !== undefined)
    return `-p ${shellWord(JSON.stringify({ spec: { selector: correction } }))}`;
  const listening = serversOf(system, probe.kind).find(({ storePort }) => storePort)?.storePort;
  const replace = (index: number, field: string): string | undefined => {
    const change = { op: "replace", path: `/spec/ports/${index}/${field}`, value: listening };
    return index < 0 ? undefined : `--type=json -p ${shellWord(JSON.stringify([change]))}`;
  };
  // With another port in its address, Milvus is the one that is wrong.
  if (isHeadless || listening !== portOf(probe)) return undefined;
  if (cause?.field === "targetPort")
    return replace(
      ports.findIndex(({ port }) => port === listening),
      "targetPort",
    );
  if (cause?.field === "port")
    return replace(
      ports.findIndex(({ target }) => target === listening),
      "port",
    );
  return undefined;
}

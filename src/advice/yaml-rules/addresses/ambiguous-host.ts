import { listed, uniqueBy } from "../../../base/text/lists.ts";
import type { Span } from "../../../base/text/source.ts";
import { message } from "../../../compiler/passes/rule.ts";
import { get } from "../../../view/node.ts";
import {
  type Dial,
  dialsOf,
  findNameClashes,
  isOn,
  isUsualName,
  type NameClash,
  rivalOf,
  sharedNetworksOf,
} from "../../../view/shared-names.ts";
import { currentText } from "../../../view/value.ts";
import type { Network, View } from "../../../view/view.ts";
import { yamlOf } from "../../rules/yaml-examples.ts";
import { defineFileRule } from "../rule.ts";
import { isEmitted } from "../view-queries.ts";

const joined = (lines: Readonly<Record<string, readonly string[]>>): string =>
  `${yamlOf(lines).trimEnd()}\nnetworks: { shop_default: { external: true } }\n`;

export const ambiguousHost = defineFileRule({
  code: "ambiguous-host",
  severity: "warning",
  harm: "data",
  summary: "one of the cluster's host names can resolve to a container in another project",
  why:
    "Docker resolves a name on all of a container's networks, so Milvus may " +
    "write its data to another project's data store.",
  help: "Give the service a unique alias on the cluster's own network, and connect to that alias.",
  source: "moby/moby libnetwork/sandbox.go, ResolveName; measured: milvusc explain verification",
  messages: {
    taken: message`"${"caller"}" connects to "${"host"}", but on network "${"network"}" that name belongs to a service
      in ${"file"}`,
    claimed: message`service "${"service"}" has the host name "${"host"}" on network "${"network"}", and ${"file"}
      uses that name too`,
    open: message`"${"caller"}" connects to ${"hosts"}, but another project's container on network "${"network"}"
      could have the same name`,
  },
  examples: {
    wrong: joined({ standalone: ["networks: [default, shop_default]"] }),
    right: joined({}),
  },
  check({ view, projects, report }) {
    // A name that two services of these files have is left to `duplicate-host-name`.
    const all = dialsOf(view).filter((dial) => sharedNetworksOf(dial).length > 0);
    // All roles connect to the same names. The first one stands for them.
    const exposed = uniqueBy(all, ({ host, store }) => `${host} ${store?.kind}`);
    const isOnExternalNetwork = view.workloads.some(({ networks }) =>
      networks.some(({ isExternal }) => isExternal),
    );
    const others = exposed.length > 0 || isOnExternalNetwork ? projects() : [];
    const unproven: Dial[] = [];

    for (const dial of exposed) {
      const { caller, host, store } = dial;
      const rival = rivalOf(dial, view, others);
      if (rival === undefined) {
        unproven.push(dial);
        continue;
      }

      const file = rival.workload.at.source.name;
      report("taken", {
        at: placeOf(dial, rival.network, view),
        component: caller.component,
        params: { caller: caller.name, host, network: currentText(rival.network.name), file },
        see: [{ span: rival.workload.at, message: "has this name too" }],
        help: helpFor(dial, rival.network, view),
        ...(store === undefined && {
          harm: "none",
          why: "It may connect to that service by mistake.",
        }),
      });
    }

    // For an emitted service, the finding belongs in the program.
    for (const clash of findNameClashes(view, others))
      if (!isEmitted(clash.workload.at) && !exposed.some(({ host }) => host === clash.host))
        report("claimed", {
          ...describeClash(clash),
          at: clash.workload.at,
          help: `Rename one of the two services, or remove "${clash.workload.name}" from this network.`,
        });

    const open = unproven.filter((dial) => dial.store && isUsualName(dial.host) && foreignTo(dial));
    for (const dials of Map.groupBy(open, ({ caller }) => caller).values()) {
      const first = dials[0] as Dial;
      const network = foreignTo(first) as Network;
      report("open", {
        at: placeOf(first, network, view),
        component: first.caller.component,
        params: {
          caller: first.caller.name,
          hosts: listed(dials.map(({ host }) => `"${host}"`)),
          network: currentText(network.name),
        },
        help: helpFor(first, network, view),
        harm: "none",
      });
    }
  },
});

/** Returns the parts of the finding `claimed` that are the same for a program and for a hand-written file. */
export function describeClash({ workload, host, rival }: NameClash): ClashDescription {
  const { at } = rival.workload;
  return {
    component: workload.component,
    params: {
      service: workload.name,
      host,
      network: currentText(rival.network.name),
      file: at.source.name,
    },
    see: [{ span: at, message: "has this name too" }],
    why:
      "Docker resolves the name to both containers, so the other project's " +
      "requests and data can reach the wrong service.",
  };
}

interface ClashDescription {
  readonly component: string;
  readonly params: Readonly<Record<"service" | "host" | "network" | "file", string>>;
  readonly see: readonly { readonly span: Span; readonly message: string }[];
  readonly why: string;
}

/** A network of another project on which the server is not. A container of that name there wins every time. */
function foreignTo(dial: Dial): Network | undefined {
  return sharedNetworksOf(dial).find(
    (network) => network.isExternal && !isOn(dial.server, network),
  );
}

/** Nobody edits an emitted address, so the finding is where the user's file adds the network, or makes it external. */
function placeOf({ caller, at }: Dial, { key }: Network, { root }: View): Span {
  const joining = get(caller.node, "networks")?.fields?.get(key)?.keyAt;
  const declaration = get(root, "networks", key, "external")?.keyAt;
  return [at, joining, declaration].find((span) => span && !isEmitted(span)) ?? at;
}

function helpFor(dial: Dial, network: Network, view: View): string {
  const { caller, server, store, at } = dial;
  const { key, name, isExternal } = network;
  const caution = store
    ? " If Milvus has already run with this setup, read `milvusc explain application` first."
    : "";

  if (!isEmitted(at))
    return (
      `Give "${server.name}" a unique alias on the cluster's own network, and connect to that ` +
      `alias. etcd and message queues must also advertise the alias.${caution}`
    );

  const setting = isExternal ? `join "${currentText(name)}"` : `network ${key}`;
  if (!isEmitted(placeOf(dial, network, view)))
    return (
      `Add \`${setting} { members ${caller.component} }\` to \`target ` +
      `compose\`, and run \`milvusc build\` again.${caution}`
    );

  return store
    ? `Generate the file again with this release of milvusc.${caution}`
    : `Rename the other service, or remove "${caller.component}" from this network.`;
}

import { type Advice, advising, toWrite } from "../../../base/diagnostics/advice.ts";
import type { Span } from "../../../base/text/source.ts";
import type { Resolved } from "../../../ir/origins.ts";
import { placeOfKey } from "../../../ir/own-values.ts";
import { type KeyPath, keyText, valueAt, valueEntries } from "../../../ir/value-keys.ts";
import { bothNames } from "../queries.ts";
import { defineWorkspaceRule, message } from "../rule.ts";
import { type Claimant, mayMeet } from "./duplicate-public-host.ts";

const parent = `cluster prod standalone <
  milvus 2.6.27;
  authorization on { root secret root; management closed };
  target helm { service node-port 30530 }
>
`;
const child = (settings: string) =>
  `cluster staging extends prod < expose client 19531; target helm { namespace staging${settings} } >\n`;

export const sharedPublicAddress = defineWorkspaceRule({
  code: "shared-public-address",
  severity: "warning",
  summary:
    "two clusters use the same node port, or their overrides set the same host name or IP address",
  why:
    "Clusters inherit these values through `extends`. Either one of the two will be " +
    "rejected, or one cluster's clients will reach the other cluster.",
  help: "Give the second cluster a different value.",
  source: "kubernetes/ingress-nginx/docs/how-it-works.md (the oldest rule wins)",
  messages: { same: message`clusters ${"names"} both use the ${"what"} ${"value"}` },
  examples: {
    wrong: parent + child(""),
    right: parent + child("; service node-port 30531"),
  },
  check({ resolved, report }) {
    const owners = new Map<string, readonly Claim[]>();
    for (const claim of resolved.flatMap((cluster) => [
      ...nodePorts(cluster),
      ...ownClaims(cluster),
    ])) {
      const { cluster, target, what, value, remedy, at } = claim;
      const earlier = owners.get(`${what} ${value}`) ?? [];
      owners.set(`${what} ${value}`, [...earlier, claim]);
      const rival = earlier.find((other) => mayMeet(other, claim));
      if (rival === undefined) continue;

      const isShared = at.source.name === rival.at.source.name && at.start === rival.at.start;
      report("same", {
        at: isShared ? [] : at,
        in: cluster,
        params: { names: bothNames(cluster, rival.cluster), what, value },
        see: [{ at: rival.at, message: isShared ? "both clusters use this" : "also used here" }],
        ...advising`In the \`target ${target}\` block of cluster "${cluster.deployment.name}", use ${remedy}.`,
      });
    }
  },
  yaml: {
    via: "never",
    reason:
      "Two YAML files are often two versions of the same deployment, so milvusc doesn't compare them.",
  },
});

/** Something that only one cluster can have. */
interface Claim extends Claimant {
  readonly what: string;
  readonly value: string;
  readonly at: Span;
  /** The settings that give a cluster another one. */
  readonly remedy: Advice;
}

function nodePorts(cluster: Resolved): readonly Claim[] {
  const { deployment, origins } = cluster;
  return Object.entries(deployment.targets).flatMap(([target, settings]) => {
    const port = settings.findLast(({ name }) => name === "service")?.arguments.port;
    if (port === undefined) return [];
    const at = origins.placeOf(["targets", target, "service"]);
    const remedy = advising`${toWrite("service node-port PORT")} with a different port, or \`service cluster-ip\``;
    return { cluster, target, what: "node port", value: String(port), at, remedy };
  });
}

const exclusiveKeys: readonly (readonly [key: RegExp, what: string])[] = [
  [/(?:^|\.)(?:ingress\.(?:rules|hosts|hostname)|route\.host)$/, "public host name"],
  [/\.external-dns\.alpha\.kubernetes\.io\/hostname$/, "public host name"],
  [/\.service\.nodePorts?\b|^service\.nodePort$/, "node port"],
  [/(?:^|\.)service\.(?:loadBalancerIP|externalIPs)$/, "IP address"],
];

function ownClaims(cluster: Resolved): readonly Claim[] {
  const { deployment, origins, ownPlaces } = cluster;

  return Object.entries(deployment.ownValues ?? {}).flatMap(([target, { values }]) =>
    valueEntries(values).flatMap(([path, written]) => {
      const [, what] = exclusiveKeys.find(([key]) => key.test(path.join("."))) ?? [];
      if (what === undefined || !isInUse(values, path, target)) return [];

      const places = ownPlaces?.get(target);
      const at = places ? placeOfKey(places, path) : origins.placeOf(["targets", target]);
      const texts = [written].flat().map((item) => valueAt(item, ["host"]) ?? item);
      const remedy = remedyFor(path, target);
      return [...new Set(texts)]
        .filter((text) => text && typeof text !== "object")
        .map((text) => ({ cluster, target, what, value: String(text), at, remedy }));
    }),
  );
}

function remedyFor(path: KeyPath, target: string): Advice {
  const set = toWrite(`set "${keyText(path)}" VALUE`);
  const ingress = path.slice(0, path.indexOf("ingress") + 1);
  const canTurnOff = ingress.length > 0 && target === "helm";
  return canTurnOff ? advising`${set}, or \`set ${keyText(ingress)}.enabled false\`` : set;
}

function isInUse(values: unknown, path: KeyPath, target: string): boolean {
  return path.every((key, index) => {
    const section = valueAt(values, path.slice(0, index + 1));
    const isEnabled = valueAt(section, ["enabled"]);
    // In the chart, these are off unless the values turn them on.
    if (target === "helm" && (key === "ingress" || key === "route")) return isEnabled === true;
    return isEnabled !== false && valueAt(section, ["type"]) !== "ClusterIP";
  });
}

/** Evaluates the NetworkPolicies of one namespace for its pods. Only TCP counts. */
import * as z from "zod/mini";
import type { Pod } from "./kinds.ts";
import type { KubeObject } from "./objects.ts";
import { normalizeRules } from "./policies.ts";

const maybe = z.optional;
const text = z.string();

const Selector = z.object({
  matchLabels: maybe(z.record(text, text)),
  matchExpressions: maybe(
    z.array(z.object({ key: text, operator: text, values: maybe(z.array(text)) })),
  ),
});
const Peer = z.object({
  podSelector: maybe(Selector),
  namespaceSelector: maybe(Selector),
  ipBlock: maybe(z.object({ cidr: text })),
});
const Port = z.object({
  protocol: text,
  port: maybe(z.union([z.number(), text])),
  endPort: maybe(z.number()),
});
const Rule = z.object({
  from: maybe(z.array(Peer)),
  to: maybe(z.array(Peer)),
  ports: maybe(z.array(Port)),
});
const Spec = z.object({
  podSelector: Selector,
  policyTypes: z.array(text),
  ingress: maybe(z.array(Rule)),
  egress: maybe(z.array(Rule)),
});

type Selector = z.infer<typeof Selector>;
type Rule = z.infer<typeof Rule>;
export type Peer = z.infer<typeof Peer>;
export type Policy = z.infer<typeof Spec> & { readonly name: string };

export interface Connection {
  readonly from: Pod;
  readonly to: Pod;
  readonly port: number;
}

const nameLabel = "kubernetes.io/metadata.name";

/** Returns undefined for a policy of an unknown form. */
export function readPolicy(object: KubeObject): Policy | undefined {
  const spec = Spec.safeParse(normalizeRules(object)).data;
  return spec && { ...spec, name: object.metadata.name };
}

/** Returns the rules of a policy for the connections to or from a pod. Undefined if it does not restrict them. */
export function rulesFor(
  policy: Policy,
  direction: "Ingress" | "Egress",
  pod: Pod,
): readonly Rule[] | undefined {
  if (!policy.policyTypes.includes(direction) || !selects(policy.podSelector, pod))
    return undefined;
  return (direction === "Ingress" ? policy.ingress : policy.egress) ?? [];
}

/** Whether the policies of one end surely forbid the connection. */
export function forbids(
  policies: readonly Policy[],
  direction: "Ingress" | "Egress",
  { from, to, port }: Connection,
  namespace: string,
): boolean {
  const [pod, other] = direction === "Ingress" ? [to, from] : [from, to];
  const lists = policies
    .map((policy) => rulesFor(policy, direction, pod))
    .filter((rules) => rules !== undefined);

  const mayAllow = (rule: Rule): boolean =>
    coversPort(rule, to, port) &&
    ((rule.from ?? rule.to)?.some((peer) => mayInclude(peer, other, namespace)) ?? true);
  return lists.length > 0 && !lists.flat().some(mayAllow);
}

/** Returns the ports that the containers of a pod declare. */
export function declaredPortsOf({ spec }: Pod) {
  return (spec?.containers ?? []).flatMap(({ ports = [] }) => ports);
}

export function coversPort({ ports }: Rule, pod: Pod, wanted: number): boolean {
  if (ports === undefined) return true;

  return ports
    .filter(({ protocol }) => protocol === "TCP")
    .some(({ port = wanted, endPort }) =>
      typeof port === "number"
        ? port <= wanted && wanted <= (endPort ?? port)
        : declaredPortsOf(pod).some(
            ({ name, containerPort }) => name === port && containerPort === wanted,
          ),
    );
}

/** Plugins disagree on whether a range includes pods, and of the namespace's labels only its name is known. */
function mayInclude(
  { podSelector = {}, namespaceSelector }: Peer,
  pod: Pod,
  namespace: string,
): boolean {
  const named = namespaceSelector?.matchLabels?.[nameLabel] ?? namespace;
  return named === namespace && selects(podSelector, pod);
}

function selects(
  { matchLabels = {}, matchExpressions = [] }: Selector,
  { metadata: { labels = {} } }: Pod,
): boolean {
  return (
    Object.entries(matchLabels).every(([key, value]) => labels[key] === value) &&
    matchExpressions.every(({ key, operator, values }) => {
      const isMet = values?.some((value) => value === labels[key]) ?? Object.hasOwn(labels, key);
      return operator.includes("Not") ? !isMet : isMet;
    })
  );
}

/** Returns a phrase such as `pods with app=shop in this namespace`. */
export function describePeer({ ipBlock, podSelector = {}, namespaceSelector }: Peer): string {
  if (ipBlock) return ipBlock.cidr;

  const pods = describeSelected("pods", podSelector);
  if (namespaceSelector === undefined) return `${pods} in this namespace`;
  const name = namespaceSelector.matchLabels?.[nameLabel];
  return `${pods} in ${name ? `the namespace ${name}` : describeSelected("namespaces", namespaceSelector)}`;
}

function describeSelected(
  noun: string,
  { matchLabels = {}, matchExpressions = [] }: Selector,
): string {
  const conditions = [
    ...Object.entries(matchLabels).map((pair) => pair.join("=")),
    ...matchExpressions.map(({ key, operator, values = [] }) =>
      [key, operator, ...values].join(" "),
    ),
  ];
  return conditions.length === 0 ? `all ${noun}` : `${noun} with ${conditions.join(",")}`;
}

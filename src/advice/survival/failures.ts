/**
 * The model of failures: what clients notice if one process, host or zone is lost, in the worst placement that the
 * emitted files allow. README.md has the reasons and the sources.
 */
import { uniqueBy } from "../../base/text/lists.ts";
import { smallestShare } from "../../catalog/sizing/copies.ts";
import { fullestDomain, spareMembers } from "../../catalog/stores/spare-members.ts";
import type { Survival } from "../../ir/schema.ts";
import type { Need, Part, Pool, Service, Topology } from "./topology.ts";

/** One process, or one of so many hosts or zones. */
export type Loss = Survival;

/** Most regions have three zones, and a majority needs three hosts. */
export const usualDomains = 3;

/**
 * `pause`: another process takes over, once the loss is noticed. `reload`: searches wait until the survivors have
 * loaded the lost share. `outage`: until the machine returns, or a new pod runs.
 */
export type Verdict = "pause" | "reload" | "outage";

export type Cause =
  /** Compose has one of each. */
  | "host"
  | "balancer"
  /** A store loses more members than it can spare. */
  | "quorum"
  /** A role loses all its processes. */
  | "replicas"
  /** The copies that could serve may be those without a streaming node. */
  | "leaders"
  /** No copy stays whole, and the data fits the remaining nodes of one, may fit them, or does not. */
  | "fits"
  | "unknown-fit"
  | "no-fit";

/** An effect that is worse than a pause. */
export interface Failure {
  readonly cause: Cause;
  readonly services: readonly Service[];
  /** Undefined for the host and the balancer of Compose. */
  readonly part?: Part;
  /** How many processes of the part are lost. */
  readonly lost: number;
  /** Whether the survivors load the lost share. Any other failure is an outage. */
  readonly isReload?: boolean;
}

/** One counterexample: how many processes each part loses. */
type Casualties = (part: Part) => number;

/** Returns each way in which the loss costs more than a pause. */
export function failuresOf(topology: Topology, loss: Loss): readonly Failure[] {
  const services = ["writes", "searches"] as const;
  if (topology.isOnOneHost && loss.unit !== "process")
    return [{ cause: "host", services, lost: 1 }];

  const failures = worstCases(topology.parts, loss).flatMap((casualties) =>
    failuresAfter(topology, casualties),
  );
  if (topology.hasOneBalancer) failures.push({ cause: "balancer", services, lost: 1 });
  return uniqueBy(failures, ({ cause, part }) => `${cause} ${part?.name}`);
}

/** Returns what fails if each part loses so many processes. */
export function failuresAfter(topology: Topology, casualties: Casualties): readonly Failure[] {
  return [
    ...topology.needs.flatMap((need) => failuresOfNeed(need, topology, casualties)),
    ...failuresOfCopies(topology, casualties),
  ];
}

/** Returns the failures that break the goal `survive`. A reload meets it, if the data is known to fit. */
export function counterexamples(topology: Topology, loss: Loss): readonly Failure[] {
  return failuresOf(topology, loss).filter(({ cause }) => cause !== "fits");
}

/** Returns whether the goal fails for a collection that its client loads only once. */
export function restsOnCopies(topology: Topology, loss: Loss): boolean {
  return topology.pools.some(
    (pool) => counterexamples({ ...topology, pools: [{ ...pool, copies: 1 }] }, loss).length > 0,
  );
}

export function verdictOf(failures: readonly Failure[], service: Service): Verdict {
  const effects = failures.filter(({ services }) => services.includes(service));
  if (effects.length === 0) return "pause";
  return effects.every(({ isReload }) => isReload) ? "reload" : "outage";
}

/** Returns over how many hosts or zones the pods of a part are evened out. 1 if one of them may hold all. */
export function domainsOf(
  { spread, host, zone }: Part,
  { unit, domains = usualDomains }: Loss,
): number {
  if (host !== undefined || spread === undefined) return 1;
  if (spread === "host") return unit === "host" ? domains : 1;
  if (zone !== undefined) return 1;
  // All pods of a zone may share one of its hosts.
  return unit === "zone" ? domains : Math.min(domains, usualDomains);
}

/** The scheduler places each part by itself, so one domain can be the fullest for all that may run in it. */
function worstCases(parts: readonly Part[], loss: Loss): readonly Casualties[] {
  if (loss.unit === "process") return parts.map((victim) => (part) => (part === victim ? 1 : 0));

  const zones = new Set(parts.map(({ zone }) => zone));
  const hosts = new Set(parts.map(({ host }) => host));
  return [...zones].flatMap((zone) =>
    [...hosts].map(
      (host): Casualties =>
        (part) => {
          const isInOtherZone = part.zone !== undefined && part.zone !== zone;
          const isOnOtherHost =
            loss.unit === "host" && part.host !== undefined && part.host !== host;
          return isInOtherZone || isOnOtherHost
            ? 0
            : fullestDomain(part.count, domainsOf(part, loss));
        },
    ),
  );
}

function failuresOfNeed(
  { parts: names, services }: Need,
  topology: Topology,
  casualties: Casualties,
): Failure[] {
  const parts = names.map((name) => partNamed(topology, name));
  const part = parts[0] as Part;
  const lost = casualties(part);

  if (part.product === "milvus")
    return survivorsOf(parts, casualties) > 0 ? [] : [{ cause: "replicas", services, part, lost }];
  return lost > spareMembers(part.product, part.count)
    ? [{ cause: "quorum", services, part, lost }]
    : [];
}

/**
 * Searches need one copy that has both its data and a streaming node. Milvus assigns query nodes and streaming nodes
 * separately, and without regard to hosts, so the copies that lack a streaming node may be the best ones.
 */
function failuresOfCopies(topology: Topology, casualties: Casualties): Failure[] {
  const teams = [...Map.groupBy(topology.pools, ({ leaders }) => leaders.join()).values()].map(
    (pools) => {
      const copies = pools
        .flatMap((pool) => copiesAfter(pool, topology, casualties))
        .sort(bestFirst);
      const leaders = (pools[0] as Pool).leaders.map((name) => partNamed(topology, name));
      const led = leaders.length === 0 ? copies.length : survivorsOf(leaders, casualties);
      return { copies, leaders, served: copies.slice(Math.max(0, copies.length - led)) };
    },
  );

  const [best] = teams.flatMap(({ served }) => served).sort(bestFirst);
  if (best?.state === "whole") return [];

  const isReload = best?.state === "fits" || best?.state === "unknown-fit";
  const failure = (cause: Cause, part: Part): Failure[] => [
    { cause, services: ["searches"], part, lost: casualties(part), isReload },
  ];
  if (best?.state === "fits") return failure("fits", best.part);

  // The streaming nodes are at fault if a better copy lacks one, and the query nodes if no copy could serve.
  const [ideal] = teams.flatMap(({ copies }) => copies).sort(bestFirst);
  if (ideal === undefined) return [];
  const { state, part } = ideal;
  const leader = teams.find(({ copies }) => copies.includes(ideal))?.leaders[0];
  return [
    ...(state === "whole" || state === "fits" ? [] : failure(state, part)),
    ...(leader && best?.state !== state ? failure("leaders", leader) : []),
  ];
}

const states = ["whole", "fits", "unknown-fit", "no-fit", "replicas"] as const;

interface Copy {
  readonly part: Part;
  readonly state: (typeof states)[number];
}

function bestFirst(a: Copy, b: Copy): number {
  return states.indexOf(a.state) - states.indexOf(b.state);
}

/** Each lost node may belong to another copy. Milvus then divides the survivors evenly, and keeps all copies. */
function copiesAfter(pool: Pool, topology: Topology, casualties: Casualties): readonly Copy[] {
  const { copies, nodesForData } = pool;
  const part = partNamed(topology, pool.part);
  const lost = casualties(part);
  // The smallest share held a copy before the loss.
  const enough = Math.min(smallestShare(part.count, copies), nodesForData ?? part.count);

  // A key can ask for any number of copies, but those without a node never load.
  return Array.from({ length: Math.min(copies, part.count) }, (_, index): Copy => {
    const nodes = Math.ceil((part.count - lost - index) / copies);
    if (nodes <= 0) return { part, state: "replicas" };
    if (index < copies - lost) return { part, state: "whole" };
    if (nodes >= enough) return { part, state: "fits" };
    return { part, state: nodesForData === undefined ? "unknown-fit" : "no-fit" };
  });
}

function survivorsOf(parts: readonly Part[], casualties: Casualties): number {
  return parts.reduce((sum, part) => sum + part.count - casualties(part), 0);
}

export function partNamed({ parts }: Topology, name: string): Part {
  return parts.find((part) => part.name === name) as Part;
}

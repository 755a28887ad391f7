import { listed, uniqueBy } from "../../../../base/text/lists.ts";
import { shellWord } from "../../../../base/text/shell.ts";
import { fullestDomain } from "../../../../catalog/stores/spare-members.ts";
import { isStore, type Member, type System } from "../../../cluster/system.ts";
import { namesOf } from "../../evidence/evidence.ts";
import { chained, type RemedyStep, toolStep } from "../../remedies.ts";
import { defineSystemRule, message } from "../../rule.ts";
import { eventOf } from "../kubernetes/queries.ts";
import {
  beforeNextDrain,
  type Claim,
  canStartEmpty,
  claimsOf,
  recipe,
  renewalSteps,
  replicasOf,
  unreadyHelp,
} from "./volumes.ts";

/** The scheduler's words, which depend on its version. */
const affinityConflict = /volume node affinity conflict|PersistentVolume's node affinity/;

const helps = {
  unknown:
    "Find out where the volumes are, and bring a node back there. " +
    `If the disks are permanently lost, follow ${recipe}.`,
  zonal:
    "Add or restore a node in that zone. Don't delete the PVCs, because their volumes still contain the data.",
  cordoned: `Uncordon the node when its maintenance is finished. ${beforeNextDrain}`,
  unready: unreadyHelp,
  irreplaceable:
    "Don't delete the PVCs, because milvusc found no other complete copy of their data. Bring back the disks " +
    "or the data store's other replicas, or restore a backup of all the data stores.",
  crowding:
    "First, add a node in the same zone to replace the lost one. When it's ready and uncordoned, run " +
    "`milvusc doctor` again. Don't delete the PVCs before then, or their new volumes will be placed " +
    "permanently next to the other replicas.",
  renewable:
    "If the disks are permanently lost, run the commands below, which give one replica of each data store an " +
    "empty volume. Then run `milvusc doctor` again to get the commands for the next replicas, and an extra " +
    `step for etcd or a Pulsar bookie. To verify the result, see ${recipe}.`,
} as const;

type Situation = keyof typeof helps;

interface Stranded {
  readonly member: Member;
  readonly claim: Claim;
}

export const strandedVolume = defineSystemRule({
  code: "stranded-volume",
  severity: "error",
  effect: "none",
  summary: "a pod's volume is on a node that's unavailable or no longer exists",
  symptoms: ["`volume node affinity conflict`", "`didn't match PersistentVolume's node affinity`"],
  why: "A pod can only run on a node that can reach its volume.",
  help: helps.unready,
  source: "kubernetes.io/docs/concepts/storage/volumes/#local",
  messages: { stranded: message`${"who"} can't start without ${"place"}` },
  check(system, report) {
    const bySituation = Map.groupBy(findStranded(system), (pod) => judgeSituation(pod, system));
    for (const [situation, pods] of bySituation) {
      const places = [...new Set(pods.map(({ claim }) => describePlace(claim)))];
      report("stranded", {
        at: undefined,
        seen: pods.map((pod) => describeClaim(pod, system)),
        help: helps[situation],
        commands: planRemedy(situation, pods, system),
        params: { who: namesOf(pods.map(({ member }) => member)), place: listed(places) },
      });
    }
  },
});

/** Returns the pods that cannot start because of where a volume is. */
export function findStranded(system: System): readonly Stranded[] {
  const waiting = system.members.filter(({ state, pod }) => state === "created" && !pod?.isInit);
  return waiting.flatMap((member) => {
    const claim = claimsOf(member, system).find((candidate) => {
      const { reach } = candidate;
      if (reach === undefined) return affinityConflict.test(String(member.error));
      if (member.pod?.place?.host) return findMissingPath(member, candidate, system) !== undefined;
      return reach.unit !== undefined && reach.state !== "ready";
    });
    return claim ? { member, claim } : [];
  });
}

/** A new node with the name of the lost one gets the pod, and lacks the folder of its volume. */
function findMissingPath(member: Member, claim: Claim, system: System): string | undefined {
  const event = eventOf(system, `Pod/${member.name}`, /^FailedMount$/);
  if (event === undefined || event.last < member.createdAt || claim.reach?.unit !== "host")
    return undefined;
  return event.message.includes(`"${claim.volume}"`)
    ? /path "[^"]*" does not exist/.exec(event.message)?.[0]
    : undefined;
}

function judgeSituation({ member, claim: { reach } }: Stranded, system: System): Situation {
  if (reach === undefined) return "unknown";
  if (reach.unit === "zone") return "zonal";
  if (reach.state === "cordoned" || reach.state === "unready") return reach.state;

  if (!canStartEmpty(member, system)) return "irreplaceable";
  return isStore(member) && wouldCrowd(member, system) ? "crowding" : "renewable";
}

/** There is room if a host or zone has no member yet, or if the store can spare the fullest one of an even spread. */
function wouldCrowd({ pod, service }: Member, system: System): boolean {
  const { spread = "host", open } = pod?.place ?? {};
  if (open === undefined) return true;

  const { wanted, ready, spare } = replicasOf(service, system);
  const occupied = new Set(ready.map((peer) => peer.pod?.place?.[spread]));
  return open[spread] <= occupied.size && fullestDomain(wanted, open[spread]) > spare;
}

function planRemedy(
  situation: Situation,
  pods: readonly Stranded[],
  system: System,
): readonly RemedyStep[] {
  const members = pods.map(({ member }) => member);
  const words = (select: (claim: Claim) => string | readonly string[] | undefined): string =>
    [...new Set(pods.flatMap(({ claim }) => select(claim) ?? []))].map(shellWord).join(" ");

  switch (situation) {
    case "renewable":
      return chained(renewalSteps(system, oneOfEachStore(members)));
    case "cordoned":
      return [toolStep(system, `uncordon ${words(({ reach }) => reach?.places)}`)];
    case "unknown":
      return [toolStep(system, `describe pvc ${words(({ name }) => name)}`)];
    default:
      return [toolStep(system, "get nodes -L topology.kubernetes.io/zone")];
  }
}

/** For a moment, the scheduler can count a renewed pod twice, and then keeps a second member off the new node. */
function oneOfEachStore(members: readonly Member[]): readonly Member[] {
  return uniqueBy(members, (member) => (isStore(member) ? member.service : member.name));
}

function describePlace({ reach, node }: Claim): string {
  if (reach === undefined)
    return node
      ? `the volumes that were created for node ${node}`
      : "a node that can reach the volumes";
  return `${reach.unit === "zone" ? "a node in zone" : "the disks on node"} ${listed(reach.places)}`;
}

const stateTexts = { cordoned: "is cordoned", unready: "isn't ready", absent: "no longer exists" };

function describeClaim({ member, claim }: Stranded, system: System): string {
  const { name, reach } = claim;
  if (reach === undefined) return `no available node can reach the volume for PVC "${name}"`;

  const places = listed(reach.places);
  if (reach.unit === "zone")
    return `PVC "${name}" is in zone ${places}, where no node accepts pods`;
  return reach.state === "ready"
    ? `PVC "${name}" is on node ${places}, where the ${findMissingPath(member, claim, system)}`
    : `PVC "${name}" is on node ${places}, which ${stateTexts[reach.state]}`;
}

import { loggedByUnready } from "../../evidence/evidence.ts";
import { isKubernetes } from "../../remedies.ts";
import { defineSystemRule, findingOf, message } from "../../rule.ts";
import { initialMembersOf, rejoinSteps } from "./rejoin.ts";

const withoutQuorum =
  "Bring back the volumes that etcd had, or restore a backup of all stores. If one member has its data, rebuild etcd " +
  "from a copy of it: etcd.io/docs/v3.5/op-guide/recovery. Milvus must not run on an empty etcd, or it deletes the " +
  "objects. If this is a first installation that never ran, `milvusc apply` repairs it.";

export const lostEtcdMember = defineSystemRule({
  code: "lost-etcd-member",
  severity: "error",
  effect: "replaces",
  summary: "a member of etcd has lost its disk, and cannot rejoin the others",
  symptoms: ["one member of etcd exits at each start after its PVC or volume was replaced"],
  why: "etcd accepts an empty member only as a new one. Until then, one more failure may stop Milvus.",
  help:
    "Remove the member from etcd, and add it again with an empty volume. It copies the data from the others. " +
    "For Compose, `milvusc explain compose` has the commands.",
  source: "etcd.io/docs/v3.5/op-guide/runtime-configuration",
  messages: {
    lost: message`${"who"} has lost its data, and cannot rejoin etcd`,
    removed: message`${"who"} is no member of etcd any more`,
    quorum: message`etcd has no quorum that could give the data back to ${"who"}`,
  },
  check(system, report) {
    const sightings = loggedByUnready(system, "lost-etcd-member");
    const [first] = sightings;
    if (first === undefined) return;

    const lost = first.member;
    const members = system.members.filter(
      ({ role, service, pod }) =>
        role === "metadata" && (pod === undefined || service === lost.service),
    );
    const peers = members.filter(({ condition }) => condition === "ready");
    const [peer] = peers;
    if (
      peer === undefined ||
      peers.length * 2 <= (initialMembersOf(lost).length || members.length)
    ) {
      report("quorum", {
        ...findingOf(sightings, system),
        why: "Only a majority of members with their data can add a member.",
        help: withoutQuorum,
      });
      return;
    }

    // One member at a time: the next run names the next.
    const own = sightings.filter(({ member }) => member === lost);
    const commands = isKubernetes(system) ? rejoinSteps(system, lost, peer) : [];
    const isRemoved = own.every(({ signature }) => signature.text.includes("removed"));
    report(isRemoved ? "removed" : "lost", {
      ...findingOf(own, system),
      commands,
      ...(commands.length > 0 && {
        help:
          "Replace the member: it gets a new PVC, and copies the data from the others. " +
          "If Argo CD or Flux manages etcd, suspend that meanwhile.",
      }),
    });
  },
});

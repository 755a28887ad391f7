import { loggedByUnready } from "../../evidence/evidence.ts";
import { isKubernetes } from "../../remedies.ts";
import { defineSystemRule, findingOf, message } from "../../rule.ts";
import { initialMembersOf, rejoinSteps } from "./rejoin.ts";

const withoutQuorum =
  "Reattach etcd's original volumes, or restore a backup of all the data stores. If one member still has its " +
  "data, you can rebuild etcd from a copy of it (see etcd.io/docs/v3.5/op-guide/recovery). Don't run Milvus " +
  "with an empty etcd, because Milvus will then delete its files from the object store. " +
  "If this is a new installation " +
  "that has never run, `milvusc apply` will repair it.";

export const lostEtcdMember = defineSystemRule({
  code: "lost-etcd-member",
  severity: "error",
  effect: "replaces",
  summary: "an etcd member has lost its disk and can't rejoin the others",
  symptoms: ["one etcd member exits every time it starts, after its PVC or volume was replaced"],
  why:
    "etcd only accepts a member with an empty disk if you add it as a new member. Until you do, one more " +
    "failure may stop Milvus.",
  help:
    "Remove the member from etcd, then add it again with an empty volume. It will copy the data from the other " +
    "members. For the commands on Compose, see `milvusc explain lost-node`.",
  source: "etcd.io/docs/v3.5/op-guide/runtime-configuration",
  messages: {
    lost: message`${"who"} has lost its data and can't rejoin the etcd cluster`,
    removed: message`${"who"} has been removed from the etcd cluster`,
    quorum: message`etcd has lost its quorum, so it can't restore the data on ${"who"}`,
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
        why: "etcd can only add a member back while a majority of its members are running and still have their data.",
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
          "Replace the member with the commands below. It will get a new PVC and copy the data from the other " +
          "members. If Argo CD or Flux manages etcd, suspend syncing until you're done.",
      }),
    });
  },
});

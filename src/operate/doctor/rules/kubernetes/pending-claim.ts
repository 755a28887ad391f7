import { listed } from "../../../../base/text/lists.ts";
import { patienceSeconds } from "../../../cluster/condition.ts";
import { ago } from "../../evidence/evidence.ts";
import { toolStep } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";
import { eventOf } from "./queries.ts";

export const pendingClaim = defineSystemRule({
  code: "pending-claim",
  severity: "error",
  effect: "replaces",
  summary: "a PVC is stuck in Pending",
  symptoms: ["a pod stays `Pending`", "`pod has unbound immediate PersistentVolumeClaims`"],
  why:
    "A pod can't start until its PVCs are bound. Often the Kubernetes cluster has no default storage class, or " +
    "doesn't have the one that the PVC requests.",
  help:
    "Specify a storage class that exists in the Kubernetes cluster. `milvusc apply` will then replace the " +
    "pending PVCs, which contain no data. If you don't use `milvusc apply`, first delete the PVCs and their " +
    "StatefulSets yourself.",
  source: "milvus-io/milvus#28322",
  messages: { pending: message`no volume is bound to these PVCs: ${"claims"}` },
  check(system, report) {
    const pending = (system.objects?.claims ?? []).flatMap((claim) => {
      const user = system.members.find(({ mounts }) =>
        mounts.some(({ kind, source }) => kind === "claim" && source === claim.name),
      );
      const event = eventOf(
        system,
        `PersistentVolumeClaim/${claim.name}`,
        /ProvisioningFailed|FailedBinding/,
      );
      // With WaitForFirstConsumer, the claim waits for a pod that has no node for another reason.
      const isBlocked =
        user?.reason === "Unschedulable" &&
        !/PersistentVolumeClaim|persistent volume/i.test(user.error ?? "");
      const isLate =
        event !== undefined || (system.at - claim.createdAt > patienceSeconds && !isBlocked);
      return claim.phase !== "Bound" && user && isLate ? { ...claim, user, event } : [];
    });
    const [first] = pending;
    if (first === undefined) return;
    const mount = first.user.workload?.mounts.find(({ kind }) => kind === "claim");
    const storageClass = first.storageClass
      ? `storage class "${first.storageClass}"`
      : "no storage class";
    const mayHaveData = pending.some(
      ({ phase, volume }) => phase === "Lost" || volume !== undefined,
    );
    report("pending", {
      at: mount?.storageClass?.at ?? mount?.at ?? serviceSpanOf(first.user),
      seen: [
        `PVC "${first.name}" was created ${ago(first.createdAt, system)} with ${storageClass}, and its status ` +
          `is ${first.phase}`,
        ...(first.event ? [first.event.message] : []),
      ],
      help: mayHaveData
        ? "Don't delete the PVC, because its volume may contain data. Restore that volume, or make it " +
          "available to this PVC again."
        : undefined,
      commands: [toolStep(system, mayHaveData ? "get persistentvolumes" : "get storageclasses")],
      params: { claims: listed(pending.map(({ name }) => name)) },
    });
  },
});

import { listed } from "../../../../base/text/lists.ts";
import { ago } from "../../evidence/evidence.ts";
import { toolStep } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";
import { eventOf, patienceSeconds } from "./queries.ts";

export const pendingClaim = defineSystemRule({
  code: "pending-claim",
  severity: "error",
  effect: "replaces",
  summary: "a PVC stays Pending",
  symptoms: ["a pod stays `Pending`", "`pod has unbound immediate PersistentVolumeClaims`"],
  why:
    "A pod does not start before its PVCs are bound. Often the cluster has no default storage " +
    "class, or not the one named.",
  help:
    "Name a storage class that the cluster has. `milvusc apply` then replaces the pending PVCs, which hold " +
    "no data. Without `apply`, delete them and their StatefulSets first.",
  source: "milvus-io/milvus#28322",
  messages: { pending: message`no volume is provided for ${"claims"}` },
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
      ? `the storage class ${first.storageClass}`
      : "no storage class";
    const mayHaveData = pending.some(
      ({ phase, volume }) => phase === "Lost" || volume !== undefined,
    );
    report("pending", {
      at: mount?.storageClass?.at ?? mount?.at ?? serviceSpanOf(first.user),
      seen: [
        `${first.name} was created ${ago(first.createdAt, system)} with ${storageClass}, and is ${first.phase}`,
        ...(first.event ? [first.event.message] : []),
      ],
      help: mayHaveData
        ? "Do not delete the PVC: its volume may hold data. Bring that volume back, or free it for this PVC."
        : undefined,
      commands: [toolStep(system, mayHaveData ? "get persistentvolumes" : "get storageclasses")],
      params: { claims: listed(pending.map(({ name }) => name)) },
    });
  },
});

/** The doctor's rules, causes before their effects. Findings are printed in this order, errors first. */

import { storeKinds } from "../../../view/view.ts";
import { hasCrashedStore, type System } from "../../cluster/system.ts";
import { explainShutdown } from "../evidence/startup.ts";
import { provenRouteOf, serversOf } from "../evidence/store-routes.ts";
import type { SystemRule } from "../rule.ts";
import { clashingService } from "./connections/clashing-service.ts";
import { expiredCertificate } from "./connections/expired-certificate.ts";
import { inheritedProxy } from "./connections/inherited-proxy.ts";
import { misroutedAddress } from "./connections/misrouted-address.ts";
import { shadowedStore } from "./connections/shadowed-store.ts";
import { unreachableStore } from "./connections/unreachable-store.ts";
import { wrongStoreAddress } from "./connections/wrong-store-address.ts";
import { driftedData } from "./drift/drifted-data.ts";
import { driftedPod } from "./drift/drifted-pod.ts";
import { driftedPolicy } from "./drift/drifted-policy.ts";
import { driftedRelease } from "./drift/drifted-release.ts";
import { unappliedChange } from "./drift/unapplied-change.ts";
import { unkeptData } from "./drift/unkept-data.ts";
import { earlyEtcdRequest } from "./etcd/early-etcd-request.ts";
import { etcdQuotaExceeded } from "./etcd/etcd-quota-exceeded.ts";
import { leaderlessEtcd } from "./etcd/leaderless-etcd.ts";
import { lostEtcdMember } from "./etcd/lost-etcd-member.ts";
import { sharedMetadata } from "./etcd/shared-metadata.ts";
import { slowEtcdDisk } from "./etcd/slow-etcd-disk.ts";
import { stalledEtcd } from "./etcd/stalled-etcd.ts";
import { absentSecret } from "./kubernetes/absent-secret.ts";
import { deletedNamespace } from "./kubernetes/deleted-namespace.ts";
import { evictedPod } from "./kubernetes/evicted-pod.ts";
import { failedRelease } from "./kubernetes/failed-release.ts";
import { foreignPolicy } from "./kubernetes/foreign-policy.ts";
import { pendingClaim } from "./kubernetes/pending-claim.ts";
import { refusedPod } from "./kubernetes/refused-pod.ts";
import { stuckRollout } from "./kubernetes/stuck-rollout.ts";
import { unenforcedPolicies } from "./kubernetes/unenforced-policies.ts";
import { unpullableImage } from "./kubernetes/unpullable-image.ts";
import { unschedulablePod } from "./kubernetes/unschedulable-pod.ts";
import { publicRootPassword } from "./logins/public-root-password.ts";
import { rejectedLogin } from "./logins/rejected-login.ts";
import { undeclaredGrant } from "./logins/undeclared-grant.ts";
import { unusableRootPassword } from "./logins/unusable-root-password.ts";
import { dockerSnap } from "./machine/docker-snap.ts";
import { missingAutostart } from "./machine/missing-autostart.ts";
import { missingLinger } from "./machine/missing-linger.ts";
import { oldEngine } from "./machine/old-engine.ts";
import { smallMachine } from "./machine/small-machine.ts";
import { unsuitableProcessor } from "./machine/unsuitable-processor.ts";
import { unsupportedPageSize } from "./machine/unsupported-page-size.ts";
import { blockedDrain } from "./nodes/blocked-drain.ts";
import { crowdedPods } from "./nodes/crowded-pods.ts";
import { strandedVolume } from "./nodes/stranded-volume.ts";
import { unreadyNode } from "./nodes/unready-node.ts";
import { foreignProject } from "./project/foreign-project.ts";
import { movedProject } from "./project/moved-project.ts";
import { occupiedHostPort } from "./project/occupied-host-port.ts";
import { unsetVariable } from "./project/unset-variable.ts";
import { deniedWrites } from "./resources/denied-writes.ts";
import { exhaustedMemory } from "./resources/exhausted-memory.ts";
import { fullDisk } from "./resources/full-disk.ts";
import { growingLog } from "./resources/growing-log.ts";
import { lowRoom } from "./resources/low-room.ts";
import { outOfMemory } from "./resources/out-of-memory.ts";
import { swappedMemory } from "./resources/swapped-memory.ts";
import { tooManyOpenFiles } from "./resources/too-many-open-files.ts";
import { unreadableFile } from "./resources/unreadable-file.ts";
import { unwritableFolder } from "./resources/unwritable-folder.ts";
import { divergentRole } from "./start/divergent-role.ts";
import { failingClient } from "./start/failing-client.ts";
import { hiddenConfiguration } from "./start/hidden-configuration.ts";
import { misdirectedClient } from "./start/misdirected-client.ts";
import { refusedStart } from "./start/refused-start.ts";
import { refusedVersion } from "./start/refused-version.ts";
import { rejectedSetting } from "./start/rejected-setting.ts";
import { unsetDeployMode } from "./start/unset-deploy-mode.ts";
import { brokenHealthCheck } from "./state/broken-health-check.ts";
import { failedWrite } from "./state/failed-write.ts";
import { incompleteCopy } from "./state/incomplete-copy.ts";
import { refusedContainer } from "./state/refused-container.ts";
import { repeatedError } from "./state/repeated-error.ts";
import { stoppedContainer } from "./state/stopped-container.ts";
import { strandedReplica } from "./state/stranded-replica.ts";
import { unexplainedRestart } from "./state/unexplained-restart.ts";
import { unfinishedProcedure } from "./state/unfinished-procedure.ts";
import { unknownFailure } from "./state/unknown-failure.ts";
import { unloadedCollection } from "./state/unloaded-collection.ts";
import { unresponsiveContainer } from "./state/unresponsive-container.ts";
import { unservedRequest } from "./state/unserved-request.ts";
import { damagedStore } from "./stores/damaged-store.ts";
import { disagreeingStores } from "./stores/disagreeing-stores.ts";
import { fullQueue } from "./stores/full-queue.ts";
import { healingMember } from "./stores/healing-member.ts";
import { incompleteObjects } from "./stores/incomplete-objects.ts";
import { laggingFlush } from "./stores/lagging-flush.ts";
import { lockedData } from "./stores/locked-data.ts";
import { lostBookie } from "./stores/lost-bookie.ts";
import { missingData } from "./stores/missing-data.ts";
import { missingObjects } from "./stores/missing-objects.ts";
import { refusedConditionalWrites } from "./stores/refused-conditional-writes.ts";
import { refusedStoreLogin } from "./stores/refused-store-login.ts";
import { skewedClock } from "./stores/skewed-clock.ts";
import { stoppedBookie } from "./stores/stopped-bookie.ts";
import { uncheckedData } from "./stores/unchecked-data.ts";
import { unreadyMember } from "./stores/unready-member.ts";
import { unsafeWoodpeckerStore } from "./stores/unsafe-woodpecker-store.ts";
import { unsyncedFolder } from "./stores/unsynced-folder.ts";
import { unwritableLog } from "./stores/unwritable-log.ts";

export const systemRules: readonly SystemRule[] = [
  deletedNamespace,
  foreignProject,
  movedProject,
  unsetVariable,
  occupiedHostPort,
  unsuitableProcessor,
  unsupportedPageSize,
  oldEngine,
  dockerSnap,
  unreadyNode,
  blockedDrain,
  strandedVolume,
  pendingClaim,
  unschedulablePod,
  unpullableImage,
  absentSecret,
  evictedPod,
  fullDisk,
  outOfMemory,
  unreadableFile,
  unwritableFolder,
  tooManyOpenFiles,
  etcdQuotaExceeded,
  earlyEtcdRequest,
  hiddenConfiguration,
  unsetDeployMode,
  rejectedSetting,
  refusedVersion,
  divergentRole,
  lostEtcdMember,
  lostBookie,
  damagedStore,
  lockedData,
  shadowedStore,
  refusedStoreLogin,
  clashingService,
  inheritedProxy,
  skewedClock,
  fullQueue,
  exhaustedMemory,
  refusedPod,
  refusedContainer,
  refusedStart,
  missingData,
  disagreeingStores,
  sharedMetadata,
  stoppedContainer,
  unresponsiveContainer,
  stoppedBookie,
  unreadyMember,
  leaderlessEtcd,
  wrongStoreAddress,
  stalledEtcd,
  brokenHealthCheck,
  unreachableStore,
  refusedConditionalWrites,
  missingObjects,
  unwritableLog,
  slowEtcdDisk,
  unknownFailure,
  strandedReplica,
  unservedRequest,
  misroutedAddress,
  unloadedCollection,
  incompleteCopy,
  deniedWrites,
  failedWrite,
  unexplainedRestart,
  repeatedError,
  misdirectedClient,
  failingClient,
  driftedData,
  unappliedChange,
  failedRelease,
  driftedRelease,
  driftedPod,
  driftedPolicy,
  unenforcedPolicies,
  foreignPolicy,
  laggingFlush,
  unkeptData,
  unsafeWoodpeckerStore,
  unsyncedFolder,
  incompleteObjects,
  healingMember,
  uncheckedData,
  crowdedPods,
  stuckRollout,
  swappedMemory,
  lowRoom,
  growingLog,
  smallMachine,
  missingLinger,
  missingAutostart,
  rejectedLogin,
  publicRootPassword,
  undeclaredGrant,
  unusableRootPassword,
  expiredCertificate,
  // Last, so that it silences no rule that says why the procedure has failed.
  unfinishedProcedure,
];

/**
 * A store that has crashed comes before all that it may have caused, also if no rule knows why it did. So does a broken
 * route to a store that is well.
 */
export function rulesFor(system: System): readonly SystemRule[] {
  // All else follows from that, and no other remedy would work.
  if (system.deletion !== undefined) return [deletedNamespace];
  // The rules would take containers that were not listed in time for containers that do not exist.
  if (system.containers === undefined && system.ranOutOfTime) return [];
  // A store that has ended with its host has not crashed.
  if (explainShutdown(system) !== undefined) return systemRules;
  if (hasCrashedStore(system)) return beforeEffects(unknownFailure);
  const isCutOff = storeKinds.some((kind) => {
    const outcome = provenRouteOf(system, kind)?.probe.outcome;
    // Earlier rules know more about a store without pods, and about a wrong server.
    return outcome !== undefined && outcome !== "foreign" && serversOf(system, kind).length > 0;
  });
  return isCutOff ? beforeEffects(unreachableStore) : systemRules;
}

function beforeEffects(cause: SystemRule): readonly SystemRule[] {
  return systemRules
    .filter((rule) => rule !== cause)
    .flatMap((rule) => (rule === refusedStart ? [cause, rule] : rule));
}

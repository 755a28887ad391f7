/** The doctor's rules, causes before their effects. Findings are printed in this order, errors first. */
import type { SystemRule } from "../rule.ts";
import * as connections from "./connections.ts";
import * as drift from "./drift.ts";
import * as etcd from "./etcd.ts";
import * as kubernetes from "./kubernetes.ts";
import * as machine from "./machine.ts";
import * as project from "./project.ts";
import * as resources from "./resources.ts";
import * as start from "./start.ts";
import * as state from "./state.ts";
import * as stores from "./stores.ts";

export const systemRules: readonly SystemRule[] = [
  project.foreignProject,
  project.unsetVariable,
  project.occupiedHostPort,
  machine.unsuitableProcessor,
  machine.unsupportedPageSize,
  machine.oldEngine,
  kubernetes.pendingClaim,
  kubernetes.unschedulablePod,
  kubernetes.unpullableImage,
  kubernetes.absentSecret,
  kubernetes.evictedPod,
  resources.fullDisk,
  resources.outOfMemory,
  resources.unwritableFolder,
  resources.tooManyOpenFiles,
  etcd.etcdQuotaExceeded,
  etcd.earlyEtcdRequest,
  start.hiddenConfiguration,
  start.unsetDeployMode,
  start.rejectedSetting,
  start.refusedVersion,
  stores.damagedStore,
  stores.lockedData,
  stores.refusedStoreLogin,
  connections.clashingService,
  connections.inheritedProxy,
  stores.skewedClock,
  stores.fullQueue,
  resources.exhaustedMemory,
  kubernetes.refusedPod,
  state.refusedContainer,
  start.refusedStart,
  state.stoppedContainer,
  state.brokenHealthCheck,
  etcd.leaderlessEtcd,
  connections.wrongStoreAddress,
  etcd.stalledEtcd,
  connections.unreachableStore,
  stores.refusedConditionalWrites,
  stores.missingObjects,
  stores.unwritableLog,
  etcd.slowEtcdDisk,
  state.unknownFailure,
  state.unexplainedRestart,
  state.repeatedError,
  start.misdirectedClient,
  drift.driftedData,
  drift.unappliedChange,
  drift.unkeptData,
  kubernetes.stuckRollout,
  resources.growingLog,
  machine.smallMachine,
];

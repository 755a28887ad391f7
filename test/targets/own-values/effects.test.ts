/** What a statement changes without `defaults chart`, it also changes with it, or that is listed with a reason. */
import { expect, test } from "vitest";
import { helm } from "../../../targets/helm/target.ts";
import { operator } from "../../../targets/operator/target.ts";
import { changedKeys, editsFor, withChartDefaults } from "./edits.ts";

const any = /./;
const otherStore = /«attu»|storage «|storage \w+«\(/;

/** The edit, the keys that no longer change, and why that is right. */
const lostKeys = [
  [any, /^(?:NetworkPolicy|PodDisruptionBudget) /, "no statement has asked for these objects"],
  [
    any,
    /^Service \w+-milvus-client$/,
    "the operator's own Service serves clients, and gets the change",
  ],
  [any, /[.-]start-script$|\.MILVUSC_COMMAND$/, "only `data-check on` asks for the start script"],
  [/«memory|«standby-of/, /^patches$/, "only `stop-timeout` asks for a patch"],
  [any, /milvusc\/config$|etcd\.endpoints$/, "`build` prints a command in their place"],
  [any, /^spec\.components\.env\./, "`build` prints the command that removes a variable"],
  [
    /storage «|«standby-of|-key "|«config/,
    /\.(?:COMMON_STORAGETYPE|MQ_TYPE|WOODPECKER_STORAGE_TYPE|ROCKSMQ_PATH|PULSAR_PORT|MINIO_(?:PORT|REGION|\w*ACCESS_KEY\w*))$/,
    "the installer gives Milvus these through its configuration",
  ],
  [
    /external|«standby-of/,
    /\.env\.(?:ETCD_ENDPOINTS|MINIO_(?:ADDRESS|ROOT_PATH|BUCKET_NAME|REGION)|PULSAR_ADDRESS|KAFKA_(?:BROKER_LIST|SECURITY_PROTOCOL|SASL_MECHANISMS)|MSGCHANNEL_\w+)$/,
    "they repeat fields of the resource",
  ],
  [
    /storage |«standby-of/,
    /segmentSyncPolicy.maxInterval$|METADATA_DISABLED$/i,
    "corrected defaults are an opinion",
  ],
  [
    /«claims \{ existing minio|«pull-secret/,
    /\.storage\.inCluster\.values\.(?:persistence\.annotations\.|imagePullSecrets$)/,
    "only Silo's chart needs these, and `defaults chart` keeps MinIO's image",
  ],
  [/«eu-west-1/, /\.region$/, "only `region` writes the region"],
  [
    /mixcoord «x2/,
    /enableRollingUpdate$|(?<!MIX)COORD_ENABLEACTIVESTANDBY$/,
    "the operator has them on",
  ],
  [/«group|minio«\(4/, /\.replicas$/, "the number is the operator's default"],
  [/«memory/, /\.dbStorage_/, "a bookie sizes its caches by its heap"],
  [/«memory 8Gi\.\.»/, /heapOpts$|limits\.memory$/, "without a limit, the chart's heap fits"],
  [/«memory \.\./, /requests\.memory$/, "Kubernetes takes the limit as the request"],
  [any, /\.annotations\.(?:argocd|kustomize)\./, "the annotations against pruning are an opinion"],
  [/«ingress/, /listen-ports-ssl$|^ingress\.tls$/, "they only remove defaults of the chart"],
  [/«parent/, any, "all keys move, also those that are not written"],
  [/«pulsar-chart/, /usePolicy$/, "disruption budgets are an opinion"],
  [
    /«pulsar-chart/,
    /zookeeper\.configData\.PULSAR_GC$/,
    "without `sync on`, syncing is an opinion",
  ],
  [
    /«(?:journal-)?disk |«claims \{ ledgers/,
    /\.(?:defaultRetention(?:TimeInMinutes|SizeInMB)|logRetentionBytes)$/,
    "the queue keeps the chart's retention, whatever its disk",
  ],
  [
    /«pulsar-chart|storage «/,
    /\.(?:additionalCommand|RETENTION_SCRIPT|MINIO_FS_OSYNC)$|kafka\.(?:inCluster\.values\.)?command$/,
    "syncing and the longer retention after a stop are opinions",
  ],
  [
    /standalone <.*workload \{.*(?:type|raw-data) «/,
    /\.persistentVolumeClaim\.(?:size|spec\.resources\.requests\.storage)$/,
    "a disk that the sizing tool doesn't cover keeps the chart's size",
  ],
  [/«sync off/, /\.MINIO_FS_OSYNC$/, "`defaults chart` only syncs with `sync on`"],
  [
    /«heal off|minio\(4\) \{ «image/,
    /\.(?:HEAL_SCRIPT|extraArgs)$/,
    "`defaults chart` only heals with `heal on`",
  ],
  [/kafka«\(3/, /\.kafka\.producer\.socket\.timeout\.ms$/, "corrected defaults are an opinion"],
  [/kafka«/, /\.transactionStateLog/, "Milvus uses no transactions"],
  [
    otherStore,
    /\.(?:resources|components(?=\.\w+$)|podMonitor|pdb|affinity|ingress|DeploymentUpdate)\.|\.configData\.(?!managedLedger)|\.(?:gracePeriod|restartPods\w+|service\.type|(?:proxy|autorecovery)\.replicaCount|accessKey|secretKey|existingSecret|useIAM)$/,
    "another store comes with the chart's tuning, not ours",
  ],
  [
    otherStore,
    /^spec\..*\.(?:size|repository|tag|persistence|accessModes|pvcDeletion|deletionPolicy|chartVersion|external)$/,
    "the operator pins its own defaults in the resource",
  ],
];

/** These change only network policies, or turn off what `defaults chart` leaves out anyway. */
const withoutEffect =
  /«from watchers|from watchers \{ pod-label|«address first|«network-policies off|«(?:sync|heal) off/;

test.each([helm, operator])(
  "$name",
  (target) => {
    let tried = 0;
    const lost = editsFor(target.name).flatMap(({ text, sides }) => {
      const usual = changedKeys(sides, target) ?? [];
      if (usual.length === 0) return [];
      tried += 1;
      const kept =
        changedKeys(
          sides.map((one) => withChartDefaults(one, target.name)),
          target,
        ) ?? [];
      if (kept.length === 0 && !withoutEffect.test(text)) return `everything: ${text}`;
      return usual
        .filter((key) => !kept.includes(key))
        .filter((key) => !lostKeys.some(([edit, keys]) => edit.test(text) && keys.test(key)))
        .map((key) => `${key}: ${text}`);
    });
    expect(lost).toEqual([]);
    expect(tried).toBeGreaterThan(150);
  },
  300_000,
);

/** Adds up what the steps need of each ResourceQuota. A dry run cannot, because it tries one object at a time. */
import { defineNotices, message } from "../../../../base/diagnostics/notice.ts";
import { type Fields, fieldsOf, listOf } from "../../../../base/fields.ts";
import {
  findSame,
  isWorkload,
  type KubeObject,
  nameResource,
  titleOf,
} from "../../../cluster/kubernetes/objects.ts";
import { hasEnded } from "../../../cluster/kubernetes/pods.ts";
import type { Findings, Refusal } from "../../installer.ts";
import { isRolledOut } from "../rollout.ts";
import { type Rollout, startsPods } from "./planned-rollout.ts";
import {
  findTemplate,
  formatResource,
  parseAmount,
  parsePodSpec,
  selectPods,
  sumResources,
} from "./pods.ts";
import type { Situation } from "./situation.ts";

const notice = defineNotices({
  quotas: {
    effect: "none",
    text: message`resource quotas`,
    why: message`you don't have permission to list resourcequotas`,
  },
  "scoped-quota": {
    effect: "none",
    text: message`${"quota"}`,
    why: message`it only applies to some pods`,
  },
});

/** What one workload or object does to the use of one resource. */
interface Need {
  readonly name: string;
  /** The lasting change, which can be negative. */
  readonly change: number;
  /** What a rolling update takes beyond that, for a while. */
  readonly surge: number;
  /** Whether something is created that the quota must admit. */
  readonly creates: boolean;
}

/** Sums of millicores are not exact. */
const tolerance = 1e-6;

/** Returns a refusal for each limit that would keep a new pod or object from being created. */
export function checkQuotas(situation: Situation): Partial<Findings> {
  if (situation.forbidden.includes("resourcequotas")) return { unchecked: [notice("quotas")] };

  const quotas = situation.live.filter(({ kind }) => kind === "ResourceQuota");
  const isScoped = ({ spec }: KubeObject): boolean =>
    (spec?.scopes ?? spec?.scopeSelector) !== undefined;
  return {
    refusals: quotas
      .filter((quota) => !isScoped(quota))
      .flatMap((quota) =>
        Object.keys(fieldsOf(quota.spec?.hard)).flatMap((key) => checkLimit(quota, key, situation)),
      ),
    unchecked: quotas
      .filter(isScoped)
      .map((quota) => notice("scoped-quota", { quota: titleOf(quota) })),
  };
}

function checkLimit(quota: KubeObject, key: string, situation: Situation): readonly Refusal[] {
  const hard = parseAmount(fieldsOf(quota.spec?.hard)[key]);
  const used = parseAmount(fieldsOf(quota.status?.used)[key]);
  const resource = key
    .replace(/^count\//, "")
    .replace(/^(?:cpu|memory|ephemeral-storage)$/, "requests.$&");
  const needs = listNeeds(resource, situation);
  if (!needs.some(({ creates }) => creates)) return [];

  const refuse = (subject: string, amount: number): readonly Refusal[] => {
    const [allowed, needed] = [hard, amount].map((value) => formatResource(key, value));
    const reason = `${titleOf(quota)} limits "${key}" to ${allowed}, but ${subject} would need ${needed}`;
    return [
      {
        code: "exceeded-quota",
        reason,
        remedy: [
          "Raise the quota, or reduce the replicas, `cpu`, `memory` or `disk` in the cluster file.",
        ],
      },
    ];
  };

  const lasting = used + sum(needs.map(({ change }) => change));
  if (lasting > hard + tolerance) return refuse("after this change, the namespace", lasting);

  // An update surely hangs only if it does not fit even after all others have given back what they will.
  const lowest = used + sum(needs.map(({ change }) => Math.min(0, change)));
  const peak = ({ change, surge }: Need): number => lowest + Math.max(0, change) + surge;
  const hanging = needs.find((need) => peak(need) > hard + tolerance);
  return hanging
    ? refuse(
        `during the rolling update of ${hanging.name}, which starts an extra pod, the namespace`,
        peak(hanging),
      )
    : [];
}

function listNeeds(
  resource: string,
  { rollouts, objects, removed, live, grown = [] }: Situation,
): readonly Need[] {
  // A rollout has the disks of today, and the files have those to come.
  const claims = rollouts.flatMap((rollout) =>
    listClaims({ ...rollout, wanted: findSame(objects, rollout.wanted) ?? rollout.wanted }),
  );
  const wanted = [...objects, ...grown, ...claims.filter((claim) => !findSame(grown, claim))];
  const created = wanted.filter((object) => !findSame(live, object));
  const deleted = live
    .filter((object) => findSame(removed, object))
    .flatMap((object) => [object, ...selectRunningPods(object, live)]);
  const needOfObject = (object: KubeObject, sign: number): Need => {
    const change = sign * measureObject(object, resource);
    return { name: titleOf(object), change, surge: 0, creates: change > 0 };
  };

  return [
    // Jobs end, and give their share back.
    ...rollouts
      .filter(({ wanted }) => isWorkload(wanted))
      .map((rollout) => measureRollout(rollout, resource, live)),
    ...created.map((object) => needOfObject(object, 1)),
    ...wanted.flatMap((object) => measureGrowth(object, findSame(live, object), resource)),
    ...deleted.map((object) => needOfObject(object, -1)),
  ];
}

function measureGrowth(
  wanted: KubeObject,
  live: KubeObject | undefined,
  resource: string,
): readonly Need[] {
  if (live?.kind !== "PersistentVolumeClaim") return [];

  const grown = { ...live.spec, resources: wanted.spec?.resources };
  const change = measureClaim(grown, resource) - measureObject(live, resource);
  return change > 0 ? [{ name: titleOf(live), change, surge: 0, creates: true }] : [];
}

function measureRollout(rollout: Rollout, resource: string, all: readonly KubeObject[]): Need {
  const { wanted, live, replicas, isTemplateChanged } = rollout;
  const present = live ? selectRunningPods(live, all).map((pod) => measurePod(pod, resource)) : [];
  // A pod that runs also has the defaults of a LimitRange, and injected sidecars.
  const each = (isTemplateChanged ? undefined : present[0]) ?? measurePod(wanted, resource);

  const surges =
    isTemplateChanged && live !== undefined && isRolledOut(live) && startsNewPodFirst(rollout);
  return {
    name: wanted.metadata.name,
    change: replicas * each - sum(present),
    surge: surges ? (present[0] ?? 0) : 0,
    creates: startsPods(rollout) && each > 0,
  };
}

function startsNewPodFirst({ wanted: { kind, spec }, replicas }: Rollout): boolean {
  const { type, rollingUpdate } = fieldsOf(spec?.strategy);
  const { maxUnavailable = "25%", maxSurge } = fieldsOf(rollingUpdate);
  const share = String(maxUnavailable).endsWith("%") ? replicas / 100 : 1;
  const mayStop = Math.floor(Number.parseInt(String(maxUnavailable), 10) * share);
  return (
    kind === "Deployment" && type !== "Recreate" && replicas > 0 && mayStop === 0 && maxSurge !== 0
  );
}

function selectRunningPods(
  workload: KubeObject,
  live: readonly KubeObject[],
): readonly KubeObject[] {
  return selectPods(workload, live).filter((pod) => !hasEnded(pod));
}

/** The PVCs that a StatefulSet has for its members. */
function listClaims({ wanted: { metadata, spec }, replicas }: Rollout): readonly KubeObject[] {
  const first = Number(fieldsOf(spec?.ordinals).start ?? 0);
  return listOf(spec?.volumeClaimTemplates)
    .map(fieldsOf)
    .flatMap((template) =>
      Array.from({ length: replicas }, (_, index) => ({
        apiVersion: "v1",
        kind: "PersistentVolumeClaim",
        metadata: { name: `${fieldsOf(template.metadata).name}-${metadata.name}-${first + index}` },
        spec: fieldsOf(template.spec),
      })),
    );
}

function measureObject(object: KubeObject, resource: string): number {
  if (object.kind === "Pod") return measurePod(object, resource);
  if (object.kind === "PersistentVolumeClaim") return measureClaim(fieldsOf(object.spec), resource);
  return Number(nameResource(object) === resource);
}

/** For a pod, or one pod of a workload, with the PVCs that live as long as the pod. */
function measurePod(object: KubeObject, resource: string): number {
  if (resource === "pods") return 1;

  const { volumes } = fieldsOf(object.kind === "Pod" ? object.spec : findTemplate(object).spec);
  const claims = listOf(volumes).flatMap(
    (volume) => fieldsOf(fieldsOf(volume).ephemeral).volumeClaimTemplate ?? [],
  );
  const ofClaims = claims.map((claim) => measureClaim(fieldsOf(fieldsOf(claim).spec), resource));
  return sumResources(parsePodSpec(object)).get(resource) ?? sum(ofClaims);
}

function measureClaim({ storageClassName, resources }: Fields, resource: string): number {
  const key = resource.replace(`${storageClassName}.storageclass.storage.k8s.io/`, "");
  if (key === "requests.storage")
    return parseAmount(fieldsOf(fieldsOf(resources).requests).storage);
  return Number(key === "persistentvolumeclaims");
}

export function sum(amounts: readonly number[]): number {
  return amounts.reduce((total, amount) => total + amount, 0);
}

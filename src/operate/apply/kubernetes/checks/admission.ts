/** Asks the server whether it admits the new pods. It accepts a workload even if it will refuse each of its pods. */

import { defineNotices, message, type Notice } from "../../../../base/diagnostics/notice.ts";
import { fieldsOf, listOf } from "../../../../base/fields.ts";
import { listed } from "../../../../base/text/lists.ts";
import { type DryRunError, parseErrors } from "../../../cluster/kubernetes/dry-run.ts";
import type { Namespace } from "../../../cluster/kubernetes/namespace.ts";
import { findSame, type KubeObject } from "../../../cluster/kubernetes/objects.ts";
import { parseObjects, printObjects } from "../../../cluster/kubernetes/reader.ts";
import type { Findings, Refusal } from "../../installer.ts";
import { startsPods } from "./planned-rollout.ts";
import { findTemplate, parseAmount, parsePodSpec } from "./pods.ts";
import type { Situation } from "./situation.ts";

const notice = defineNotices({
  "admission-without-operator": {
    effect: "none",
    text: message`whether admission policies will accept the pods`,
    why: message`a test pod without the operator's additions was rejected (${"reason"})`,
  },
  "admission-with-other-scc": {
    effect: "none",
    text: message`whether admission policies will accept the pods`,
    why: message`OpenShift accepted the test pods with SCC "${"name"}", which the real pods' ServiceAccounts may
      not be allowed to use`,
  },
  admission: {
    effect: "none",
    text: message`whether admission policies will accept the pods`,
    why: message`${"reason"}`,
  },
  "capped-limit": {
    effect: "none",
    text: message`a LimitRange or policy will limit ${"workloads"} to ${"cap"}. If that isn't enough, set a limit
      in the cluster file.`,
  },
});

/** The server cannot answer yet, for example because the steps have still to create the ServiceAccount. */
const noAnswer = /looking up service account|status unknown for quota|does not support dry run/;
const aboutAccount = /service ?account/i;
/** All that is known of a pod which the operator has yet to make. */
const aboutImageOrSize = /\bimages?\b|registr(?:y|ies)|usage per|limit to request ratio/i;

const policyRemedy =
  "Change the cluster file to satisfy the policy, or ask your Kubernetes administrator for an exception.";

const remedies: readonly (readonly [pattern: RegExp, remedy: string])[] = [
  [
    /violates PodSecurity/,
    "Change the pods to meet that policy, or lower the level in the namespace's " +
      "pod-security.kubernetes.io/enforce label.",
  ],
  [/failed quota/, "Set `cpu` and `memory` for each component, or add a LimitRange with defaults."],
  [
    /usage per (?:Container|Pod)|limit to request ratio|less than or equal to \S+ limit/,
    "Change `cpu` or `memory` in the cluster file, or change the namespace's LimitRange.",
  ],
  [
    /no PriorityClass|RuntimeClass .* not found/,
    "Create the class, or fix its name in the `place` statement.",
  ],
];

export interface AdmissionFindings extends Partial<Findings> {
  /** By the name of a workload: one of its new pods, as the server would store it. */
  readonly pods: ReadonlyMap<string, KubeObject>;
}

/** Returns what a dry run of one pod of each workload shows: Pod Security, LimitRanges and other policies. */
export async function checkAdmission(
  namespace: Namespace,
  situation: Situation,
): Promise<AdmissionFindings> {
  const { rollouts, live } = situation;
  const starting = rollouts.filter(startsPods);
  const [known, estimated] = await Promise.all([
    tryPods(
      namespace,
      starting.filter(({ isEstimate }) => !isEstimate).map(({ wanted }) => makePod(wanted, live)),
    ),
    tryPods(
      namespace,
      starting
        .filter(({ isEstimate }) => isEstimate)
        .map(({ wanted }) => namespace.withLabels(makePod(wanted, live))),
    ),
  ]);

  const lacksAccount = starting.some(
    ({ wanted }) => parsePodSpec(wanted).serviceAccountName && !findAccount(wanted, live),
  );
  const errors = [
    ...known.errors,
    ...estimated.errors.filter(({ message }) => aboutImageOrSize.test(message)),
  ];
  const { refusals, unchecked } = judgeAdmission(errors, lacksAccount);
  // No estimate meets Pod Security, which preflight.ts names as not checked.
  const doubts = judgeAdmission(
    estimated.errors.filter(
      (error) => !errors.includes(error) && !/violates PodSecurity/.test(error.message),
    ),
    lacksAccount,
  );
  const admitted = [...known.admitted, ...estimated.admitted];
  return {
    pods: new Map(admitted.map(([sent, answer]) => [nameWorkload(sent), answer])),
    refusals,
    warnings: describeCaps(admitted),
    unchecked: [
      ...unchecked,
      ...doubts.unchecked,
      ...doubts.refusals.map(({ reason }) => notice("admission-without-operator", { reason })),
      ...describeConstraints(admitted),
    ],
  };
}

/** A pod as it was sent, and as the server would store it. */
type Admitted = readonly [sent: KubeObject, answer: KubeObject];

async function tryPods(
  { tools, name }: Namespace,
  pods: readonly KubeObject[],
): Promise<{ admitted: readonly Admitted[]; errors: readonly DryRunError[] }> {
  if (pods.length === 0) return { admitted: [], errors: [] };

  const command = [
    "kubectl",
    "create",
    "-f",
    "-",
    "--dry-run=server",
    "--validate=false",
    "--output=json",
  ];
  const ended = await tools.attempt(command, { input: printObjects(pods, name) });
  const errors = ended.status === 0 ? [] : parseErrors(command, ended);

  // kubectl prints one object after the other, also if the server refuses some.
  const answers = ended.output
    .split(/^(?=\{)/m)
    .filter((text) => text.trim() !== "")
    .flatMap((text) => parseObjects(command, text));
  const admitted = pods.flatMap((pod): readonly Admitted[] => {
    const answer = findSame(answers, pod);
    return answer ? [[pod, answer]] : [];
  });
  return { admitted, errors };
}

/** Returns a warning for each limit that the server sets in place of the program. */
export function describeCaps(admitted: readonly Admitted[]): readonly Notice[] {
  const caps = admitted.flatMap(([sent, answer]) =>
    parsePodSpec(sent).containers.flatMap(({ name, resources }) => {
      const stored = parsePodSpec(answer).containers.find((container) => container.name === name);
      return Object.entries(stored?.resources?.limits ?? {})
        .filter(
          ([key, amount]) =>
            parseAmount(amount) < (parseAmount(resources?.limits?.[key]) || Infinity),
        )
        .map(([key, amount]) => ({ workload: nameWorkload(sent), cap: `${amount} of ${key}` }));
    }),
  );

  return [...Map.groupBy(caps, ({ cap }) => cap)].map(([cap, same]) => {
    const workloads = listed([...new Set(same.map(({ workload }) => workload))]);
    return notice("capped-limit", { workloads, cap });
  });
}

/** OpenShift admits our pod by the rights of the user too, and a controller's only by those of its ServiceAccount. */
export function describeConstraints(admitted: readonly Admitted[]): readonly Notice[] {
  const constraints = admitted
    .flatMap(([, { metadata }]) => metadata.annotations?.["openshift.io/scc"] ?? [])
    .filter((name) => !name.startsWith("restricted"));
  return [...new Set(constraints)].map((name) => notice("admission-with-other-scc", { name }));
}

function nameWorkload({ metadata }: KubeObject): string {
  return metadata.ownerReferences?.[0]?.name ?? metadata.name;
}

/** Returns the findings for the server's errors. With `lacksAccount`, a pod was tried without its ServiceAccount. */
export function judgeAdmission(
  errors: readonly DryRunError[],
  lacksAccount = false,
): Omit<Findings, "warnings"> {
  // A new namespace has no policies of its own. The quotas still count the old pods, so quotas.ts adds them up.
  const relevant = errors.filter(
    ({ cause, message }) => cause !== "no-namespace" && !/exceeded quota/.test(message),
  );
  const byReason = Map.groupBy(relevant, ({ message }) =>
    message.replace(/^pods "[^"]+" is forbidden: /, ""),
  );

  const [refusals, unchecked]: [Refusal[], Notice[]] = [[], []];
  for (const [reason, same] of byReason) {
    const names = same.flatMap(
      ({ title, message }) => /([\w.-]+)-dry-run/.exec(title ?? message)?.[1] ?? [],
    );
    const pods = names.length > 0 ? `the pods of ${listed(names)}` : "the new pods";
    const [, remedy = policyRemedy] = remedies.find(([pattern]) => pattern.test(reason)) ?? [];

    const isUnknown =
      same[0]?.cause === "forbidden" ||
      noAnswer.test(reason) ||
      (lacksAccount && aboutAccount.test(reason));
    if (isUnknown) unchecked.push(notice("admission", { reason }));
    else
      refusals.push({
        code: "refused-pod",
        reason: `Kubernetes would reject ${pods}: ${reason}`,
        remedy: [remedy],
      });
  }
  return { refusals, unchecked };
}

/** Returns the ServiceAccount of a workload's pods, unless the steps have yet to create it. */
export function findAccount(workload: KubeObject, live: readonly KubeObject[]): string | undefined {
  const { serviceAccountName } = parsePodSpec(workload);
  return live.find(
    ({ kind, metadata }) => kind === "ServiceAccount" && metadata.name === serviceAccountName,
  )?.metadata.name;
}

function makePod(workload: KubeObject, live: readonly KubeObject[]): KubeObject {
  const { metadata, spec } = findTemplate(workload);
  const claims = listOf(workload.spec?.volumeClaimTemplates).map(
    (claim) => fieldsOf(fieldsOf(claim).metadata).name,
  );
  const volumes = [
    ...listOf(fieldsOf(spec).volumes).filter((volume) => !claims.includes(fieldsOf(volume).name)),
    ...claims.map((name) => ({ name, persistentVolumeClaim: { claimName: name } })),
  ];

  return {
    apiVersion: "v1",
    kind: "Pod",
    metadata: {
      ...fieldsOf(metadata),
      name: `${workload.metadata.name}-dry-run`,
      ownerReferences: [makeOwner(workload)],
    },
    spec: {
      ...fieldsOf(spec),
      volumes,
      serviceAccount: undefined,
      serviceAccountName: findAccount(workload, live),
    },
  };
}

/** Policies refuse a pod without an owner, or treat it differently. The server does not look the owner up. */
function makeOwner({ apiVersion, kind, metadata: { name } }: KubeObject) {
  const ownerKind = { Deployment: "ReplicaSet", CronJob: "Job" }[kind] ?? kind;
  const uid = "00000000-0000-0000-0000-000000000000";
  return { apiVersion, kind: ownerKind, name, uid, controller: true };
}

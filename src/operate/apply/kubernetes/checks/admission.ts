/** Asks the server whether it admits the new pods. It accepts a workload even if it will refuse each of its pods. */

import { groupBy, listed } from "../../../../base/text/lists.ts";
import { fieldsOf, listOf } from "../../../../compiler/read/fields.ts";
import { type DryRunError, parseErrors } from "../../../running/kubernetes/dry-run.ts";
import type { KubeObject } from "../../../running/kubernetes/objects.ts";
import { printObjects } from "../../../running/kubernetes/reader.ts";
import type { Findings, Refusal } from "../../installer.ts";
import type { Namespace } from "../namespace.ts";
import { startsPods } from "./planned-rollout.ts";
import { findTemplate, parsePodSpec } from "./pods.ts";
import type { Situation } from "./situation.ts";

const subject = "whether the pods are admitted";

/** Kubernetes' own checks treat a controller's pod like ours. A webhook may object only to pods without an owner. */
const remedies: readonly (readonly [pattern: RegExp, remedy: string])[] = [
  [
    /violates PodSecurity/,
    "Correct the pods, or lower the label pod-security.kubernetes.io/enforce of the namespace.",
  ],
  [/failed quota/, "Set `cpu` and `memory` for each component, or add a LimitRange with defaults."],
  [
    /usage per (?:Container|Pod)|limit to request ratio|less than or equal to \S+ limit/,
    "Change `cpu` or `memory` in the program, or the LimitRange of the namespace.",
  ],
  [
    /no PriorityClass|RuntimeClass .* not found/,
    "Create the class, or correct its name in `place`.",
  ],
];

/** Returns what a dry run of one pod of each workload shows: Pod Security, LimitRanges and other policies. */
export async function checkAdmission(
  namespace: Namespace,
  situation: Situation,
): Promise<Partial<Findings>> {
  const pods = situation.rollouts
    .filter((rollout) => startsPods(rollout) && !rollout.isEstimate)
    .map(({ wanted }) => makePod(wanted, situation.live));
  if (pods.length === 0) return {};

  const command = ["kubectl", "create", "-f", "-", "--dry-run=server", "--validate=false"];
  const ended = await namespace.tools.attempt(command, {
    input: printObjects(pods, namespace.name),
  });
  return ended.status === 0 ? {} : judgeAdmission(parseErrors(command, ended));
}

/** Returns the findings for the server's answers. */
export function judgeAdmission(errors: readonly DryRunError[]): Findings {
  // A new namespace has no policies of its own. The quotas still count the old pods, so quotas.ts adds them up.
  const relevant = errors.filter(
    ({ cause, message }) => cause !== "no-namespace" && !/exceeded quota/.test(message),
  );
  const byReason = groupBy(relevant, ({ message }) =>
    message.replace(/^pods "[^"]+" is forbidden: /, ""),
  );

  const [refusals, warnings, unchecked]: [Refusal[], string[], string[]] = [[], [], []];
  for (const [reason, same] of byReason) {
    const names = same.flatMap(
      ({ title, message }) => /([\w.-]+)-dry-run/.exec(title ?? message)?.[1] ?? [],
    );
    const pods = names.length > 0 ? `the pods of ${listed(names)}` : "the new pods";
    const [, remedy] = remedies.find(([pattern]) => pattern.test(reason)) ?? [];

    if (remedy)
      refusals.push({
        code: "refused-pod",
        reason: `Kubernetes would refuse ${pods}: ${reason}`,
        remedy: [remedy],
      });
    else if (
      same[0]?.cause === "forbidden" ||
      /looking up service account|status unknown for quota/.test(reason)
    )
      unchecked.push(`${subject}: ${reason}`);
    else warnings.push(`Kubernetes may refuse ${pods}: ${reason}`);
  }
  return { refusals, warnings, unchecked };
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
    metadata: { ...fieldsOf(metadata), name: `${workload.metadata.name}-dry-run` },
    spec: {
      ...fieldsOf(spec),
      volumes,
      serviceAccount: undefined,
      serviceAccountName: findAccount(workload, live),
    },
  };
}

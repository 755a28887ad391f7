/**
 * The kubectl commands of a rolling upgrade, which replaces Milvus' roles one by one while it runs. The manifests, Helm
 * and the operator share them.
 */

import { shellWord } from "../../../base/text/shell.ts";
import { restoreFileName } from "../../../compiler/model/schedule.ts";
import type { View } from "../../../compiler/read/view.ts";
import type { Rolling } from "../../../review/changes/platform.ts";
import { type Commands, refuse } from "../../../review/changes/shell.ts";
import { isMilvus, kubectl } from "./workloads.ts";

export const rollingCommands: Omit<Rolling, "replace"> = {
  backup: (view, cronJob, job) => [
    deleteJob(view, job),
    `${kubectl(view)} create job ${job} --from=cronjob/${cronJob}`,
    ...waitForJob(view, job, "The backup failed."),
  ],
  forgetBackup: deleteJob,
  createPlace: ({ place }) =>
    `kubectl create namespace ${shellWord(place.namespace?.text ?? "")} --dry-run=client -o yaml | kubectl apply -f -`,
  restore: (backup) => [`sh ${restoreFileName} ${backup}`],
  refuseStarted,
};

function waitForJob(view: View, job: string, failure: string): Commands {
  const status = (fields: string) => `"$(${kubectl(view)} get job ${job} -o jsonpath='${fields}')"`;
  return [
    `until [ -n ${status("{.status.succeeded}{.status.failed}")} ]; do`,
    "  sleep 5",
    "done",
    `${kubectl(view)} logs job/${job} --tail=20 || true`,
    `[ ${status("{.status.succeeded}")} = 1 ] ||`,
    `  ${refuse(failure)}`,
  ];
}

function deleteJob(view: View, job: string): string {
  return `${kubectl(view)} delete job ${job} --ignore-not-found --cascade=foreground`;
}

/**
 * Returns commands that fail if a container with a Milvus image of `view` has been created. Such a container has an ID,
 * such as `containerd://…`. A container whose image could not be pulled has none.
 */
function refuseStarted(view: View): Commands {
  const images = view.workloads.filter(isMilvus).flatMap(({ image }) => image?.text ?? []);
  // Only name and tag are compared, because an admission controller may change the registry or add a digest.
  const tags = new Set(images.map((image) => image.replace(/^.*\/|@.*$/g, "")));
  const patterns = [...tags].map((tag) => `-e ${shellWord(tag)}`).join(" ");
  const fields = "{.spec.containers[*].image} {.status.containerStatuses[*].containerID}";
  return [
    `pods=$(${kubectl(view)} get pods \\`,
    String.raw`  -o jsonpath='{range .items[*]}${fields}{"\n"}{end}')`,
    `! echo "$pods" | grep -F ${patterns} | grep -q :// ||`,
    `  ${refuse(
      "Cannot cancel: the new Milvus version has already started and may have changed the data. " +
        "Nothing was changed.",
    )}`,
  ];
}

/**
 * Waits until the Deployments are rolled out, and the old pods that `selector` finds are gone. `rollout status` alone
 * returns while the old pods are still handing over their work.
 */
export function waitForRole(
  view: View,
  deployments: readonly string[],
  selector: string,
): Commands {
  const stopping = `${kubectl(view)} get pods ${selector} -o jsonpath='{..deletionTimestamp}'`;
  return [
    ...deployments.map((deployment) => `${kubectl(view)} rollout status ${deployment}`),
    `while ${stopping} | grep -q .; do sleep 2; done`,
  ];
}

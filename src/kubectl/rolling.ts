/** Commands of a rolling upgrade that all formats for Kubernetes share. */
import { type Commands, refuse } from "../changes/shell.ts";
import type { View } from "../read/view.ts";
import { kubectl } from "./workloads.ts";

/** Runs the CronJob of the backups once, as the Job `job`, and fails unless it succeeds. */
export function runBackup(view: View, cronJob: string, job: string): Commands {
  const status = (fields: string) => `"$(${kubectl(view)} get job ${job} -o jsonpath='${fields}')"`;
  return [
    deleteJob(view, job),
    `${kubectl(view)} create job ${job} --from=cronjob/${cronJob}`,
    `until [ -n ${status("{.status.succeeded}{.status.failed}")} ]; do`,
    "  sleep 5",
    "done",
    `${kubectl(view)} logs job/${job} --tail=20 || true`,
    `[ ${status("{.status.succeeded}")} = 1 ] ||`,
    `  ${refuse("The backup failed.")}`,
  ];
}

export function deleteJob(view: View, job: string): string {
  return `${kubectl(view)} delete job ${job} --ignore-not-found --cascade=foreground`;
}

/**
 * Waits for the Deployments that `selector` names, and then for their old pods. `rollout status` does not wait for
 * those, but they still hand over their work.
 */
export function waitForRole(view: View, selector: string): Commands {
  return [
    `${kubectl(view)} rollout status deployment ${selector}`,
    `while ${kubectl(view)} get pods ${selector} -o jsonpath='{..deletionTimestamp}' | grep -q .; do`,
    "  sleep 2",
    "done",
  ];
}

import { ago } from "../../evidence/evidence.ts";
import { helmStep } from "../../remedies.ts";
import { defineSystemRule, message } from "../../rule.ts";

/** A Helm that still runs, with `--wait`, keeps its revision pending. */
const patienceSeconds = 1800;

export const failedRelease = defineSystemRule({
  code: "failed-release",
  severity: "warning",
  effect: "none",
  summary: "the last installation or upgrade of the Helm release did not finish",
  symptoms: ["`another operation (install/upgrade/rollback) is in progress`"],
  why: "Helm may have changed only some of the objects.",
  help: "Remove the cause that Helm names, and install the files again.",
  source: "helm.sh/docs/helm/helm_status",
  messages: {
    failed: message`revision ${"revision"} of the release ${"name"} has failed`,
    pending: message`revision ${"revision"} of the release ${"name"} was never finished`,
  },
  check(system, report) {
    const { name = "", latest } = system.release ?? {};
    if (latest === undefined) return;

    const { revision, status, description, at = 0 } = latest;
    const finding = {
      at: undefined,
      seen: [
        `Helm marked it as ${status} ${ago(latest.at, system)}`,
        ...(description ? [description] : []),
      ],
      commands: [helmStep(system, "history", name)],
      params: { name, revision: String(revision) },
    };
    if (status === "failed") report("failed", finding);
    if (status.startsWith("pending") && system.at - at > patienceSeconds)
      report("pending", {
        ...finding,
        why: "Helm refuses each further upgrade while a revision is pending.",
        help:
          "If no Helm runs any more, delete its record of that revision, and install the files again: " +
          `the Secret sh.helm.release.v1.${name}.v${revision}.`,
      });
  },
});

import { ago } from "../../evidence/evidence.ts";
import { helmStep } from "../../remedies.ts";
import { defineSystemRule, message } from "../../rule.ts";

/** A Helm that still runs, with `--wait`, keeps its revision pending. */
const patienceSeconds = 1800;

export const failedRelease = defineSystemRule({
  code: "failed-release",
  severity: "warning",
  effect: "replaces",
  summary: "the last install or upgrade of the Helm release didn't finish",
  symptoms: ["`another operation (install/upgrade/rollback) is in progress`"],
  why: "Helm may have updated only some of the release's resources.",
  help: "Fix the problem that Helm reports, then apply your files again.",
  source: "helm.sh/docs/helm/helm_status",
  messages: {
    failed: message`revision ${"revision"} of Helm release "${"name"}" failed`,
    pending: message`revision ${"revision"} of Helm release "${"name"}" never finished`,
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
        why: "Helm refuses to upgrade a release while one of its revisions is pending.",
        help:
          `If no Helm command is still running, delete the Secret sh.helm.release.v1.${name}.v${revision}, ` +
          "which is Helm's record of that revision. Then apply your files again.",
      });
  },
});

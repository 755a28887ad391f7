/** `milvusc apply`: builds, compares with what is installed, asks, installs, and waits until Milvus serves. */
import { createMachine } from "../../base/host/machine.ts";
import { allowableCodes } from "../../operate/apply/codes/index.ts";
import { clusterOptions, procedureOptions } from "../apply/options.ts";
import { type Command, environmentOption, formatOption, rootOption } from "../command.ts";
import { failOnOption } from "../diff/fail-on.ts";

export const apply: Command = {
  name: "apply",
  summary: "install a cluster, or update it to match the cluster file",
  usage: ["[FILE…]", "[FILE…] --dry-run", "[FILE…] --target NAME --out DIR"],
  about: [
    "Builds one cluster, compares it with what is installed, and shows the changes. After you confirm, it " +
      "applies them using your own docker, podman, kubectl and helm. It also removes anything that is no longer " +
      "in the cluster file, except for data. It then waits until Milvus and its data stores are ready, and runs " +
      "the checks of `milvusc doctor`.",
    "If searches don't work again after the change, or a container can't start, apply reverts to the last " +
      "revision that worked, and exits with 1. The plan says beforehand if a change cannot be undone. A revert only " +
      "changes the deployment, so unlike --rollback, it loses no writes.",
    "Even with --yes, apply refuses to continue if the change puts data at risk, downgrades Milvus or needs a " +
      "step that apply can't run, if the cluster is locked, if a Secret is missing, or if Argo CD or Flux " +
      "manages the objects. The exit code is 0 if the running cluster matches the cluster file, or if --dry-run " +
      "finds no reason to refuse. It is 130 after Ctrl-C, and 1 otherwise.",
  ],
  operands: { least: 0, most: Number.POSITIVE_INFINITY, choices: "files", what: "FILE" },
  options: [
    { name: "dry-run", summary: "show the changes and steps without applying them" },
    {
      name: "yes",
      summary: "don't ask for confirmation; without a terminal, you need this or --plan",
    },
    {
      name: "plan",
      value: "FILE",
      choices: "files",
      summary:
        "apply without asking, but only if the plan is still the one that `--dry-run --format json` saved",
    },
    {
      name: "no-prune",
      summary: "keep and list the resources that are no longer in the cluster file",
    },
    {
      name: "no-revert",
      summary:
        "if the change fails, leave it in place instead of reverting to the last revision that worked",
    },
    {
      name: "revision",
      value: "N",
      summary: "apply an earlier revision from `milvusc history` instead of the cluster file",
    },
    {
      name: "set-root-password",
      summary: "change the root password to the current value of the secret in the cluster file",
    },
    {
      name: "fix",
      summary:
        "if milvusc's defaults have changed, add the statements to FILE that keep your existing cluster unchanged",
    },
    {
      name: "allow",
      value: "CODE",
      many: true,
      choices: allowableCodes,
      summary: "apply a change that milvusc would otherwise refuse with this code",
    },
    failOnOption,
    formatOption(["pretty", "json", "markdown"]),
    ...procedureOptions,
    ...clusterOptions,
    {
      name: "token-env",
      value: "NAME",
      summary:
        "environment variable with the USER:PASSWORD that the final checks use to log in to Milvus",
    },
    environmentOption,
    rootOption,
  ],
  examples: {
    "install or update the cluster in this folder": "milvusc apply",
    "preview the changes, and check the cluster for drift": "milvusc apply --dry-run",
    "fail a nightly job if the cluster has drifted": "milvusc apply --dry-run --fail-on restart",
    "apply the changes only if they won't interrupt clients":
      "milvusc apply --yes --fail-on outage",
    "after changing the Milvus version, upgrade and keep a rollback copy":
      "milvusc apply --upgrade copy",
    "return to revision 7": "milvusc apply --revision 7",
    "save a plan for review": "milvusc apply --dry-run --format json > plan.json",
    "apply that plan, unless something has changed since": "milvusc apply --plan plan.json",
    "apply from a CI job": "milvusc apply --cluster prod --context prod --yes",
  },
  run: async (call) => {
    const { applyProgram } = await import("../apply/run.ts");
    const { createUser } = await import("../../base/host/user.ts");
    return await applyProgram(
      call,
      createMachine(call.host.variable("PATH") ?? "", call.host.tools),
      createUser(),
    );
  },
};

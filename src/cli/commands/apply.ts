/** `milvusc apply`: builds, compares with what is installed, asks, installs, and waits until Milvus serves. */
import { createMachine } from "../../base/host/machine.ts";
import { outageRefusals } from "../../operate/apply/codes/outages.ts";
import { clusterOptions, procedureOptions } from "../apply/options.ts";
import { type Command, environmentOption, formatOption, rootOption } from "../command.ts";
import { failOnOption } from "../diff/fail-on.ts";

export const apply: Command = {
  name: "apply",
  summary: "install a cluster, or change it to what the program says",
  usage: ["[FILE…]", "[FILE…] --dry-run", "[FILE…] --target NAME --out DIR"],
  about: [
    "Builds one cluster, reads what is installed, and shows the changes. If you agree, it makes them with your " +
      "own docker, podman, kubectl and helm, and removes what has left the program, except for data. It waits " +
      "until Milvus and its stores are ready, and ends with what the doctor finds.",
    "Even with --yes, it refuses data at risk, an older Milvus, a change that needs a step which it cannot run, " +
      "a locked cluster, a missing Secret, and objects that Argo CD or Flux own. The exit code is 0 if the " +
      "cluster runs as the program says, or if --dry-run finds nothing to refuse, 130 after Ctrl-C, and otherwise 1.",
  ],
  operands: { least: 0, most: Number.POSITIVE_INFINITY, choices: "files", what: "FILE" },
  options: [
    { name: "dry-run", summary: "only show the changes and the steps" },
    { name: "yes", summary: "do not ask; without a terminal, nothing changes otherwise" },
    { name: "no-prune", summary: "keep what has left the program, and name it" },
    {
      name: "set-root-password",
      summary: "give root the password that the program's secret has now",
    },
    {
      name: "fix",
      summary:
        "add the statements to FILE that keep an existing cluster as it is after defaults have changed",
    },
    {
      name: "allow",
      value: "CODE",
      many: true,
      choices: Object.keys(outageRefusals),
      summary: "go ahead with a change that is refused because it would take Milvus down",
    },
    failOnOption,
    formatOption(["pretty", "json", "markdown"]),
    ...procedureOptions,
    ...clusterOptions,
    {
      name: "token-env",
      value: "NAME",
      summary: "let the doctor log in with the USER:PASSWORD in this environment variable",
    },
    environmentOption,
    rootOption,
  ],
  examples: {
    "install or change the cluster of this folder": "milvusc apply",
    "see what would change, and whether somebody has changed the cluster":
      "milvusc apply --dry-run",
    "fail a nightly job if the cluster has drifted": "milvusc apply --dry-run --fail-on restart",
    "apply only what does not interrupt clients": "milvusc apply --yes --fail-on outage",
    "after you have edited the version, upgrade with a way back": "milvusc apply --upgrade copy",
    "in CI": "milvusc apply --cluster prod --context prod --yes",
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

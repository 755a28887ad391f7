/** `milvusc destroy`: removes what `apply` has installed, and keeps the data. */
import { createMachine } from "../../base/host/machine.ts";
import { clusterOptions } from "../apply/options.ts";
import { type Command, environmentOption, rootOption } from "../command.ts";

export const destroy: Command = {
  name: "destroy",
  summary: "remove a cluster, and keep its data",
  usage: ["[FILE…]", "[FILE…] --dry-run"],
  about: [
    "Shows what `apply` installed for one cluster, and removes it after you confirm. Volumes, PVCs, Secrets, " +
      "backups and the namespace are kept, so a later `apply` brings your data back. It prints the commands " +
      "that delete the data, but never runs them.",
    "Even with --yes, it refuses to remove a locked cluster, or one whose data would be deleted along with a " +
      "container, a pod, the Helm release or the Milvus Operator resource.",
  ],
  operands: { least: 0, most: Number.POSITIVE_INFINITY, choices: "files", what: "FILE" },
  options: [
    { name: "dry-run", summary: "show what would be removed, without removing it" },
    {
      name: "yes",
      summary: "don't ask for confirmation; required to change anything without a terminal",
    },
    ...clusterOptions,
    environmentOption,
    rootOption,
  ],
  examples: {
    "remove the cluster in this folder": "milvusc destroy",
    "see what would be removed, and what is kept": "milvusc destroy --dry-run",
  },
  run: async (call) => {
    const { destroyProgram } = await import("../apply/run.ts");
    const { createUser } = await import("../../base/host/user.ts");
    const searched = call.host.variable("PATH") ?? "";
    return await destroyProgram(call, createMachine(searched, call.host.tools), createUser());
  },
};

/** `milvusc destroy`: removes what `apply` has installed, and keeps the data. */
import { createMachine } from "../../base/host/machine.ts";
import { clusterOptions } from "../apply/options.ts";
import { type Command, environmentOption, rootOption } from "../command.ts";

export const destroy: Command = {
  name: "destroy",
  summary: "remove a cluster, and keep its data",
  usage: ["[FILE…]", "[FILE…] --dry-run"],
  about: [
    "Shows what `apply` has installed for one cluster, and removes that if you agree. Volumes, PVCs, Secrets, " +
      "backups and the namespace stay, so a later `apply` brings the rows back. The commands that delete the " +
      "data are only printed.",
    "Even with --yes, it refuses a locked cluster, and data that would be deleted with a container, a pod, a " +
      "release or the operator's resource.",
  ],
  operands: { least: 0, most: Number.POSITIVE_INFINITY, choices: "files", what: "FILE" },
  options: [
    { name: "dry-run", summary: "only show what would be removed" },
    { name: "yes", summary: "do not ask; without a terminal, nothing changes otherwise" },
    ...clusterOptions,
    environmentOption,
    rootOption,
  ],
  examples: {
    "remove the cluster of this folder": "milvusc destroy",
    "see what would be removed, and what stays": "milvusc destroy --dry-run",
  },
  run: async (call) => {
    const { destroyProgram } = await import("../apply/run.ts");
    const { createUser } = await import("../../base/host/user.ts");
    const searched = call.host.variable("PATH") ?? "";
    return await destroyProgram(call, createMachine(searched, call.host.tools), createUser());
  },
};

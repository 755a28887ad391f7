/** `milvusc history`: lists the changes that milvusc has made to a cluster. */
import { createMachine } from "../../base/host/machine.ts";
import { selectionOptions } from "../apply/options.ts";
import { type Command, formatOption, rootOption } from "../command.ts";

export const history: Command = {
  name: "history",
  summary: "list the last changes to a cluster",
  usage: ["[FILE…]", "[FILE…] --format json"],
  about: [
    "Lists the cluster's last 15 revisions, oldest first. A revision is one run that changed the cluster, such " +
      "as an apply, a revert, a stop, an upgrade, a migration or a password change. Each has its time, its Git " +
      "commit, the version of milvusc, its outcome and a summary.",
    "The history is stored with the cluster, so every checkout sees the same one, even after `milvusc stop`. " +
      "To go back to a revision, run `milvusc apply --revision N`.",
  ],
  operands: { least: 0, most: Number.POSITIVE_INFINITY, choices: "files", what: "FILE" },
  options: [formatOption(["pretty", "json"]), ...selectionOptions, rootOption],
  examples: {
    "list the revisions of the cluster in this folder": "milvusc history",
    "read one cluster's revisions in a script": "milvusc history --cluster prod --format json",
  },
  run: async (call) => {
    const { showHistory } = await import("../apply/history.ts");
    const { createUser } = await import("../../base/host/user.ts");
    return await showHistory(
      call,
      createMachine(call.host.variable("PATH") ?? "", call.host.tools),
      createUser(),
    );
  },
};

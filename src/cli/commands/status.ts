/** `milvusc status`: shows whether a cluster runs, and changes nothing. */
import { createMachine } from "../../base/host/machine.ts";
import { selectionOptions } from "../apply/options.ts";
import { type Command, formatOption, rootOption } from "../command.ts";

export const status: Command = {
  name: "status",
  summary: "show whether clusters are running, and where to connect",
  usage: ["[FILE|FOLDER…]", "[FILE|FOLDER…] --format json"],
  about: [
    "Shows whether the cluster is running, starting, unhealthy, stopped with its data, or not installed. It lists " +
      "each component with its ready replicas, version and restarts, followed by the address to connect to and " +
      "the time and commit of the last `milvusc apply`.",
    "It only queries Docker, Podman or Kubernetes, and changes nothing. To test Milvus itself, run `milvusc " +
      "doctor`. The exit code is 0 in every state, and 1 if the state could not be read.",
    "For several clusters, it prints one row for each. The exit code is then 1 if any of them is unhealthy, has " +
      "lost data, has an unfinished job or could not be read. On Kubernetes, it only asks the context that a " +
      "cluster's `target` block names, or else the one of --context.",
  ],
  operands: { least: 0, most: Number.POSITIVE_INFINITY, choices: "files", what: "FILE" },
  options: [formatOption(["pretty", "json"]), ...selectionOptions, rootOption],
  examples: {
    "show the cluster in this folder": "milvusc status",
    "show all clusters below a folder": "milvusc status teams",
    "read the state of one cluster in a script": "milvusc status --cluster prod --format json",
  },
  run: async (call) => {
    const { showStatus } = await import("../apply/status.ts");
    const { createUser } = await import("../../base/host/user.ts");
    return await showStatus(
      call,
      createMachine(call.host.variable("PATH") ?? "", call.host.tools),
      createUser(),
    );
  },
};

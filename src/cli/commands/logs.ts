/** `milvusc logs`: prints the logs of a cluster's containers. */
import { createMachine } from "../../base/host/machine.ts";
import { selectionOptions } from "../apply/options.ts";
import { type Command, rootOption } from "../command.ts";

export const logs: Command = {
  name: "logs",
  summary: "print the logs of Milvus, or of one component",
  usage: ["[COMPONENT] [FILE…]", "[COMPONENT] [FILE…] --follow"],
  about: [
    "Prints the cluster's logs from Docker, Podman or kubectl. If you omit COMPONENT, it shows all Milvus " +
      "roles, but not etcd, the object store or the message queue. COMPONENT is a name from `milvusc status`, " +
      "or the name of one service, container or pod.",
    "The cluster's passwords, and the values of variables that milvusc doesn't know, are replaced with HIDDEN. " +
      "On Kubernetes, that needs permission to read the Secrets of the pods.",
  ],
  operands: { least: 0, most: Number.POSITIVE_INFINITY, choices: "files", what: "COMPONENT" },
  options: [
    { name: "follow", summary: "keep printing new lines until you press Ctrl-C" },
    { name: "previous", summary: "print what each container logged before it last restarted" },
    { name: "raw", summary: "print the logs unchanged, including any secrets in them" },
    { name: "tail", value: "LINES", summary: "print only the last LINES lines of each container" },
    {
      name: "since",
      value: "TIME",
      summary: "print only lines newer than this, such as 10m or 2027-01-05T08:00:00Z",
    },
    ...selectionOptions,
    rootOption,
  ],
  examples: {
    "print the last 100 lines of each Milvus role": "milvusc logs --tail 100",
    "watch the query nodes": "milvusc logs querynode --follow",
    "find out why Milvus restarted": "milvusc logs --previous --tail 3000",
    "see what etcd logged in the last ten minutes": "milvusc logs etcd --since 10m",
  },
  run: async (call) => {
    const { showLogs } = await import("../apply/logs.ts");
    const { createUser } = await import("../../base/host/user.ts");
    return await showLogs(
      call,
      createMachine(call.host.variable("PATH") ?? "", call.host.tools),
      createUser(),
    );
  },
};

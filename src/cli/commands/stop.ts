/** `milvusc stop`: stops a cluster and keeps its data. */
import { createMachine } from "../../base/host/machine.ts";
import type { Command } from "../command.ts";
import { destroy } from "./destroy.ts";

export const stop: Command = {
  ...destroy,
  name: "stop",
  summary: "stop a cluster, and keep its data",
  about: [
    "Stops the cluster's containers, or removes its Kubernetes workloads and Services, after you confirm. " +
      "Volumes, PVCs, Secrets, backups and the namespace are kept, so `milvusc apply` starts the cluster again " +
      "with all its data.",
    "Even with --yes, it refuses to stop a locked cluster, or one whose data would be deleted with its containers.",
  ],
  examples: {
    "stop the cluster in this folder": "milvusc stop",
    "see what would be stopped, and what is kept": "milvusc stop --dry-run",
    "stop a cluster from a scheduled job": "milvusc stop --cluster staging --yes",
  },
  run: async (call) => {
    const { stopProgram } = await import("../apply/run.ts");
    const { createUser } = await import("../../base/host/user.ts");
    return await stopProgram(
      call,
      createMachine(call.host.variable("PATH") ?? "", call.host.tools),
      createUser(),
    );
  },
};

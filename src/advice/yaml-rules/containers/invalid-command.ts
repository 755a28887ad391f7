import { lacksProgram, originOf } from "../../../catalog/image-traits.ts";
import { message } from "../../../compiler/passes/rule.ts";
import { programOf } from "../../../view/cluster/commands.ts";
import { get } from "../../../view/node.ts";
import { currentText } from "../../../view/value.ts";
import type { Workload } from "../../../view/view.ts";
import type { LintContext } from "../rule.ts";
import { defineFileRule } from "../rule.ts";
import { bitnamiFault, etcdFault, type Fault, milvusFault, minioFault } from "./faults.ts";

export const invalidCommand = defineFileRule({
  code: "invalid-command",
  severity: "error",
  harm: "start",
  summary: "Milvus or a data store has a command or options that keep it from starting",
  why: "The container will exit immediately and keep restarting.",
  help: "Correct the command.",
  source:
    "milvus-io/milvus cmd/milvus; etcd-io/etcd server/etcdmain/config.go; minio/minio dockerscripts",
  messages: {
    fails: message`the command for "${"name"}" will fail, because ${"because"}`,
    cut: message`the command for "${"name"}" doesn't run in a shell, so everything after "${"operator"}" has no effect`,
  },
  examples: {
    wrong: { standalone: "command: milvus standalone" },
    right: {},
  },
  check(context) {
    for (const server of context.servers) {
      const { name, component, command, node, isInstalled } = server;
      const isOpen = command.slice(0, 3).some((word) => /^[$<]/.test(currentText(word)));
      if (isInstalled || get(node, "build") || isOpen) continue;
      const words = programOf(command).words === command ? command.map(currentText) : [];
      const index = words.findIndex((word) => /^(?:&&?|\|\|?|[12&]?>.*|\S*;)$/.test(word));
      if (index > 0 && originOf(currentText(server.image))) {
        const starts = /(?:^|\/)(?:milvus|etcd|minio|silo|server)$/.test(words[0] ?? "");
        context.report("cut", {
          at: command[index]?.at ?? server.at,
          component,
          params: { name, operator: words[index]?.replace(/^.+(?=;$)/, "") ?? "" },
          help: "Remove that part, or run the command with `sh -c`.",
          ...(starts && {
            severity: "warning",
            harm: "none",
            why: "Only a shell understands this operator.",
          }),
        });
        continue;
      }
      const fault = faultOf(context, server);
      if (fault === undefined) continue;
      const { because, help, at = command[0]?.at ?? server.at } = fault;
      context.report("fails", {
        at,
        component,
        params: { name, because },
        help,
        severity: fault.isLikely && "warning",
      });
    }
  },
});

const faults = { milvus: milvusFault, etcd: etcdFault, minio: minioFault, bitnami: bitnamiFault };

function faultOf(context: LintContext, server: Workload): Fault | undefined {
  const [image, first] = [currentText(server.image), currentText(server.command[0])];
  const origin = originOf(image);
  const program = first.slice(first.lastIndexOf("/") + 1);
  if (origin === undefined) {
    // Another build of etcd has the same options, unless its entry point adds some.
    const fault = program === "etcd" ? etcdFault(context, server) : undefined;
    return fault && { ...fault, isLikely: true };
  }
  if (/^(?:milvus|etcd|minio|silo|server) /.test(first))
    return {
      because: "it's passed as a single argument that contains spaces",
      help: "Make each word a separate item in the list.",
    };
  if (lacksProgram(image, program))
    return {
      because: `the image doesn't include \`${program}\``,
      help: "Start the server directly, without a script.",
    };
  return faults[origin](context, server);
}

import { duplicateHostPort } from "../../../compiler/passes/ports/duplicate-host-port.ts";
import { currentText } from "../../../view/value.ts";
import { defineYamlCheck } from "../rule.ts";
import { hostPorts } from "../view-queries.ts";

export const duplicateHostPortInYaml = defineYamlCheck(duplicateHostPort, {
  via: "view",
  harm: "start",
  examples: {
    wrong: { standalone: "ports: [19530:19530]", minio: "ports: [127.0.0.1:19530:9000]" },
    right: { standalone: "ports: [19530:19530]" },
  },
  check(context) {
    for (const { workload, port, rival } of hostPorts(context)) {
      if (rival === undefined) continue;
      context.report("inFile", {
        at: rival.port.at,
        params: {
          one: workload.name,
          other: rival.workload.name,
          port: currentText(port.published),
        },
        see: [{ span: port.at, message: "also published here" }],
        // The shell may give a variable another value.
        severity: [port, rival.port].every((one) => one.published?.kind === "known")
          ? "error"
          : "warning",
      });
    }
  },
});

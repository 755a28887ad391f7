import { productOf } from "../../../catalog/products.ts";
import type { Workload } from "../../../view/view.ts";
import { exposedConsole } from "../../rules/security/exposed-console.ts";
import { defineYamlCheck } from "../rule.ts";
import { openingsOf, randomPortsOf } from "../view-queries.ts";
import { attuOpeningsBeside } from "./open-client-port.ts";

export const exposedConsoleInYaml = defineYamlCheck(exposedConsole, {
  via: "program",
  withoutLabels: true,
  help:
    "Put `127.0.0.1:` before the host port (or set `host_ip` in the long " +
    "syntax), or remove the entry from `ports`.",
  examples: {
    wrong: {
      attu: ["image: zilliz/attu:v2.6.3", "MILVUS_URL: standalone:19530", "ports: [8000:3000]"],
    },
    right: {
      attu: [
        "image: zilliz/attu:v2.6.3",
        "MILVUS_URL: standalone:19530",
        "ports: [127.0.0.1:8000:3000]",
      ],
    },
  },
  check(context) {
    const isMeant = ({ product = "" }: Workload) => productOf(product)?.kind === "console";
    for (const opening of [...openingsOf(context, isMeant), ...attuOpeningsBeside(context)])
      context.report("service", {
        ...opening,
        severity: "warning",
        help: `Set \`${opening.params.field}\` to ClusterIP, and connect with \`kubectl port-forward\`.`,
      });
    for (const opening of randomPortsOf(context, isMeant))
      context.report("service", { ...opening, severity: "warning" });
  },
});

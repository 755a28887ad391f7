import { productOf } from "../../../catalog/products.ts";
import { plainText } from "../../../catalog/variables.ts";
import { atVariable } from "../../../compiler/passes/fixes.ts";
import { variableOf } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { isOwnHost } from "../../../ir/hosts.ts";
import { currentText } from "../../../view/value.ts";
import { sharesLoopback } from "../../yaml-rules/view-queries.ts";
import { kafkaWithDisk } from "../yaml-examples.ts";

/** The host of a listener such as `PLAINTEXT://localhost:9092`, if it is the broker's own. */
function ownHostIn(listener: string): readonly string[] {
  return [listener.replace(/^.*\/\/|:\d*$/g, "")].filter(isOwnHost);
}

export const unreachableBrokerAddress = defineRule({
  code: "unreachable-broker-address",
  severity: "error",
  summary: "a message queue broker advertises a loopback address",
  why: "Milvus connects to the advertised address, so it would reach its own container instead of the broker.",
  help: "Remove the variable. milvusc sets an address that Milvus can reach, and `expose` adds one for other clients.",
  source: "milvus-io/milvus#44300, #41107; apache/kafka documentation (advertised.listeners)",
  messages: {
    loopback: message`${"component"} tells its clients to connect to ${"address"}, which other containers can't reach`,
  },
  examples: {
    wrong:
      "distributed < milvus 2.5.27; storage kafka { variables { KAFKA_ADVERTISED_LISTENERS " +
      '"PLAINTEXT://localhost:9092" } } >',
    right: "distributed < milvus 2.5.27; storage kafka; expose kafka 127.0.0.1:9092 >",
  },
  check({ deployment, report }) {
    for (const component of deployment.components)
      for (const name of productOf(component.product)?.variables?.advertised ?? []) {
        const variable = variableOf(component, name);
        if (variable === undefined) continue;
        const listeners = plainText(variable).split(",");
        const [address, ...others] = listeners.flatMap(ownHostIn);
        // A loopback address is fine if there are other listeners: it is for clients on the same machine.
        if (address === undefined || others.length + 1 < listeners.length) continue;
        report("loopback", {
          ...atVariable(component.name, name),
          params: { component: component.group, address },
        });
      }
  },
  yaml: {
    via: "view",
    harm: "start",
    help: "Set the advertised address to the host name that Milvus connects to.",
    examples: {
      wrong: {
        kafka: [...kafkaWithDisk, "KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://localhost:9092"],
        standalone: ["MQ_TYPE: kafka", "KAFKA_BROKER_LIST: kafka:9092"],
      },
      right: {
        kafka: [...kafkaWithDisk, "KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092"],
        standalone: ["MQ_TYPE: kafka", "KAFKA_BROKER_LIST: kafka:9092"],
      },
    },
    check({ servers, roles: [role], report }) {
      if (role === undefined || sharesLoopback(role)) return;
      for (const { name: component, product = "", variables } of servers)
        for (const name of productOf(product)?.variables?.advertised ?? []) {
          // Bitnami's image has its own prefix.
          const variable =
            variables.get(name) ?? variables.get(name.replace("KAFKA_", "KAFKA_CFG_"));
          const listeners = currentText(variable?.value).split(",");
          const [address, ...others] = listeners.flatMap(ownHostIn);
          if (
            variable === undefined ||
            address === undefined ||
            others.length + 1 < listeners.length
          )
            continue;
          report("loopback", {
            at: variable.at,
            component: product,
            params: { component, address },
            severity: "warning",
          });
        }
    },
  },
});

import { productOf } from "../../../catalog/products.ts";
import { plainText } from "../../../catalog/variables.ts";
import { atVariable } from "../../../compiler/passes/fixes.ts";
import { variableOf } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { isOwnHost } from "../../../ir/hosts.ts";

/** The host of a listener such as `PLAINTEXT://localhost:9092`, if it is the broker's own. */
export function ownHostIn(listener: string): readonly string[] {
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
  yaml: { via: "yaml-rules" },
});

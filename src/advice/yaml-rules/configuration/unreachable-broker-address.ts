import { productOf } from "../../../catalog/products.ts";
import { currentText } from "../../../view/value.ts";
import {
  ownHostIn,
  unreachableBrokerAddress,
} from "../../rules/configuration/unreachable-broker-address.ts";
import { kafkaWithDisk } from "../../rules/yaml-examples.ts";
import { defineYamlCheck } from "../rule.ts";
import { sharesLoopback } from "../view-queries.ts";

export const unreachableBrokerAddressInYaml = defineYamlCheck(unreachableBrokerAddress, {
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
        const variable = variables.get(name) ?? variables.get(name.replace("KAFKA_", "KAFKA_CFG_"));
        const listeners = currentText(variable?.value).split(",");
        const [address, ...others] = listeners.flatMap(ownHostIn);
        if (variable === undefined || address === undefined || others.length + 1 < listeners.length)
          continue;
        report("loopback", {
          at: variable.at,
          component: product,
          params: { component, address },
          severity: "warning",
        });
      }
  },
});

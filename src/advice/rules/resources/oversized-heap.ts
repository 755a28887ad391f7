import { productOf } from "../../../catalog/products.ts";
import { javaSizes } from "../../../catalog/stores/java.ts";
import { plainText } from "../../../catalog/variables.ts";
import { remove } from "../../../compiler/passes/fixes.ts";
import { formatAmount, variableOf } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import type { Component } from "../../../ir/schema.ts";
import { kafkaWithDisk } from "../yaml-examples.ts";

export const oversizedHeap = defineRule({
  code: "oversized-heap",
  severity: "error",
  summary: "a Java process's heap and direct memory exceed its memory limit",
  why: "Under load, the process can grow past the limit and be killed.",
  help: "Remove the variable so that milvusc calculates the heap size from `memory`, or raise `memory`.",
  source: "milvus-io/milvus#42769, #28501, #37459; apache/pulsar conf/pulsar_env.sh",
  messages: {
    large: message`${"variable"} lets Java use ${"heap"}, which is more than the memory limit of ${"limit"}`,
    start: message`${"variable"} sets an initial heap of ${"least"}, which is more than its maximum heap of ${"most"}`,
  },
  examples: {
    wrong:
      "distributed < milvus 2.5.27; storage pulsar { memory 2Gi; variables { PULSAR_MEM " +
      '"-Xms2g -Xmx2g -XX:MaxDirectMemorySize=4g" } } >',
    right:
      "distributed < milvus 2.5.27; storage pulsar { memory 4Gi; variables { PULSAR_MEM " +
      '"-Xms1g -Xmx1g -XX:MaxDirectMemorySize=1g" } } >',
  },
  check({ deployment, report }) {
    for (const component of deployment.components) {
      const found = memoryOf(component);
      if (found === undefined) continue;
      const { variable, heap, direct, first } = found;
      const { limit } = component.requirements.memory;
      const at = ["components", component.name, "variables", variable] as const;
      const fixes = [remove(`\`${variable}\``)];
      if (first > heap && heap > 0) {
        const params = { variable, least: formatAmount(first), most: formatAmount(heap) };
        report("start", {
          at,
          params,
          fixes,
          why: "Java will exit at startup with these options.",
          help: "Remove the variable, and milvusc will calculate the heap size from `memory`.",
        });
      } else if (limit !== undefined && heap + direct > limit) {
        const params = { variable, heap: formatAmount(heap + direct), limit: formatAmount(limit) };
        report("large", { at, params, fixes });
      }
    }
  },
  yaml: {
    via: "program",
    harm: "start",
    isTolerated: true,
    help: ({ field }) => `Reduce the heap size, or raise ${field("memory")}.`,
    examples: {
      wrong: {
        kafka: [...kafkaWithDisk, "mem_limit: 1g", "KAFKA_HEAP_OPTS: -Xmx2g"],
        standalone: ["MQ_TYPE: kafka", "KAFKA_BROKER_LIST: kafka:9092"],
      },
      right: {
        kafka: [...kafkaWithDisk, "mem_limit: 4g", "KAFKA_HEAP_OPTS: -Xmx2g"],
        standalone: ["MQ_TYPE: kafka", "KAFKA_BROKER_LIST: kafka:9092"],
      },
    },
  },
});

function memoryOf(component: Component) {
  for (const variable of productOf(component.product)?.variables?.javaMemory ?? []) {
    const value = variableOf(component, variable);
    if (value === undefined) continue;
    return { variable, ...javaSizes(plainText(value)) };
  }
  return undefined;
}

import { productOf } from "../../catalog/names.ts";
import { plainText } from "../../catalog/texts.ts";
import { remove } from "../fixes.ts";
import { counted, variableOf } from "../queries.ts";
import { defineRule, message } from "../rule.ts";

const nothing = { names: [], storedBy: "" };

export const tooManyCopies = defineRule({
  code: "too-many-copies",
  severity: "error",
  summary: "a message queue must store more copies than it has members",
  why: "The queue refuses to create topics or to write to them, and Milvus stops at the first insert.",
  help: "Remove the variable: the number of copies follows from the number of members.",
  source:
    "apache/kafka docker/examples/docker-compose-files/cluster/combined; " +
    "apache/pulsar conf/broker.conf",
  messages: {
    more: message`${"variable"} requires ${"copies"} copies, but ${"holder"} has ${"members"}`,
  },
  examples: {
    wrong:
      "distributed < milvus 2.5.27; storage kafka { variables { " +
      'KAFKA_DEFAULT_REPLICATION_FACTOR "3" } } >',
    right:
      "distributed < milvus 2.5.27; storage kafka(3) { variables { " +
      'KAFKA_MIN_INSYNC_REPLICAS "1" } } >',
  },
  check({ deployment, report }) {
    const byName = new Map(deployment.components.map((one) => [one.name, one]));
    for (const component of deployment.components) {
      const { names, storedBy } = productOf(component.product)?.variables?.copies ?? nothing;
      const count = byName.get(storedBy)?.count;
      for (const variable of names) {
        const copies = Number(plainText(variableOf(component, variable) ?? "0"));
        if (count === undefined || !(copies > count)) continue;
        report("more", {
          at: ["components", component.name, "variables", variable],
          params: { variable, copies, holder: storedBy, members: counted(count, "member") },
          fixes: [remove(`\`${variable}\``, "safe")],
        });
      }
    }
  },
});

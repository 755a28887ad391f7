import { formatAmount, listed } from "../../../compiler/passes/queries.ts";
import type { Section } from "../../../view/kubernetes/section.ts";
import { helperPods, missingMemoryLimit } from "../../rules/resources/missing-memory-limit.ts";
import { defineYamlCheck } from "../rule.ts";
import { lackOf } from "../view-queries.ts";

export const missingMemoryLimitInYaml = defineYamlCheck(missingMemoryLimit, {
  via: "view",
  examples: {
    wrong: {},
    right: { standalone: "mem_limit: 8g" },
  },
  check({ servers, roles, spell, report }) {
    const lack = lackOf(roles.filter(({ limits }) => limits.memory === undefined));
    if (lack) report("inFile", { ...lack, help: `Set \`${spell("memory", lack.first)}\`.` });

    const pulsar = servers.find(({ product }) => product === "pulsar");
    // Whoever limits the bookies may think that all of Pulsar has limits.
    const helpers = pulsar?.values && pulsar.limits.memory ? unlimitedSections(pulsar.values) : [];
    if (pulsar && helpers.length > 0)
      report("inFile", {
        at: pulsar.at,
        component: pulsar.component,
        params: { subject: `Pulsar's ${listed(helpers)} ${helpers.length > 1 ? "have" : "has"}` },
        help:
          "Set `resources.limits.memory` in each of those sections, to more than its heap and " +
          "direct memory combined.",
      });

    for (const server of servers) {
      const { name, product, component, requests, limits } = server;
      // As in a program, a store counts if the files request memory for it, and leave the limit open.
      if (product === "milvus" || requests.memory?.at === undefined || limits.memory) continue;
      report("open", {
        at: requests.memory.at,
        component,
        params: { component: name, request: formatAmount(Number(requests.memory.text)) },
        why: "Without a limit, it can use up the host's memory, and the system will then kill processes.",
        help: `Set \`${spell("memory", server)}\`.`,
      });
    }
  },
});

/** Returns the sections of Pulsar's values that deploy such a pod without a limit. */
function unlimitedSections(values: Section): readonly string[] {
  return Object.keys(helperPods).filter(
    (key) => values.isOn("components", key) && !values.value(key, "resources", "limits", "memory"),
  );
}

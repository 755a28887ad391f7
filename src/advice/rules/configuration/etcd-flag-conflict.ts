import { etcdTiming } from "../../../catalog/components/etcd.ts";
import { variableOfFlag } from "../../../catalog/options.ts";
import { plainText } from "../../../catalog/variables.ts";
import { atVariable } from "../../../compiler/passes/fixes.ts";
import { literalOf } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";

export const timingAdvice = {
  why: "etcd checks both values at startup, and will exit.",
  help:
    "Give both values in milliseconds, without a unit. ETCD_ELECTION_TIMEOUT must be at least 5 times " +
    "ETCD_HEARTBEAT_INTERVAL, and at most 50000.",
};

export const etcdFlagConflict = defineRule({
  code: "etcd-flag-conflict",
  severity: "error",
  summary: "an etcd environment variable duplicates or contradicts one of etcd's flags",
  why: 'etcd will exit at startup with "conflicting environment variable … is shadowed".',
  help: "Remove the variable. milvusc sets each member's name, addresses and data folder.",
  source: "etcd-io/etcd PR #9382, pkg/flags/flag.go (from 3.4)",
  messages: {
    twice: message`${"variable"} duplicates the ${"flag"} flag that milvusc passes to etcd`,
    timing: message`etcd will reject a heartbeat interval of "${"heartbeat"}" with an election timeout of
      "${"election"}"`,
    repeated: message`${"variable"} duplicates the ${"flag"} flag in the command of ${"name"}`,
  },
  examples: {
    wrong:
      "milvus 2.5.27; storage etcd { variables { ETCD_ADVERTISE_CLIENT_URLS " +
      '"http://etcd:2379" } }',
    right: 'milvus 2.5.27; storage etcd { variables { ETCD_SNAPSHOT_COUNT "20000" } }',
  },
  check({ deployment, report }) {
    for (const { name: component, product, command = [], variables } of deployment.components) {
      if (product !== "etcd") continue;
      const flags = new Map(
        command.flatMap((argument) => {
          const flag = /^--[^=]+/.exec(plainText(argument))?.[0];
          return flag === undefined ? [] : [[variableOfFlag(flag), flag] as const];
        }),
      );
      for (const { name: variable } of variables) {
        const flag = flags.get(variable);
        if (flag === undefined) continue;
        report("twice", { ...atVariable(component, variable), params: { variable, flag } });
      }

      const tuned = variables.find(({ name }) => Object.hasOwn(etcdTiming, name));
      const [heartbeat, election] = Object.entries(etcdTiming).map(([key, usual]) =>
        literalOf(variables.find(({ name }) => name === key)?.value ?? String(usual)),
      );
      if (tuned && heartbeat && election && !isValidTiming(heartbeat, election))
        report("timing", {
          at: ["components", component, "variables", tuned.name],
          component,
          params: { heartbeat, election },
          ...timingAdvice,
        });
    }
  },
  yaml: { via: "yaml-rules" },
});

/** etcd-io/etcd server/embed/config.go, Validate. */
export function isValidTiming(heartbeat: string, election: string): boolean {
  const areNumbers = [heartbeat, election].every((text) => /^[1-9]\d*$/.test(text));
  return areNumbers && Number(election) >= 5 * Number(heartbeat) && Number(election) <= 50_000;
}

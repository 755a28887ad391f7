import { etcdTiming } from "../../../catalog/components/etcd.ts";
import { variableOfFlag } from "../../../catalog/options.ts";
import { programOf } from "../../../view/cluster/commands.ts";
import { resolvedOf } from "../../../view/value.ts";
import {
  etcdFlagConflict,
  isValidTiming,
  timingAdvice,
} from "../../rules/configuration/etcd-flag-conflict.ts";
import { defineYamlCheck } from "../rule.ts";

export const etcdFlagConflictInYaml = defineYamlCheck(etcdFlagConflict, {
  via: "view",
  harm: "start",
  help: "Remove either the variable or the flag.",
  examples: {
    wrong: { etcd: "ETCD_DATA_DIR: /etcd" },
    right: {},
  },
  check({ servers, report }) {
    for (const { product, command, variables, component, name } of servers) {
      if (product !== "etcd") continue;
      for (const word of programOf(command).script ? [] : programOf(command).words) {
        const flag = /^--?[a-z][^=]*/.exec(word.text)?.[0];
        const variable = variableOfFlag(flag ?? "");
        const set = flag && variables.get(variable);
        // The shell may leave the variable unset. An empty one stops etcd like any other.
        if (!set || resolvedOf(set.value) === undefined) continue;
        report("repeated", { at: set.at, component, params: { variable, flag, name } });
      }

      // `invalid-command` reports a value that is no number.
      const line = programOf(command)
        .words.map(({ text }) => text)
        .join(" ");
      const flags = [...line.matchAll(/(--[a-z-]+)[= ](\d+)(?!\S)/g)];
      const [heartbeat, election] = Object.keys(etcdTiming).map(
        (key) =>
          resolvedOf(variables.get(key)?.value)?.match(/^\d+$/)?.[0] ??
          flags.find(([, flag]) => variableOfFlag(String(flag)) === key)?.[2],
      );
      const [at] = Object.keys(etcdTiming).flatMap((key) => variables.get(key)?.at ?? []);
      if (at && heartbeat && election && !isValidTiming(heartbeat, election))
        report("timing", { at, component, params: { heartbeat, election }, ...timingAdvice });
    }
  },
});

import { uniqueBy } from "../../../base/text/lists.ts";
import { textOfSpan } from "../../../base/text/source.ts";
import { message } from "../../../compiler/passes/rule.ts";
import { programOf } from "../../../view/cluster/commands.ts";
import { currentText, type Value } from "../../../view/value.ts";
import { manifests } from "../../rules/yaml-examples.ts";
import { podOf } from "../pods.ts";
import { defineFileRule } from "../rule.ts";

const exampleFor = (first: string): string =>
  manifests(
    '{ name: MINIO_ADDRESS, value: "minio:9000" }',
    `${first}{ name: MINIO_ADDRESS, value: "$(STORE):9000" }`,
  );

export const unexpandedVariable = defineFileRule({
  code: "unexpanded-variable",
  severity: "warning",
  harm: "start",
  summary: "a value refers to an environment variable that won't be expanded",
  why:
    "The process will get the reference as literal text, unless another " +
    "tool substitutes it before the file is used.",
  help: "Replace the reference with the value.",
  source:
    "kubernetes.io/docs/tasks/inject-data-application; milvus-io/milvus pkg/config/file_source.go",
  messages: {
    undefined: message`${"reference"} won't be expanded, because "${"name"}" doesn't define that variable before this
      point`,
    shell: message`${"reference"} won't be expanded, because no shell is involved`,
    file: message`${"reference"} won't be expanded, because Milvus doesn't expand variables in its configuration files`,
  },
  examples: {
    wrong: exampleFor(""),
    right: exampleFor("{ name: STORE, value: minio }\n            - "),
  },
  check({ view, servers, hasSettings, unread, report }) {
    for (const server of servers.filter((one) => podOf(one))) {
      const { name, component, command, variables } = server;
      // A shell expands its own script, and a start script can expand any variable.
      if (programOf(command).words !== command || unread.some(({ workload }) => workload === name))
        continue;
      const own = [...variables.values()]
        .filter(({ isShared }) => !isShared)
        .map(({ value }) => value);
      for (const [reference, { at = server.at }] of referencesIn(
        [...command, ...own],
        /\$\(\w+\)|\$\{\w+\}/,
      )) {
        const wanted = reference.slice(2, -1);
        const place = { at, component, params: { reference, name } };
        // Kubernetes has variables of its own for each Service, and Kustomize once had `vars`.
        if (reference[1] === "(" && !/_SERVICE_|_PORT_/.test(wanted))
          report("undefined", {
            ...place,
            help: `Define ${wanted} in \`env\`, above its first use.`,
          });
        else if (
          reference[1] === "{" &&
          variables.has(wanted) &&
          !textOfSpan(at).startsWith(reference)
        )
          report("shell", { ...place, help: `Use the Kubernetes syntax, $(${wanted}).` });
      }
    }
    const inFiles = [...view.settings.values()].filter(
      ({ from }) => from === "base" || from === "file",
    );
    const values = hasSettings ? inFiles.map(({ value }) => value) : [];
    for (const [reference, { at }] of referencesIn(values, /\$\{[A-Z]\w*(?::?-[^}]*)?\}/).slice(
      0,
      3,
    ))
      if (at && view.chart === undefined && view.target !== "operator")
        report("file", {
          at,
          params: { reference },
          help:
            "Remove the setting from the file, and pass it as an environment " +
            "variable instead, such as MINIO_ACCESS_KEY_ID.",
        });
  },
});

function referencesIn(
  values: readonly Value[],
  pattern: RegExp,
): readonly (readonly [string, Value])[] {
  const found = values.flatMap((value) => {
    const [reference] = (value.kind === "known" && pattern.exec(currentText(value))) || [];
    return reference === undefined ? [] : [[reference, value] as const];
  });
  return uniqueBy(found, ([reference]) => reference);
}

/** The settings of a queue's server in YAML files, among which are those of its retention. */
import type { Span } from "../../base/text/source.ts";
import type { QueueSetting } from "../../catalog/stores/retention.ts";
import { entriesAt, textAt } from "../node.ts";
import { currentText } from "../value.ts";
import type { Workload } from "../view.ts";

interface WrittenSetting extends QueueSetting {
  readonly at: Span | undefined;
}

/** Returns the written values of its chart, its variables and its flags. Later ones win. */
export function settingsOfServer(server: Workload): readonly WrittenSetting[] {
  const { product, values, variables, command } = server;

  const section = product === "pulsar" ? values?.take("broker", "configData") : values?.node;
  const ofChart = entriesAt(section).flatMap(([name, node]) => {
    const text = textAt(node);
    return text === undefined ? [] : { name, text, at: node.at };
  });

  const ofVariables = [...variables].map(([name, { value, at }]) => ({
    name,
    text: currentText(value),
    at,
  }));

  const ofFlags = command.flatMap((word) =>
    [...currentText(word).matchAll(/\b(log\.retention\.\w+)=(-?\d+)/g)].flatMap(([, name, text]) =>
      name && text ? { name, text, at: word.at } : [],
    ),
  );
  return [...ofChart, ...ofVariables, ...ofFlags];
}

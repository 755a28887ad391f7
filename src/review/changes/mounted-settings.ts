/**
 * Describes an edit of the Milvus settings in a mounted file or a ConfigMap. Such an edit replaces no container, so
 * the user needs to know which keys change, and when Milvus starts to use them.
 */

import { fieldsOf, isSame } from "../../base/fields.ts";
import { listed, uniqueBy } from "../../base/text/lists.ts";
import type { Setting, Workload } from "../../view/view.ts";
import { configurationLabels, describeSetting, listChangedSettings } from "./changed-values.ts";
import type { FoundChange } from "./kind.ts";
import type { Comparison } from "./pair.ts";
import { quoteObject } from "./sentences.ts";
import { partsNamed } from "./subject.ts";

/** The entry of `View.others` in which the Compose reader puts the settings of mounted files. */
const composeEntry = "mounted configuration";
const mostKeys = 8;

/** Returns the change of an entry in `View.others`, if that entry gives Milvus other settings. */
export function findEditedSettings(name: string, comparison: Comparison): FoundChange | undefined {
  const edits = listReaders(comparison).flatMap(([old, now]) =>
    listChangedSettings([old, now], [comparison.before, comparison.after])
      .filter((settings) => settings.some((one) => one && comesFrom(name, one, now, comparison)))
      .map((settings) => ({ role: now, ...describeSetting(settings) })),
  );
  const values = uniqueBy(edits, ({ text }) => text);
  if (values.length === 0) return undefined;

  const texts = values.map(({ text, isOnlyNamed }) => (isOnlyNamed ? `${text} changed` : text));
  const more = texts.length > mostKeys ? ` and ${texts.length - mostKeys} more` : "";
  return {
    subjects: partsNamed(name),
    message:
      `Milvus settings will change in ${name === composeEntry ? "a mounted file" : quoteObject(name)} ` +
      `(${texts.slice(0, mostKeys).join(", ")}${more})`,
    why: "Milvus reads most settings only when it starts.",
    help: sayWhenApplied([...new Set(edits.map(({ role }) => role))], comparison),
    at: values.find(({ at }) => at !== undefined)?.at,
    causes: [],
  };
}

/** Returns the old and new workloads that keep their mounts, except those whose restart already lists the settings. */
function listReaders({ before, after, components }: Comparison): (readonly [Workload, Workload])[] {
  const mountsOf = ({ mounts }: Workload) => mounts.map(({ path, source }) => [path, source.text]);
  const isListed = ({ name }: Workload): boolean =>
    components.some(
      ({ replaced, what }) =>
        replaced.some((workload) => workload.name === name) &&
        what.some((label) => configurationLabels.includes(label)),
    );

  return after.workloads.flatMap((now) => {
    const old = before.workloads.find(({ name }) => name === now.name);
    return old && !isListed(now) && isSame(mountsOf(old), mountsOf(now))
      ? [[old, now] as const]
      : [];
  });
}

function comesFrom(name: string, setting: Setting, role: Workload, views: Comparison): boolean {
  if (name === composeEntry) return setting.from !== "variable";
  if (!name.startsWith("ConfigMap ")) return false;
  if (setting.from !== "variable") return role.mounts.some(({ source }) => source.text === name);

  // A variable in the pod itself replaces the pod, and is listed with that restart.
  const dataIn = (side: "before" | "after") => fieldsOf(fieldsOf(views[side].others[name]).data);
  const [old, now] = [dataIn("before"), dataIn("after")];
  return Object.keys({ ...old, ...now }).some(
    (key) => old[key] !== now[key] && [old[key], now[key]].includes(setting.value.text),
  );
}

function sayWhenApplied(roles: readonly Workload[], { components, after }: Comparison): string {
  const replaced = components.flatMap((change) => change.replaced.map(({ name }) => name));
  const untouched = roles.map(({ name }) => name).filter((name) => !replaced.includes(name));
  if (untouched.length === 0)
    return "The new settings will take effect when Milvus restarts for the other changes.";

  const command = after.place.project ? "docker compose restart" : "kubectl rollout restart";
  return (
    `Most settings will only take effect when ${listed(untouched)} next ` +
    `${untouched.length > 1 ? "restart" : "restarts"}, and this change won't restart Milvus. ` +
    `To apply them now, use \`${command}\`.`
  );
}

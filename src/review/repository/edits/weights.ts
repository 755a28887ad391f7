/**
 * Weighs an edited value (an entry) of a deployment: `silent` is not reported, `harmless` leaves the data where it is,
 * and `unknown` may move it. A variable is also judged by the keys that use it, because its name can mislead: with
 * `bucketName: {{ .Values.label }}`, an edit of `label` may move data.
 *
 * An entry arrives with the weight of its own key (changes/harmless.ts). This file corrects that weight by what the
 * rest of the deployment does with the value. `once` caches a result for each argument.
 */

import { once } from "../../../base/text/once.ts";
import { leavesIn } from "../../../view/leaves.ts";
import { maxWeight, minWeight, selectsNode } from "../../changes/harmless.ts";
import { entriesOf, type InputEntry, isEncrypted } from "../inputs/input.ts";
import { variablesIn } from "../inputs/variables.ts";
import type { DeploymentSide, WeighEdit } from "./edits.ts";
import { isRoutineUpdate } from "./routine.ts";

/** Lists all entries of one version of a deployment, from its own files and from its inputs. */
const entriesIn = once(({ subjects, inputs }: DeploymentSide): readonly InputEntry[] => [
  ...entriesOf(subjects.flatMap(({ nodes }) => nodes.flatMap((node) => leavesIn(node)))),
  ...inputs.flatMap(({ entries }) => entries),
]);

const isOnAzure = once(
  (side: DeploymentSide): boolean =>
    side.subjects.some(({ view }) => view?.stores.some(({ product }) => product === "azure")) ||
    entriesIn(side).some(({ value }) => /^azure$|\bcore\.windows\.net\b/i.test(value)),
);

const hasHostPath = once((side: DeploymentSide): boolean =>
  entriesIn(side).some(
    ({ path, value }) =>
      path.join(".").endsWith("hostPath.path") && !/^\/(?:etc|dev|sys|proc|usr)\//.test(value),
  ),
);

/** By the name of each variable, the entries that use it: as `{{ .Values.name }}`, `${name}`, `$(NAME)` or `$NAME`. */
const usersIn = once((side: DeploymentSide) =>
  Map.groupBy(
    entriesIn(side).flatMap((user) =>
      [
        ...new Set([
          ...variablesIn(user.value),
          ...(user.value.match(/(?<=\$\(?)[A-Z_]\w*/g) ?? []),
        ]),
      ].map((name) => ({ name, user })),
    ),
    ({ name }) => name,
  ),
);

/** `side` is the new version of the deployment. */
export function weighEditsOf(side: DeploymentSide): WeighEdit {
  return ({ before, after }) => {
    const entry = (after ?? before) as InputEntry;
    const users = usersOf(side, entry);
    // `usedByKey` is set for the definition of a variable, and names the key that gets its value.
    const keysOf = (entries: readonly InputEntry[]) =>
      entries.map(({ path, usedByKey = path }) => usedByKey);
    const keys = keysOf(users.length > 0 ? users : [entry]);
    // On Azure, the access key's id is the storage account, so another id means other data.
    const isAccount =
      keys.some((key) => /(?<!secret_?)access_?key(?:_?id)?$/i.test(key.join("."))) &&
      isOnAzure(side);
    // SOPS gives the same value a new text each time. So an encrypted account is reported, but raises no alarm.
    if (isEncrypted(entry)) return isAccount ? "harmless" : entry.weight;
    // A pod that moves to another node leaves its `hostPath` behind.
    if (isAccount || (keys.some(selectsNode) && hasHostPath(side))) return "unknown";
    const riskyUsers = users.filter(({ weight }) => weight === "unknown");
    const weight =
      riskyUsers.length > 0 ? "unknown" : maxWeight(entry.weight, (before ?? entry).weight);
    // For example, an image or a chart goes to its next patch release.
    const isRoutine =
      before &&
      after &&
      keysOf(riskyUsers.length > 0 ? riskyUsers : [entry]).every((key) =>
        isRoutineUpdate(key, before.value, after.value),
      );
    return isRoutine ? minWeight(weight, "harmless") : weight;
  };
}

/**
 * Returns the entries that use this entry as a variable. They name it by its whole path or, in a template's `with`
 * block and in an environment, by its last key.
 */
function usersOf(
  side: DeploymentSide,
  { path, usedByKey = path, weight, coverage }: InputEntry,
): readonly InputEntry[] {
  const isEnvironment = /^(?:env|environment|extraEnv|ENV|ARG|values)$/.test(
    usedByKey.at(-2) ?? "",
  );
  // A last key can match by chance. Among Helm values, it is tried only for those that may move data anyway.
  const isRiskyHelmValue = coverage === "as values" && weight === "unknown";
  const hasShortName = isEnvironment || isRiskyHelmValue;
  const users = usersIn(side);
  const found =
    users.get(usedByKey.join(".")) ??
    (hasShortName ? users.get(usedByKey.at(-1) ?? "") : undefined);
  return (found ?? []).map(({ user }) => user);
}

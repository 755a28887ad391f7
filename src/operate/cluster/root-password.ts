/** Reads the password of root from where the program keeps it. */

import type { Ended } from "../../base/host/machine.ts";
import { environmentName, rootPasswordKey } from "../../catalog/configuration.ts";
import { findLine, hasFeature } from "../../catalog/version.ts";
import { resolvedOf, type Value, variableNamesOf } from "../../view/value.ts";
import { settingOf, type View } from "../../view/view.ts";
import { kinds } from "./kubernetes/kinds.ts";
import { forbiddenError, oneOrList } from "./kubernetes/reader.ts";
import { parsed } from "./output.ts";

/** The login of each Milvus whose password was never set. */
export const defaultLogin = "root:Milvus";

export interface RootPassword {
  /** Such as `the Secret milvus-root`. */
  readonly source: string;
  readonly value?: string;
  /** Why there is no value, as a clause. */
  readonly problem?: string;
}

/** Runs `kubectl get secrets --ignore-not-found --output=json` for this name. */
type GetSecret = (name: string) => Promise<Ended>;

/** Returns the root password that the files name. Milvus before 2.4.7 has no such setting, only an unread variable. */
export function findPasswordSetting(view: View): Value | undefined {
  const [variable] = view.workloads.flatMap(
    ({ product, variables }) =>
      (product === "milvus" && variables.get(environmentName(rootPasswordKey))?.value) || [],
  );
  const version = resolvedOf(view.milvus);
  const isUnread =
    version !== undefined && findLine(version) && !hasFeature(version, "rootPassword");
  return isUnread ? variable : settingOf(view, rootPasswordKey);
}

/** Returns undefined if the files name no password. Milvus may have another one, because a client can change it. */
export async function readRootPassword(
  view: View,
  getSecret?: GetSecret,
): Promise<RootPassword | undefined> {
  const setting = findPasswordSetting(view);
  if (setting === undefined || setting.kind === "unknown") return undefined;

  const [part] = setting.kind === "symbolic" ? setting.parts : [];
  if (typeof part === "object" && part.kind === "secret" && getSecret)
    return parseSecret(await getSecret(part.name), part.name, part.key);

  const [variable] = variableNamesOf(setting);
  const source = variable === undefined ? "the cluster file" : `the variable ${variable}`;
  const value = resolvedOf(setting);
  return value ? { source, value } : { source, problem: `${source} doesn't contain a password` };
}

function parseSecret({ status, output, errors }: Ended, name: string, key: string): RootPassword {
  const source = `Secret "${name}"`;
  if (status !== 0 && forbiddenError.test(errors))
    return { source, problem: `you don't have permission to read ${source}` };
  if (status !== 0) return { source, problem: `kubectl couldn't read ${source}` };

  const [secret] = oneOrList(kinds.secret).safeParse(parsed(output)).data ?? [];
  if (secret === undefined) return { source, problem: `${source} doesn't exist` };

  const encoded = secret.data?.[key];
  if (!encoded) return { source, problem: `${source} has no key "${key}"` };
  return { source, value: Buffer.from(encoded, "base64").toString() };
}

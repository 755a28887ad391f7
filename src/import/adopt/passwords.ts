/** Finds the passwords in values or in a resource, so that no new file gets them. */
import { choosesDataPlace } from "../../catalog/data-names.ts";
import {
  isValueMap,
  type KeyPath,
  keyText,
  type ValueMap,
  valueEntries,
} from "../../model/value-keys.ts";
import { get } from "../../read/node.ts";
import { known } from "../../read/value.ts";
import type { Setting, View } from "../../read/view.ts";
import { loadYaml } from "../../read/yaml.ts";
import type { Span } from "../../text/source.ts";
import type { Obstacle } from "../draft.ts";
import { isPublicLogin } from "../statements/passwords.ts";

export interface Password {
  readonly key: string;
  readonly span: Span | undefined;
}

export interface Passwords {
  /** Values that the user passes again at each installation. */
  readonly apart: readonly Password[];
  readonly obstacles: readonly Obstacle[];
}

/** The end of a name, in lower case and without separators. A plain `key` or `secret` names a label or a Secret. */
const passwordName = new RegExp(
  "(?:passwords?|passwd|passphrase|pwd|token|credentials?(?:json)?|auth(?:entication)?param(?:eter)?s|" +
    "connectionstring|keyjson|(?:client|key)secret|" +
    "(?:secret|access|private|api|account|master|license|cert|tls)key(?:id|old)?)$",
);
const passwordVariable = /_(?:KEY|SECRET|PASS|DSN|HEADERS)$/;
/** Keys that say where a password is. */
const reference = /existing|secretKeyRef|automount/i;
const passwordText =
  /\/\/[^\s/:]*:[^\s/]+@|PRIVATE KEY-|(?:password|accountkey|token|\bsig)=["']?[^\s$]/i;
/** Switches, variables that Kubernetes fills in, and files. */
const noPassword = /^(?:|true|false|\$\(\w+\)|\/[\w/-]+\.\w+)$/i;

export function passwordsIn(values: ValueMap, view: View): Passwords {
  const apart: Password[] = [];
  const obstacles: Obstacle[] = [];
  for (const [path, value] of valueEntries(values)) {
    const [name] = namesOfPasswords(path, value);
    if (name === undefined) continue;
    const [key, node] = [keyText(path), get(view.root, ...path)];
    const span = node?.keyAt;
    const hidden = dataKeyIn(path, view);
    if (hidden === undefined) apart.push({ key, span });
    else
      obstacles.push({
        what: `${key} holds the password ${name}, and also ${hidden}, which the program must see`,
        span,
        help:
          "First put the password into a Secret, and pass it as a variable with `valueFrom`. " +
          "That restarts Milvus once: see `milvusc explain existing-deployments`.",
      });
  }
  return { apart, obstacles };
}

/** A list or a text can only be passed as a whole. It must not take along what says where the data is. */
function dataKeyIn(path: KeyPath, { settings }: View): string | undefined {
  const last = path[0] === "attu" ? "" : (path.at(-1) ?? "");
  const isInside = ({ from }: Setting): boolean =>
    from === "variable"
      ? /^(?:extraEnv|env|groups)$/.test(last)
      : from !== "installer" && /^(?:user|default)\.yaml$/.test(last);
  return [...settings.values()].find((one) => isInside(one) && choosesDataPlace(one.key))?.key;
}

function namesOfPasswords(path: KeyPath, value: unknown): string[] {
  if (Array.isArray(value)) return value.flatMap((item) => namesOfPasswords(path, item));
  if (isValueMap(value)) {
    if (value.kind === "Secret") return ["of a Secret"];
    const isVariable = typeof value.name === "string" && "value" in value;
    const entries = Object.entries(isVariable ? { [String(value.name)]: value.value } : value);
    return entries.flatMap(([key, inner]) => namesOfPasswords([...path, key], inner));
  }
  const [name = "", text] = [path.at(-1), String(value ?? "")];
  if (/\.ya?ml$/.test(name)) return inFile(name, text);
  if (noPassword.test(text) || isPublicLogin(known(text)) || reference.test(path.join(".")))
    return [];
  const isNamed = passwordName.test(
    path
      .slice(-2)
      .join("")
      .toLowerCase()
      .replace(/[^a-z]/g, ""),
  );
  return isNamed || passwordVariable.test(name) || passwordText.test(text) ? [name] : [];
}

/** The text keeps its bytes, so a key that is only a comment counts too. */
function inFile(name: string, text: string): string[] {
  const documents = loadYaml({ name, text }).value?.documents ?? [];
  const lines = [...text.matchAll(/^[ #]*([\w.-]+): +["']?([^\s"'#{[]+)["']? *$/gm)];
  return [
    ...documents.flatMap(({ value }) => namesOfPasswords([], value)),
    ...lines.flatMap(([, key = "", value]) => namesOfPasswords([key], value)),
  ];
}

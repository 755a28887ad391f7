/** Reads `env` and `envFrom` of a container, which manifests, Helm values and the operator's resource write alike. */
import { addSecret } from "../../base/diagnostics/secrets/known.ts";
import { kindToHide } from "../../base/diagnostics/secrets/names.ts";
import { entriesAt, flagAt, get, textAt, type YamlNode } from "../node.ts";
import { joined, known, symbolic, unknown, type Value } from "../value.ts";
import type { Variable, Workload } from "../view.ts";
import { dataOf, type Manifests } from "./manifests.ts";
import { knownAt } from "./objects.ts";

interface Environment {
  readonly env: readonly YamlNode[];
  readonly envFrom?: readonly YamlNode[];
}

/** As in Kubernetes, `env` wins over `envFrom`, and a later item over an earlier one. */
export function variablesOf(
  workload: string,
  { env, envFrom = [] }: Environment,
  manifests: Manifests,
): Map<string, Variable> {
  const variables = new Map(envFrom.flatMap((item) => variablesFrom(item, workload, manifests)));
  for (const item of env) {
    const name = get(item, "name");
    if (name === undefined) continue;
    const valueFrom = get(item, "valueFrom");
    const value = valueFrom
      ? referencedValue(valueFrom, manifests)
      : expanded(get(item, "value"), variables);
    const inserted = textAt(item, "value")?.match(/(?<=\$\()[\w.-]+(?=\))/g) ?? [];
    noteSecrets(
      String(name.value),
      valueFrom ? [value] : inserted.map((one) => variables.get(one)?.value),
    );

    if (value === undefined) variables.delete(String(name.value));
    else variables.set(String(name.value), { value, at: name.at });
  }
  return variables;
}

/** What a password takes from a ConfigMap or from another variable is a secret there too, under any name. */
function noteSecrets(name: string, taken: readonly (Value | undefined)[]): void {
  for (const value of taken) {
    const kind = value?.kind === "known" ? kindToHide(name) : undefined;
    if (kind && value?.at) addSecret(value.at, kind);
  }
}

/** One item of `envFrom`: each key of its ConfigMap or Secret becomes a variable. */
function variablesFrom(
  item: YamlNode,
  workload: string,
  manifests: Manifests,
): (readonly [name: string, Variable])[] {
  const secret = textAt(item, "secretRef", "name");
  const name = secret || textAt(item, "configMapRef", "name");
  if (!name) {
    const why = "an `envFrom` entry has no name of a ConfigMap or Secret";
    manifests.unread.push({ why, at: item.at, workload, hides: "settings" });
    return [];
  }

  const title = `${secret ? "Secret" : "ConfigMap"} ${name}`;
  const data = dataOf(manifests, title);
  if (data === undefined) {
    const cause = { kind: "missing", subject: title } as const;
    const why = `${title} is not in the files`;
    manifests.unread.push({ why, cause, at: item.at, workload, hides: "settings" });
    return [];
  }
  const prefix = textAt(item, "prefix") ?? "";
  return [...data].map(([key, node]) => {
    const text = textAt(node) ?? "";
    // A symbolic value is shown by its name, so that no message has the password.
    const value = secret
      ? symbolic({ kind: "secret", name: secret, key }, item.at, text)
      : known(text, node.at);
    return [prefix + key, { value, at: node.keyAt ?? node.at, isShared: true }];
  });
}

/** The value behind `valueFrom`. Undefined if an optional reference leads nowhere, which unsets the variable. */
function referencedValue(valueFrom: YamlNode, manifests: Manifests): Value | undefined {
  const [kind, reference] = entriesAt(valueFrom)[0] ?? [];
  const [name = "", key = ""] = [textAt(reference, "name"), textAt(reference, "key")];
  const at = valueFrom.keyAt ?? valueFrom.at;
  if (kind === "secretKeyRef") {
    const text = textAt(dataOf(manifests, `Secret ${name}`)?.get(key));
    return symbolic({ kind: "secret", name, key }, at, text);
  }
  // `fieldRef` and `resourceFieldRef` give something that only the running pod knows, such as its address.
  if (kind !== "configMapKeyRef") {
    const field = textAt(reference, "fieldPath") ?? textAt(reference, "resource") ?? "pod";
    return symbolic({ kind: "place", name: field }, at);
  }
  const title = `ConfigMap ${name}`;
  const data = dataOf(manifests, title);
  const value = knownAt(data?.get(key));
  if (value !== undefined) return value;
  // A ConfigMap outside the files may have the key. The exception is the one that milvusc names to unset a variable
  // which the operator would keep: that ConfigMap never exists.
  const isSurelyMissing = data !== undefined || name === "milvusc-unset";
  if (flagAt(reference, "optional") && isSurelyMissing) return undefined;
  return unknown(`${key} of ${title} is not in the files`, at, { kind: "missing", subject: title });
}

/** Longer values are not inserted, because variables that repeat each other would grow without end. */
const longestInserted = 10_000;

/** Replaces `$(NAME)` by an earlier variable and `$$` by `$`, as the kubelet does. An unknown name stays as it is. */
export function expanded(node: YamlNode | undefined, variables: Workload["variables"]): Value {
  const pieces = (textAt(node) ?? "").split(/(\$\$|\$\([\w.-]+\))/).map((piece, index) => {
    // `split` puts the plain text at the even places, and the matches between them.
    if (index % 2 === 0) return piece;
    if (piece === "$$") return "$";
    const value = variables.get(piece.slice("$(".length, -")".length))?.value;
    return value && value.text.length <= longestInserted ? value : piece;
  });
  return joined(pieces, node?.at);
}

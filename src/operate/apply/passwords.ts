/** The file of passwords, which Helm and the operator get on top of the emitted main file. */

import { type Fields, fieldsOf } from "../../base/fields.ts";
import type { Host } from "../../base/host/host.ts";
import { listed } from "../../base/text/lists.ts";
import type { SourceFile } from "../../base/text/source.ts";
import { normalizeKey, rootPasswordKey } from "../../catalog/configuration.ts";
import { type KeyPath, keyText } from "../../ir/value-keys.ts";
import { contentOf } from "../../review/repository/files/sources.ts";
import { fileOf, merged, type YamlFile } from "../../view/node.ts";
import {
  type ExpectedPasswords,
  expectedPasswordsOf,
  isPlaceholder,
  passwordProblems,
} from "../../view/passwords.ts";
import { loadYaml } from "../../view/yaml.ts";
import type { Built } from "../cluster/built.ts";
import type { FoundDeployment } from "../cluster/deployment.ts";
import type { RootPassword } from "../cluster/root-password.ts";
import { listChangedValues } from "./fields.ts";
import type { Refusal } from "./installer.ts";

export interface WithPasswords {
  /** The main file as it is applied. */
  readonly main: YamlFile;
  /** The values that the file of passwords adds. It also repeats the rest of user.yaml, which is no secret. */
  readonly passwords?: unknown;
  readonly sources: readonly SourceFile[];
  readonly refusals: readonly Refusal[];
}

export function withPasswords({ view, read, folder }: Built): WithPasswords {
  const main = view.files[0] as YamlFile;
  if (view.passwords === undefined) return { main, sources: [], refusals: [] };

  const source = read(view.passwords);
  const expected = expectedPasswordsOf(view);
  const problems = source ? passwordProblems(source, expected) : ["is missing"];
  const [values] = main.documents;
  const passwords = source && loadYaml(source).value?.documents[0];
  if (source === undefined || passwords === undefined || problems.length > 0) {
    const reason = `the passwords file ${view.passwords} ${problems.join(", and ")}`;
    const remedy = [
      `${source ? "Edit" : "Create"} ${view.passwords} in the output folder (${folder}), ` +
        `and ${describeContents(expected)}`,
      "If Milvus is already installed, enter the passwords that it uses now.",
    ];
    return { main, sources: [], refusals: [{ code: "invalid-passwords", reason, remedy }] };
  }

  const whole = merged(values, passwords).value;
  const added = listChangedValues(values?.value, whole);
  return {
    main: fileOf(main.source, [whole]),
    passwords: added.reduce((tree, { path, after }) => withValue(tree, path, after), {}),
    sources: [source],
    refusals: [],
  };
}

function describeContents(expected: ExpectedPasswords | undefined): string {
  const top = expected?.hasParent ? ["milvus"] : [];
  const keys = [
    ...(expected?.paths ?? []).map((path) => keyText([...top, ...path])),
    ...(expected?.settings ?? []).map((key) => `${key} in user.yaml`),
  ];
  const contents = keys.length > 0 ? listed(keys) : "the cluster's passwords";
  const path = expected?.paths[0];
  const example = path
    ? `: \`${[...top, ...path].reduceRight((inner, key) => `{ ${key}: ${inner} }`, "VALUE")}\``
    : "";
  return `set ${contents} there. Use nested YAML, as in a Helm values file${example}.`;
}

function withValue(tree: Fields, [key = "", ...rest]: KeyPath, value: unknown): Fields {
  return { ...tree, [key]: rest.length > 0 ? withValue(fieldsOf(tree[key]), rest, value) : value };
}

/** Returns the root password in a file of passwords, if it has one. */
export function findRootPassword(file: SourceFile): RootPassword | undefined {
  const entry = listChangedValues(undefined, loadYaml(file).value?.documents[0]?.value).find(
    ({ path }) => normalizeKey(path.join(".")).endsWith(normalizeKey(rootPasswordKey)),
  );
  const value = String(entry?.after ?? "");
  const isUsable = value !== "" && !isPlaceholder(value) && !value.startsWith("ENC[");
  return isUsable ? { source: `the file ${file.name}`, value } : undefined;
}

/** Returns the root password in the file that `passwords` names. `--save` never sees that file. */
export function readFilePassword(
  host: Host,
  deployment: FoundDeployment | undefined,
): RootPassword | undefined {
  const { view, files } = deployment ?? {};
  if (files === undefined || view?.passwords === undefined) return undefined;

  const text = contentOf(host, host.paths.resolve(files.folder, view.passwords));
  return text === undefined ? undefined : findRootPassword({ name: view.passwords, text });
}

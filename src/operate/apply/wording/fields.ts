/** Says a changed field of any target in the words of the program, such as `memory: 8Gi -> 4Gi`. */

import { findKey, rootPasswordKey } from "../../../catalog/configuration.ts";
import { formatBytes, parseBytes } from "../../../ir/quantity.ts";
import type { FieldChange } from "../fields.ts";

export interface WordedField extends FieldChange {
  /** Such as `memory` or `config log.level`. A field for which the language has no word keeps its path. */
  readonly label: string;
}

/** Each pattern in turn rewrites the path. Helm and the operator have the component before the field. */
const rewrites: readonly (readonly [RegExp, string])[] = [
  [/^(?:environment\.USER_YAML|(?:data|extraConfigFiles)\.user\.yaml|spec\.config)\./, "config "],
  [/^spec\.template\.spec\.(?:containers\.[^.]+\.(?=.))?/, ""],
  [/^spec\.(?:components|dependencies)\.|^deploy\.|inCluster\.values\./g, ""],
  [/(?:^|\.)resources\.limits\.(memory|cpu)s?$/, " $1"],
  [/(?:^|\.)resources\.(?:requests|reservations)\.(memory|cpu)s?$/, " $1 request"],
  [/^(?:scale|spec\.replicas)$/, "replicas"],
  [/^(\w+)\.(?:replicas|replicaCount)$/, "$1 replicas"],
  [/^(?:stop_grace_period|terminationGracePeriodSeconds)$/, "stop-timeout"],
  [/^ports\.(?=.*:)/, "expose "],
  [/^networks\./, "network "],
  [/^volumes\.(?=\/)/, "mount "],
  [/^labels\./, "label "],
];

const variablePath = /^(?:(\S+)\.)?(?:environment|env|extraEnv)\.(\w+)(?:\.valueFrom\.(\w+).*)?$/;

/** What milvusc sets for its own scripts, and derives from the names of the services. */
const ownVariable = /^(?:DATA_CHECK_\w+|POD_(?:NAME|INDEX)|NO_PROXY|USER_YAML)$/;

const statementsByKey: ReadonlyMap<string | undefined, string> = new Map([
  ["common.security.authorizationEnabled", "authorization"],
  [rootPasswordKey, "root password"],
]);

/** Returns the fields of one object. A value that the files have in several places stands once. */
export function wordFields(
  fields: readonly FieldChange[],
  version: string,
): readonly WordedField[] {
  const worded = fields.map((field) => wordField(field, version));

  const isRepeated = ({ label, sign, detail }: WordedField, index: number): boolean => {
    const original = label.replace(/^initContainers\.[^. ]+[. ]/, "");
    const labels = [original, original.replace(/ request$/, "")];
    return worded.some(
      (other, place) =>
        (other.label === label ? place < index : labels.includes(other.label)) &&
        other.sign === sign &&
        other.detail === detail,
    );
  };
  return worded.filter((field, index) => !isRepeated(field, index));
}

function wordField(field: FieldChange, version: string): WordedField {
  const { values = [], path } = field;
  const label = rewrites
    .reduce((text, [pattern, words]) => text.replace(pattern, words), path.join("."))
    .trim();

  const versions = readVersions(label, values);
  if (versions)
    return {
      ...field,
      label: label.replace(/image(?:\.all\.tag)?$/, "milvus"),
      detail: versions.join(" -> "),
    };
  if (/^memory(?: request)?$/.test(label) && values.length > 0)
    return { ...field, label, detail: values.map(inProgramUnits).join(" -> ") };
  if (path[0] === "networks" && field.detail === "joined") return { ...field, label, detail: "" };
  return wordVariable({ ...field, label }, version);
}

/** Returns both versions, if an image of Milvus changes in nothing else. */
function readVersions(label: string, images: readonly string[]): readonly string[] | undefined {
  const pattern = label === "image.all.tag" ? /^()v([\d.]+)$/ : /^(.*\/milvus):v([\d.]+)$/;
  const [old, now] = images.map((image) => pattern.exec(image));
  const isImage = /(?:^|\.)image(?:\.all\.tag)?$/.test(label);
  return isImage && old?.[2] && now?.[2] && old[1] === now[1] ? [old[2], now[2]] : undefined;
}

/** Docker's `4g` is the program's `4Gi`. */
function inProgramUnits(amount: string): string {
  const bytes = parseBytes(amount.replace(/[kmg]$/, (unit) => `${unit.toUpperCase()}i`));
  return bytes === undefined ? amount : formatBytes(bytes);
}

function wordVariable(field: WordedField, version: string): WordedField {
  const [, component, name, reference] = variablePath.exec(field.label) ?? [];
  if (name === undefined) return field;

  const key = findKey(version, name)?.key.name;
  const words = key === undefined ? `variable ${name}` : `config ${key}`;
  const isNewReference = reference === "secretKeyRef" && field.sign !== "~";
  return {
    ...field,
    label: [component, statementsByKey.get(key) ?? words].filter(Boolean).join(" "),
    detail: isNewReference ? "from a Secret" : field.detail,
    isSideEffect: field.isSideEffect || ownVariable.test(name),
  };
}

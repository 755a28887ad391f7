/** Reads `required-version` of the project file. It has the syntax of ruff's setting, which is that of PEP 440. */

const specifier = /^(==|!=|~=|>=|<=|>|<)?\s*(\d+(?:\.\d+){0,2})(\.\*)?$/;

/** Returns whether a release of milvusc meets a requirement such as `>=0.20, <0.22`. Undefined if that is invalid. */
export function meetsRequirement(release: string, requirement: string): boolean | undefined {
  const numbers = release.split(/\D/, 3).map(Number);
  const results = requirement.split(",").map((text) => meetsSpecifier(numbers, text.trim()));
  return results.includes(undefined) ? undefined : results.every(Boolean);
}

function meetsSpecifier(release: readonly number[], text: string): boolean | undefined {
  const [, operator = "==", version, wildcard] = specifier.exec(text) ?? [];
  if (version === undefined) return undefined;

  const wanted = version.split(".").map(Number);
  const order = release.map((number, index) => number - (wanted[index] ?? 0)).find(Boolean) ?? 0;
  const startsWith = (prefix: readonly number[]): boolean =>
    prefix.every((number, index) => number === release[index]);

  const isEqual = wildcard ? startsWith(wanted) : order === 0;
  if (operator === "==") return isEqual;
  if (operator === "!=") return !isEqual;
  if (wildcard) return undefined;
  if (operator === "~=")
    return wanted.length > 1 ? order >= 0 && startsWith(wanted.slice(0, -1)) : undefined;
  return { ">=": order >= 0, "<=": order <= 0, ">": order > 0, "<": order < 0 }[operator];
}

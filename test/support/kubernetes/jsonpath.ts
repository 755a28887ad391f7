/** As much of kubectl's JSONPath templates as the scripts use. */

const childrenOf = (value) => (value && typeof value === "object" ? Object.values(value) : []);
const descendantsOf = (value) => [value, ...childrenOf(value).flatMap(descendantsOf)];
const segments = /(\.\.?)((?:\\\.|[^.[])+)|\[\?\(@(.*?)(?:==["'](.*?)["'])?\)\]|\[(\*|\d+)\]/g;

function select(root, path) {
  let values = [root];
  for (const [, dots, key, filter, wanted, index] of path.matchAll(segments)) {
    const isWanted = (found) => wanted === undefined || found === wanted;
    if (dots === "..") values = values.flatMap(descendantsOf);
    if (filter)
      values = values.flatMap(childrenOf).filter((one) => select(one, filter).some(isWanted));
    else if (index === "*") values = values.flatMap(childrenOf);
    else values = values.map((one) => one?.[index ?? key.replaceAll("\\", "")]);
    values = values.filter((one) => one !== undefined && one !== null);
  }
  return values;
}

/** For `JSON.stringify`: kubectl prints the keys of a map in order. */
export function sortedKeys(_, value) {
  const isMap = value !== null && typeof value === "object" && !Array.isArray(value);
  if (!isMap) return value;
  return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
}

export function expand(template, root) {
  const shown = (value) => (typeof value === "object" ? JSON.stringify(value, sortedKeys) : value);
  return template.replace(/\{range ([^}]*)\}(.*?)\{end\}|\{([^}]*)\}/gs, (_, list, body, path) => {
    if (list)
      return select(root, list)
        .map((item) => expand(body, item))
        .join("");
    return /^["']/.test(path) ? "\n" : select(root, path).map(shown).join(" ");
  });
}

/** Tells programs from YAML. YAML may hold passwords, so in any doubt the page asks before it makes a link. */

/** The text with empty strings and without the comments of programs. */
function skeleton(text: string): string {
  return text.replace(
    /"(?:\\.|[^"\\\n])*"|(?<![^\s;<>{}])\/\/.*|(?<!\S)\/\*[\s\S]*?\*\//g,
    (found) => (found.startsWith('"') ? '""' : ""),
  );
}

const programStart = /^\s*(?:cluster|import)\s+[^\s:]/;
/** `key:`, a list item or `NAME=value`. */
const yamlMark = /\w:(?:\s|$)|["']\s*:|^[ \t]*- |\w=/m;
const hashComment = /^[ \t]*#.*/gm;

export function isPastedYaml(text: string): boolean {
  const bare = skeleton(text).replace(hashComment, "");
  return !programStart.test(bare) && !/^\w+ [\w -]*</m.test(bare) && yamlMark.test(bare);
}

/** Whether the text is a whole YAML file, with nested keys, and not just a line such as `memory: 8Gi`. */
export function isYamlFile(text: string): boolean {
  const bare = text.replace(/(?<!\S)#.*/g, "");
  const hasNestedKeys = /^( *)[\w.-]+:(?:\s*\n\1[ -]| *\{)/m.test(bare);
  return isPastedYaml(text) && (hasNestedKeys || /^\s*\{\s*"/.test(bare));
}

/** Whether the text has a whole cluster, and not just some statements. */
export function isClusterFile(text: string): boolean {
  const bare = skeleton(text).replace(hashComment, "");
  return programStart.test(bare) && bare.trimEnd().endsWith(">");
}

/** Whether the text is a cluster file into which no YAML was pasted. */
export function isLinkable(text: string): boolean {
  const bare = skeleton(text);
  return programStart.test(bare.replace(hashComment, "")) && !yamlMark.test(bare);
}

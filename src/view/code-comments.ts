/** Tells comments from strings in Terraform, Jsonnet and CUE. A path such as `/*` in a string starts no comment. */

/** Returns the text with spaces in place of its comments. Undefined for a file in another language. */
export function blankCodeComments(name: string, text: string): string | undefined {
  if (/\.(?:tf|tfvars|hcl|nomad)$/.test(name)) return blankHclComments(text);
  if (/\.\w*sonnet$/.test(name)) return text.replace(jsonnetTokens, blankIfComment);
  if (name.endsWith(".cue")) return text.replace(cueTokens, blankIfComment);
  return undefined;
}

/** Returns spaces that keep each later character at its position. */
export function blank(text: string): string {
  return text.replace(/[^\n]/g, " ");
}

function blankIfComment(token: string): string {
  return /^[#/]/.test(token) ? blank(token) : token;
}

const jsonnetTokens =
  /\|\|\|[\s\S]*?\|\|\||@"[^"]*"|@'[^']*'|"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|(?:#|\/\/).*|\/\*[\s\S]*?(?:\*\/|$)/g;
const cueTokens = /"""[\s\S]*?"""|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|\/\/.*/g;

/** A comment, a whole heredoc, a quote or a brace. */
const tokenInCode =
  /(?:#|\/\/).*|\/\*[\s\S]*?(?:\*\/|$)|<<-?([\w-]+)(?=[ \t]*\r?\n)[\s\S]*?(?:\n[ \t]*\1[ \t]*(?=\r?\n)|$)|["{}]/g;
/** An escape, the start of an interpolation, or the end of the string. */
const tokenInString = /\\.|\$\$\{|%%\{|[$%]\{|["\n]/g;

/** An interpolation in a string is code again, with strings of its own. Brackets in strings are hidden too. */
function blankHclComments(text: string): string {
  const nesting: ("string" | "braces")[] = [];
  let result = "";

  for (;;) {
    const isInString = nesting.at(-1) === "string";
    const pattern = isInString ? tokenInString : tokenInCode;
    pattern.lastIndex = result.length;
    const match = pattern.exec(text);
    if (match === null) return result + text.slice(result.length);

    const [token] = match;
    const skipped = text.slice(result.length, match.index);
    result += (isInString ? skipped.replace(/[{}[\]]/g, "~") : skipped) + blankIfComment(token);

    const closers = isInString ? ['"', "\n"] : ["}"];
    if (closers.includes(token)) nesting.pop();
    else if (token === '"') nesting.push("string");
    else if (/^[$%]?\{$/.test(token)) nesting.push("braces");
  }
}

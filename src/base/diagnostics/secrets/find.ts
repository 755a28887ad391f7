/** Finds the secrets in a file. It needs no parser, so it also works on templates, programs and invalid YAML. */
import { once } from "../../text/once.ts";
import type { SourceFile } from "../../text/source.ts";
import { isPublicValue, kindOfName, type NameKind, nameStems, namesSecret } from "./names.ts";

export interface SecretRange {
  readonly start: number;
  readonly end: number;
  /**
   * `password`: its name or its place in an address says so. `secret-data`: a value of a Kubernetes Secret.
   * `private`: a value of `.env`, a user or a word of a comment. Excerpts hide it, but a message may name it.
   */
  readonly kind: "password" | "secret-data" | "private";
}

/** The end of what may be a secret's name, and what leads from there to its value. */
const beforeValue = new RegExp(
  String.raw`((?:${nameStems})[\w.-]{0,60})\\?["']?(?:` +
    [
      // Kubernetes' `name: PASSWORD` with `value: x`
      String.raw`(?<pair>,?\s+"?value"?: *)`,
      // `password: x`, also with the value on the next line
      String.raw`(?<colon>:[ \t]*\r?\n[ \t]+(?![ \t#-]|.*:(?:\s|$))|:[ \t]+|(?<=["']):)`,
      // `PASSWORD=x` and `${PASSWORD:-x}`
      "(?<equals> *= *|:-)",
      // `--password x`, also as two items of a list, the anchor `&password x`, and `secret-key "x"` in a program
      String.raw`(?<space>,?[ \t]+|\s+- +)`,
    ].join("|") +
    ")",
  "gi",
);

/** The password of `user:password@host`, or the token of `https://token@host`. An image's digest is neither. */
export const loginInAddress =
  /(?<=:)(?![/-]|\d+[/,])[^\s"'`]{1,200}(?=@(?!sha\d)[\w[${])|(?<=https?:\/\/)[^\s"'`:/@]+(?=@)/g;

const otherSecrets = [
  loginInAddress,
  // A program must name where the password of root is, but people try to write the password itself.
  /(?<=(?:^|[{;])[ \t]{0,40}root +["'])[^"'\n]+/gm,
  /(?<=-----BEGIN [A-Z ]{0,20}PRIVATE KEY-----)[^-]+/g,
  // The login of curl and etcdctl, also as the next item of a list.
  /(?<=(?:-u|--user)(?:[ =]|["']?, ?|["']?\s{1,40}- )["']?[a-z][\w.-]{0,60}:)[^\s"',\]]+/g,
  /(?<=authorization["']?[:=] ?["']?(?:bearer|basic)(?: |%20))[^\s"']+/gi,
  // Pulsar's `token:…`. A volume, a port and an image have such a colon too.
  /(?<=(?<![\w/.-])(?:token|password|secret|api_?key):)(?![/?+-])[^\s"',}]{6,}/gi,
  /(?<=[?&;]key=)[^\s"'&;]+/gi,
  /(?<=\bmc (?:alias set|config host add)(?: \S{1,200}){3} )[^\s;&]+/g,
];

/** A variable, a mark of a template, or the start of a variable whose default follows. */
const reference =
  /\$\$?\{\w+:?-|\$\$?\{[^{}]*\}|\$\$?\([^()]*\)|^\$+[A-Z_][A-Z\d_]*$|\{\{.{0,300}?\}\}/g;

/** `Credential=$KEY/$scope` signs an S3 request in a script. Under another name, it may be a password. */
const signatureScope = /^\$+[A-Z_]+\/\$+\w+$/;

/** How the cause begins in an error such as `open tls.key: permission denied`. Any other word may be the secret. */
const errorCause = new RegExp(
  "^(?:(?:permission|access) denied|no such (?:file|host)|(?:is|not) a directory|operation not permitted|" +
    "read-only file system|input/output error|too many open files|context (?:deadline exceeded|canceled)|" +
    "connection (?:refused|reset)|dial tcp |(?:failed|unable) to |(?:open|read|stat) /)",
  "i",
);

export const secretsIn = once((source: SourceFile): readonly SecretRange[] => [
  ...namedValues(source),
  ...otherSecrets
    .flatMap((pattern) => rangesOf(source.text, pattern, "password"))
    .flatMap((range) => literalParts(source.text, range)),
  ...templateTexts(source.text),
  ...secretData(source.text),
  ...commentWords(source.text),
  ...(isDotenv(source) ? rangesOf(source.text, /(?<=[=:]).+/g, "private") : []),
]);

/** Whether the value of a key or a variable is a secret, or has one in it, such as the login in an address. */
export function holdsSecret(name: string, text: string): boolean {
  const kind = kindOfName(name);
  if (kind !== undefined && !isPublicValue(text, kind)) return true;
  return secretsInValue(text).length > 0;
}

/** The secrets in a text that is no file: a value, a command or a line of a log. */
export function secretsInValue(text: string): readonly SecretRange[] {
  return secretsIn({ name: "-", text });
}

function rangesOf(
  text: string,
  pattern: RegExp,
  kind: SecretRange["kind"],
  offset = 0,
): SecretRange[] {
  return Array.from(text.matchAll(pattern), ({ 0: found, index }) => ({
    start: offset + index,
    end: offset + index + found.length,
    kind,
  }));
}

function isDotenv({ name, text }: SourceFile): boolean {
  return (
    name.endsWith(".env") ||
    (!/^-$|\.(?:ya?ml|mvs|sh)$/i.test(name) && /^(?:export )?\w+=/m.test(text))
  );
}

function namedValues({ name: file, text }: SourceFile): readonly SecretRange[] {
  const isProgram = file.endsWith(".mvs") || /^[ \t]*cluster\s+[\w-]+[\w\s,-]{0,200}</m.test(text);
  const ranges: SecretRange[] = [];
  for (const { 0: lead, 1: ending = "", index, groups = {} } of text.matchAll(beforeValue)) {
    if (index < (ranges.at(-1)?.end ?? 0)) continue;
    const near = text.slice(Math.max(0, index - 200), index);
    const line = near.slice(near.lastIndexOf("\n") + 1);
    const name = line.slice(line.search(/[\w./&-]*$/)) + ending;
    const nameKind = kindOfName(name);
    if (nameKind === undefined) continue;

    // A comment such as `// The password is in a Secret:` has no value on the next line.
    const isInComment = (isProgram ? /(?:^|\s)\/\// : /^\s*#/).test(line);
    if (isInComment && lead.includes("\n")) continue;

    const start = index + lead.length;
    if (groups.space !== undefined && !/^(?:--|&)/.test(name)) {
      // In a program, `credentials`, `passwords`, `secret` and `env` are followed by names.
      const isKeyword =
        /^(?:secret|credentials|passwords)$/.test(name) ||
        /\/\/ |\b(?:secret|env|keys|allow|cluster) [^;{}<]*$/.test(line);
      if (!isProgram || isKeyword || /^(?:env|secret)\b|^[{}>/]/.test(text.slice(start, start + 7)))
        continue;
    }
    const fillsLine =
      groups.space === undefined && /^[ \t]*(?:- +|export )?(?:name: +)?["']?[\w./-]*$/.test(line);
    const isInError = groups.colon !== undefined && (!fillsLine || name.startsWith("/"));
    if (isInError && errorCause.test(text.slice(start, start + 40))) continue;

    const kind = nameKind === "login" ? "private" : "password";
    const end = valueEnd(text, start, fillsLine ? line.search(/[^\s-]|$/) : undefined);
    if (name === "Credential" && signatureScope.test(text.slice(start, end))) continue;
    ranges.push(...literalParts(text, { start, end, kind }, nameKind));
  }
  return ranges;
}

const quotedValue =
  /(?:[&!]\S+ +)?(?:\\".*?\\"|"(?:[^"\\\n]|\\.)*"|'(?:[^'\n]|'')*')(?![^\s,;}\]"'])/y;
const wordValue = /["']?(?:\$\{[^{}\n]*\}|\{\{.{0,300}?\}\}|[^\s"',;}\]])*/y;

/** `indent` is that of the key, if the value takes the rest of its line and the lines that are indented further. */
function valueEnd(text: string, start: number, indent: number | undefined): number {
  const lengthOf = (pattern: RegExp): number | undefined => {
    pattern.lastIndex = start;
    return pattern.exec(text)?.[0].length;
  };
  const lines = new RegExp(
    String.raw`(?!#|\s).(?:(?! #).)*(?:(?:\r?\n)+[ \t]{${(indent ?? 0) + 1}}.*)*`,
    "y",
  );
  return start + (lengthOf(quotedValue) ?? lengthOf(indent === undefined ? wordValue : lines) ?? 0);
}

/** Leaves out quotes, references and public values, which a reader needs to understand a finding. */
function literalParts(
  text: string,
  { start, end, kind }: SecretRange,
  nameKind?: NameKind,
): readonly SecretRange[] {
  const written = text.slice(start, end).trimEnd();
  const [opening = ""] = /^(?:[&!]\S+ +)?(?:\\?["']|[|>][+-]?\s+)?/.exec(written) ?? [];
  const value = written.slice(opening.length).replace(/\\?["']$/, "");
  if (isPublicValue(value, nameKind)) return [];

  const literal = (/\$\{\w+:?-/.test(value) ? value.replace(/\}$/, "") : value).replace(
    reference,
    (found) => "\n".repeat(found.length),
  );
  return rangesOf(literal, /\S.*/g, kind, start + opening.length).filter(
    (part) => !isPublicValue(text.slice(part.start, part.end)),
  );
}

function mentionsSecret(line: string): boolean {
  const names = line.match(/[\w-]+(?:\.key\b)?/gi) ?? [];
  return names.some(namesSecret);
}

/** Words that have a digit, but are a version, a file, a variable, the name of an object or an encoding. */
const ordinaryWord =
  /^v?[\d.]+$|\.\w|^[A-Z\d]+(?:_[A-Z\d]+)+$|^[a-z\d]+(?:-[a-z\d]+)+$|^(?:base64|sha256)$/;

/** A comment about a password, or behind one, often has a former password: `# was hunter2`. */
function commentWords(text: string): readonly SecretRange[] {
  return [...text.matchAll(/^(.*?)(?<!\S)((?:#|\/\/ ).*\d.*)/gm)].flatMap(
    ({ 0: line, 1: code = "", 2: comment = "", index }) => {
      // With a capital, a Secret is an object of Kubernetes, whose name follows.
      const isAboutSecret = mentionsSecret(line.replaceAll(/\bSecret\b/g, ""));
      if (!isAboutSecret || comment.includes("milvusc")) return [];

      const words = rangesOf(comment, /[^\s#"'`(),;:=]{6,}/g, "private", index + code.length);
      return words.filter(({ start, end }) => {
        const word = text.slice(start, end).replace(/\.$/, "");
        return /\d/.test(word) && !ordinaryWord.test(word);
      });
    },
  );
}

const templateMark = /\{[{%]|<%/;

/** The quoted texts in the marks of a line that mentions a secret: `{{ .Values.password | default "x" }}`. */
function templateTexts(text: string): readonly SecretRange[] {
  if (!templateMark.test(text)) return [];
  // In a Kubernetes variable, the name is on the line before the value.
  return [...text.matchAll(/^.+(?:\r?\n *value:.*)?/gm)].flatMap(({ 0: line, index }) => {
    const mark = line.search(templateMark);
    if (mark === -1 || !mentionsSecret(line)) return [];
    return rangesOf(line.slice(mark), /"[^"\n]*"|'[^'\n]*'/g, "password", index + mark).flatMap(
      (range) => literalParts(text, range),
    );
  });
}

/** The values under `data` and `stringData` of each Kubernetes Secret. A file in there is one value. */
function secretData(text: string): readonly SecretRange[] {
  if (!text.includes("Secret")) return [];
  const section = /^( *)"?(?:data|stringData)"?:(.*(?:(?:\r?\n)+\1 .*)*)/dgm;
  const ranges: SecretRange[] = [];
  let offset = 0;
  for (const document of text.split(/^(?=---|- )/m)) {
    const isSecret = /^[ -]*"?kind"?: *["']?Secret\b/m.test(document);
    for (const { 2: body = "", indices } of isSecret ? document.matchAll(section) : []) {
      const isFlow = /^ *\{./.test(body);
      for (const key of body.matchAll(/(?:^( +)|[{,] *)["']?[\w.-]+["']?: +/gm)) {
        const start = offset + (indices?.[2]?.[0] ?? 0) + key.index + key[0].length;
        if (start < (ranges.at(-1)?.end ?? 0)) continue;
        const end = valueEnd(text, start, isFlow ? undefined : key[1]?.length);
        ranges.push({ start, end, kind: "secret-data" });
      }
    }
    offset += document.length;
  }
  return ranges;
}

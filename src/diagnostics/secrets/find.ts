/** Finds the secrets in a file. It needs no parser, so it also works on templates, programs and invalid YAML. */
import { once } from "../../text/once.ts";
import type { SourceFile } from "../../text/source.ts";

export interface SecretRange {
  readonly start: number;
  readonly end: number;
  /**
   * `password`: its name or its place in an address says so. `secret-data`: a value of a Kubernetes Secret.
   * `private`: a value of `.env` or the ID of an access key. Excerpts hide it, but a message may name it as a location.
   */
  readonly kind: "password" | "secret-data" | "private";
}

/** How the name of a secret ends. The cluster token of etcd is only a name, and `existingSecret` names a Secret. */
const secretName =
  "(?:pass(?:word|wd|phrase)?|pwd?|(?<!(?:existing|pull|tls|use|create)[_-]?)secret|(?<!cluster[_-])token|" +
  "credentials?(?:_?json)?|auth_?params|jaas[._]?config|connection_?string|dsn|\\bsig|_key|" +
  "(?:secret|access|api|private|account|tls)[_.-]?key)(?:_?id|_old)?";
const endsLikeSecret = new RegExp(`${secretName}$`, "i");

export function namesSecret(name: string): boolean {
  return endsLikeSecret.test(name);
}

/** A secret's name, and what leads from there to its value. */
const beforeValue = new RegExp(
  String.raw`(${secretName})\\?["']?(?:` +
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
  /(?<=(?:-u|--user)[ =]["']?[a-z][\w.-]{0,60}:|Authorization: (?:Bearer|Basic) )[^\s"']+/g,
  /(?<=\bmc (?:alias set|config host add)(?: \S{1,200}){3} )[^\s;&]+/g,
];

/** Switches, the documented defaults of MinIO and Milvus, and what `doctor` has hidden already. */
const publicValue = /^(?:true|false|null|yes|no|on|off|~|\{\}|\[\]|minioadmin|Milvus|HIDDEN_\w+)?$/;

/** A variable, a mark of a template, or the start of a variable whose default follows. */
const reference =
  /\$\$?\{\w+:?-|\$\$?\{[^{}]*\}|\$\([^()]*\)|^\$+[A-Z_][A-Z\d_]*$|\{\{.{0,300}?\}\}/g;

export const secretsIn = once((source: SourceFile): readonly SecretRange[] => [
  ...namedValues(source),
  ...otherSecrets
    .flatMap((pattern) => rangesOf(source.text, pattern, "password"))
    .flatMap((range) => literalParts(source.text, range)),
  ...templateTexts(source.text),
  ...secretData(source.text),
  ...(isDotenv(source) ? rangesOf(source.text, /(?<=[=:]).+/g, "private") : []),
]);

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
    const name = line.slice(line.search(/[\w.&-]*$/)) + ending;
    const start = index + lead.length;
    if (groups.space !== undefined && !/^(?:--|&)/.test(name)) {
      // In a program, `credentials`, `secret` and `env` are followed by names.
      const isKeyword =
        /^(?:secret|credentials)$/.test(name) ||
        /\/\/ |\b(?:secret|env|keys|allow|cluster) [^;{}<]*$/.test(line);
      if (!isProgram || isKeyword || /^(?:env|secret)\b|^[{}>/]/.test(text.slice(start, start + 7)))
        continue;
    }
    const fillsLine =
      groups.space === undefined && /^[ \t]*(?:- +|export )?(?:name: +)?["']?[\w./-]*$/.test(line);
    const kind = /(?<!secret[_.-]?)access[_.-]?key$|id$/i.test(name) ? "private" : "password";
    const end = valueEnd(text, start, fillsLine ? line.search(/[^\s-]|$/) : undefined);
    ranges.push(...literalParts(text, { start, end, kind }));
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
function literalParts(text: string, { start, end, kind }: SecretRange): readonly SecretRange[] {
  const written = text.slice(start, end).trimEnd();
  const [opening = ""] = /^(?:[&!]\S+ +)?(?:\\?["']|[|>][+-]?\s+)?/.exec(written) ?? [];
  const value = written.slice(opening.length).replace(/\\?["']$/, "");
  const literal = (/\$\{\w+:?-/.test(value) ? value.replace(/\}$/, "") : value).replace(
    reference,
    (found) => "\n".repeat(found.length),
  );
  return rangesOf(literal, /\S.*/g, kind, start + opening.length).filter(
    (part) => !publicValue.test(text.slice(part.start, part.end)),
  );
}

const templateMark = /\{[{%]|<%/;

/** The quoted texts in the marks of a line that mentions a secret: `{{ .Values.password | default "x" }}`. */
function templateTexts(text: string): readonly SecretRange[] {
  // Most files have no mark, and then need not pay for compiling the long pattern.
  if (!templateMark.test(text)) return [];
  const mentionsSecret = new RegExp(`${secretName}\\b`, "i");
  // In a Kubernetes variable, the name is on the line before the value.
  return [...text.matchAll(/^.+(?:\r?\n *value:.*)?/gm)].flatMap(({ 0: line, index }) => {
    const mark = line.search(templateMark);
    if (mark === -1 || !mentionsSecret.test(line)) return [];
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

/**
 * Finds secrets by patterns, for text that no parser has understood: invalid files, templates, scripts, comments and
 * logs. Each pattern must take linear time, which bench/secrets.mjs measures.
 */
import { RecentTexts } from "../../text/recent.ts";
import type { SourceFile } from "../../text/source.ts";
import { isPublicValue, kindOfName, nameStems, namesSecret, webhookEnding } from "./names.ts";
import { rangesOf, type SecretRange, secretParts } from "./range.ts";

/** The end of what may be a secret's name, and what leads from there to its value. */
const beforeValue = new RegExp(
  String.raw`((?:${nameStems})[\w.-]{0,60})\\?["']?(?:` +
    [
      // Kubernetes' `name: PASSWORD` with `value: x`
      String.raw`(?<pair>,?(?:\s+#.{0,200}$){0,3}\s+"?value"?: *)`,
      // `password: x`, also with the value on the next line
      String.raw`(?<colon>:[ \t]*\r?\n[ \t]+(?![ \t#-]|.*:(?:\s|$))|:[ \t]+|(?<=["']):)`,
      // `PASSWORD=x` and `${PASSWORD:-x}`
      "(?<equals> *= *|:-)",
      // `--password x`, also as two items of a list, and the anchor `&password x`
      String.raw`(?<space>,?[ \t]+|\s+- +)`,
    ].join("|") +
    ")",
  "gim",
);

/** The password of `user:password@host`, or the token of `https://token@host`. An image's digest is neither. */
export const loginInAddress =
  /(?<=:)(?![/-]|\d+[/,])[^\s"'`]{1,200}(?=@(?!sha\d)[\w[${])|(?<=https?:\/\/)[^\s"'`:/@]+(?=@)/g;

const otherSecrets = [
  loginInAddress,
  /(?<=-----BEGIN [A-Z ]{0,20}PRIVATE KEY-----)[^-]+/g,
  // The login of curl and etcdctl, also as the next item of a list.
  /(?<=(?:-u|--user)(?:[ =]|["']?, ?|["']?\s{1,40}- )["']?[a-z][\w.-]{0,60}:)[^\s"',\]]+/g,
  /(?<=authorization["']?[:=] ?["']?(?:bearer|basic)(?: |%20))[^\s"']+/gi,
  // Pulsar's `token:…`. A volume, a port and an image have such a colon too.
  /(?<=(?<![\w/.-])(?:token|password|secret|api_?key):)(?![/?+-])[^\s"',}]{6,}/gi,
  /(?<=[?&;]key=)[^\s"'&;]+/gi,
  /(?<=\bmc (?:alias set|config host add)(?: \S{1,200}){3} )[^\s;&]+/g,
];

const webhookName = String.raw`(?:${webhookEnding}|_configs:\s{1,40}- (?:api_)?url)["']?`;
const chatHost = String.raw`hooks\.slack\.com|discord(?:app)?\.com/api/webhooks|webhook\.office\.com|logic\.azure\.com`;

/** An address under a webhook's name, in the configuration of Alertmanager, or at the host of a chat. */
const webhook = new RegExp(
  String.raw`https?://(?:(?<=${webhookName}(?:: {1,9}|:-| ?= ?| )["']?(?:\$\{\w{1,60}:?-)?https?://)|` +
    String.raw`(?=[\w.-]{0,80}(?:${chatHost})))[^\s"'\\}]+`,
  "gi",
);

/** `Credential=$KEY/$scope` signs an S3 request in a script. Under another name, it may be a password. */
const signatureScope = /^\$+[A-Z_]+\/\$+\w+$/;

/** How the cause begins in an error such as `open tls.key: permission denied`. Any other word may be the secret. */
const errorCause = new RegExp(
  "^(?:(?:permission|access) denied|no such (?:file|host)|(?:is|not) a directory|operation not permitted|" +
    "read-only file system|input/output error|too many open files|context (?:deadline exceeded|canceled)|" +
    "connection (?:refused|reset)|dial tcp |(?:failed|unable) to |(?:open|read|stat) /)",
  "i",
);

export function matchSecrets(source: SourceFile): readonly SecretRange[] {
  return [...rangesByText.answer(source.text, matchPatterns), ...variableValues(source)];
}

const rangesByText = new RecentTexts<readonly SecretRange[]>(1_000_000);

function matchPatterns(text: string): readonly SecretRange[] {
  const matches = (pattern: RegExp, kind: "password" | "webhook"): readonly SecretRange[] =>
    rangesOf(text, pattern, kind).flatMap((range) => secretParts(text, range, kind));

  return [
    ...namedValues(text),
    ...valuesBeforeNames(text),
    ...otherSecrets.flatMap((pattern) => matches(pattern, "password")),
    ...(text.includes("://") ? matches(webhook, "webhook") : []),
    ...templateTexts(text),
    ...secretData(text),
    ...commentWords(text),
  ];
}

/** Whether the value of a key or a variable is a password, or has one in it, such as the login in an address. */
export function holdsSecret(name: string, text: string): boolean {
  const kind = kindOfName(name);
  if (kind !== undefined && !isPublicValue(text, kind)) return true;
  return secretsInValue(text).some((range) => range.kind !== "webhook");
}

/** The secrets in a text that is no file: a value, a command or a line of a log. */
export function secretsInValue(text: string): readonly SecretRange[] {
  return matchSecrets({ name: "-", text });
}

function variableValues({ name, text }: SourceFile): readonly SecretRange[] {
  // The emitted example has each default in a comment.
  if (name.endsWith(".env.example")) return rangesOf(text, /(?<==).+/g, "private");

  const isDotenv =
    name.endsWith(".env") ||
    (!/^-$|\.(?:ya?ml|mvs|sh)$/i.test(name) && /^(?:export )?\w+=/m.test(text));
  return isDotenv ? rangesOf(text, /(?<=[=:]).+/g, "private") : [];
}

/** No further name is looked for within a longer value, which would take quadratic time. */
const longValue = 300;

function namedValues(text: string): readonly SecretRange[] {
  const secrets: (readonly SecretRange[])[] = [];
  let done = 0;
  for (const { 0: lead, 1: ending = "", index, groups = {} } of text.matchAll(beforeValue)) {
    if (index < done) continue;
    const near = text.slice(Math.max(0, index - 200), index);
    const line = near.slice(near.lastIndexOf("\n") + 1);
    const name = line.slice(line.search(/(?<![\w./&-])[\w./&-]*$/)) + ending;
    if (groups.space !== undefined && !/^(?:--|&)/.test(name)) continue;
    const kind = kindOfName(name);
    if (kind === undefined) continue;

    // A comment such as `// The password is in a Secret:` has no value on the next line.
    if (lead.includes("\n") && /^\s*#|(?:^|\s)\/\//.test(line)) continue;

    const start = index + lead.length;
    const fillsLine =
      groups.space === undefined && /^[ \t]*(?:- +|export )?(?:name: +)?["']?[\w./-]*$/.test(line);
    const isInError = groups.colon !== undefined && (!fillsLine || name.startsWith("/"));
    if (isInError && errorCause.test(text.slice(start, start + 40))) continue;

    const end = valueEnd(text, start, fillsLine ? line.search(/[^\s-]|$/) : undefined);
    if (name === "Credential" && signatureScope.test(text.slice(start, end))) continue;

    const parts = secretParts(text, { start, end }, kind);
    const isLong = end - start > longValue;
    secrets.push(isLong && parts.length === 0 ? [{ start, end, kind: "private" }] : parts);
    done = isLong ? end : (parts.at(-1)?.end ?? done);
  }
  return secrets.flat();
}

const valueBeforeName =
  /\b(value"?: {1,9})("[^"\n]{0,300}"|[^\s,]{1,300})[,\s]{1,80}"?name"?: {1,9}["']?([\w.-]+)/g;

/** Kubernetes' `value: x` with `name: PASSWORD` after it. */
function valuesBeforeNames(text: string): readonly SecretRange[] {
  return [...text.matchAll(valueBeforeName)].flatMap(
    ({ 1: lead = "", 2: value = "", 3: name = "", index }) => {
      const [kind, start] = [kindOfName(name), index + lead.length];
      return kind ? secretParts(text, { start, end: start + value.length }, kind) : [];
    },
  );
}

const quotedValue =
  /(?:[&!]\S{1,60} +)?(?:\\".{0,300}?\\"|"(?:[^"\\\n]|\\.)*"|'(?:[^'\n]|'')*')(?![^\s,;}\]"'])/y;
/** A list or a map on one line, with one more level inside. */
const flowValue =
  /\[(?:[^[\]\n]|\[[^\]\n]{0,300}\]){0,300}\]|\{(?![{%])(?:[^{}\n]|\{[^}\n]{0,300}\}){0,300}\}/y;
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
  const rest =
    indent === undefined ? (lengthOf(flowValue) ?? lengthOf(wordValue)) : lengthOf(lines);
  return start + (lengthOf(quotedValue) ?? rest ?? 0);
}

function mentionsSecret(line: string): boolean {
  const names = line.match(/[\w-]+(?:\.key\b)?/gi) ?? [];
  return names.some(namesSecret);
}

/** Words that have a digit, but are a version, a file, a variable, the name of an object or an encoding. */
const ordinaryWord =
  /^v?[\d.]+$|\.\w|^[A-Z\d]+(?:_[A-Z\d]+)+$|^[a-z\d]+(?:-[a-z\d]+)+$|^(?:base64|sha256)$/;

/** Returns the lines with their offsets. Where V8 does not optimize `.+`, it overflows on a huge line. */
function linesOf(text: string): readonly { readonly line: string; readonly index: number }[] {
  let end = 0;
  return text.split(/[\r\n]/).map((line) => {
    const index = end;
    end += line.length + 1;
    return { line, index };
  });
}

/** A comment about a password, or behind one, often has a former password: `# was hunter2`. */
function commentWords(text: string): readonly SecretRange[] {
  return linesOf(text).flatMap(({ line, index }) => {
    const start = line.search(/(?<!\S)(?:#|\/\/ )/);
    const comment = start === -1 ? "" : line.slice(start);
    if (!/\d/.test(comment) || comment.includes("milvusc")) return [];
    // With a capital, a Secret is an object of Kubernetes, whose name follows.
    if (!mentionsSecret(line.replaceAll(/\bSecret\b/g, ""))) return [];

    return rangesOf(comment, /[^\s#"'`(),;:=]{6,}/g, "private", index + start).filter((range) => {
      const word = text.slice(range.start, range.end).replace(/\.$/, "");
      return /\d/.test(word) && !ordinaryWord.test(word);
    });
  });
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
      (range) => secretParts(text, range, "password"),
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

/** Syntax errors. */
import { defineCodes, message, type Report } from "../../base/diagnostics/define.ts";
import type { SourceFile } from "../../base/text/source.ts";

export interface Reporter {
  readonly source: SourceFile;
  readonly report: Report<typeof syntaxCodes>;
}

export const errorLimit = 10_000;

export const syntaxCodes = defineCodes({
  "invalid-encoding": {
    severity: "error",
    summary: "a file is not UTF-8 text",
    why: "milvusc can't reliably read text in other encodings, and `--fix` would corrupt it.",
    help: "Save the file as UTF-8.",
    messages: {
      bytes: message`this file is not UTF-8 text`,
      tool: message`this file is encoded as UTF-16, but ${"tool"} needs UTF-8`,
      name: message`skipped this file because its name is not valid UTF-8`,
      folder: message`skipped this folder because its name is not valid UTF-8`,
    },
    examples: {
      wrong: "// le nuage, l\ufffd\ncluster a standalone < milvus 2.6.27 >",
      right: "// le nuage, là\ncluster a standalone < milvus 2.6.27 >",
    },
  },
  "file-too-large": {
    severity: "error",
    summary:
      "a file exceeds 4 MiB, 500,000 tokens, 64 levels of nested blocks or 10,000 syntax errors",
    why: "Compiling the rest would take too much time and memory.",
    help: "Split the file and use `import`.",
    messages: {
      bytes: message`this file is ${"count"} bytes, which exceeds the limit of 4 MiB`,
      tokens: message`this file has ${"count"} tokens, which exceeds the limit of 500,000`,
      depth: message`blocks are nested more than 64 levels deep`,
      errors: message`this file has more than 10,000 syntax errors`,
    },
    examples: {
      wrong: `cluster a standalone < ${"a { ".repeat(64)}${"} ".repeat(64)}>`,
      right: "cluster a standalone < milvus 2.6.27 >",
    },
  },
  "unclosed-bracket": {
    severity: "error",
    summary: "a bracket or comment is not closed, or is closed with the wrong bracket",
    background: "The statements after it would end up in the wrong cluster or block.",
    messages: {
      body: message`this cluster is missing its closing ">"`,
      block: message`this block is missing its closing "}"`,
      comment: message`this comment is missing its closing "*/"`,
      surplus: message`${"found"} has no matching opening bracket`,
      wrong: message`use ">" to close the body of a cluster, not "${"found"}"`,
      wrongBlock: message`use "}" to close a block, not ">"`,
      nested: message`use "{" to open a block, not "<"`,
    },
    examples: {
      wrong: "cluster a standalone < milvus 2.6.27; tls off",
      right: "cluster a standalone < milvus 2.6.27; tls off >",
    },
  },
  "invalid-body": {
    severity: "error",
    summary: "a cluster's body is missing, or is not enclosed in `< >`",
    background:
      "`< >` encloses the body of a cluster, and `{ }` encloses the settings of a statement.",
    help: "Put the cluster's statements between `<` and `>`.",
    messages: {
      braces: message`use < > for the body of a cluster, not { }`,
      missing: message`this cluster has no body`,
    },
    examples: {
      wrong: "cluster a standalone { milvus 2.6.27; tls off }",
      right: "cluster a standalone < milvus 2.6.27; tls off >",
    },
  },
  "unexpected-declaration": {
    severity: "error",
    summary: "something other than an import or a cluster is at the top level of a file",
    background: "A statement outside a cluster has no effect.",
    messages: {
      stray: message`expected "cluster" or "import", found ${"found"}`,
      misspelt: message`expected "${"name"}", found "${"found"}"`,
      import: message`"import" needs a file name`,
      inside: message`"import" is not allowed inside a cluster`,
    },
    examples: {
      wrong: "clustr a standalone < milvus 2.6.27 >",
      right: "cluster a standalone < milvus 2.6.27 >",
    },
  },
  "invalid-cluster-head": {
    severity: "error",
    summary: "a cluster does not start with `cluster NAME [MODE] [extends NAME]`",
    background:
      "Volumes and objects are named after the cluster, and its mode determines which components it has.",
    help: "Use `cluster NAME standalone` or `cluster NAME distributed`, optionally followed by `extends PARENT`.",
    messages: {
      name: message`this cluster has no name`,
      word: message`unexpected "${"found"}" before the body of a cluster`,
      misspelt: message`expected "${"name"}", found "${"found"}"`,
      parent: message`"extends" needs the name of a cluster`,
      order: message`"standalone" or "distributed" must come before "extends"`,
      mode: message`missing cluster name before the mode "${"mode"}"`,
    },
    examples: {
      wrong: "cluster a standalon < milvus 2.6.27 >",
      right: "cluster a standalone < milvus 2.6.27 >",
    },
  },
  "unexpected-sign": {
    severity: "error",
    summary:
      "a name and its values, or list items, are separated by an unexpected character such as `=`",
    background:
      "A statement is a name followed by its values, separated by spaces. List items are separated by `,`.",
    messages: {
      sign: message`unexpected "${"sign"}" between "${"name"}" and its value`,
      list: message`lists are written without brackets`,
      item: message`separate list items with ",", not "-"`,
      lines: message`missing ${"brackets"} around the indented lines`,
      comma: message`unexpected ","`,
    },
    examples: {
      wrong: "cluster a standalone < milvus: 2.6.27 >",
      right: "cluster a standalone < milvus 2.6.27 >",
    },
  },
  "unquoted-text": {
    severity: "error",
    summary: "a string with spaces or special characters is not in double quotes",
    background:
      "A string needs double quotes if it contains anything other than ASCII letters, digits, `.`, `_` and `-`.",
    messages: {
      bare: message`${"found"} must be quoted`,
      quotes: message`strings must use double quotes`,
      range: message`the range ${"found"} must be written with ".."`,
      variable: message`a cluster file doesn't use "$" to read the environment variable ${"name"}`,
      open: message`missing closing quote`,
      escape: message`invalid escape sequence "\\${"found"}"`,
      localhost: message`"localhost" is not an IP address`,
      reserved: message`"${"found"}" is a reserved word and must be quoted`,
    },
    examples: {
      wrong: "cluster a standalone < milvus 2.6.27; registry 'mirror' >",
      right: 'cluster a standalone < milvus 2.6.27; registry "mirror" >',
    },
  },
  "full-width-character": {
    severity: "error",
    summary: "punctuation, a digit, a letter or a space is full-width instead of ASCII",
    background:
      "Chinese and Japanese input methods produce these characters. They are allowed in quoted strings and " +
      "comments.",
    messages: {
      characters: message`use "${"ascii"}", not the full-width "${"found"}"`,
      times: message`use the letter "x", not the multiplication sign "${"found"}"`,
      space: message`use an ASCII space, not the full-width space U+3000`,
    },
    examples: {
      wrong: "cluster a standalone < milvus 2.6.27; storage etcd，minio >",
      right: "cluster a standalone < milvus 2.6.27; storage etcd, minio >",
    },
  },
  "escaped-html": {
    severity: "error",
    summary: "the file has HTML entities, such as `&lt;`, in place of its punctuation",
    background: "That happens to text that is copied from the source of a web page or an e-mail.",
    messages: { entity: message`this file has "${"found"}" in place of "${"meant"}", as in HTML` },
    examples: {
      wrong: "cluster a standalone &lt; milvus 2.6.27 &gt;",
      right: "cluster a standalone < milvus 2.6.27 >",
    },
  },
  "wrapped-statement": {
    severity: "note",
    summary: "a statement continues with a word on the next line",
    background:
      "A line break usually ends a statement, so the word looks like the start of a new one.",
    messages: { word: message`"${"found"}" is read as part of the statement on the line above` },
    examples: {
      wrong: "cluster a standalone <\n  milvus\n    2.6.27\n>",
      right: "cluster a standalone <\n  milvus 2.6.27\n>",
    },
  },
  "invalid-comment": {
    severity: "error",
    summary: "a comment starts with `#`",
    background: "Comments are written as `// …` or `/* … */`.",
    messages: { hash: message`use "//" for comments, not "#"` },
    examples: {
      wrong: "cluster a standalone <\n  milvus 2.6.27 # the newest\n>",
      right: "cluster a standalone <\n  milvus 2.6.27 // the newest\n>",
    },
  },
  "unexpected-punctuation": {
    severity: "error",
    summary: "parentheses, a block or other punctuation is in the wrong place",
    background: "Usually, a name is missing before the punctuation.",
    messages: {
      members: message`parentheses must contain one number and follow a name, as in "minio(4)"`,
      block: message`missing name before this block`,
      second: message`a statement can have only one block`,
      unexpected: message`unexpected ${"found"}`,
    },
    examples: {
      wrong: "cluster a standalone < milvus 2.6.27; storage minio() >",
      right: "cluster a standalone < milvus 2.6.27; storage minio >",
    },
  },
});

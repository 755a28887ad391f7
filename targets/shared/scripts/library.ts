/**
 * Lays out a script for its reviewer: a short job, then libraries of functions. A library has nothing of one cluster or
 * job, so its checksum tells whether it has been reviewed before.
 */
import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex, utf8ToBytes } from "@noble/hashes/utils.js";
import { oncePerText } from "../../../src/base/text/once.ts";

type Lines = readonly string[];

/** Each list has the parts of one section. A part is mostly the lines of a `.sh` file. */
export interface Library {
  readonly name: string;
  /** The scripts that have it, as the end of a sentence. */
  readonly scope: string;
  readonly globals: readonly Lines[];
  readonly deletions: readonly Lines[];
  readonly functions: readonly Lines[];
}

/** The lines of a `.sh` file without its first one, which is for ShellCheck. */
export function linesOf(source: string): Lines {
  return source.trimEnd().split(/\r?\n/).slice(1);
}

/** `job` defines `main`. Only the last line calls it, so a file that is cut off does nothing. */
export function scriptText(job: string, libraries: readonly Library[]): string {
  const ending =
    libraries.length === 0 ? [] : ["# ==== The job ends here. The last line of this file runs it."];
  const paragraphs = [
    job.replaceAll("\r\n", "\n").trimEnd(),
    ...ending,
    ...libraries.map(withChecksum),
    'main "$@"',
  ];

  return `${paragraphs.join("\n\n")}\n`;
}

const checksumOf = oncePerText((text) => bytesToHex(sha256(utf8ToBytes(`${text}\n`))));

function withChecksum(library: Library): string {
  const text = markedText(library);
  return [
    `# In one release of milvusc, this library is the same for ${library.scope}.`,
    `# Checksum: ${checksumOf(text)}`,
    `# To compute it: sed -n '/^# milvusc:library ${library.name}/,/^# milvusc:end/p' FILE | sha256sum`,
    text,
  ].join("\n");
}

const globalsHeading: Lines = [
  "# ---- The global variables",
  "#",
  "# Functions share only these. Other variables are temporary or, if in capitals, come from the environment.",
];

function markedText({ name, globals, deletions, functions }: Library): string {
  const parts = [
    [`# milvusc:library ${name}`],
    globalsHeading,
    ...globals,
    ...deletions,
    ...functions,
    ["# milvusc:end"],
  ];
  return parts.map((lines) => lines.join("\n")).join("\n\n");
}

/** Returns labels as the entries of a YAML map on one line, to which a script adds its own. */
export function printLabels(labels: Readonly<Record<string, string>>): string {
  return Object.entries(labels)
    .map((entry) => entry.map((text) => JSON.stringify(text)).join(": "))
    .join(", ");
}

/** Milvus' own code that reads its configuration, built from its Go module into a small program. */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { findKey, isReadBy, keyNames } from "../../src/catalog/configuration.ts";
import { lineName } from "../../src/catalog/version.ts";
import { type Availability, isThere, lastLines, oracleFolder, run } from "./support.ts";

/** The newest release that is available as a module. */
export const release = "2.6.22";
const source = "github.com/milvus-io/milvus/pkg/v2";

/** The environment and files of a Milvus process. */
export interface Container {
  readonly variables: Readonly<Record<string, string>>;
  /** Files next to milvus.yaml, by name. */
  readonly files: Readonly<Record<string, string>>;
}

/**
 * How Milvus reads a value. `ms`, `s`, `m` and `h`: a duration, written as a number in this unit. `written`: a duration
 * with its unit, such as `10s`. `json`: a JSON object, of which the answer has only the keys.
 */
export type Way =
  "text" | "bool" | "int" | "float" | "size" | "json" | "list" | "ms" | "s" | "m" | "h" | "written";

export interface Question extends Container {
  readonly reads: Readonly<Record<string, Way>>;
}

export interface Answer {
  /** The error that would end Milvus. */
  readonly panic?: string;
  /** The values by key; a value is null if Milvus has no such parameter. The whole record is null after a panic. */
  readonly values: Readonly<Record<string, unknown>> | null;
}

export type MilvusReader = (questions: readonly Question[]) => readonly Answer[];

export function findMilvusReader(): Availability<MilvusReader> {
  const folder = oracleFolder(`milvus-config-${release}`);
  const program = join(folder, "milvus-config");
  const code = readFileSync(join(import.meta.dirname, "milvus-config.go"), "utf8");
  const copy = join(folder, "main.go");
  const isBuilt = existsSync(program) && readFileSync(copy, "utf8") === code;
  const reason = isBuilt ? undefined : build(folder, copy, code, program);
  if (reason !== undefined) return { reason };
  return { oracle: (questions) => ask(program, questions) };
}

/** Builds the program. Returns a reason if that is not possible. */
function build(folder: string, copy: string, code: string, program: string): string | undefined {
  if (!isThere("go", "version")) return "no go to build it";
  writeFileSync(join(folder, "go.mod"), "module milvusc.local/milvus-config\n");
  writeFileSync(copy, code);
  for (const words of [
    ["get", `${source}@v${release}`],
    ["build", "-o", program, "."],
  ]) {
    const ended = run("go", words, {
      cwd: folder,
      env: { GOFLAGS: "-mod=mod", CGO_ENABLED: "0" },
      timeoutSeconds: 1200,
    });
    if (ended.status !== 0) return `go ${words[0]} ${source}: ${lastLines(ended)}`;
  }
  return undefined;
}

function ask(program: string, containers: readonly Question[]): readonly Answer[] {
  const input = JSON.stringify({ shipped: shippedFile(), containers });
  const ended = run(program, [], { input, timeoutSeconds: 600 });
  if (ended.status !== 0) throw new Error(lastLines(ended));
  return JSON.parse(ended.stdout) as readonly Answer[];
}

/**
 * Replaces the milvus.yaml of the image, which Milvus' Go module does not contain: all keys that Milvus reads, with
 * their defaults.
 */
function shippedFile(): string {
  const settings = keyNames(lineName(release)).flatMap((name) => {
    const key = findKey(release, name)?.key;
    if (key === undefined || key.replacedBy !== undefined || !isReadBy(release, key)) return [];
    return key.default === undefined ? [] : [[name, key.default] as const];
  });
  return JSON.stringify(Object.fromEntries(settings));
}

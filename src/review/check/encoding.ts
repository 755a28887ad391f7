/** Finds the UTF-16 files that milvusc can read, but the tool that deploys them can't. kubectl reads them well. */
import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import type { SourceFile } from "../../base/text/source.ts";
import type { View } from "../../view/view.ts";
import type { LintResult } from "../lint/lint.ts";
import { byteOrderMarkOf, unusableEncoding } from "../repository/files/sources.ts";
import type { CheckRun } from "./run.ts";

interface Limit {
  readonly tool: string;
  readonly why: string;
  readonly encodings: readonly string[];
  filesOf(result: LintResult, view: View, run: CheckRun): readonly SourceFile[];
}

/** Measured with Helm 4.2, Kustomize 5 and Docker Compose 5, which does read a Compose file in UTF-16. */
const limits: readonly Limit[] = [
  {
    tool: "Helm",
    why: 'Helm will fail with "incomplete UTF-16 character".',
    encodings: ["utf-16le"],
    // Helm never gets the file of an object that has the values inline.
    filesOf: ({ found, sources }, { target, files }) =>
      target === "helm"
        ? files.map(({ source }) => source).filter((file) => !found?.release || file !== sources[0])
        : [],
  },
  {
    tool: "Kustomize",
    why: "Kustomize will silently drop all documents after the first.",
    encodings: ["utf-16le", "utf-16be"],
    filesOf: (_, { target, isPlain, files }) =>
      target === "k8s" && !isPlain
        ? files.filter(({ documents }) => documents.length > 1).map(({ source }) => source)
        : [],
  },
  {
    tool: "Docker Compose",
    why: 'Compose will fail with "unexpected character".',
    encodings: ["utf-16le", "utf-16be"],
    filesOf({ sources: [main] }, { target, workloads }, { sources }) {
      if (target !== "compose") return [];
      const dotEnv = sources.load(".env", main);
      const envFiles = workloads
        .flatMap(({ variables }) => [...variables.values()])
        .flatMap(({ isShared, at }) => (isShared ? at.source : []));
      return "name" in dotEnv ? [dotEnv, ...envFiles] : envFiles;
    },
  },
];

export function findUnusableEncodings(result: LintResult, run: CheckRun): readonly Diagnostic[] {
  const { view } = result;
  if (view === undefined || run.sources.pathOf(result.sources[0]) === undefined) return [];

  return limits.flatMap(({ tool, why, encodings, filesOf }) =>
    [...new Set(filesOf(result, view, run))]
      .filter((file) => {
        const path = run.sources.pathOf(file);
        return path !== undefined && encodings.includes(byteOrderMarkOf(run.host, path) ?? "");
      })
      .map((file) => unusableEncoding(file, tool, why)),
  );
}

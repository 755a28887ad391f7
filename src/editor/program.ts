/** A program in an editor: analyses it after each change, and answers questions about it. */
import type { Diagnostic } from "../base/diagnostics/diagnostic.ts";
import type { Load, SourceFile } from "../base/text/source.ts";
import type { Document } from "../compiler/syntax/ast.ts";
import { parseParts } from "../compiler/syntax/parse.ts";
import type { Resolved } from "../ir/origins.ts";
import { compile } from "../review/programs.ts";
import { Parts } from "./parts.ts";

/**
 * Spans in `document` and `resolved` are relative to one of the `parts`: convert them with `spanInFile`. They are valid
 * only until the next analysis, which moves the parts.
 */
export interface Analysis {
  readonly file: SourceFile;
  /** The file split at its clusters, in source order. */
  readonly parts: readonly SourceFile[];
  readonly document: Document;
  /** The deployments of the clusters. Templates have no deployment. */
  readonly resolved: readonly Resolved[];
  /** The same diagnostics as those of `check`. Their spans refer to whole files, not to parts. */
  readonly diagnostics: readonly Diagnostic[];
  readonly load: Load;
}

export class Program {
  readonly #parts = new Parts();
  readonly #load: Load;
  readonly #targets: readonly string[];
  #last: Promise<unknown> = Promise.resolve();
  #analysis: Analysis | undefined;

  /**
   * `load` must return the same object for an unchanged file, so that imported files are not analysed again. Settings
   * that one of the `targets` does not support are reported, too.
   */
  constructor(load: Load, targets: readonly string[] = []) {
    this.#load = load;
    this.#targets = targets;
  }

  /**
   * Calls `answer` with the analysis of `file`. The analysis is cached by object identity, so pass a new `file` object
   * whenever the text or an import changes. Calls are queued, because a new analysis would move the spans that a
   * running `answer` may still be using.
   */
  ask<T>(file: SourceFile, answer: (analysis: Analysis) => T | Promise<T>): Promise<T> {
    const answered = this.#last.then(async () => {
      if (this.#analysis?.file !== file) this.#analysis = await this.#analyse(file);
      return answer(this.#analysis);
    });
    // A failed call must not block the calls queued behind it.
    this.#last = answered.catch(() => undefined);
    return answered;
  }

  async #analyse(file: SourceFile): Promise<Analysis> {
    const [load, targets] = [this.#load, this.#targets];
    const check = (parts: readonly SourceFile[]) =>
      compile(parts, { files: load, targets, withBlocks: true });
    let parts = this.#parts.of(file);
    let { resolved, diagnostics } = await check(parts);
    // If one part is too large, recheck the file unsplit. This matches `milvusc check`, which rejects the whole file
    // instead of analysing the other parts.
    if (parts.length > 1 && diagnostics.some(({ code }) => code === "file-too-large")) {
      parts = [file];
      ({ resolved, diagnostics } = await check(parts));
    }
    return { file, parts, document: parseParts(parts).value, resolved, diagnostics, load };
  }
}

/** What the YAML parser of Compose, kubectl, Helm and Milvus accepts, although the standard does not. */

type Step = (this: { indentNext: number }) => Generator<string, unknown>;

/** Within quotes and brackets, further lines may have any indentation. The library has no option for that. */
export function lenient<Lexer>(lexer: Lexer): Lexer {
  const steps = lexer as unknown as Record<string, Step>;
  for (const name of ["parseQuotedScalar", "parseFlowCollection"]) {
    const step = steps[name] as Step;
    steps[name] = function* () {
      const { indentNext } = this;
      this.indentNext = 0;
      const next = yield* step.call(this);
      this.indentNext = indentNext;
      return next;
    };
  }
  return lexer;
}

/** A comment may follow a quote or a bracket without a space. */
export function isTolerated({
  code,
  message,
}: {
  readonly code: string;
  readonly message: string;
}): boolean {
  return code === "MISSING_CHAR" && message.startsWith("Comments must be separated");
}

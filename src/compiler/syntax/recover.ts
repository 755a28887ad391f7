/**
 * Corrects the tokens of a file so that the grammar accepts them, and reports each correction once.
 *
 * A parser's built-in recovery skips input after an error, and its messages only name tokens. This language is simple
 * enough to correct each token from the open brackets and the previous token alone. As a result, the grammar needs no
 * error productions, and one run reports all syntax errors.
 */
import type { IToken } from "chevrotain";
import {
  Bracket,
  Cluster,
  Comma,
  Greater,
  Import,
  LeftBrace,
  LeftParenthesis,
  Less,
  RightBrace,
  RightParenthesis,
  Semicolon,
  Sign,
  Text,
  Word,
} from "../../../grammar/tokens.ts";
import { createReport } from "../../base/diagnostics/define.ts";
import type { Diagnostic, Result } from "../../base/diagnostics/diagnostic.ts";
import { joinSpans, type SourceFile, type Span } from "../../base/text/source.ts";
import { type Reporter, syntaxCodes } from "./diagnostics.ts";
import { type Tokens, tokenSpan } from "./lex.ts";
import { isSurplus, misspelt, opensLines, readHead, strayEnd } from "./recover-head.ts";
import {
  isEndClear,
  type Opening,
  reportBracket,
  reportBrackets,
  reportComma,
  reportItem,
  reportLimits,
  reportMisspelt,
  reportReserved,
  reportSign,
  reportStray,
  reportSurplus,
  reportUnexpected,
} from "./recover-reports.ts";
import { isArrow, isTextual, mayBeInParentheses, readTexts } from "./recover-texts.ts";
import {
  closes,
  endOf,
  isBelow,
  isDeclaration,
  isText,
  opens,
  retyped,
  synthetic,
  tokenIn,
} from "./tokens.ts";

export function recover(
  source: SourceFile,
  tokens: Tokens,
  wrapped: ReadonlySet<IToken>,
): Result<IToken[]> {
  return new Recovery(source, tokens, wrapped).run();
}

/** The part of a statement that was read last. `list` means after a `,`, where a value must follow. */
type State = "start" | "name" | "values" | "block" | "list";

interface Open extends Opening {
  /** True if the block has no closing bracket and ends by indentation, as in YAML. */
  readonly isByLines: boolean;
  /** The index of the block's first token, for backtracking. */
  readonly index: number;
  readonly outputCount: number;
  readonly diagnosticCount: number;
  /** Set for a misplaced block, which is read and then discarded. Holds the state to restore afterwards. */
  readonly dropped?: State | undefined;
}

/** One run of the recovery: the input position, the open brackets and the output. */
class Recovery implements Reporter {
  readonly source: SourceFile;
  readonly #input: readonly IToken[];
  readonly #wrapped: ReadonlySet<IToken>;
  readonly #isCut: boolean;
  readonly #diagnostics: Diagnostic[] = [];
  readonly report = createReport(syntaxCodes, (found) => this.#diagnostics.push(found));
  readonly #output: IToken[] = [];
  readonly #open: Open[] = [];
  readonly #unclosed = new Set<IToken>();
  #index = 0;
  #state: State = "start";
  /** Name of the statement or setting that is being read. */
  #name: IToken | undefined;
  /** The indentation of the current line. */
  #column = 0;

  constructor(
    source: SourceFile,
    { significant, hasOpenComment }: Tokens,
    wrapped: ReadonlySet<IToken>,
  ) {
    this.#wrapped = wrapped;
    this.source = source;
    this.#input = significant;
    this.#isCut = hasOpenComment;
  }

  run(): Result<IToken[]> {
    while (this.#index < this.#input.length || this.#open.length > 0) {
      const token = this.#input[this.#index];
      const open = this.#open.at(-1);
      if (reportLimits(this, this.#open, this.#diagnostics))
        return { value: [], diagnostics: this.#diagnostics };
      const isNewLine = isBelow(token, this.#input[this.#index - 1]);
      if (isNewLine || this.#index === 0) this.#column = token?.startColumn ?? 0;
      const isLineEnd = open?.isByLines && isNewLine && this.#column <= open.column;
      if (token === undefined || isLineEnd) {
        this.#close();
        continue;
      }
      this.#index += 1;
      if (open === undefined) this.#topLevel(token);
      else this.#inBody(token, open);
    }
    return { value: this.#output, diagnostics: this.#diagnostics };
  }

  #peek(): IToken | undefined {
    return this.#input[this.#index];
  }

  #last(): IToken {
    return this.#output.at(-1) as IToken;
  }

  #span(token: IToken): Span {
    return tokenSpan(this.source, token);
  }

  #topLevel(token: IToken): void {
    const at = this.#index - 1;
    const meant = misspelt(this.#input, at);
    if (meant !== undefined) reportMisspelt(this, token, meant);
    if (token.tokenType === Cluster || meant === "cluster") this.#head(token);
    else if (token.tokenType === Import || meant === "import") this.#import(token);
    else if (isSurplus(this.#input, at)) reportSurplus(this, token, true);
    else if (token.tokenType !== Semicolon) {
      reportStray(this, token);
      // A key such as `cluster:` further down in a YAML file is no declaration.
      const isYaml = at === 0 && /\.ya?ml$/.test(this.source.name);
      this.#index = isYaml ? this.#input.length : strayEnd(this.#input, at);
    }
  }

  #import(token: IToken): void {
    const file = this.#peek();
    // A word on a later line only counts as the file name if it ends in `.mvs`.
    const isOther = file?.tokenType === Word && isBelow(file, token) && !/\.mvs$/.test(file.image);
    if (!isTextual(file) || isOther) {
      this.report("unexpected-declaration", "import", {
        at: this.#span(token),
        help: 'Add the file\'s path in quotes, relative to this file: `import "base.mvs"`.',
      });
      return;
    }
    this.#index += 1;
    const texts = this.#texts(file, false).filter(isText);
    this.#output.push(retyped(token, Import), ...texts.slice(0, 1));
  }

  #head(keyword: IToken): void {
    const head = readHead(this, this.#input, this.#index, keyword);
    const { words, opener, at } = head;
    this.#index = head.index;
    this.#output.push(retyped(keyword, Cluster), ...words, retyped(opener, Less));
    this.#push(opener, at, true);
  }

  #inBody(token: IToken, open: Open): void {
    const { tokenType } = token;
    if (tokenType === Semicolon) this.#separate(token);
    else if (tokenType === Comma) this.#comma(token);
    else if (tokenType === LeftParenthesis) this.#members(token);
    else if (tokenType === Bracket) this.#bracket(token);
    else if (tokenType === Sign) this.#signOrBlock(token);
    else if (tokenType === Cluster || tokenType === Import) this.#keyword(token);
    else if (opens(token)) this.#block(token);
    else if (isArrow(this.#input, this.#index - 1, this.#name)) reportUnexpected(this, token);
    else if (closes(token)) this.#closer(token, open);
    else if (tokenType === RightParenthesis) reportUnexpected(this, token);
    else this.#text(token);
  }

  /** Ends the current statement with a `;`. Extra semicolons are dropped silently. */
  #separate(token = synthetic(Semicolon, this.#last())): void {
    if (this.#state !== "start") this.#output.push(retyped(token, Semicolon));
    this.#state = "start";
  }

  #texts(token: IToken, atName: boolean): IToken[] {
    return readTexts(this, token, { atName, statement: this.#name?.image });
  }

  #text(token: IToken): void {
    const isNew = isBelow(token, this.#input[this.#index - 2]) && !this.#wrapped.has(token);
    const next = this.#peek();
    if (token.image === "-" && isNew && isTextual(next) && !isBelow(next, token)) {
      this.#item(token, next);
      return;
    }
    const isName = this.#begins(token, isNew);
    if (isName && this.#state === "list") this.#endList();
    if (isName && this.#state !== "start") this.#separate();
    for (const text of this.#texts(token, isName)) {
      if (text.tokenType === Sign) reportSign(this, text, this.#last());
      else {
        this.#output.push(text);
        if (this.#state === "start") this.#name = text;
        this.#state = this.#state === "start" ? "name" : "values";
      }
    }
  }

  /** Whether the token starts a statement. On a new line, `cpu` and `"cpu":` do, but `"cpu"` does not. */
  #begins({ tokenType }: IToken, isNew: boolean): boolean {
    if (this.#state === "start" || this.#state === "block") return true;
    const isNamed = this.#peek()?.tokenType === Sign;
    if (this.#state === "list") return isNamed && this.#last().tokenType === Comma;
    return isNew && (isNamed || tokenType !== Text);
  }

  /** Corrects a YAML-style list item such as `- etcd`. */
  #item(dash: IToken, next: IToken): void {
    const isFurther = this.#state === "values" || this.#state === "block";
    const separator = this.#state === "start" ? undefined : isFurther ? ", " : " ";
    reportItem(this, [this.#input[this.#index - 2] as IToken, dash, next], separator);
    if (separator === undefined) return;
    if (separator === ", ") this.#output.push(synthetic(Comma, this.#last()));
    this.#state = "list";
  }

  #comma(token: IToken): void {
    const next = this.#peek();
    const leads = next?.tokenType === LeftBrace || isTextual(next);
    if (leads && (this.#state === "values" || this.#state === "block")) {
      this.#output.push(token);
      this.#state = "list";
      return;
    }
    reportComma(this, token, leads && this.#state === "name" && !isBelow(next, token));
    if (this.#state === "name") this.#separate();
  }

  /** Reports and drops a `,` between two settings, as in `cpu: 2, memory: 8Gi`. */
  #endList(): void {
    const comma = this.#output.pop() as IToken;
    reportComma(this, comma, !isBelow(this.#input[this.#index - 1], comma));
    this.#state = "values";
  }

  /** Skips the square brackets in `[proxy, attu]` and reports them. */
  #bracket(token: IToken): void {
    reportBracket(this, token, this.#peek());
    if (token.image === "[" && this.#state === "name") this.#state = "list";
  }

  #signOrBlock(token: IToken): void {
    const isNamed = this.#state === "name" || this.#state === "values";
    if (isNamed && opensLines(token, this.#peek(), this.#column)) {
      this.#output.push(retyped(token, LeftBrace));
      this.#push(token, this.#span(token), false);
    } else if (isNamed) reportSign(this, token, this.#last());
    else reportUnexpected(this, token);
  }

  #members(token: IToken): void {
    const [count, closer] = this.#input.slice(this.#index, this.#index + 2) as [IToken, IToken];
    const isCount = count?.tokenType === Word && closer?.tokenType === RightParenthesis;
    if (isCount && this.#state === "values" && isText(this.#last())) {
      this.#output.push(token, count, closer);
      this.#index += 2;
    } else if (isCount && this.#state === "name") {
      // Keep the `(4)` of `querynode(4)` as an argument, so that src/compiler/bind can suggest `querynode x4`.
      const image = this.source.text.slice(token.startOffset, endOf(closer));
      this.#output.push(tokenIn(token, Text, image, token.startOffset, `(${count.image})`));
      this.#state = "values";
      this.#index += 2;
    } else {
      while (mayBeInParentheses(this.#peek(), token)) this.#index += 1;
      if (this.#peek()?.tokenType === RightParenthesis) this.#index += 1;
      const last = this.#input[this.#index - 1] as IToken;
      this.report("unexpected-punctuation", "members", {
        at: joinSpans(this.#span(token), this.#span(last)),
      });
    }
  }

  /**
   * Handles `cluster` or `import` inside a cluster body. There are three possible mistakes: a missing `>`, a misplaced
   * import, or a value that needs quotes.
   */
  #keyword(token: IToken): void {
    const isName = this.#begins(token, isBelow(token, this.#input[this.#index - 2]));
    const next = this.#peek();
    const isOutside = token.tokenType === Cluster || isDeclaration(this.#input[this.#index + 1]);
    if (isName && isTextual(next) && isOutside) {
      this.#index -= 1;
      this.#close();
    } else if (isName && isTextual(next)) {
      this.#index += 1;
      this.report("unexpected-declaration", "inside", {
        at: joinSpans(this.#span(token), this.#span(next)),
        help: "Move the import above the first cluster.",
      });
    } else {
      reportReserved(this, token);
      this.#text(retyped(token, Word));
    }
  }

  #block(token: IToken): void {
    const dropped = this.#state === "start" || this.#state === "block" ? this.#state : undefined;
    const at = this.#span(token);
    if (dropped !== undefined)
      this.report("unexpected-punctuation", dropped === "start" ? "block" : "second", { at });
    if (dropped === undefined) this.#output.push(retyped(token, LeftBrace));
    this.#push(token, at, false, dropped);
  }

  #push(opener: IToken, at: Span, isBody: boolean, dropped?: State): void {
    this.#open.push({
      opener,
      at,
      isBody,
      column: this.#column,
      isByLines: opener.tokenType === Sign || this.#unclosed.has(opener),
      index: this.#index,
      outputCount: this.#output.length,
      diagnosticCount: this.#diagnostics.length,
      dropped,
    });
    this.#state = "start";
  }

  /** Handles `}` or `>`. The wrong kind is accepted where the intent is clear, as in `cluster a < … }`. */
  #closer(token: IToken, open: Open): void {
    const isEnd = isDeclaration(this.#peek());
    const isPair = token.image === (open.opener.image === "{" ? "}" : ">");
    const isRight = token.image === (open.isBody ? ">" : "}");
    if (open.isByLines && open.opener.tokenType === Sign) {
      this.#index -= 1;
      this.#close();
    } else if (isPair || isRight || open.isBody === isEnd) this.#close(token);
    else if (open.isBody) reportSurplus(this, token, false);
    else {
      this.#index -= 1;
      this.#close();
    }
  }

  /** Closes the innermost block or body. `token` is undefined if the closing bracket is missing. */
  #close(token?: IToken): void {
    const open = this.#open.pop() as Open;
    if (token === undefined && !open.isBody && !open.isByLines) {
      // The `}` is missing. Backtrack and reread the block, this time using indentation to find its end.
      this.#unclosed.add(open.opener);
      this.#index = open.index;
      this.#column = open.column;
      this.#output.length = open.outputCount;
      this.#diagnostics.length = open.diagnosticCount;
      this.#push(open.opener, open.at, false, open.dropped);
      return;
    }
    // Report and drop a trailing `,` at the end of the block.
    if (this.#state === "list" && this.#last().tokenType === Comma)
      reportComma(this, this.#output.pop() as IToken, false);
    if (token !== undefined || !this.#isCut || this.#index < this.#input.length) {
      const last = this.#input[this.#index - 1] as IToken;
      const content = token === undefined ? this.#output.slice(open.outputCount) : [];
      const isClear = token !== undefined || isEndClear(open, content, last, this.#unclosed);
      reportBrackets(this, open, { closer: token, last, isClear });
    }
    if (open.dropped !== undefined) {
      this.#output.length = open.outputCount;
      this.#state = open.dropped;
      return;
    }
    const type = open.isBody ? Greater : RightBrace;
    this.#output.push(token === undefined ? synthetic(type, this.#last()) : retyped(token, type));
    this.#state = open.isBody ? "start" : "block";
  }
}

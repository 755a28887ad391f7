/** Converts the answers of src/editor to the types of the Language Server Protocol. */
import {
  CompletionItemKind,
  type DocumentSymbol,
  type FoldingRange,
  type InlayHint,
  InsertTextFormat,
  SemanticTokensBuilder,
  type SignatureHelp,
  SymbolKind,
} from "vscode-languageserver/node";
import { complete, type Suggestion } from "../../editor/completion.ts";
import { highlights, type Meaning } from "../../editor/highlight.ts";
import { hints } from "../../editor/hints.ts";
import { folds, type Outlined, outline } from "../../editor/outline.ts";
import type { Analysis } from "../../editor/program.ts";
import { signatures } from "../../editor/signature.ts";
import { rangeOf } from "./files.ts";

const itemKinds = {
  statement: CompletionItemKind.Keyword,
  setting: CompletionItemKind.Property,
  value: CompletionItemKind.Value,
  keyword: CompletionItemKind.Keyword,
  cluster: CompletionItemKind.Reference,
} as const;

/** Maps each meaning to a standard LSP token type, because editor themes have colours for these. */
const tokenTypes: Readonly<Record<Meaning, string>> = {
  keyword: "keyword",
  cluster: "class",
  statement: "function",
  setting: "property",
  component: "type",
  option: "enumMember",
  number: "number",
  text: "string",
  comment: "comment",
};
const meanings = Object.keys(tokenTypes) as Meaning[];
export const tokenLegend = { tokenTypes: Object.values(tokenTypes), tokenModifiers: [] };

export function completionList(analysis: Analysis, offset: number) {
  const { span, suggestions } = complete(analysis, offset);
  const range = rangeOf(span);
  const items = suggestions.map((one: Suggestion, index) => ({
    label: one.label,
    kind: itemKinds[one.kind],
    sortText: String(index).padStart(4, "0"),
    textEdit: { range, newText: one.snippet ?? one.label },
    insertTextFormat: one.snippet ? InsertTextFormat.Snippet : InsertTextFormat.PlainText,
    // Repeat `detail` as `description`: VS Code shows that for every item, but `detail` only for the selected item.
    ...(one.detail && { detail: one.detail, labelDetails: { description: one.detail } }),
    ...(one.documentation && { documentation: markdown(one.documentation) }),
  }));
  // `isIncomplete` makes the editor ask again after each keystroke, when different names may match.
  return { isIncomplete: true, items };
}

export function signatureHelp(analysis: Analysis, offset: number): SignatureHelp {
  return {
    signatures: signatures(analysis, offset).map(({ text, summary, parameters, active }) => ({
      label: text,
      documentation: summary,
      parameters: parameters.map(({ start, end, meaning }) => ({
        label: [start, end],
        documentation: meaning,
      })),
      activeParameter: active,
    })),
  };
}

export function symbols(analysis: Analysis): DocumentSymbol[] {
  return outline(analysis).map((one) => symbol(one, SymbolKind.Class));
}

function symbol(
  { name, detail, span, nameSpan, children }: Outlined,
  kind: SymbolKind,
): DocumentSymbol {
  return {
    name,
    detail,
    kind,
    range: rangeOf(span),
    selectionRange: rangeOf(nameSpan),
    children: children.map((one) => symbol(one, SymbolKind.Property)),
  };
}

export function foldingRanges(analysis: Analysis): FoldingRange[] {
  return folds(analysis).map((span) => {
    const { start, end } = rangeOf(span);
    return { startLine: start.line, endLine: end.line };
  });
}

export function semanticTokens(analysis: Analysis) {
  const builder = new SemanticTokensBuilder();
  for (const { span, meaning } of highlights(analysis)) {
    const { line, character } = rangeOf(span).start;
    builder.push(line, character, span.end - span.start, meanings.indexOf(meaning), 0);
  }
  return builder.build();
}

export function inlayHints(analysis: Analysis, start: number, end: number): InlayHint[] {
  return hints(analysis, start, end).map(({ span, text, reason }) => ({
    position: rangeOf(span).start,
    label: text,
    tooltip: markdown(reason),
    paddingLeft: true,
  }));
}

export function markdown(value: string) {
  return { kind: "markdown", value } as const;
}

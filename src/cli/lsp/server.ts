/** The language server: exposes src/editor through the Language Server Protocol (LSP). */
import { fileURLToPath } from "node:url";
import {
  type CodeAction,
  CodeActionKind,
  type Connection,
  createConnection,
  DiagnosticSeverity,
  type InitializeParams,
  type Location,
  type Position,
  type Diagnostic as ProtocolDiagnostic,
  ResponseError,
  type ServerCapabilities,
  SymbolKind,
  TextDocumentSyncKind,
  TextDocuments,
  type WorkspaceEdit,
} from "vscode-languageserver/node";
import { TextDocument } from "vscode-languageserver-textdocument";
import type { Diagnostic, Edit } from "../../base/diagnostics/diagnostic.ts";
import { withoutRepeats } from "../../base/diagnostics/diagnostic.ts";
import { forEditor, safeTitle } from "../../base/diagnostics/secrets/diagnostic.ts";
import type { Host } from "../../base/host/host.ts";
import { type SourceFile, type Span, textOfSpan } from "../../base/text/source.ts";
import { actionsAt, formatting } from "../../editor/edits.ts";
import { hover } from "../../editor/hover.ts";
import { definition, links, nameAt, references, rename } from "../../editor/names.ts";
import { clustersIn } from "../../editor/outline.ts";
import { statementOf } from "../../editor/preview.ts";
import type { Analysis } from "../../editor/program.ts";
import { version } from "../../index.ts";
import {
  completionList,
  foldingRanges,
  inlayHints,
  markdown,
  semanticTokens,
  signatureHelp,
  symbols,
  tokenLegend,
} from "./answers.ts";
import { EditorFiles, offsetOf, rangeOf } from "./files.ts";
import { lenses, previewOf } from "./preview.ts";
import type { PreviewParams, StatementParams } from "./preview-messages.ts";

const capabilities: ServerCapabilities = {
  textDocumentSync: TextDocumentSyncKind.Incremental,
  completionProvider: { triggerCharacters: [" ", ".", '"'] },
  hoverProvider: true,
  definitionProvider: true,
  referencesProvider: true,
  renameProvider: { prepareProvider: true },
  codeActionProvider: { codeActionKinds: [CodeActionKind.QuickFix] },
  documentFormattingProvider: true,
  documentSymbolProvider: true,
  workspaceSymbolProvider: true,
  // No trigger characters, so signature help appears only on request. An automatic popup would cover the lines above,
  // and completion already shows what can follow.
  signatureHelpProvider: {},
  documentLinkProvider: {},
  foldingRangeProvider: true,
  inlayHintProvider: true,
  codeLensProvider: {},
  semanticTokensProvider: { legend: tokenLegend, full: true },
};

const severities = {
  error: DiagnosticSeverity.Error,
  warning: DiagnosticSeverity.Warning,
  note: DiagnosticSeverity.Information,
} as const;

interface Asked {
  readonly textDocument: { readonly uri: string };
}
interface AskedAt extends Asked {
  readonly position: Position;
}
interface AskedAbout extends Asked {
  readonly range: { readonly start: Position; readonly end: Position };
}

/** Serves requests until the editor ends the connection. */
export function serve(host: Host, input = process.stdin, output = process.stdout): Promise<void> {
  const connection = createConnection(input, output);
  const documents = new TextDocuments(TextDocument);
  connection.onInitialize((params) => {
    const server = new Server(connection, host, folderOf(params));
    server.listen(documents);
    return { capabilities, serverInfo: { name: "milvusc", version } };
  });
  documents.listen(connection);
  connection.listen();
  return new Promise((resolve) => connection.onExit(resolve));
}

function folderOf({ workspaceFolders, rootUri }: InitializeParams): string | undefined {
  const uri = workspaceFolders?.[0]?.uri ?? rootUri;
  return uri?.startsWith("file:") ? fileURLToPath(uri) : undefined;
}

class Server {
  readonly #connection: Connection;
  readonly #host: Host;
  readonly #files: EditorFiles;
  #isWaiting = false;
  #faultyYaml: readonly string[] = [];

  constructor(connection: Connection, host: Host, folder: string | undefined) {
    this.#connection = connection;
    this.#host = host;
    this.#files = new EditorFiles(host, folder);
  }

  listen(documents: TextDocuments<TextDocument>): void {
    const connection = this.#connection;
    documents.onDidChangeContent(({ document }) => {
      this.#files.change(document);
      this.#check();
    });
    documents.onDidClose(({ document: { uri } }) => {
      this.#files.close(uri);
      void connection.sendDiagnostics({ uri, diagnostics: [] });
      this.#check();
    });
    connection.onDidChangeWatchedFiles(() => {
      this.#files.refresh();
      this.#check();
    });
    connection.onCompletion((asked) => this.#at(asked, completionList));
    connection.onHover((asked) =>
      this.#at(asked, (analysis, offset) => {
        const found = hover(analysis, offset);
        return found && { contents: markdown(found.text), range: rangeOf(found.span) };
      }),
    );
    connection.onDefinition((asked) =>
      this.#at(asked, (analysis, offset) => {
        const span = definition(analysis, offset);
        return span && this.#location(span);
      }),
    );
    connection.onReferences((asked) =>
      this.#at(asked, (analysis, offset) =>
        references(analysis, offset, this.#files.programs()).map((span) => this.#location(span)),
      ),
    );
    connection.onPrepareRename((asked) =>
      this.#at(asked, (analysis, offset) => {
        const span = nameAt(analysis, offset);
        return span && rangeOf(span);
      }),
    );
    connection.onRenameRequest((asked) =>
      this.#at(asked, (analysis, offset) => {
        const edits = rename(analysis, offset, asked.newName, this.#files.programs());
        return edits === undefined
          ? new ResponseError(0, `"${asked.newName}" is not a valid name for a cluster`)
          : this.#workspaceEdit(edits);
      }),
    );
    connection.onDocumentFormatting((asked) =>
      this.#ask(asked, (analysis) => formatting(analysis).map(textEdit)),
    );
    connection.onDocumentSymbol((asked) => this.#ask(asked, symbols));
    connection.onWorkspaceSymbol(({ query }) =>
      clustersIn(this.#files.programs(), query).map((span) => ({
        name: textOfSpan(span),
        kind: SymbolKind.Class,
        location: this.#location(span),
      })),
    );
    connection.onCodeAction((asked) =>
      this.#about(asked, (analysis, start, end) => this.#actions(analysis, start, end)),
    );
    connection.onSignatureHelp((asked) => this.#at(asked, signatureHelp));
    connection.onFoldingRanges((asked) => this.#ask(asked, foldingRanges));
    connection.onDocumentLinks((asked) =>
      this.#ask(asked, (analysis) =>
        links(analysis).map(({ span, file }) => ({
          range: rangeOf(span),
          target: this.#files.uriOf(file),
        })),
      ),
    );
    this.#listenForPreviews();
    connection.languages.inlayHint.on((asked) => this.#about(asked, inlayHints));
    connection.languages.semanticTokens.on(
      async (asked) => (await this.#ask(asked, semanticTokens)) ?? { data: [] },
    );
  }

  /** Handles the requests for the preview panel of the VS Code extension. */
  #listenForPreviews(): void {
    const connection = this.#connection;
    connection.onCodeLens((asked) =>
      this.#ask(asked, (analysis) => lenses(analysis, asked.textDocument.uri)),
    );
    connection.onRequest("milvusc/preview", (asked: PreviewParams) =>
      this.#ask(asked, (analysis) => previewOf(analysis, asked)),
    );
    connection.onRequest("milvusc/statement", (asked: StatementParams) =>
      this.#ask(asked, (analysis) => {
        const span = statementOf(analysis, asked.cluster, asked.component);
        return span && this.#location(span);
      }),
    );
  }

  async #ask<T>(
    { textDocument }: Asked,
    answer: (analysis: Analysis) => T | Promise<T>,
  ): Promise<T | null> {
    return (await this.#files.ask(textDocument.uri, answer)) ?? null;
  }

  #at<T>(asked: AskedAt, answer: (analysis: Analysis, offset: number) => T): Promise<T | null> {
    return this.#ask(asked, (analysis) =>
      answer(analysis, offsetOf(analysis.file, asked.position)),
    );
  }

  #about<T>(
    asked: AskedAbout,
    answer: (analysis: Analysis, start: number, end: number) => T,
  ): Promise<T | null> {
    const { start, end } = asked.range;
    return this.#ask(asked, (analysis) =>
      answer(analysis, offsetOf(analysis.file, start), offsetOf(analysis.file, end)),
    );
  }

  /** Schedules a check of all open programs. It is deferred so that a burst of changes triggers only one check. */
  #check(): void {
    if (this.#isWaiting) return;
    this.#isWaiting = true;
    setImmediate(() => {
      this.#isWaiting = false;
      // Editors show standard error in their logs.
      this.#publish().catch((error) => this.#host.writeError(`milvusc: ${error}\n`));
    });
  }

  /** Publishes diagnostics for all open programs, because any of them may import the changed file. */
  async #publish(): Promise<void> {
    const projects = await this.#files.projects();
    const inYaml = [...projects.diagnostics];
    for (const uri of this.#files.uris) {
      const diagnostics = await this.#files.ask(uri, ({ file, diagnostics: all }) => {
        const shown = projects.isExcluded(file.name) ? [] : projects.applyAllows(all);
        inYaml.push(
          ...shown.filter(
            ({ primary: { source } }) => source !== file && /\.ya?ml$/i.test(source.name),
          ),
        );
        return shown.map((one) => this.#diagnostic(one, file));
      });
      if (diagnostics !== undefined) await this.#connection.sendDiagnostics({ uri, diagnostics });
    }
    await this.#publishInYaml(withoutRepeats(inYaml));
  }

  /** Shows the mistakes of project files and own values in these files, and clears those that are corrected. */
  async #publishInYaml(mistakes: readonly Diagnostic[]): Promise<void> {
    const byUri = Map.groupBy(mistakes, ({ primary }) => this.#files.uriOf(primary.source));
    const uris = new Set([...this.#faultyYaml, ...byUri.keys()]);
    this.#faultyYaml = [...byUri.keys()];
    for (const uri of uris) {
      const diagnostics = (byUri.get(uri) ?? []).map((one) =>
        this.#diagnostic(one, one.primary.source),
      );
      await this.#connection.sendDiagnostics({ uri, diagnostics });
    }
  }

  /** A problem in an imported file is shown at the import. */
  #diagnostic(found: Diagnostic, file: SourceFile): ProtocolDiagnostic {
    const { severity, code, message, why, help, primary, labels } = forEditor(found);
    const places = [{ span: primary, message }, ...labels];
    const own = places.find(({ span }) => span.source === file);
    const related = places.filter((place) => place !== own);
    return {
      range: rangeOf(own?.span ?? { source: file, start: 0, end: 0 }),
      severity: severities[severity],
      source: "milvusc",
      code,
      message: [message, why, help].filter(Boolean).join("\n"),
      relatedInformation: related.map((one) => ({
        location: this.#location(one.span),
        message: one.message,
      })),
    };
  }

  #actions(analysis: Analysis, start: number, end: number): CodeAction[] {
    return actionsAt(analysis, start, end).map(({ title, safe, edits, diagnostic }) => ({
      // Editors show titles as plain text, so the backticks would be visible.
      title: safeTitle({ title, edits }, diagnostic).replaceAll("`", ""),
      kind: CodeActionKind.QuickFix,
      isPreferred: safe,
      diagnostics: [this.#diagnostic(diagnostic, analysis.file)],
      edit: this.#workspaceEdit(edits),
    }));
  }

  #location(span: Span): Location {
    return { uri: this.#files.uriOf(span.source), range: rangeOf(span) };
  }

  #workspaceEdit(edits: readonly Edit[]): WorkspaceEdit {
    const changes: Record<string, ReturnType<typeof textEdit>[]> = {};
    for (const edit of edits) {
      const uri = this.#files.uriOf(edit.span.source);
      changes[uri] = [...(changes[uri] ?? []), textEdit(edit)];
    }
    return { changes };
  }
}

function textEdit({ span, text }: Edit) {
  return { range: rangeOf(span), newText: text };
}

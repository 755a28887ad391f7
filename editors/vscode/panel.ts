/** The panel beside a program: asks the language server for a preview, and tells view.ts to show it. */
import {
  ColorThemeKind,
  Disposable,
  Range,
  type TextEditor,
  Uri,
  ViewColumn,
  type WebviewPanel,
  window,
  workspace,
} from "vscode";
import type { LanguageClient, Location } from "vscode-languageclient/node";
import { latest } from "../../playground/elements.ts";
import type {
  Preview,
  PreviewParams,
  StatementParams,
} from "../../src/cli/lsp/preview-messages.ts";
import type { Message } from "./view.ts";

export class PreviewPanel {
  readonly #client: LanguageClient;
  readonly #folder: Uri;
  readonly #listeners: Disposable;
  #panel: WebviewPanel | undefined;
  #asked: Pick<PreviewParams, "cluster" | "target"> = {};
  #uri = "";

  /** `folder` is where the extension is installed. */
  constructor(client: LanguageClient, folder: Uri) {
    this.#client = client;
    this.#folder = folder;
    this.#listeners = Disposable.from(
      workspace.onDidChangeTextDocument(({ document }) => {
        // The shown program may import the document that has changed.
        if (document.languageId === "mvs") this.#update();
      }),
      window.onDidChangeActiveTextEditor((editor) => this.#follow(editor)),
      window.onDidChangeActiveColorTheme(() => this.#update()),
    );
  }

  dispose(): void {
    this.#panel?.dispose();
    this.#listeners.dispose();
  }

  show(uri: string, cluster: string | undefined): void {
    this.#uri = uri;
    this.#asked = { ...this.#asked, cluster };
    if (this.#panel === undefined) this.#panel = this.#create();
    else this.#panel.reveal(undefined, true);
    this.#update();
  }

  /** Shows the program in the editor that the user switches to. */
  #follow(editor: TextEditor | undefined): void {
    const uri = editor?.document.languageId === "mvs" ? String(editor.document.uri) : this.#uri;
    if (uri === this.#uri) return;
    this.#uri = uri;
    this.#update();
  }

  #create(): WebviewPanel {
    const panel = window.createWebviewPanel(
      "milvusc.preview",
      "Cluster",
      { viewColumn: ViewColumn.Beside, preserveFocus: true },
      { enableScripts: true, localResourceRoots: [this.#folder] },
    );
    panel.onDidDispose(() => {
      this.#panel = undefined;
    });
    panel.webview.onDidReceiveMessage((message: Message) => {
      if ("component" in message) return this.#select(message);
      this.#asked = { ...this.#asked, ...message };
      this.#update();
    });
    const [style, script] = ["view.css", "view.js"].map((name) =>
      panel.webview.asWebviewUri(Uri.joinPath(this.#folder, name)),
    );
    const { cspSource } = panel.webview;
    panel.webview.html = `<!doctype html>
<html lang="en">
  <meta charset="utf-8">
  <meta http-equiv="Content-Security-Policy"
    content="default-src 'none'; style-src ${cspSource} 'unsafe-inline'; script-src ${cspSource}">
  <link rel="stylesheet" href="${style}">
  <div id="picture"></div>
  <div id="output">
    <p class="bar">
      <select id="clusters" aria-label="Cluster"></select>
      <select id="targets" aria-label="Format of the files"></select>
      <select id="files" aria-label="File"></select>
      <button type="button" id="copy">Copy</button>
      <button type="button" id="download">Download</button>
    </p>
    <ul id="errors" role="status"></ul>
    <pre id="text" tabindex="0" aria-label="Content of the file"></pre>
  </div>
  <script type="module" src="${script}"></script>
</html>`;
    return panel;
  }

  readonly #update = latest(async () => {
    if (this.#panel === undefined) return;
    const { kind } = window.activeColorTheme;
    const isDark = kind === ColorThemeKind.Dark || kind === ColorThemeKind.HighContrast;
    const params: PreviewParams = {
      textDocument: { uri: this.#uri },
      ...this.#asked,
      theme: isDark ? "dark" : "light",
    };
    const preview = await this.#client.sendRequest<Preview | null>("milvusc/preview", params);
    await this.#panel?.webview.postMessage(preview);
  });

  async #select(asked: Omit<StatementParams, "textDocument">): Promise<void> {
    const params: StatementParams = { textDocument: { uri: this.#uri }, ...asked };
    const found = await this.#client.sendRequest<Location | null>("milvusc/statement", params);
    if (found === null) return;
    const { start, end } = found.range;
    const uri = Uri.parse(found.uri);
    const open = window.visibleTextEditors.find(
      ({ document }) => String(document.uri) === found.uri,
    );
    await window.showTextDocument(uri, {
      viewColumn: open?.viewColumn ?? ViewColumn.One,
      selection: new Range(start.line, start.character, end.line, end.character),
    });
  }
}

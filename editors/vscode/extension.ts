/** The extension for VS Code: starts the language server, and shows a preview of a cluster beside its program. */
import {
  type CompletionItem,
  commands,
  type ExtensionContext,
  type Uri,
  window,
  workspace,
} from "vscode";
import { LanguageClient, TransportKind } from "vscode-languageclient/node";
import { PreviewPanel } from "./panel.ts";

let client: LanguageClient | undefined;

export async function activate(context: ExtensionContext): Promise<void> {
  const started = new LanguageClient(
    "milvusc",
    "Milvus deployments",
    { module: context.asAbsolutePath("server.cjs"), transport: TransportKind.stdio },
    {
      documentSelector: [{ language: "mvs" }],
      // Programs can import .mvs files, and `config file` and the project file are YAML.
      synchronize: { fileEvents: workspace.createFileSystemWatcher("**/*.{mvs,yaml,yml}") },
      middleware: {
        async provideCompletionItem(document, position, context, token, next) {
          const found = await next(document, position, context, token);
          for (const item of Array.isArray(found) ? found : (found?.items ?? []))
            completeNext(item);
          return found;
        },
      },
    },
  );
  client = started;
  const panel = new PreviewPanel(started, context.extensionUri);
  const onAsked = (from?: Uri | string, cluster?: unknown) => {
    const uri = from ?? window.activeTextEditor?.document.uri;
    // The link above a cluster passes the cluster's name. The button in the editor's title bar passes something else.
    if (uri) panel.show(String(uri), typeof cluster === "string" ? cluster : undefined);
  };
  context.subscriptions.push(panel, commands.registerCommand("milvusc.preview", onAsked));
  await started.start();
}

/** Opens the suggestions again if what was inserted is only the beginning of a statement. */
function completeNext(item: CompletionItem): void {
  const { insertText = "" } = item;
  const text = typeof insertText === "string" ? insertText : insertText.value;
  if (/ $|\{ \$0 \}$/.test(text))
    item.command = { title: "Complete", command: "editor.action.triggerSuggest" };
}

export function deactivate(): Promise<void> | undefined {
  return client?.stop();
}

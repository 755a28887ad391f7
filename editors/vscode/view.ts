/** Inside the panel: shows a preview, with the same parts as the playground. */
import { element, find } from "../../playground/elements.ts";
import { copyFile, showFiles } from "../../playground/output.ts";
import { showPicture } from "../../playground/picture.ts";
import type {
  Preview,
  PreviewParams,
  StatementParams,
} from "../../src/cli/lsp/preview-messages.ts";

/** What the panel sends to the extension: a clicked component, or a newly selected cluster or target. */
export type Message =
  Omit<StatementParams, "textDocument"> | Pick<PreviewParams, "cluster" | "target">;

declare function acquireVsCodeApi(): { postMessage(message: Message): void };

const vscode = acquireVsCodeApi();
const clusters = find<HTMLSelectElement>("#clusters");
const targets = find<HTMLSelectElement>("#targets");

addEventListener("message", ({ data }: MessageEvent<Preview | null>) => {
  if (data === null) return;
  const { cluster = "", target, errors, picture, files } = data;
  clusters.replaceChildren(...data.clusters.map((name) => element("option", {}, name)));
  clusters.value = cluster;
  const options = data.targets.map(({ name, summary }) =>
    element("option", { value: name }, summary.replace(/:.*/, "")),
  );
  targets.replaceChildren(...options);
  targets.value = target;
  find("#errors").replaceChildren(...errors.map((message) => element("li", {}, message)));
  showPicture(picture, async (component) => vscode.postMessage({ cluster, component }));
  showFiles(files, `${cluster}-${target}`, target);
});

const choose = () => vscode.postMessage({ cluster: clusters.value, target: targets.value });
clusters.onchange = choose;
targets.onchange = choose;
find("#copy").onclick = copyFile;
// VS Code loads this script again when a hidden panel is shown, so it asks for a preview each time.
vscode.postMessage({});

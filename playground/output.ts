/** The files of the chosen target: shows, copies and downloads them. */
import type { TextFile } from "./archive.ts";
import { element, find } from "./elements.ts";

export interface ShownFile extends TextFile {
  /** A form of the file that works without the others. */
  readonly copiedText?: string;
}

const choice = find<HTMLSelectElement>("#files");
const content = find("#text");

let shown: readonly ShownFile[] = [];
let folder = "";
let shownFormat = "";

/**
 * Shows new files. `files` is empty if the program has errors. The last files then stay visible, unless they are in
 * another format.
 */
export function showFiles(files: readonly ShownFile[], name: string, format: string): void {
  const isOutdated = files.length === 0;
  find("#output").classList.toggle("outdated", isOutdated);
  offerFiles(!isOutdated);
  if (isOutdated && format === shownFormat) return;

  shownFormat = format;
  const value = choice.selectedIndex > 0 ? choice.value : undefined;
  [shown, folder] = [files, name];
  choice.replaceChildren(...files.map(({ path }) => element("option", {}, path)));
  // Keep the selected file if it still exists. Otherwise, the first file is selected.
  if (value && files.some(({ path }) => path === value)) choice.value = value;
  showChosen();
}

/** Files that do not belong to the current text must not be copied or downloaded. */
export function offerFiles(areCurrent: boolean): void {
  find<HTMLButtonElement>("#copy").disabled = !areCurrent;
  find<HTMLButtonElement>("#download").disabled = !areCurrent;
}

function chosenText(): string {
  return shown[choice.selectedIndex]?.text ?? "";
}

function showChosen(): void {
  content.replaceChildren(...coloured(chosenText()));
}

choice.onchange = showChosen;
find("#download").onclick = download;

/** Colours comments and keys of YAML. */
function coloured(text: string): (Node | string)[] {
  return text.split(/^/m).flatMap((line) => {
    if (/^\s*#/.test(line)) return element("span", { className: "comment" }, line);
    const [, indent, key, rest] = /^([ -]*)([^\s:]+:)(\s.*)$/s.exec(line) ?? [];
    if (indent === undefined || key === undefined || rest === undefined) return line;
    return [indent, element("span", { className: "setting" }, key), rest];
  });
}

export async function copy(text: string): Promise<void> {
  try {
    await navigator.clipboard.writeText(text);
  } catch {
    // Without HTTPS, browsers do not offer `navigator.clipboard`.
    const area = element("textarea", { value: text });
    document.body.append(area);
    area.select();
    document.execCommand("copy");
    area.remove();
  }
}

export function copyFile(): Promise<void> {
  return copy(shown[choice.selectedIndex]?.copiedText ?? chosenText());
}

/** Downloads a single file as it is, and several files as an archive. */
async function download(): Promise<void> {
  const [first, ...others] = shown;
  if (first === undefined) return;
  const isOne = others.length === 0;
  const { archiveOf } = await import("./archive.ts");
  const href = URL.createObjectURL(isOne ? new Blob([first.text]) : archiveOf(folder, shown));
  element("a", { href, download: isOne ? first.path : `${folder}.zip` }).click();
}

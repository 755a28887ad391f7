/** Packs files into one ZIP archive, because browsers download one file at a time. */
import { strToU8, zipSync } from "fflate";

/** As much of the API's `OutputFile` as the page needs. VS Code's panel shares this code, and has no compiler. */
export interface TextFile {
  readonly path: string;
  readonly text: string;
}

export function archiveOf(folder: string, files: readonly TextFile[]): Blob {
  const entries = files.map(({ path, text }) => [`${folder}/${path}`, strToU8(text)]);
  return new Blob([zipSync(Object.fromEntries(entries)) as Uint8Array<ArrayBuffer>]);
}

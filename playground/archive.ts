/** Packs files into one ZIP archive, because browsers download one file at a time. */
import { strToU8, zipSync } from "fflate";
import type { OutputFile } from "../src/emit/artifact.ts";

export function archiveOf(folder: string, files: readonly OutputFile[]): Blob {
  const entries = files.map(({ path, text }) => [`${folder}/${path}`, strToU8(text)]);
  return new Blob([zipSync(Object.fromEntries(entries)) as Uint8Array<ArrayBuffer>]);
}

/** Shows a tool files that are not written yet, without writing into the user's folders. */
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { HostError } from "./host.ts";

/** By the path in the copy: a text, or the file to copy. */
export type CopiedFiles = ReadonlyMap<
  string,
  { readonly text: string } | { readonly path: string }
>;

/** Returns what `action` makes of a private folder with these files, and deletes the folder. */
export async function inTemporaryCopy<T>(
  files: CopiedFiles,
  action: (folder: string) => Promise<T>,
): Promise<T> {
  let folder: string | undefined;
  try {
    folder = fs.mkdtempSync(join(tmpdir(), "milvusc-copy-"));
    for (const [name, file] of files) {
      fs.mkdirSync(dirname(join(folder, name)), { recursive: true });
      fs.writeFileSync(join(folder, name), "text" in file ? file.text : fs.readFileSync(file.path));
    }
    return await action(folder);
  } catch (error) {
    throw error instanceof Error && "syscall" in error ? new HostError(error.message) : error;
  } finally {
    if (folder !== undefined) fs.rmSync(folder, { recursive: true, force: true });
  }
}

/** Reports an exception that nothing expected. */
import { hideSecrets, placeholder } from "../base/diagnostics/secrets/hide.ts";
import { listLastRead } from "../base/diagnostics/secrets/known.ts";
import type { Host } from "../base/host/host.ts";
import { toolVersion } from "../base/version.ts";
import { exitCodes } from "./command.ts";

/** Prints the error with its stack, and returns the exit code. */
export async function reportBug(error: unknown, host: Host): Promise<number> {
  const original = error instanceof Error ? error.message : String(error);
  const text = hideInMessage(original);
  const what = text.replace(/^this is a bug in milvusc: /, "");
  host.writeError(
    `milvusc: this is a bug in milvusc ${toolVersion}: ${what}\n` +
      "Please report it to whoever provided milvusc, and include the command line, the file and this stack " +
      "trace.\n",
  );

  if (error instanceof Error && error.stack) {
    const { sourceStack } = await import("../base/host/stack.ts");
    const stack = error.stack.replace(original, () => text);
    host.writeError(`${sourceStack(stack)}\n`);
  }
  return exitCodes.bug;
}

/** The message of an exception may quote any file. If the bug also stops the hiding, the stack must do without it. */
function hideInMessage(text: string): string {
  try {
    return hideSecrets(text, [...listLastRead(), { name: "-", text }]);
  } catch {
    return placeholder;
  }
}

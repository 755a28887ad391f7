/** A command that fails before a pipe prints nothing. That must not pass for a file without mistakes. */
import { type Files, UsageError } from "../../../base/host/host.ts";
import type { SourceFile } from "../../../base/text/source.ts";
import { standardInput } from "./sources.ts";

/** Throws if standard input, or a pipe such as `<(helm template …)`, has only blank lines and YAML's comments. */
export function refuseEmptyPipes(host: Files, files: readonly SourceFile[]): void {
  for (const { name, text } of files) {
    const isPipe = name === standardInput || host.kindFollowingLinks(name) === "other";
    // /dev/null is the usual way to say that there is no old file.
    if (!isPipe || name === "/dev/null" || /^[ \t]*(?!#|---\s*$)\S/m.test(text)) continue;

    throw new UsageError(
      `${name === standardInput ? "standard input" : name} is empty, so nothing was checked`,
      "The command before the pipe has probably failed. Run it alone to see its error.",
    );
  }
}

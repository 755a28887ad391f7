/** All that `apply` prints. It passes through the finder of secrets, because tools quote the values that they get. */

import { printable } from "../../base/diagnostics/render/cells.ts";
import type { PrettyStyle } from "../../base/diagnostics/render/style.ts";
import { wrapLine } from "../../base/diagnostics/render/wrap.ts";
import { hideSecrets } from "../../base/diagnostics/secrets/hide.ts";
import type { Host } from "../../base/host/host.ts";
import type { SourceFile } from "../../base/text/source.ts";
import type { Printer } from "../../operate/apply/flow/request.ts";
import type { Cause, Progress, Refusal } from "../../operate/apply/installer.ts";
import { renderRefusals } from "../../operate/apply/render.ts";
import { type Selection, withSelection } from "../../operate/cluster/advice.ts";
import { Failure } from "../../operate/cluster/tools.ts";
import { styleOf } from "../compiler.ts";

const mostNames = 4;
const longestLogLine = 300;
/** Docker answers many commands with the ID of a container. */
const emptyOrId = /^(?:[\da-f]{12,})?$/;

export class Output implements Printer {
  readonly style: PrettyStyle;
  /** Set once the cluster is chosen. */
  selection: Selection = {};
  readonly #host: Host;
  readonly #sources: SourceFile[];
  /** Whether standard output is kept for JSON or Markdown. */
  readonly #hasDocument: boolean;
  readonly #shownCauses = new Set<string>();
  #status = "";
  #isProgressShown = false;
  #isAfterEmptyLine = false;

  constructor(host: Host, sources: readonly SourceFile[], hasDocument = false) {
    this.style = styleOf(host, hasDocument ? host.errors : host.output);
    this.#hasDocument = hasDocument;
    this.#host = host;
    this.#sources = [...sources];
  }

  hideSecretsOf(sources: readonly SourceFile[]): void {
    this.#sources.push(...sources);
  }

  /** Returns the text without the secrets of the files and of the cluster. */
  hide(text: string): string {
    return hideSecrets(text, this.#sources);
  }

  /** Returns the text as it's printed: without secrets, and with commands that work on this cluster. */
  prepare(text: string): string {
    return this.hide(withSelection(text, this.selection));
  }

  print(text: string): void {
    this.#isAfterEmptyLine = /(?:^|\n)\n$/.test(text);
    this.clearProgress();
    if (this.#hasDocument) this.#host.writeError(this.prepare(text));
    else this.#host.writeOutput(this.prepare(text), "report");
  }

  error(text: string): void {
    this.clearProgress();
    this.#host.writeError(this.prepare(text));
  }

  refusals(refusals: readonly Refusal[]): void {
    const style = styleOf(this.#host, this.#host.errors);
    this.error((this.#isAfterEmptyLine ? "" : "\n") + renderRefusals(refusals, style));
  }

  failure({ message, details }: Failure): void {
    this.error(`milvusc: ${message}\n${details.map((line) => `  ${line}\n`).join("")}`);
  }

  /** A terminal has one line that changes. A log gets a line for each change, and for each minute. */
  async progress({ ready, waiting, causes = [] }: Progress, seconds = 0): Promise<void> {
    if (waiting.length === 0) return;

    const more = waiting.length > mostNames ? ", ..." : "";
    const names = waiting.slice(0, mostNames).join(", ") + more;
    const status = `${ready.length} of ${ready.length + waiting.length} ready, waiting for ${names}`;
    const minutes = Math.floor(seconds / 60);

    if (this.#host.errors.isTerminal) this.activity(status, seconds);
    else if (`${minutes} ${status}` !== this.#status)
      this.error(`${status}${printClock(seconds)}\n`);
    this.#status = `${minutes} ${status}`;

    for (const cause of causes) await this.#showCause(cause);
  }

  /** A container that restarts goes through the same reasons again and again, so each is shown once. */
  async #showCause(cause: Cause): Promise<void> {
    const line = `${cause.component}: ${cause.reason}${cause.isFirstCrash ? " (first crash, restarting)" : ""}`;
    if (this.#shownCauses.has(line)) return;
    this.#shownCauses.add(line);
    const reason = `  ${printable(this.hide(line), this.style.ascii)}`;
    this.error(`${wrapLine(reason, this.#host.errors)}\n`);

    const log = cause.isFirstCrash ? [] : await readLog(cause);
    // A log can also hold secrets that no file has, such as a value of a Secret.
    const source = { name: "log", text: log.join("\n") };
    for (const text of log) {
      // A stack trace is indented with tabs.
      const shown = hideSecrets(this.hide(text), [source])
        .split("\t")
        .map((part) => printable(part, this.style.ascii))
        .join("\t");
      this.error(`    | ${shown.slice(0, longestLogLine)}\n`);
    }
  }

  /** Shows a line until the next one comes, on a terminal only. */
  activity(line: string, seconds?: number): void {
    const { isTerminal, columns = 80 } = this.#host.errors;
    if (!isTerminal || emptyOrId.test(line.trim())) return;
    const shown = printable(this.hide(line.trim()), this.style.ascii);
    const clock = seconds === undefined ? "" : printClock(seconds);
    this.#host.showProgress(shown.slice(0, columns - 1 - clock.length) + clock);
    this.#isProgressShown = true;
  }

  clearProgress(): void {
    if (this.#isProgressShown) this.#host.showProgress("");
    this.#isProgressShown = false;
  }
}

function printClock(seconds: number): string {
  return ` (${Math.floor(seconds / 60)}:${String(Math.floor(seconds % 60)).padStart(2, "0")})`;
}

async function readLog(cause: Cause): Promise<readonly string[]> {
  try {
    return (await cause.readLog?.()) ?? [];
  } catch (error) {
    if (error instanceof Failure) return [`Couldn't read the log: ${error.message}`];
    throw error;
  }
}

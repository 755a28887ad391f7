/** All that `apply` prints. It passes through the finder of secrets, because tools quote the values that they get. */
import type { Progress, Refusal } from "../../apply/installer.ts";
import { renderRefusal } from "../../apply/render.ts";
import { printable } from "../../diagnostics/render/cells.ts";
import type { PrettyStyle } from "../../diagnostics/render/style.ts";
import { hideSecrets } from "../../diagnostics/secrets/hide.ts";
import type { Host } from "../../host/host.ts";
import type { Failure } from "../../running/tools.ts";
import type { SourceFile } from "../../text/source.ts";
import { styleOf } from "../compiler.ts";

const mostNames = 4;

export class Output {
  readonly style: PrettyStyle;
  readonly #host: Host;
  readonly #sources: SourceFile[];
  #status = "";
  #isProgressShown = false;

  constructor(host: Host, sources: readonly SourceFile[]) {
    this.style = styleOf(host, host.output);
    this.#host = host;
    this.#sources = [...sources];
  }

  hideSecretsOf(sources: readonly SourceFile[]): void {
    this.#sources.push(...sources);
  }

  print(text: string): void {
    this.clearProgress();
    this.#host.writeOutput(hideSecrets(text, this.#sources));
  }

  error(text: string): void {
    this.clearProgress();
    this.#host.writeError(hideSecrets(text, this.#sources));
  }

  refusals(refusals: readonly Refusal[]): void {
    const style = styleOf(this.#host, this.#host.errors);
    for (const refusal of refusals) this.error(`\n${renderRefusal(refusal, style)}`);
  }

  failure({ message, details }: Failure): void {
    this.error(`milvusc: ${message}\n${details.map((line) => `  ${line}\n`).join("")}`);
  }

  /** A terminal has one line that changes. A log gets a line for each change. */
  progress({ ready, waiting }: Progress): void {
    if (waiting.length === 0) return;
    const more = waiting.length > mostNames ? ", ..." : "";
    const names = waiting.slice(0, mostNames).join(", ") + more;
    const status = `${ready.length} of ${ready.length + waiting.length} ready, waiting for ${names}`;

    if (this.#host.errors.isTerminal) this.activity(status);
    else if (status !== this.#status) this.error(`${status}\n`);
    this.#status = status;
  }

  /** Shows a line until the next one comes, on a terminal only. */
  activity(line: string): void {
    const { isTerminal, columns = 80 } = this.#host.errors;
    if (!isTerminal || line.trim() === "") return;
    const shown = printable(hideSecrets(line.trim(), this.#sources), this.style.ascii);
    this.#host.showProgress(shown.slice(0, columns - 1));
    this.#isProgressShown = true;
  }

  clearProgress(): void {
    if (this.#isProgressShown) this.#host.showProgress("");
    this.#isProgressShown = false;
  }
}

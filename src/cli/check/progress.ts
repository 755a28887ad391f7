/** The progress bar of `check`. */
import type { Host } from "../../base/host/host.ts";

const [delayMilliseconds, intervalMilliseconds, barColumns] = [1000, 100, 30];

/** A progress bar, shown only on a terminal and after one second. */
export function createProgress(host: Host, total: number) {
  const start = host.now();
  let shown = 0;
  return {
    step: (done: number) => {
      const now = host.now();
      if (now - start <= delayMilliseconds || now - shown <= intervalMilliseconds) return;
      if (!host.errors.isTerminal) return;
      const filled = Math.round((done / Math.max(1, total)) * barColumns);
      const [full, empty] = host.utf8 ? ["█", "░"] : ["#", "."];
      const bar = full.repeat(filled) + empty.repeat(barColumns - filled);
      host.showProgress(`${bar} ${done}/${total} files`);
      shown = now;
    },
    end: () => {
      if (shown !== 0) host.showProgress("");
    },
  };
}

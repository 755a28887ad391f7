/** Keeps Ctrl-C from ending the program between the creation of a temporary file and its renaming. */

const signals = ["SIGINT", "SIGTERM", "SIGHUP"] as const;

let deferral: Promise<void> | undefined;

/**
 * Defers the signals that would end the program until the synchronous code that is running now has finished. Node calls
 * a signal's listener only from its event loop, so having a listener is enough.
 */
export function deferSignals(): void {
  if (deferral !== undefined) return;
  for (const signal of signals) process.prependListener(signal, deliver);

  // The first callback may run before the event loop has looked for signals, but the second cannot.
  deferral = new Promise((resolve) => setImmediate(() => setImmediate(resolve))).then(
    stopDeferring,
  );
}

/** Waits until a deferred signal has had its effect. A shell stops a loop only if the signal ends the program. */
export async function awaitDeferredSignals(): Promise<void> {
  await deferral;
}

function stopDeferring(): void {
  deferral = undefined;
  for (const signal of signals) process.off(signal, deliver);
}

function deliver(signal: NodeJS.Signals): void {
  stopDeferring();
  // `apply` has its own listener, with which it stops in an orderly way.
  if (process.listenerCount(signal) === 0) process.kill(process.pid, signal);
}

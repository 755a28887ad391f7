/** Entry point: runs the command line with the real file system and terminal. */
import { createNodeHost } from "../base/host/node.ts";
import { awaitDeferredSignals } from "../base/host/signals.ts";
import { reportBug } from "./bug.ts";
import { run } from "./run.ts";

const host = createNodeHost();

// `run` cannot catch what a timer or the handler of an event throws.
process.once("uncaughtException", async (error) => process.exit(await reportBug(error, host)));

// Exit immediately, which is faster than a normal Node shutdown. All output has already been written.
run(process.argv.slice(2), host)
  .finally(awaitDeferredSignals)
  .then((code) => process.exit(code));

/** Entry point: runs the command line with the real file system and terminal. */
import { createNodeHost } from "../host/node.ts";
import { run } from "./run.ts";

// Exit immediately, which is faster than a normal Node shutdown. All output has already been written.
run(process.argv.slice(2), createNodeHost()).then((code) => process.exit(code));

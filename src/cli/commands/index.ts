/** All commands. Each is loaded only when it is used. */
import type { Command } from "../command.ts";

export const commands = {
  build: async () => (await import("./build.ts")).build,
  apply: async () => (await import("./apply.ts")).apply,
  status: async () => (await import("./status.ts")).status,
  history: async () => (await import("./history.ts")).history,
  logs: async () => (await import("./logs.ts")).logs,
  stop: async () => (await import("./stop.ts")).stop,
  destroy: async () => (await import("./destroy.ts")).destroy,
  check: async () => (await import("./check.ts")).check,

  fmt: async () => (await import("./fmt.ts")).fmt,
  explain: async () => (await import("./explain.ts")).explain,
  graph: async () => (await import("./graph.ts")).graph,
  compare: async () => (await import("./compare.ts")).compare,
  images: async () => (await import("./images.ts")).images,
  diff: async () => (await import("./diff.ts")).diff,
  doctor: async () => (await import("./doctor.ts")).doctor,
  upgrade: async () => (await import("./upgrade.ts")).upgrade,
  import: async () => (await import("./import.ts")).importCommand,
  init: async () => (await import("./init.ts")).init,
  lsp: async () => (await import("./lsp.ts")).lsp,
  completion: async () => (await import("./completion.ts")).completion(loadCommands),
} as const;

/** The sections of `milvusc --help`. */
export const commandGroups: Readonly<Record<string, readonly (keyof typeof commands)[]>> = {
  "Work with cluster files": ["init", "check", "build", "fmt", "graph", "compare", "images"],
  "Review existing files": ["diff", "import"],
  "Operate a cluster": [
    "apply",
    "status",
    "history",
    "logs",
    "doctor",
    "stop",
    "destroy",
    "upgrade",
  ],
  "Help and editors": ["explain", "lsp", "completion"],
};

function loadCommands(): Promise<readonly Command[]> {
  return Promise.all(Object.values(commands).map((load) => load()));
}

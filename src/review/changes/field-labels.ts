/** The labels in `ComponentChange.what` that code asks for. Any other label is a key of the files, or only printed. */
export const fieldLabels = {
  configuration: "configuration",
  healthCheck: "health check",
  initContainers: "init containers",
  stopTimeout: "stop timeout",
} as const;

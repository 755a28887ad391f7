/** Words an error of a client, and tells it from the same words in Milvus' own log. */

import { clientErrors } from "../../catalog/clients/errors.ts";
import type { ClientMatch } from "../../catalog/clients/match.ts";

export const applicationAdvice =
  "`milvusc doctor` checks each application container and tells you what to change. See the codes " +
  "misdirected-client and failing-client.\n";

/** Milvus is a client of its stores, and passes their errors on. The port tells whose error it is. */
export function whoseError(line: string): "client" | "server" | "either" {
  const ports = line.match(/(?<=[\w\]]:)\d{4,5}\b(?!\])/g) ?? [];
  if (ports.some((port) => port !== "19530")) return "server";

  // Milvus wraps its stores' errors in its own words, and a Go client in those of gRPC.
  const isOfGoClient = line.includes("transport: ") && !/\[\w+\/[\w/]+\.go:\d+\]|etcd/.test(line);
  return ports.length > 0 || isOfGoClient ? "client" : "either";
}

export function describeClientError({ kind, text }: ClientMatch): string {
  const { fact, help, causes = [] } = clientErrors[kind];
  const list = causes.map((cause, index) => `${index + 1}. ${cause}\n`).join("");

  return [
    `"${text.replace(/[:[. ]+$/, "")}" means that ${fact}.\n`,
    ...(list ? [`Possible causes, and how to check each one:\n${list}`] : []),
    `${help}\n`,
  ].join("\n");
}

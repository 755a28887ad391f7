/** The health checks and probes of a workload, in one form. */

import type { Span } from "../../../base/text/source.ts";
import { isOwnHost } from "../../../ir/hosts.ts";
import { splitWords } from "../../../view/cluster/commands.ts";
import { flagAt, get, itemsAt, spanOfNode, textAt, type YamlNode } from "../../../view/node.ts";
import type { Workload } from "../../../view/view.ts";
import { containerOf, portNumber } from "../pods.ts";

export interface Probe {
  /** `healthcheck`, `readinessProbe`, `livenessProbe` or `startupProbe`. */
  readonly field: string;
  readonly at: Span;
  /** The programs that must be in the image. */
  readonly programs: readonly string[];
  /** Of the container itself. NaN for a name that no port has. */
  readonly port?: number | undefined;
  /** Set if any answer but success fails the check. */
  readonly path?: string | undefined;
  /** Set if the check speaks something else than plain HTTP. */
  readonly protocol?: "HTTPS" | "gRPC" | undefined;
  /** The command without its shell. */
  readonly words?: readonly string[];
}

export function probesOf(workload: Workload): readonly Probe[] {
  if (workload.isInstalled) return [];
  const container = containerOf(workload);
  if (container === undefined) return healthCheckOf(workload);
  return ["startupProbe", "livenessProbe", "readinessProbe"].flatMap((field): Probe[] => {
    const probe = get(container, field);
    const command = get(probe, "exec", "command");
    if (command) return [{ field, at: spanOfNode(command), ...commandProbe(textsOf(command), []) }];
    const [http, port] = [
      get(probe, "httpGet"),
      ["httpGet", "tcpSocket", "grpc"].map((kind) => get(probe, kind, "port")).find(Boolean),
    ];
    if (port === undefined || get(http, "host")) return [];
    const path = http && `/${textAt(http, "path") ?? ""}`.replace("//", "/");
    return [
      {
        field,
        at: http?.keyAt ?? port.at,
        programs: [],
        port: portNumber(container, textAt(port)),
        path,
        protocol: get(probe, "grpc")
          ? "gRPC"
          : textAt(http, "scheme") === "HTTPS"
            ? "HTTPS"
            : undefined,
      },
    ];
  });
}

function healthCheckOf({ node, hosts }: Workload): readonly Probe[] {
  const check = get(node, "healthcheck");
  const test = get(check, "test");
  if (test === undefined || flagAt(check, "disable")) return [];
  const [form, ...rest] = test.items ? textsOf(test) : ["CMD-SHELL", textAt(test) ?? ""];
  if (form !== "CMD" && form !== "CMD-SHELL") return [];
  const words = form === "CMD" ? rest : ["sh", "-c", rest.join(" ")];
  return [{ field: "healthcheck", at: spanOfNode(test), ...commandProbe(words, hosts) }];
}

function textsOf(list: YamlNode): readonly string[] {
  return itemsAt(list).map((item) => textAt(item) ?? "");
}

/** `hosts` are further names of the container itself. */
function commandProbe(
  command: readonly string[],
  hosts: readonly string[],
): Omit<Probe, "field" | "at"> {
  const base = (path = ""): string => path.slice(path.lastIndexOf("/") + 1);
  const shell = /^(?:ba)?sh$/.test(base(command[0])) ? [base(command[0])] : [];
  const script = (command.at(-1) ?? "").replace(/\s*\|\|\s*exit 1\s*$/, "");
  // What is piped to grep or followed by `&&` must work. Any longer script may have a fallback.
  const first = script
    .replace(/\s*(?:\|\s*grep |&&)[^|;\n]*$/, "")
    .replace(/\s+[12]?>\s*(?:&1|\/dev\/null)/g, "");
  if (shell.length > 0 && /[|;&\n$]/.test(first)) return { programs: shell };
  const words = shell.length > 0 ? splitWords(first) : command;
  const program = words[0]?.includes(" ") ? words[0] : base(words[0]);
  const [, scheme, host = "", written, path = "/"] =
    /(https:\/\/)?([\w.-]+):(\d+)(\/[^\s?]*)?/.exec(words.join(" ")) ?? [];
  const port = isOwnHost(host) || hosts.includes(host) ? written : undefined;
  const isStrict =
    program === "wget" ||
    (program === "curl" && words.some((one) => /^(?:-\w*f\w*|--fail)$/.test(one)));
  return {
    programs: [...shell, program],
    port: port ? Number(port) : undefined,
    path: port && isStrict ? path : undefined,
    protocol: scheme ? "HTTPS" : undefined,
    words,
  };
}

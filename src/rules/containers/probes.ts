/** The health checks and probes of a workload, in one form. */
import { splitWords } from "../../read/cluster/commands.ts";
import { flagAt, get, itemsAt, placeOf, textAt, type YamlNode } from "../../read/node.ts";
import type { Workload } from "../../read/view.ts";
import type { Span } from "../../text/source.ts";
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
}

export function probesOf(workload: Workload): readonly Probe[] {
  if (workload.isInstalled) return [];
  const container = containerOf(workload);
  if (container === undefined) return healthCheckOf(get(workload.node, "healthcheck"));
  return ["startupProbe", "livenessProbe", "readinessProbe"].flatMap((field): Probe[] => {
    const probe = get(container, field);
    const command = get(probe, "exec", "command");
    if (command) return [{ field, at: placeOf(command), ...commandProbe(textsOf(command)) }];
    const [http, port] = [
      get(probe, "httpGet"),
      get(probe, "httpGet", "port") ?? get(probe, "tcpSocket", "port"),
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
      },
    ];
  });
}

function healthCheckOf(check: YamlNode | undefined): readonly Probe[] {
  const test = get(check, "test");
  if (test === undefined || flagAt(check, "disable")) return [];
  const [form, ...rest] = test.items ? textsOf(test) : ["CMD-SHELL", textAt(test) ?? ""];
  if (form !== "CMD" && form !== "CMD-SHELL") return [];
  const words = form === "CMD" ? rest : ["sh", "-c", rest.join(" ")];
  return [{ field: "healthcheck", at: placeOf(test), ...commandProbe(words) }];
}

function textsOf(list: YamlNode): readonly string[] {
  return itemsAt(list).map((item) => textAt(item) ?? "");
}

function commandProbe(command: readonly string[]): Pick<Probe, "programs" | "port" | "path"> {
  const base = (path = ""): string => path.slice(path.lastIndexOf("/") + 1);
  const shell = /^(?:ba)?sh$/.test(base(command[0])) ? [base(command[0])] : [];
  const script = (command.at(-1) ?? "").replace(/\s*\|\|\s*exit 1\s*$/, "");
  // A longer script may have a fallback.
  if (shell.length > 0 && /[|;&\n$]/.test(script)) return { programs: shell };
  const words = shell.length > 0 ? splitWords(script) : command;
  const program = base(words[0]);
  const [, port, path = "/"] =
    /(?:localhost|127\.0\.0\.1):(\d+)(\/[^\s?]*)?/.exec(words.join(" ")) ?? [];
  const isStrict =
    program === "wget" ||
    (program === "curl" && words.some((one) => /^(?:-\w*f\w*|--fail)$/.test(one)));
  return {
    programs: [...shell, program],
    port: port ? Number(port) : undefined,
    path: port && isStrict ? path : undefined,
  };
}

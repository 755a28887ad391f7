/** The addresses of Milvus that applications and Attu have in their variables. */

import type { Span } from "../../../base/text/source.ts";
import { clientPort } from "../../catalog/milvus/roles.ts";
import { isLoopback } from "../../model/queries.ts";
import { currentText, resolvedOf } from "../../read/value.ts";
import type { Variable, View, Workload } from "../../read/view.ts";

export interface Dial {
  readonly client: Workload;
  readonly variable: string;
  /** The variable's value. */
  readonly text: string;
  readonly at: Span;
  readonly host: string;
  /** From the address, or from the variable beside it. */
  readonly port?:
    | { readonly number: number; readonly variable: string; readonly at: Span }
    | undefined;
}

const addressName = /(?:UR[IL]|HOST(?:NAME)?|ADDR(?:ESS)?|ENDPOINT|SERVER)$/i;
/** Addresses of Milvus' stores, of other clusters, and those that a browser dials. */
const forOthers =
  /ETCD|MINIO|S3|PULSAR|KAFKA|ATTU|METRIC|HEALTH|WEB|MCP|LITE|CLOUD|PUBLIC|EXTERNAL|^(?:VITE|REACT_APP)_/i;
const address = /^(?:[a-z+]+:\/\/)?(?:[^@/]*@)?(\[[^\]]*\]|[\w.-]+)(?::(\d+))?(?:\/.*)?$/i;

export function dialsOf({ workloads, neighbours }: View): readonly Dial[] {
  const clients = [...workloads.filter(({ product }) => product === "attu"), ...neighbours].filter(
    ({ count, product = "attu", isInstalled }) => count > 0 && product === "attu" && !isInstalled,
  );
  return clients.flatMap((client) => {
    const all = [...client.variables].flatMap(([name, one]) => dialOf(client, name, one) ?? []);
    const own = all.filter(({ variable }) => !client.variables.get(variable)?.isShared);
    // Databases and front ends often get the application's env_file, and do not use Milvus.
    const waits = client.waitsFor?.some(({ workload }) =>
      workloads.some(({ name, product }) => name === workload && product === "milvus"),
    );
    return own.length > 0 || waits === false ? own : all;
  });
}

function dialOf(client: Workload, variable: string, { value, at }: Variable): Dial | undefined {
  if (!addressName.test(variable) || forOthers.test(variable)) return undefined;
  const text = resolvedOf(value) ?? "";
  const [, host, written] = address.exec(text.trim().replace(/^(["'])(.*)\1$/, "$2")) ?? [];
  if (host === undefined) return undefined;
  // Milvus Lite takes a file in place of an address.
  if (/\.db$|^\./.test(text)) return undefined;
  const beside = variable.replace(addressName, (end) =>
    end === end.toLowerCase() ? "port" : "PORT",
  );
  const other = /:\/\//.test(text) ? undefined : client.variables.get(beside);
  const number = Number(written ?? (resolvedOf(other?.value) || undefined));
  if (!/milvus/i.test(variable) && number !== clientPort) return undefined;
  const place = value.at ?? at;
  const source = written
    ? { variable, at: place }
    : { variable: beside, at: other?.value.at ?? at };
  const port = Number.isNaN(number) ? undefined : { number, ...source };
  return { client, variable, text, at: place, host: host.toLowerCase(), port };
}

/** Returns the addresses of object stores that applications have in variables of their own, as for a bulk import. */
export function storeDialsOf({ neighbours }: View): readonly Dial[] {
  const clients = neighbours.filter(({ count, product }) => count > 0 && product === undefined);
  return clients.flatMap((client) =>
    [...client.variables].flatMap(([variable, { value, at, isShared }]) => {
      const isForStore = /MINIO|S3|AWS|STORAGE/i.test(variable) && addressName.test(variable);
      if (!isForStore || isShared || /PUBLIC|EXTERNAL/i.test(variable)) return [];

      const text = resolvedOf(value) ?? "";
      const host = address.exec(text)?.[1]?.toLowerCase();
      return host === undefined ? [] : { client, variable, text, at: value.at ?? at, host };
    }),
  );
}

/** The name of the host machine in containers. Docker on Linux knows it only through `extra_hosts`. */
export const hostMachine = "host.docker.internal";

/** On Linux, a port that is published on loopback is closed to containers. */
export function isOpenOnHost({ workloads, neighbours }: View, number: number): boolean {
  return [...workloads, ...neighbours].some(({ ports }) =>
    ports.some(({ published, address }) => {
      const text = resolvedOf(published) ?? String(number);
      return text === String(number) && !isLoopback(currentText(address));
    }),
  );
}

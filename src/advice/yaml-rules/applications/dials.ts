/** Reads the addresses of Milvus from the variables of an application. */

import { clientPort } from "../../../catalog/milvus/roles.ts";
import type { Variables } from "./settings.ts";

/** An address that an application connects to. It has no login, so it can be printed. */
export interface Dial {
  /** Missing if the address is known only from a log. */
  readonly variable?: string | undefined;
  /** In lower case, such as `http`. */
  readonly scheme?: string | undefined;
  /** In lower case. */
  readonly host: string;
  readonly port?: number | undefined;
  /** The variable that has the port, if that is not `variable`. */
  readonly portVariable?: string | undefined;
  /** Such as `/shop`, which selects a database. */
  readonly path?: string | undefined;
  /** The address has `USER:PASSWORD@`. */
  readonly hasLogin?: boolean | undefined;
  /** What stands around the address, and so becomes a part of it. */
  readonly wrapping?: "spaced" | "quoted" | undefined;
}

export const addressName = /(?:UR[IL]|HOST(?:NAME)?|ADDR(?:ESS)?|ENDPOINT|SERVER)$/i;
/** Addresses of Milvus' stores, of other clusters, and those that a browser dials. */
const forOthers =
  /ETCD|MINIO|S3|PULSAR|KAFKA|ATTU|METRIC|HEALTH|WEB|MCP|LITE|CLOUD|PUBLIC|EXTERNAL|^(?:VITE|REACT_APP)_/i;
const addressForm =
  /^(?:([a-z+]+):\/\/)?(.*@)?(\[[^\]]*\]|[\w.-]+)(?::(\d+))?(?:(\/[\w/.-]*).*)?$/i;

/** Returns the addresses of Milvus: variables such as `MILVUS_URI`, and any address with the port 19530. */
export function dialsIn(variables: Variables): readonly Dial[] {
  return [...variables.keys()].flatMap((variable) => dialIn(variables, variable) ?? []);
}

function dialIn(variables: Variables, variable: string): Dial | undefined {
  if (!addressName.test(variable) || forOthers.test(variable)) return undefined;

  const text = variables.get(variable) ?? "";
  const isFileOfMilvusLite = /\.db$|^\./.test(text);
  const address = isFileOfMilvusLite ? undefined : parseAddress(text);
  if (address === undefined) return undefined;

  const hasOwnPort = address.scheme !== undefined || address.port !== undefined;
  const portVariable = variable.replace(addressName, (end) =>
    end === end.toLowerCase() ? "port" : "PORT",
  );
  const dial =
    hasOwnPort || !variables.has(portVariable)
      ? address
      : { ...address, portVariable, port: Number(variables.get(portVariable)) || undefined };
  return /milvus/i.test(variable) || dial.port === clientPort ? { ...dial, variable } : undefined;
}

/** Returns the parts of `http://milvus:19530`, `milvus:19530` or `milvus`. */
export function parseAddress(text: string): Dial | undefined {
  const bare = text.trim().replace(/^(["'])(.*)\1$/, "$2");
  const [, scheme, login, host, port, path] = addressForm.exec(bare) ?? [];
  if (host === undefined) return undefined;

  const wrapping = text !== text.trim() ? "spaced" : text !== bare ? "quoted" : undefined;
  return {
    scheme: scheme?.toLowerCase(),
    host: host.toLowerCase(),
    port: port === undefined ? undefined : Number(port),
    path: path === "/" ? undefined : path,
    hasLogin: login !== undefined,
    wrapping,
  };
}

const tlsSwitchName = /MILVUS_(?:USE_|ENABLE_)?(?:SECURE|TLS|SSL)(?:_ENABLED?)?$/i;

/** Returns the variable that turns TLS on or off apart from the scheme, such as `MILVUS_SECURE`. */
export function tlsSwitchIn(
  variables: Variables,
): { readonly variable: string; readonly isOn: boolean | undefined } | undefined {
  const variable = [...variables.keys()].find((name) => tlsSwitchName.test(name));
  if (variable === undefined) return undefined;

  const value = variables.get(variable);
  return {
    variable,
    isOn: value === undefined ? undefined : !/^(?:false|0|no|off|)$/i.test(value),
  };
}

/** Finds containers that may connect through a host port. They cannot reach the host's loopback address. */

import { databaseImage } from "../../../advice/yaml-rules/addresses/clients.ts";
import { listeningOf } from "../../../advice/yaml-rules/listening.ts";
import type { LintContext } from "../../../advice/yaml-rules/rule.ts";
import { productOf } from "../../../catalog/products.ts";
import { isOwnHost } from "../../../ir/hosts.ts";
import { get } from "../../../view/node.ts";
import { currentText, resolvedOf, type Value } from "../../../view/value.ts";
import type { Port, View, Workload } from "../../../view/view.ts";
import { Unfixable } from "../editor.ts";

type NamedValue = readonly [name: string, value: Value];

/** Stands for a variable whose value the files do not have. */
const open = "$";

const hostAndPort = /(?<![\w.$-])([\w.$-]+):(\d+|\$)(?![\w@])/g;
const addressName = /host|addr|endpoint|ur[li](?!t)|server|(?:^|_)ip(?:_|$)/i;
/** The last word says what a variable holds, so `S3_SERVER_PASSWORD` is no address. */
const credentialName = /(?:pass(?:word|wd)?|secret|token|key(?:_?id)?|user(?:_?name)?)$/i;

export function refuseClientsOfHostPort(context: LintContext, server: Workload, port: Port): void {
  const { view } = context;
  // An application's variables name stores, but no consoles or metrics.
  const isStore = view.stores.some(
    ({ workloads, placement }) => placement !== "inside" && workloads.includes(server.name),
  );
  const servesData = isStore && !listeningOf(context, server)?.other.includes(port.target);

  for (const client of [...view.workloads, ...view.neighbours]) {
    const source = findAddressOfHost(view, client, server, currentText(port.published));
    if (source)
      throw new Unfixable(
        `${source} in "${client.name}" may connect to this port through the host`,
      );

    const hasReadFile = [...client.variables.values()].some(({ isShared }) => isShared);
    if (servesData && mayBeClient(client, server) && get(client.node, "env_file") && !hasReadFile)
      throw new Unfixable(
        `the \`env_file\` for "${client.name}" is missing or empty here, so milvusc ` +
          "can't tell whether it connects to this port through the host",
      );
  }
}

function mayBeClient({ product, image, variables }: Workload, server: Workload): boolean {
  if (product === undefined) return !databaseImage.test(currentText(image));

  // `environment` wins over an env_file.
  const hosts = [...variables.values()].map(({ value }) => currentText(value).split(":")[0]);
  return product === "milvus" && !server.hosts.some((host) => hosts.includes(host));
}

/** Returns the name of a variable, key or field with which the client may dial the published port. */
function findAddressOfHost(
  view: View,
  client: Workload,
  server: Workload,
  published: string,
): string | undefined {
  const values = listValues(view, client);
  const hasPortApart = values.some(([, value]) => withOpenParts(value) === published);
  const serviceHosts = [...view.workloads, ...view.neighbours].flatMap(({ hosts }) => hosts);
  const addedHosts = JSON.stringify(get(client.node, "extra_hosts")?.value ?? []).split(/[^\w.-]/);

  const mayBeHost = (host: string, { kind }: Value): boolean => {
    if (host === "" || serviceHosts.includes(host)) return false;
    // A default of `localhost` reaches no other container, so it is there to be overridden.
    if (kind !== "known") return true;
    return !isOwnHost(host) && (host.includes(".") || addedHosts.includes(host));
  };

  const mayDial = ([name, value]: NamedValue): boolean => {
    const text = withOpenParts(value);
    const isAboutServer = wordsFor(server).test(`${name} ${value.text}`);
    const addresses = [...text.matchAll(hostAndPort)];
    if (addresses.length > 0)
      return addresses.some(
        ([, host = "", port]) =>
          mayBeHost(host, value) && (port === published || (port === open && isAboutServer)),
      );

    const host = text.replace(/^\w+:\/\/|\/.*/g, "");
    const isAddress = client !== server && addressName.test(name) && !credentialName.test(name);
    return isAddress && (isAboutServer || hasPortApart) && mayBeHost(host, value);
  };
  return values.find(mayDial)?.[0];
}

function listValues({ settings }: View, client: Workload): readonly NamedValue[] {
  const keys = client.product === "milvus" ? [...settings.values()] : [];
  return [
    ...[...client.variables].map(([name, { value }]): NamedValue => [name, value]),
    ...client.command.map((word): NamedValue => ["the command", word]),
    ...keys.map(({ key, value }): NamedValue => [key, value]),
  ];
}

/** Returns the text with `.env` and the defaults filled in. A variable without either counts as open. */
function withOpenParts(value: Value): string {
  if (value.kind !== "symbolic") return value.kind === "known" ? value.text : open;

  const resolved = resolvedOf(value);
  const lacksHost = !resolved || /(?:^|[/ =]):\d/.test(resolved);
  if (!lacksHost) return resolved;

  return value.parts
    .map((part) => {
      if (typeof part === "string") return part;
      return (part.kind === "variable" && resolvedOf(part.argument)) || open;
    })
    .join("");
}

/** Returns the words by which the name of a variable refers to a server. Milvus' client port is never closed. */
function wordsFor({ product }: Workload): RegExp {
  if (product === "milvus") return /metric|health|web_?ui|management/i;
  return productOf(product ?? "")?.kind === "objects"
    ? new RegExp(`${product}|minio|s3|aws|oss|object|stor(?:e|age)`, "i")
    : new RegExp(`${product}`, "i");
}

/** Closes the ports of stores, consoles and metrics to other hosts. */

import { namesOf } from "../../../advice/yaml-rules/view-queries.ts";
import type { Edit } from "../../../base/diagnostics/diagnostic.ts";
import { isSame } from "../../../base/fields.ts";
import { listed } from "../../../base/text/lists.ts";
import { textOfSpan } from "../../../base/text/source.ts";
import { releaseOf } from "../../../catalog/images.ts";
import { entriesAt, get, itemsAt, type YamlNode } from "../../../view/node.ts";
import { currentText } from "../../../view/value.ts";
import type { Port, Workload } from "../../../view/view.ts";
import { noCaution, replaceValue, replaceWithin, Unfixable } from "../editor.ts";
import {
  type FieldEdit,
  type FixContext,
  type Fixer,
  layersOf,
  pathOfScalar,
  refuseSwarm,
  refuseVariable,
  serviceEdit,
  setEntries,
} from "../fixer.ts";
import { refuseClientsOfHostPort } from "./host-clients.ts";

const loopback = "127.0.0.1";

export const fixHostPort: Fixer = (context) => {
  const { view, servers, marks } = context;
  const open = servers.flatMap((server) =>
    server.ports.filter(({ at }) => marks(at)).map((port) => ({ server, port })),
  );
  if (open.length === 0) return undefined;
  refuseSwarm(view);

  const numbers = listed(
    open.map(({ port }) => currentText(port.published) || String(port.target)),
  );
  const subject = `port ${numbers} of ${namesOf([...new Set(open.map(({ server }) => server))])}`;
  return {
    title: `publish ${subject} on ${loopback} only`,
    warning: `Other hosts will no longer be able to reach ${subject}.`,
    fields: open.flatMap(({ server, port }) => bindToLoopback(context, server, port)),
  };
};

function bindToLoopback(context: FixContext, server: Workload, port: Port): readonly FieldEdit[] {
  const entries = layersOf(context.view, server).flatMap((layer) => itemsAt(layer, "ports"));
  const marked = entries.find(
    ({ at }) =>
      at.source.name === port.at.source.name && at.start <= port.at.start && port.at.start < at.end,
  );
  if (marked === undefined) throw new Unfixable(`"${server.name}" inherits this port`, noCaution);

  refuseVariable(marked.at);
  if (port.address) throw new Unfixable(`the address ${port.address.text} was chosen on purpose`);
  refuseClientsOfHostPort(context, server, port);

  const isAttu3 =
    server.product === "attu" && releaseOf(currentText(server.image)).startsWith("3.");
  if (isAttu3 && server.mounts.length === 0)
    throw new Unfixable(
      `"${server.name}" has no volume, so recreating its container may lose Attu's user accounts`,
    );

  // Compose makes one port of equal entries in several files, but only as long as they are equal.
  return entries
    .filter(({ value }) => isSame(value, marked.value))
    .map((entry) => serviceEdit(server, "ports", entry.at, ...withLoopback(entry)));
}

function withLoopback(entry: YamlNode): readonly Edit[] {
  if (entry.fields) return setEntries(entry, { host_ip: loopback });

  const written = String(entry.value);
  const ports = written.replace(/^0\.0\.0\.0:/, "");
  const text = ports.includes(":") ? `${loopback}:${ports}` : `${loopback}::${ports}`;
  const wasNumber = /^\d+$/.test(textOfSpan(entry.at));
  return [replaceWithin(entry.at, written, wasNumber ? `"${text}"` : text)];
}

/** Milvus' own Service stays as it is, because it has the client port too. */
export const fixServiceType: Fixer = ({ view, servers, marks, finding: { primary } }) => {
  const server = servers.find(
    ({ product, ports }) => product !== "milvus" && ports.some(({ at }) => marks(at)),
  );
  if (server === undefined) return undefined;

  const path = pathOfScalar(view, primary);
  const type = get(view.root, ...path);
  if (type === undefined) return undefined;

  // The API server rejects these fields in a Service of type ClusterIP.
  const [dependent] = entriesAt(view.root, ...path.slice(0, -1)).filter(
    ([key, { value }]) => /^(?:nodePort|loadBalancer|external)/.test(key) && value,
  );
  if (dependent) throw new Unfixable(`\`${dependent[0]}\` requires the current Service type`);

  return {
    title: `change the Service for "${server.name}" to ClusterIP`,
    warning:
      "Clients outside Kubernetes will no longer be able to reach " +
      `"${server.name}", and its external address will be released.`,
    fields: [{ path, replaces: [], at: primary, edits: [replaceValue(type, "ClusterIP")] }],
  };
};

/** Restart policies, and the settings of etcd. */

import { listeningOf } from "../../../advice/yaml-rules/listening.ts";
import { namesOf } from "../../../advice/yaml-rules/view-queries.ts";
import type { SourceFile } from "../../../base/text/source.ts";
import { etcdCompaction } from "../../../catalog/components/etcd.ts";
import { defaultRestart } from "../../../catalog/processes.ts";
import { etcdOption } from "../../../view/cluster/commands.ts";
import { get, leavesOf } from "../../../view/node.ts";
import { currentText } from "../../../view/value.ts";
import type { View, Workload } from "../../../view/view.ts";
import { isShortLived } from "../../check/minor.ts";
import { addItems, noCaution, replaceValue, replaceWithin, Unfixable } from "../editor.ts";
import {
  type FieldEdit,
  type FixContext,
  type Fixer,
  findLayer,
  refuseVariable,
  serviceEdit,
  setEntries,
} from "../fixer.ts";

function refuseShortLived(
  { view, environment, pathInRepository }: FixContext,
  file: SourceFile,
): void {
  if (environment === "production") return;
  if (environment === "test" || isShortLived(pathInRepository(file)))
    throw new Unfixable(
      "this looks like a stack for tests, CI or examples, which shouldn't restart after a reboot",
    );

  const services = [...view.workloads, ...view.neighbours];
  if (services.every(({ restart }) => currentText(restart) === "no"))
    throw new Unfixable(
      "no service has a restart policy, and in that case milvusc only adds one with `--as production`",
      noCaution,
    );
}

export const fixMissingRestartPolicy: Fixer = (context) => {
  const { view, servers, marks, isAllowedFor } = context;
  const lacking = servers.filter(
    (server) =>
      currentText(server.restart) === "no" && server.product !== "attu" && !isAllowedFor(server),
  );
  if (!lacking.some(({ at }) => marks(at))) return undefined;

  const fields = lacking.map((server) => {
    if (server.restart.at) {
      refuseVariable(server.restart.at);
      throw new Unfixable(`restarts are explicitly turned off for "${server.name}"`);
    }
    const layer = findLayer(view, server, ({ tag }) => tag);
    refuseShortLived(context, layer.at.source);
    return serviceEdit(
      server,
      "restart",
      layer.at,
      ...setEntries(layer, { restart: defaultRestart }),
    );
  });
  return { title: `add \`restart: ${defaultRestart}\` to ${namesOf(lacking)}`, fields };
};

export const fixUnboundedEtcd: Fixer = ({ view, servers, unread, marks }) => {
  const members = servers.filter(
    (server) =>
      server.product === "etcd" &&
      !["auto-compaction-retention", "config-file"].some((flag) => etcdOption(server, flag)),
  );
  if (!members.some(({ at }) => marks(at))) return undefined;

  const fields = members.map((member) => {
    // etcd exits if it gets a setting both as a flag and as a variable.
    const hidden = unread.find(({ workload }) => workload === member.name);
    if (hidden) throw new Unfixable(hidden.why);

    const { ETCD_AUTO_COMPACTION_MODE: usualMode, ...retention } = etcdCompaction;
    const mode = etcdOption(member, "auto-compaction-mode");
    if (mode && mode.text !== usualMode)
      throw new Unfixable(`"${member.name}" has a custom compaction mode`);
    return addVariables(view, member, mode ? retention : etcdCompaction);
  });
  return { title: `turn on auto-compaction for ${namesOf(members)}`, fields };
};

export function addVariables(
  view: View,
  service: Workload,
  environment: Readonly<Record<string, string>>,
): FieldEdit {
  const layer = findLayer(
    view,
    service,
    (written) => written.tag ?? get(written, "environment")?.tag,
  );
  const written = get(layer, "environment");
  const items = Object.entries(environment).map(([name, value]) => `${name}=${value}`);

  const edits = written?.items ? [addItems(written, items)] : setEntries(layer, { environment });
  return serviceEdit(service, "environment", (written ?? layer).at, ...edits);
}

/** The host in the flag, in the variable, or in a scalar that has only the address. */
const advertisedHost = /(?<=(?:advertise.client.urls[=\s]+|^)["']?http:\/\/)[\w.-]+(?=:\d)/gi;

export const fixAdvertisedLoopback: Fixer = (context) => {
  const [server, another] = context.servers.filter((etcd) =>
    context.marks(etcdOption(etcd, "advertise-client-urls")?.at),
  );
  if (server === undefined || another) return undefined;

  const urls = etcdOption(server, "advertise-client-urls");
  if (urls?.kind !== "known") throw new Unfixable("the value comes from a variable", noCaution);
  const port = Number(/^http:\/\/[\w.-]+:(\d+)$/.exec(urls.text)?.[1]);
  if (!listeningOf(context, server)?.client.includes(port))
    throw new Unfixable(
      `"${server.name}" advertises several addresses, uses TLS, or advertises a different port`,
      noCaution,
    );

  const at = context.finding.primary;
  const holdsAddress = (key: string): boolean =>
    /advertise-client-urls/.test(String(get(server.node, key)?.value));
  const key = ["command", "entrypoint"].find(holdsAddress) ?? "environment";
  return {
    title: `make "${server.name}" advertise http://${server.name}:${port}`,
    warning: server.ports.some(({ target }) => target === port)
      ? `Clients outside Docker won't be able to use the address that "${server.name}" advertises.`
      : undefined,
    fields: [serviceEdit(server, key, at, replaceWithin(at, advertisedHost, server.name))],
  };
};

export const fixDeletedClaims: Fixer = ({ view, marks }) => ({
  title: "set `pvcDeletion: false`",
  fields: leavesOf(view.root)
    .filter(([, { at, keyAt }]) => marks(at) || marks(keyAt))
    .map(([path, node]) => ({
      path,
      replaces: [],
      at: node.at,
      edits: [replaceValue(node, false)],
    })),
});

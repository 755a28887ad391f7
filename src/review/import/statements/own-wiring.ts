/** Variables that a program usually sets by itself, and that an imported Compose file must keep. */

import { isWithin, normalPath } from "../../../base/text/posix-paths.ts";
import { environmentName } from "../../../catalog/configuration.ts";
import { productOf } from "../../../catalog/products.ts";
import { entriesAt, get, itemsAt, textAt } from "../../../view/node.ts";
import { currentText, resolvedOf } from "../../../view/value.ts";
import { type Mount, settingOf, storeOf, type Workload } from "../../../view/view.ts";
import type { Draft } from "../draft.ts";
import { type Maybe, quoted, type Statement, statement } from "../statement.ts";
import { loginSwitch } from "./config.ts";
import { sharedReference } from "./values.ts";

/** Returns the variables with which a checkout turns authentication on, or points Milvus at another store. */
export function keptSwitches(draft: Draft): Maybe[] {
  const { view, sharing } = draft;
  if (sharing === undefined) return [];

  const addresses = view.stores.map(({ product, placement, workloads }) => {
    const key = productOf(product)?.addressKey;
    const value = key === undefined ? undefined : settingOf(view, key);
    // The emitted stores listen on their usual ports.
    if (!key || !value || placement !== "deployed" || !/:(?:2379|9000)$/.test(currentText(value)))
      return undefined;

    // The store's other names become fixed aliases, so the address must not go on following the checkout.
    const [host] = currentText(value)
      .replace(/^\w+:\/\//, "")
      .split(":");
    const servers = view.workloads.filter(({ name }) => workloads.includes(name));
    if (servers.some((server) => server.name !== host && hasVariableName(server))) return undefined;

    const argument = sharedReference(draft, value, currentText(value));
    return argument !== undefined && statement(`${environmentName(key)} ${argument}`, value.at);
  });
  const login = loginSwitch(draft);
  return [
    ...addresses,
    login && statement(`COMMON_SECURITY_AUTHORIZATIONENABLED env ${login.name} "${login.isOn}"`),
  ];
}

function hasVariableName({ node }: Workload): boolean {
  const aliases = entriesAt(node, "networks").flatMap(([, network]) => itemsAt(network, "aliases"));
  return [get(node, "hostname"), ...aliases].some((name) => textAt(name)?.includes("$"));
}

/** Returns the statements that keep the owner's file for the embedded etcd, with its quota and timeouts. */
export function embeddedEtcdFile(
  draft: Draft,
  { mounts }: Workload,
): { readonly variable: Statement; readonly mount: Statement } | undefined {
  const { view, isCheck, isAdoption, obstacles } = draft;
  const setting = settingOf(view, "etcd.config.path");
  const path = resolvedOf(setting);
  if (isCheck || isAdoption || !path || storeOf(view, "metadata")?.product !== "embedded-etcd")
    return undefined;

  const mount = mounts.findLast((candidate) => isWithin(path, candidate.path));
  if (mount === undefined) return undefined;

  const source = mount.kind === "folder" ? resolvedOf(mount.source) : fileOfConfig(draft, mount);
  if (source === undefined) {
    const help = `Move the settings into a file, and mount it under \`volumes\` as ./embedEtcd.yaml:${path}`;
    obstacles.push({
      what: "a cluster file can't keep these settings for the embedded etcd",
      span: mount.at,
      help,
    });
    return undefined;
  }

  const from = statement(`from ${quoted(source + path.slice(mount.path.length))}`);
  return {
    variable: statement(`ETCD_CONFIG_PATH ${quoted(path)}`, setting?.at),
    mount: statement(`mount ${quoted(path)}`, mount.at, [from]),
  };
}

/** Returns the path of an entry of `configs`, from the emitted file. Inline content has to become a file. */
function fileOfConfig(
  { view, sharing, tasks }: Draft,
  { kind, source }: Mount,
): string | undefined {
  const config = kind === "file" ? get(view.root, "configs", source.text) : undefined;
  const text = textAt(config, "content");
  const path = text === undefined ? textAt(config, "file") : "embedEtcd.yaml";
  if (path === undefined || (text ?? path).includes("$")) return undefined;

  if (text !== undefined)
    tasks.push({ what: `save this content as ${path}`, span: config?.keyAt, file: { path, text } });
  return normalPath(sharing && !/^[/~]/.test(path) ? `../${path}` : path);
}

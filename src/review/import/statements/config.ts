/** `config`, `authorization` and `tls`: Milvus' configuration, without what the program gives anyway. */

import { installedRoutes } from "../../../advice/yaml-rules/security/open-client-port.ts";
import type { Span } from "../../../base/text/source.ts";
import type { Product, SelectedDependency } from "../../../catalog/catalog.ts";
import { hasOpenSetupForm } from "../../../catalog/components/attu.ts";
import { authorityKey } from "../../../catalog/components/cloud-stores.ts";
import {
  findKey,
  isReadBy,
  managedKeysOf,
  normalizeKey,
  rootPasswordKey,
} from "../../../catalog/configuration.ts";
import { isDataKey, valuesByKey } from "../../../catalog/data-names.ts";
import { corrections } from "../../../catalog/milvus/corrections.ts";
import { groupKeys } from "../../../catalog/milvus/groups.ts";
import { clientPort, metricsPort } from "../../../catalog/milvus/roles.ts";
import { productOf } from "../../../catalog/products.ts";
import {
  firstManagementSwitch,
  hasFeature,
  isAtLeast,
  managementSwitchOf,
  mayHaveNewKeys,
} from "../../../catalog/version.ts";
import { dependencyOf, isLoopback } from "../../../ir/queries.ts";
import type { Deployment } from "../../../ir/schema.ts";
import { currentText, known, resolvedOf, type Value } from "../../../view/value.ts";
import {
  type Setting,
  type Store,
  settingOf,
  type View,
  type Workload,
} from "../../../view/view.ts";
import type { Draft } from "../draft.ts";
import { block, type Maybe, optional, quoted, statement, word } from "../statement.ts";
import { isLoadKey, loadSettings } from "./groups.ts";
import { argumentFor, fromVariable, isConfidential, sharedPassword } from "./passwords.ts";
import { certificates } from "./stores.ts";
import { fixedText, isTrue, secretOf, sharedReference, variableOf } from "./values.ts";

export function security(draft: Draft): Maybe[] {
  const ownSwitch = loginSwitch(draft);
  const [logins, tls] = ["authorizationEnabled", "tlsMode"].map((name) => {
    const value = settingOf(draft.view, `common.security.${name}`);
    if (ownSwitch && name === "authorizationEnabled")
      return known(String(ownSwitch.isOn), value?.at);
    if (value !== undefined && fixedText(draft, value, name) === undefined)
      draft.obstacles.push({
        what: `milvusc can't tell the value of ${name}`,
        span: value.at,
        help: "Set its variable in .env.",
      });
    return value;
  });
  const mode = [undefined, "server", "mutual"][Number(resolvedOf(tls))];
  return [
    ...(isTrue(logins) ? authorizationOn(draft, logins?.at) : [authorizationOff(draft)]),
    claimedAttu(draft),
    // The certificates of an adopted cluster stay where its own values mount them.
    mode !== undefined &&
      !draft.isAdoption &&
      statement(`tls ${mode}`, tls?.at, certificates(draft, "tls", tls, mode === "mutual")),
  ];
}

/** Returns `authorization on`, with what it takes to keep a public root password or an open management port. */
function authorizationOn(draft: Draft, at: Span | undefined): Maybe[] {
  const { view, version, isCheck } = draft;
  const guard = managementSwitchOf(version);
  const isClosed = guard !== undefined && isTrue(settingOf(view, guard.key));
  const isOpen = isAtLeast(version, firstManagementSwitch) && !isClosed;

  const password = settingOf(view, rootPasswordKey);
  const hasPassword =
    password !== undefined &&
    !isAlwaysDefault(draft, rootPasswordKey, password) &&
    hasFeature(version, "rootPassword");
  return [
    statement("authorization on", at, [
      rootPassword(draft) || (!hasPassword && !isCheck && statement("root unmanaged", at)),
      isOpen && statement("management open not-inherited"),
    ]),
  ];
}

/** A cluster file with a way in from outside must say that it wants no login. */
function authorizationOff({ view, isAdoption, isCheck }: Draft): Maybe {
  const ports = view.workloads.flatMap(({ product, ports }) => (product === "milvus" ? ports : []));
  const isPublished = ports.some(
    ({ address, target }) => target !== metricsPort && !isLoopback(currentText(address)),
  );
  const hasRoute = installedRoutes({ view, servers: view.workloads }).length > 0;
  // Another port for the chart's Service becomes `expose client`, which admits all namespaces.
  const hasOwnPort =
    Number(view.values?.value("service", "port")?.text ?? clientPort) !== clientPort;
  const hasWayIn =
    (isAdoption && (ports.length > 0 || hasRoute || hasOwnPort)) ||
    (!isCheck && (isPublished || findOpenAttu(view) !== undefined));
  return hasWayIn && statement("authorization off not-inherited");
}

/** Returns Attu, if other hosts can reach it. */
function findOpenAttu(view: View): Workload | undefined {
  const attu = view.workloads.find(({ product }) => product === "attu");
  const isPublished = attu?.ports.some(({ address }) => !isLoopback(currentText(address)));
  const hasRoute = ["ingress", "route"].some((key) => view.values?.isOn("attu", key, "enabled"));
  return isPublished || hasRoute ? attu : undefined;
}

/** An Attu that is already open has had its first visitor, and would ignore a new administrator. */
function claimedAttu({ view, isCheck }: Draft): Maybe {
  const attu = findOpenAttu(view);
  if (isCheck || attu === undefined) return undefined;

  const textOf = (name: string) => attu.variables.get(name)?.value.text ?? "";
  return (
    hasOpenSetupForm(currentText(attu.image) ?? "", textOf) &&
    statement('allow unclaimed-attu "Attu was already running" not-inherited', attu.at)
  );
}

/** Returns the variable with which each checkout turns authentication on or off, and its default. */
export function loginSwitch(draft: Draft): { name: string; isOn: boolean } | undefined {
  const value = settingOf(draft.view, "common.security.authorizationEnabled");
  if (draft.sharing === undefined || value === undefined) return undefined;

  const name = sharedReference(draft, value)?.split(" ")[1];
  return name ? { name, isOn: isTrue(known(variableOf(value)?.standard ?? "")) } : undefined;
}

/** Whether no checkout needs the setting. Another `.env` may have another value than this one. */
function isAlwaysDefault({ version, sharing }: Draft, key: string, value: Value): boolean {
  return isDefault(version, key, value) && !(value.at && sharing?.isInEnvFile(value.at));
}

function rootPassword(draft: Draft): Maybe {
  const key = rootPasswordKey;
  const value = settingOf(draft.view, key);
  if (value === undefined || isAlwaysDefault(draft, key, value)) return undefined;
  if (!hasFeature(draft.version, "rootPassword")) return undefined;
  const own = secretOf(value);
  if (own?.key === "password") return statement(`root secret ${word(own.name)}`, value.at);
  if (own !== undefined && draft.isAdoption)
    return statement(`root secret ${word(own.name)} ${quoted(own.key)}`, value.at);
  // `config` takes these: any key of a Secret, and a plain password for the rule that reports it.
  if (own !== undefined || (draft.isCheck && value.kind === "known")) return undefined;

  const shared = sharedPassword(draft, value, "Milvus");
  if (shared !== undefined)
    return statement(`root ${shared.replace(/^"/, 'env MILVUS_ROOT_PASSWORD "')}`, value.at);
  return (
    !draft.isAdoption &&
    statement(`root ${fromVariable(draft, "MILVUS_ROOT_PASSWORD", value)}`, value.at)
  );
}

/** Whether Milvus would use this value without the setting. */
export function isDefault(version: string, name: string, value: Value): boolean {
  const found = findKey(version, name);
  if (value.kind !== "known" || found === undefined) return false;
  const usual = found.isWithin ? "" : String(found.key.default ?? "");
  if (found.key.type === "string") return value.text === usual;
  const isSameNumber = usual !== "" && Number(value.text) === Number(usual);
  return value.text === "" || value.text.toLowerCase() === usual.toLowerCase() || isSameNumber;
}

/** Numbers such as `proxy.maxPasswordLength` are no passwords. */
export function isHiddenKey(version: string, { key, value }: Setting): boolean {
  const type = findKey(version, key)?.key.type;
  return type !== "int" && type !== "float" && type !== "bool" && isConfidential(key, value);
}

/** Whether a key only tells the processes where the others are, or concerns a store that is not used. */
export function isWiring(key: string, stores: readonly Store[]): boolean {
  const [section = ""] = key.split(".");
  // Milvus splits the messages for Kafka by this key too.
  if (key === "pulsar.maxMessageSize" && stores.some(({ product }) => product === "kafka"))
    return false;
  if (productOf(section)?.kind === "queue" && !stores.some(({ product }) => product === section))
    return true;
  if (section === "minio" && stores.some(({ product }) => product === "local")) return true;
  return /^(?:\w+Coord|\w+Node|etcd|minio|pulsar|kafka)\.(?:address|ip|port|endpoints|brokerList)$/.test(
    key,
  );
}

export function config(draft: Draft, plain: Deployment): Maybe {
  const { view, version, isCheck } = draft;
  const selected = (kind: Store["kind"]): SelectedDependency => {
    const { product, members } = dependencyOf(plain, kind);
    return { product: productOf(product) as Product, count: members };
  };
  const managed = managedKeysOf({
    metadata: selected("metadata"),
    objects: selected("objects"),
    queue: selected("queue"),
    tls: "off",
  });
  const given = valuesByKey(plain);
  const settings = [...view.settings.values()].map((setting): Maybe => {
    const { key, value, from, at } = setting;
    const isNeeded = isDataKey(key) || (key === groupKeys.log && from === "installer");
    // A chart gets the other keys as a text or as variables, and a statement would print those otherwise.
    if (draft.isAdoption && !isNeeded && (view.chart || from !== "file")) return undefined;
    const name = normalizeKey(key);
    if (managed.has(name) || isWiring(key, view.stores) || isLoadKey(key, plain)) return undefined;
    // Of the keys that other statements set, only these are mere defaults.
    const isRegion = key === "minio.region" && view.stores[1]?.placement === "deployed";
    const isCorrected = given.has(name) && corrections.some((correction) => correction.key === key);
    const isSoft = isRegion || isCorrected || (key === authorityKey && given.get(name) === "");
    if (given.has(name) && (!isSoft || given.get(name) === value.text)) return undefined;
    const keepsOldDefault = isCorrected && from !== "base";
    if (isAlwaysDefault(draft, key, value) && !keepsOldDefault) return undefined;
    const found = findKey(version, key)?.key;
    const isRead = found !== undefined && isReadBy(version, found);
    // A copied milvus.yaml is full of keys of other releases, and nobody chose them.
    if (!isRead && from !== "file") return undefined;
    // A key in quotes would continue the statement before it.
    if (!isRead && word(key) !== key) return undefined;
    const mayBeNew = found === undefined && mayHaveNewKeys(version);
    if (!isRead && !isCheck && !mayBeNew) return undefined;
    const isFlag = found?.type === "bool" && /^(?:true|false|[tf01])$/i.test(value.text);
    const argument =
      isFlag && !(value.at && draft.sharing?.isInEnvFile(value.at))
        ? String(isTrue(value))
        : argumentFor(
            draft,
            key,
            value,
            isHiddenKey(version, setting),
            String(found?.default ?? ""),
          );
    const written = argument !== undefined && statement(`${word(key)} ${argument}`, at ?? value.at);
    return optional(written, !isNeeded);
  });
  return block("config", [...settings, ...loadSettings(draft, plain)]);
}

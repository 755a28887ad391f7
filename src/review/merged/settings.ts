/** Milvus' configuration: what the statements say about it, against what each role gets. */

import { knownText, refersToComponents } from "../../../targets/shared/kubernetes/text.ts";
import { withoutGivenLogins } from "../../../targets/shared/own-values/passwords.ts";
import { mayOverridePassword } from "../../advice/rules/security/default-root-password.ts";
import {
  isSameSetting,
  type StatedSetting,
  settingId,
  statedSettings,
} from "../../catalog/charts/stated-settings.ts";
import { normalizeKey, rootPasswordKey } from "../../catalog/configuration.ts";
import { choosesDataPlace } from "../../catalog/data-names.ts";
import { isPublicSetting } from "../../catalog/public-values.ts";
import { firstManagementSwitch, isAtLeast, managementSwitchOf } from "../../catalog/version.ts";
import type { IrPath } from "../../ir/origins.ts";
import { givenSettings } from "../../ir/own-values.ts";
import { dependencyOf } from "../../ir/queries.ts";
import type { Deployment } from "../../ir/schema.ts";
import type { KeyPath } from "../../ir/value-keys.ts";
import type { Value } from "../../view/value.ts";
import { type Setting, settingOf, type View, type Workload } from "../../view/view.ts";
import {
  clientRoleOf,
  type Difference,
  quoted,
  rolesOf,
  type StatedAndMerged,
} from "./difference.ts";
import { isGiven } from "./read-back.ts";

export const authorizationKey = "common.security.authorizationEnabled";
export const tlsKey = "common.security.tlsMode";

export function settingDifferences(comparison: StatedAndMerged): readonly Difference[] {
  return [
    ...switchDifferences(comparison),
    ...rootPasswordDifference(comparison),
    ...rolesOf(comparison.merged).flatMap((role) => roleDifferences(role, comparison)),
  ];
}

export function roleSetting(view: View, role: Workload | undefined, key: string) {
  return view.roleSettings?.get(role?.name ?? "")?.get(normalizeKey(key));
}

/** Whether nothing that was not read can change this key for the role. A variable beats every file. */
export function isSettled(
  key: string,
  role: Workload | undefined,
  { deployment, merged }: Pick<StatedAndMerged, "deployment" | "merged">,
): boolean {
  const setting = roleSetting(merged, role, key);
  const isOfRole = (path: KeyPath) =>
    rolesOf(merged).every(({ name }) => name === role?.name || !path.includes(name));
  const given = givenSettings(deployment, merged.target).filter(isOfRole);
  if (isGiven(setting?.at) || setting?.value.kind === "unknown") return false;
  if (setting?.from === "variable") return given.every((path) => !/env$/i.test(path.at(-1) ?? ""));

  const hasUnread = merged.unread.some(({ workload = role?.name }) => workload === role?.name);
  return given.length === 0 && !hasUnread;
}

/** A key that protects a connection. Its absence means "off", so leaving it out defeats the statement too. */
interface Switch {
  readonly key: string;
  readonly subject: string;
  readonly statement: IrPath;
  readonly isStated: boolean;
  readonly stateOf: (text: string) => string;
}

export function flagState(text: string): string {
  return /^(?:true|t|1)$/i.test(text) ? "on" : "off";
}

export function tlsState(text: string): string {
  return ["off", "server", "mutual"][Number(text)] ?? quoted(text);
}

function switchesOf(deployment: Deployment): readonly Switch[] {
  const store = (kind: "metadata" | "objects" | "queue") => {
    const { product } = dependencyOf(deployment, kind);
    const external = deployment.externals.find(({ name }) => name === product);
    return {
      subject: `TLS for the connection to ${product}`,
      statement: ["externals", product] as const,
      // Import leaves the certificates of etcd and Kafka in the own values, and writes no `tls` for them.
      isStated: external !== undefined && (external.tls || kind === "objects"),
    };
  };

  return [
    {
      key: authorizationKey,
      subject: "authorization",
      statement: ["authorization"],
      isStated: true,
      stateOf: flagState,
    },
    {
      key: tlsKey,
      subject: "TLS",
      statement: ["tls"],
      isStated: deployment.stated?.tls === true,
      stateOf: tlsState,
    },
    { ...store("objects"), key: "minio.useSSL", stateOf: flagState },
    { ...store("metadata"), key: "etcd.ssl.enabled", stateOf: flagState },
    {
      ...store("queue"),
      key: "kafka.securityProtocol",
      stateOf: (text) => (text.endsWith("SSL") ? "on" : "off"),
    },
  ];
}

function switchDifferences(comparison: StatedAndMerged): readonly Difference[] {
  const { deployment, stated, merged } = comparison;
  const role = clientRoleOf(merged);

  return switchesOf(deployment).flatMap(({ key, subject, statement, isStated, stateOf }) => {
    if (!isStated || role === undefined || !isSettled(key, role, comparison)) return [];
    const setting = roleSetting(merged, role, key);
    const wanted = stateOf(roleSetting(stated, clientRoleOf(stated), key)?.value.text ?? "");
    const deployed = stateOf(setting?.value.text ?? "");
    if (wanted === deployed || setting?.value.kind === "symbolic") return [];
    const adaptation =
      key === authorizationKey ? authorizationAsDeployed(deployed, comparison) : undefined;
    return {
      subject,
      stated: wanted,
      deployed,
      isVital: true,
      statement,
      adaptation,
      at: setting?.at,
    };
  });
}

/** A bare `authorization on` would close the management port, and doesn't build with the default root password. */
function authorizationAsDeployed(state: string, { deployment, merged }: StatedAndMerged): string {
  if (state === "off") return "authorization off";

  const guard = managementSwitchOf(deployment.milvusVersion);
  const isClosed = guard && flagState(settingOf(merged, guard.key)?.text ?? "") === "on";
  const isOpen = isAtLeast(deployment.milvusVersion, firstManagementSwitch) && !isClosed;
  const settings = [
    ...(mayOverridePassword(deployment) ? [] : ["root unmanaged"]),
    ...(isOpen ? ["management open"] : []),
  ];
  return settings.length > 0 ? `authorization on { ${settings.join("; ")} }` : "authorization on";
}

/** One role is enough: the coordinator creates the user. */
function rootPasswordDifference(comparison: StatedAndMerged): readonly Difference[] {
  const { deployment, stated, merged } = comparison;
  const wanted = deployment.rootPassword && settingOf(stated, rootPasswordKey);
  const setting = merged.settings.get(normalizeKey(rootPasswordKey));
  const isOpen = rolesOf(merged).some((role) => !isSettled(rootPasswordKey, role, comparison));
  if (!wanted || wanted.text === setting?.value.text || isOpen) return [];

  return [
    {
      subject: "the root password",
      stated: shown(rootPasswordKey, wanted),
      deployed: setting ? shown(rootPasswordKey, setting.value, "another") : "the default password",
      isVital: true,
      statement: ["authorization", "root"],
      at: setting?.at,
    },
  ];
}

/** Messages end up in the logs of CI. */
function shown(key: string, value: Pick<Value, "kind" | "text"> | undefined, which = "a"): string {
  if (value?.kind === "symbolic") return value.text;
  return value?.text && !isPublicSetting(key, value.text)
    ? `${which} hidden value`
    : quoted(value?.text);
}

/** The keys of `config` and of `variables` must arrive. Any other key of the program may be left to the installer. */
function roleDifferences(role: Workload, comparison: StatedAndMerged): readonly Difference[] {
  const { stated, merged, isOwn } = comparison;
  const deployment = withoutGivenLogins(comparison.deployment, merged.target);
  const component = deployment.components.find(({ role: name }) => name === role.component);
  if (component === undefined) return [];
  const statedRole = rolesOf(stated).find(({ name }) => name === role.name);

  const keys = [...statedSettings(deployment, component)].flatMap(([id, said]) => {
    const [ours, theirs] = [roleSetting(stated, statedRole, id), roleSetting(merged, role, id)];
    const isOwnSetting = theirs?.from !== "installer" && isOwn(theirs?.at);
    const isExpected = said.key !== undefined && ours !== undefined;
    if (!(isOwnSetting || isExpected) || !isSettled(id, role, comparison)) return [];

    const wanted = ours?.value ?? ({ kind: "known", text: knownText(said.value) ?? "" } as const);
    if (agrees(id, said, wanted.text, theirs, merged)) return [];
    const key = said.key ?? merged.settings.get(id)?.key ?? id;
    const isSwitch = [authorizationKey, tlsKey].some((name) => settingId(name, deployment) === id);
    return {
      subject: key,
      stated: shown(key, wanted),
      deployed: shown(key, theirs?.value, "another"),
      isVital: isSwitch || choosesDataPlace(key) || (isOwnSetting && isLogin(key)),
      statement: said.key ? ["configuration", said.key] : ["components", component.name],
      at: theirs?.at,
    } satisfies Difference;
  });

  return [...keys, ...variableDifferences(role, statedRole, comparison)];
}

function isLogin(key: string): boolean {
  return /^(?:minio\.(?:accessKeyID|secretAccessKey)|kafka\.sasl|etcd\.(?:auth|ssl)\.|tls\.)/.test(
    key,
  );
}

function agrees(
  id: string,
  said: StatedSetting,
  wanted: string,
  setting: Setting | undefined,
  { place }: View,
): boolean {
  const text = setting?.value.text ?? "";
  if (wanted === text || isSameSetting(id, wanted, text)) return true;
  // The Services of deployed stores are named after the release, and have several valid spellings.
  const host = text.replace(/^\w+:\/\//, "");
  return refersToComponents(said.value) && host.startsWith(place.release?.text ?? "");
}

function variableDifferences(
  role: Workload,
  statedRole: Workload | undefined,
  { deployment, merged }: StatedAndMerged,
): readonly Difference[] {
  const names = deployment.stated?.components[role.component]?.variables ?? [];
  const isListGiven = givenSettings(deployment, merged.target).some((path) =>
    /env$/i.test(path.at(-1) ?? ""),
  );

  return (isListGiven ? [] : names).flatMap((name) => {
    const [wanted, variable] = [statedRole?.variables.get(name), role.variables.get(name)];
    if (wanted === undefined || wanted.value.text === variable?.value.text) return [];
    return {
      subject: `${role.component}'s variable ${name}`,
      stated: shown(name, wanted.value),
      deployed: shown(name, variable?.value, "another"),
      isVital: false,
      statement: ["components", role.component, "variables", name],
      at: variable?.at,
    } satisfies Difference;
  });
}

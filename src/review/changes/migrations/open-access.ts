/** Finds the pins for the access that earlier releases gave by default, so that an update cuts no client off. */

import { defaultRootPassword } from "../../../advice/rules/security/default-root-password.ts";
import { exposedConsole } from "../../../advice/rules/security/exposed-console.ts";
import { missingAuthorization } from "../../../advice/rules/security/missing-authorization.ts";
import { unclaimedAttu } from "../../../advice/rules/security/unclaimed-attu.ts";
import { hasDatabase } from "../../../catalog/components/attu.ts";
import { normalizeKey, rootPasswordKey } from "../../../catalog/configuration.ts";
import { isTrue } from "../../../catalog/keys/values.ts";
import { correctionOf, quietLog } from "../../../catalog/milvus/corrections.ts";
import { loggedKeyCode } from "../../../catalog/milvus/logged-key.ts";
import { clientPort } from "../../../catalog/milvus/roles.ts";
import { productOf } from "../../../catalog/products.ts";
import { firstManagementSwitch, isAtLeast, managementSwitchOf } from "../../../catalog/version.ts";
import { exposedStore } from "../../../compiler/passes/ports/exposed-store.ts";
import { printText } from "../../../compiler/syntax/print.ts";
import { hasChartDefaults } from "../../../ir/own-values.ts";
import { clientPublications, dependencyOf, isKubernetes } from "../../../ir/queries.ts";
import { admitsOnlyNamespace } from "../../../ir/reach.ts";
import { resolvedOf } from "../../../view/value.ts";
import { settingOf } from "../../../view/view.ts";
import type { Grant } from "../access/grants.ts";
import { readGrants } from "../access/table.ts";
import { errorsOf, isDefault, type MigratedCluster, type Pin } from "./pin.ts";

/** In release 0.18, ports were open unless the cluster file closed them. */
export function accessPins(cluster: MigratedCluster): readonly Pin[] {
  const finders = [clientPins, rootPins, managementPins, storeLoginPins];
  return finders.flatMap((find) => find(cluster));
}

/** In release 0.19, authentication opened the client port, Attu needed no login, and children inherited all pins. */
export function loginPins(cluster: MigratedCluster): readonly Pin[] {
  const { old } = cluster;
  const isMutual = resolvedOf(settingOf(old, "common.security.tlsMode")) === "2";
  const hadLogin = wasOn(cluster, authorizationKey) || isMutual;
  return [
    ...(hadLogin && isKubernetes(cluster.target.name) ? clientPins(cluster) : []),
    ...(settingOf(old, rootPasswordKey) === undefined ? rootPins(cluster) : []),
    ...attuPins(cluster),
  ];
}

/** Returns whether everybody had such access. The saved state of a stopped cluster has no ports, so that is assumed. */
function wasOpen({ old, isStopped }: MigratedCluster, isMeant: (grant: Grant) => boolean): boolean {
  const isOpen = ({ direction, peer }: Grant) => direction === "ingress" && peer.kind === "anybody";
  return isStopped === true || readGrants(old, old).filter(isOpen).some(isMeant);
}

function wasOn({ old }: MigratedCluster, key: string): boolean {
  return isTrue(resolvedOf(settingOf(old, key)));
}

const authorizationKey = "common.security.authorizationEnabled";

function clientPins(cluster: MigratedCluster): readonly Pin[] {
  const { deployment, pinned, target } = cluster;
  if (!clientPublications(deployment).some((publication) => publication.isDefault)) return [];
  const loopback = `\`expose client 127.0.0.1:${clientPort}\``;

  if (!isKubernetes(target.name)) {
    const isClientPort = ({ key, ports }: Grant) =>
      key.startsWith("clients") && ports?.[0] === clientPort;
    if (!wasOpen(cluster, isClientPort)) return [];
    return [
      {
        path: [["expose client", `${clientPort} not-inherited`]],
        why: "clients on other hosts could no longer connect",
        alternative: `If only this host needs to connect, add ${loopback} yourself instead of using --fix.`,
      },
    ];
  }

  // `expose client 19530` would also open the port, but on Compose too.
  if (!admitsOnlyNamespace(target.reach(pinned))) return [];
  if (!wasOpen(cluster, ({ isForClients }) => isForClients)) return [];
  return [
    {
      path: [[`target ${target.name}`], ["clients", "all not-inherited"]],
      why: "clients in other namespaces could no longer connect",
      alternative:
        "To admit only some namespaces, add `clients namespace NAME` to the `target` block instead of using --fix.",
    },
  ];
}

/** Up to release 0.20, a port that other hosts can reach needed no statement about logins. */
export function authorizationPins(cluster: MigratedCluster): readonly Pin[] {
  if (wasOn(cluster, authorizationKey) || errorsOf(missingAuthorization, cluster).length === 0)
    return [];
  if (!wasOpen(cluster, ({ isForClients, key }) => isForClients || key.startsWith("clients")))
    return [];
  return [
    {
      path: [["authorization", "off not-inherited"]],
      why: "the build would fail, because Milvus now needs `authorization on` or `off` if other hosts can reach it",
      alternative: "To require authentication instead, see `milvusc explain passwords`.",
    },
  ];
}

function attuPins(cluster: MigratedCluster): readonly Pin[] {
  const oldAttu = cluster.old.workloads.find(({ product }) => product === "attu");
  if (oldAttu === undefined || !wasOpen(cluster, ({ key }) => key.startsWith("attu"))) return [];

  const needsChoice =
    isDefault(cluster, ["authorization"]) &&
    [missingAuthorization, exposedConsole].some((rule) => errorsOf(rule, cluster).includes("attu"));
  const choicePin: Pin = {
    path: [["authorization", "off not-inherited"]],
    why: "the build would fail, because Attu now needs `authorization on` or `off` if other hosts can reach it",
    alternative: "To require authentication instead, see `milvusc explain passwords`.",
  };

  const needsAdministrator =
    hasDatabase(resolvedOf(oldAttu.image) ?? "") && errorsOf(unclaimedAttu, cluster).length > 0;
  const administratorPin: Pin = {
    path: [["allow unclaimed-attu", '"Attu was already running" not-inherited']],
    why: "the build would fail, because Attu now needs an administrator if other hosts can reach it",
    alternative:
      "If Attu has no account yet, its first visitor will become the administrator. To prevent that, see " +
      "`milvusc explain unclaimed-attu`.",
  };
  return [...(needsChoice ? [choicePin] : []), ...(needsAdministrator ? [administratorPin] : [])];
}

/** A `root secret` would name a Secret that does not exist yet, and Milvus would not start. */
function rootPins(cluster: MigratedCluster): readonly Pin[] {
  if (!wasOn(cluster, authorizationKey) || errorsOf(defaultRootPassword, cluster).length === 0)
    return [];
  return [
    {
      path: [
        ["authorization", "on"],
        ["root", "unmanaged"],
      ],
      why: "the build would fail, because `authorization on` now needs a root password",
      alternative:
        'Unless you have changed it, the root password is the public "Milvus". To replace it, add ' +
        "`root generated secret milvus-root` to the `authorization` block, " +
        "and run `milvusc apply --set-root-password`.",
    },
  ];
}

function managementPins(cluster: MigratedCluster): readonly Pin[] {
  const { authorization, milvusVersion } = cluster.deployment;
  if (!authorization || !isAtLeast(milvusVersion, firstManagementSwitch)) return [];
  if (!isDefault(cluster, ["authorization", "management"]) || !wasOn(cluster, authorizationKey))
    return [];

  // The key may be set in `config`, and the old cluster may have run another minor version with another key.
  const [oldKey, key] = [resolvedOf(cluster.old.milvus) ?? milvusVersion, milvusVersion].map(
    (version) => managementSwitchOf(version)?.key,
  );
  const wasProtected = oldKey !== undefined && settingOf(cluster.old, oldKey) !== undefined;
  if (wasProtected || (key !== undefined && !isDefault(cluster, ["configuration", key]))) return [];

  return [
    {
      path: [
        ["authorization", "on"],
        ["management", "open not-inherited"],
      ],
      why: key
        ? "the web UI and other tools on port 9091 would be rejected unless they send a password"
        : `the build would fail, because Milvus ${milvusVersion} cannot protect port 9091`,
      alternative: key
        ? "It's safer to protect port 9091. To do that, use `management closed` instead of `management open`."
        : "To protect port 9091, upgrade Milvus afterwards.",
    },
  ];
}

function storeLoginPins(cluster: MigratedCluster): readonly Pin[] {
  const { product, members } = dependencyOf(cluster.deployment, "objects");
  const login = productOf(product)?.wellKnownCredentials;
  if (login === undefined || !isDefault(cluster, ["dependencies", "objects", "credentials"]))
    return [];

  const isRefused = [exposedStore, exposedConsole].some((rule) =>
    errorsOf(rule, cluster).includes(product),
  );
  if (!isRefused || !wasOpen(cluster, ({ key }) => key.startsWith(product))) return [];

  const [user, password] = [login.user, login.password].map((text) => printText(String(text)));
  return [
    {
      path: [
        [`storage ${product}`, members > 1 ? `(${members})` : ""],
        ["credentials", `not-inherited { access-key ${user}; secret-key ${password} }`],
      ],
      why: `the build would fail, because ${product} now needs explicit \`credentials\` if its port is published`,
      alternative:
        `The default credentials of ${product} are publicly known. To replace them, ` +
        "see `milvusc explain passwords`.",
    },
  ];
}

/** Keeps the log level of the roles that print the object store's key, so that they don't restart. */
export function logLevelPins({ old, deployment, pinned, target }: MigratedCluster): readonly Pin[] {
  const isQuieted = deployment.components.some(
    ({ name, variables }) =>
      variables.some((variable) => correctionOf(variable) === quietLog) &&
      pinned.origins.spanOf(["components", name, "variables", quietLog.variable]) === undefined &&
      pinned.origins.spanOf(["configuration", "log.level"]) === undefined,
  );
  if (!isQuieted || hasChartDefaults(deployment, target.name)) return [];

  const hadLevel = [old.settings, ...(old.roleSettings?.values() ?? [])].some(
    (settings) => resolvedOf(settingOf({ settings }, "log.level")) === quietLog.value,
  );
  const isOverridden = target
    .ownSettings?.(pinned)
    .some(({ name }) => normalizeKey(name) === "loglevel");
  if (hadLevel || isOverridden) return [];

  return [
    {
      path: [[`allow ${loggedKeyCode}`, '"Milvus already logged the key" not-inherited']],
      why: "Milvus would restart with the log level `warn`, which keeps the object store's secret key out of its log",
      alternative:
        "It's safer to remove `allow logged-storage-key` again, accept the restart, and then replace the key.",
    },
  ];
}

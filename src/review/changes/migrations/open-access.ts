/** Finds the pins for the access that milvusc 0.18 gave by default, so that an update cuts no client off. */

import { isTrue } from "../../../compiler/catalog/keys/values.ts";
import { clientPort } from "../../../compiler/catalog/milvus/roles.ts";
import { productOf } from "../../../compiler/catalog/products.ts";
import {
  firstManagementSwitch,
  isAtLeast,
  managementSwitchOf,
} from "../../../compiler/catalog/version.ts";
import { clientPublications, dependencyOf, isKubernetes } from "../../../compiler/model/queries.ts";
import { admitsOnlyNamespace } from "../../../compiler/model/reach.ts";
import { resolvedOf } from "../../../compiler/read/value.ts";
import { settingOf } from "../../../compiler/read/view.ts";
import { exposedStore } from "../../../compiler/rules/ports/exposed-store.ts";
import type { Rule } from "../../../compiler/rules/rule.ts";
import { defaultRootPassword } from "../../../compiler/rules/security/default-root-password.ts";
import { exposedConsole } from "../../../compiler/rules/security/exposed-console.ts";
import { missingAuthorization } from "../../../compiler/rules/security/missing-authorization.ts";
import { printText } from "../../../compiler/syntax/print.ts";
import type { Grant } from "../access/grants.ts";
import { readGrants } from "../access/table.ts";
import { isDefault, type MigratedCluster, type Pin } from "./pin.ts";

export function accessPins(cluster: MigratedCluster): readonly Pin[] {
  const finders = [clientPins, authorizationPins, rootPins, managementPins, storeLoginPins];
  return finders.flatMap((find) => find(cluster));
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

/** Returns the components in which a rule finds an error. A finding about the whole cluster has none. */
function errorsOf(
  rule: Rule,
  { pinned, target }: MigratedCluster,
): readonly (string | undefined)[] {
  return rule
    .run([pinned], { targetsOf: () => [target.name], tableOf: () => target.reach(pinned) })
    .filter(({ diagnostic }) => diagnostic.severity === "error")
    .map(({ diagnostic }) => diagnostic.component);
}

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
        path: [["expose client", String(clientPort)]],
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
      path: [[`target ${target.name}`], ["clients", "all"]],
      why: "clients in other namespaces could no longer connect",
      alternative:
        "To admit only some namespaces, add `clients namespace NAME` to the `target` block instead of `clients all`.",
    },
  ];
}

function authorizationPins(cluster: MigratedCluster): readonly Pin[] {
  if (wasOn(cluster, authorizationKey) || errorsOf(missingAuthorization, cluster).length === 0)
    return [];
  if (!wasOpen(cluster, ({ isForClients }) => isForClients)) return [];
  return [
    {
      path: [["authorization", "off"]],
      why: "the build would fail, because a load balancer, Ingress or gateway now needs `authorization on` or `off`",
      alternative: "To require authentication instead, see `milvusc explain passwords`.",
    },
  ];
}

/** A `root` setting would name a Secret that does not exist yet, and Milvus would not start. */
function rootPins(cluster: MigratedCluster): readonly Pin[] {
  if (!wasOn(cluster, authorizationKey) || errorsOf(defaultRootPassword, cluster).length === 0)
    return [];
  return [
    {
      path: [["allow default-root-password", '"the root password is not set by this file"']],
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
        ["management", "open"],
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
        ["credentials", `{ access-key ${user}; secret-key ${password} }`],
      ],
      why: `the build would fail, because ${product} now needs explicit \`credentials\` if its port is published`,
      alternative:
        `The default credentials of ${product} are publicly known. To replace them, ` +
        "see `milvusc explain passwords`.",
    },
  ];
}

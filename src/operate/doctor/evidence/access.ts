/** Who else can connect to a published port. Only root can read the firewall, so these are no findings. */

import { isTrue } from "../../../catalog/keys/values.ts";
import { clientPort } from "../../../catalog/milvus/roles.ts";
import { isLoopback } from "../../../ir/queries.ts";
import { isBefore } from "../../cluster/docker/versions.ts";
import { settingIn } from "../../cluster/settings.ts";
import { isBalancer, type Member, type System, servesClients } from "../../cluster/system.ts";

/** docs.docker.com/engine/network/port-publishing */
const firstDockerWithClosedLoopback = "28.0.0";

const lanLine =
  "Your Docker is older than version 28, so other hosts on your LAN can also reach ports that are published on " +
  "127.0.0.1. To keep them out, upgrade Docker, or see `milvusc explain linux-server`.";

/** docs.docker.com/engine/network/packet-filtering-firewalls */
const ufwLine =
  "Other hosts can connect without authentication, and ufw doesn't block ports that Docker publishes. See " +
  "`milvusc explain linux-server`.";

/** Returns a sentence for each way in. Only root's Docker forwards packets past the host's firewall. */
export function describeAccess(system: System): readonly string[] {
  const { host, platform, members } = system;
  if (host?.engine !== "docker" || host.user !== undefined) return [];

  const hasLoopbackPort = members
    .flatMap(({ boundPorts = [] }) => boundPorts)
    .some(({ address = "" }) => isLoopback(address));
  const isOpen = members.some(publishesToOtherHosts) && !hasLogin(system);

  if (isOpen) return [ufwLine];
  return hasLoopbackPort && isBefore(platform.version, firstDockerWithClosedLoopback)
    ? [lanLine]
    : [];
}

function publishesToOtherHosts(member: Member): boolean {
  const port = member.clientPort ?? clientPort;
  const ports = servesClients(member) || isBalancer(member) ? (member.boundPorts ?? []) : [];
  return ports.some(({ target, address = "" }) => target === port && !isLoopback(address));
}

/** A Milvus that has not answered may want a login too. */
function hasLogin({ members, running, file }: System): boolean {
  return members.filter(servesClients).every((member) => {
    const setting = (key: string): string | undefined =>
      settingIn(member, running, key) ?? settingIn(member, file, key);
    return (
      member.request?.outcome !== "answered" ||
      member.request.takesDefaultLogin === true ||
      isTrue(setting("common.security.authorizationEnabled")) ||
      setting("common.security.tlsMode") === "2"
    );
  });
}

/** Reports components that cannot join a shared network, or that need to and have not. */

import { advising, toWrite } from "../../src/base/diagnostics/advice.ts";
import { accessRole, isMilvus } from "../../src/ir/queries.ts";
import type { Limits } from "../shared/support.ts";
import { rolesOutside } from "./attachment.ts";
import type { Layout } from "./layout.ts";
import type { summary } from "./summary.ts";

type ComposeLimits = Limits<typeof summary.codes>;

/** On a shared network, the balancer can answer for the proxies. It cannot connect out for any role. */
export function checkJoinedRoles(
  { deployment, attachments: { joined, networksOf } }: Layout,
  { unsupported }: ComposeLimits,
): void {
  const roles = deployment.components.filter(isMilvus).map(({ name }) => name);
  const all = advising`Use ${toWrite(`members ${roles.join(", ")}`)}`;
  for (const one of joined) {
    const absent = roles
      .filter((name) => name !== accessRole(deployment) && one.setting.members.includes(name))
      .filter((name) => !networksOf.get(name)?.includes(one.name));
    if (absent.length === 0) continue;
    const others = rolesOutside(one, deployment).join(", ");
    unsupported(
      "someRoles",
      one.setting.path,
      { roles: absent.join(", "), network: one.name, others },
      advising`Milvus roles must be able to reach each other on every network they join. ${all}, or list only
        \`proxy\` if the network is just for clients.`,
    );
  }
}

/** An external service with a short host name is probably a container, which its callers reach only on its network. */
export function checkJoinedHosts(
  { deployment, attachments: { joined, networksOf } }: Layout,
  { dropped }: ComposeLimits,
): void {
  const [network] = joined;
  if (network === undefined) return;

  const { components, connections, externals } = deployment;
  const outside = components.filter(
    (component) => !joined.some(({ name }) => networksOf.get(component.name)?.includes(name)),
  );
  for (const { name, addresses } of externals) {
    const host = addresses.find((address) => /^(?!localhost$)[\w-]+$/.test(address.host))?.host;
    const callers = outside.filter((component) =>
      connections.some(({ from, to }) => from === component.name && to === name),
    );
    if (host === undefined || callers.length === 0) continue;

    // One role can only join together with all others.
    const needed = components.filter(
      (component) => callers.includes(component) || (isMilvus(component) && callers.some(isMilvus)),
    );
    const members = new Set([...network.setting.members, ...needed.map((member) => member.name)]);
    const condition =
      network.setting.isClientOnly && callers.some(isMilvus) ? " and remove `ports client`" : "";
    dropped(
      "unjoined",
      network.setting.path,
      { host, roles: callers.map((caller) => caller.name).join(", "), network: network.name },
      advising`Set ${toWrite(`members ${[...members].join(", ")}`)}${condition}. If "${host}" isn't a container, use
        its full host name.`,
    );
  }
}

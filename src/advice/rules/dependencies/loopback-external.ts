import { within } from "../../../compiler/passes/fixes.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { isOwnHost } from "../../../ir/hosts.ts";
import { peerName } from "../../../ir/replication.ts";

export const messages = {
  own: message`the address "${"address"}" points to Milvus's own container, not to the external service`,
  dialled: message`Milvus tries to reach ${"what"} at ${"host"}, but that address points to its own container`,
  unset: message`"${"name"}" has no address for ${"what"}, so Milvus will look for it in its own container`,
  disabled: message`no ${"what"} is enabled, but Milvus needs one`,
  role: message`only some roles have the address of ${"what"}, and the others will look for it in their own container`,
};

export const loopbackExternal = defineRule({
  code: "loopback-external",
  severity: "error",
  summary: "an external service's address points to Milvus's own container",
  why: "Milvus would connect to its own container and never reach the service.",
  help: "Use a host name or address that can be reached from other containers.",
  source: "milvus-io/milvus#44300, #16844",
  messages,
  examples: {
    wrong: 'external kafka "localhost:9092"',
    right: 'external kafka "host.docker.internal:9092"',
  },
  check({ deployment, targets, written, report }) {
    const isOnDocker = targets.every((target) => target === "compose");
    for (const { name, addresses } of deployment.externals) {
      const own = addresses.find(({ host }) => isOwnHost(host));
      // `invalid-standby` reports the address of the other site.
      if (own === undefined || name === peerName) continue;
      const address = `${own.host}:${own.port}`;
      const at = ["externals", name] as const;
      report("own", {
        at: within(written(at), address) ?? at,
        params: { address },
        ...(isOnDocker && { help: adviseHost(own.port) }),
      });
    }
  },
  yaml: { via: "yaml-rules" },
});

function adviseHost(port: number): string {
  return (
    `If the service runs on the Docker host, use "host.docker.internal:${port}". Otherwise, use the name or ` +
    "address of its host."
  );
}

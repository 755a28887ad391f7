import { within } from "../fixes.ts";
import { defineRule, message } from "../rule.ts";

/** Matches loopback addresses and the wildcard addresses 0.0.0.0 and [::]. */
const ownAddress = /^(?:localhost|127\.\d+\.\d+\.\d+|0\.0\.0\.0|\[(?:0*:)*:?0*[01]?\])$/i;

export const loopbackExternal = defineRule({
  code: "loopback-external",
  severity: "error",
  summary: "the address of an external service points to the container itself",
  why: "Milvus would connect to its own container and never reach the service.",
  help: "Use a name or address that other machines can reach.",
  source: "milvus-io/milvus#44300, #16844",
  messages: { own: message`"${"address"}" points to the container itself, not to the service` },
  examples: {
    wrong: 'external kafka "localhost:9092"',
    right: 'external kafka "host.docker.internal:9092"',
  },
  check({ deployment, written, report }) {
    for (const { name, addresses } of deployment.externals) {
      const own = addresses.find(({ host }) => ownAddress.test(host));
      if (own === undefined) continue;
      const address = `${own.host}:${own.port}`;
      const at = ["externals", name] as const;
      report("own", { at: within(written(at), address) ?? at, params: { address } });
    }
  },
});

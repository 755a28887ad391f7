import { isAtLeast } from "../../../catalog/version.ts";
import { message } from "../../../compiler/passes/rule.ts";
import { isOwnHost } from "../../../ir/hosts.ts";
import { etcdOption } from "../../../view/cluster/commands.ts";
import { splitAddresses } from "../../../view/cluster/dialled.ts";
import { hostOf } from "../../../view/cluster/stores.ts";
import { currentText } from "../../../view/value.ts";
import { defineFileRule } from "../rule.ts";
import { hasOnlyServices, sharesLoopback } from "../view-queries.ts";

export const advertisedLoopback = defineFileRule({
  code: "advertised-loopback",
  severity: "warning",
  summary: "etcd advertises an address that its clients can't reach",
  why: "Milvus 2.5 and later check etcd's health at the advertised address.",
  help: "Set etcd's advertised address to the host name that Milvus connects to.",
  source: "milvus-io/milvus#39538, #40804",
  messages: {
    loopback: message`"${"name"}" advertises the address ${"host"}, where its clients can't reach it`,
  },
  examples: {
    wrong: {
      etcd:
        "command: etcd --data-dir /etcd --listen-client-urls http://0.0.0.0:2379 " +
        "--advertise-client-urls http://127.0.0.1:2379",
    },
    right: {},
  },
  check({ view, servers, version, roles: [role], unread, report }) {
    if (role === undefined || sharesLoopback(role)) return;
    for (const server of servers.filter(({ product }) => product === "etcd")) {
      const urls = etcdOption(server, "advertise-client-urls");
      const hosts = splitAddresses(currentText(urls)).map(hostOf);
      const isNobody = (host: string): boolean =>
        /^[\w-]+$/.test(host) &&
        hasOnlyServices(role) &&
        unread.length === 0 &&
        ![...view.workloads, ...view.neighbours].some((one) =>
          one.hosts.some((name) => name.toLowerCase() === host),
        );
      if (!urls?.at || !hosts.every((host) => isOwnHost(host) || isNobody(host))) continue;
      report("loopback", {
        at: urls.at,
        component: server.component,
        params: { name: server.name, host: hosts[0] ?? "" },
        severity: version !== undefined && isAtLeast(version, "2.5.0") ? "warning" : "note",
        asksNothing: true,
        help: `Set etcd's \`advertise-client-urls\` to http://${server.hosts[0]}:2379.`,
      });
    }
  },
});

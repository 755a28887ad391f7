import { isOwnHost } from "../../model/hosts.ts";
import { hostOf } from "../../read/cluster/stores.ts";
import { currentText } from "../../read/value.ts";
import { dialledHosts } from "../dialled.ts";
import { defineFileRule, message } from "../rule.ts";
import { hasOnlyServices } from "../view-queries.ts";

export const unknownHost = defineFileRule({
  code: "unknown-host",
  severity: "warning",
  harm: "start",
  summary: "Milvus dials a name that nothing in the files has",
  why: "Unless another file adds this service, Milvus cannot start.",
  help: "Add the store, or correct the address.",
  source: "docs.docker.com/compose/how-tos/networking",
  messages: {
    dialled: message`Milvus dials "${"host"}", but no service has this name`,
    off: message`${"what"} is turned off, and no external one is enabled`,
    awaited: message`${"name"} waits for "${"workload"}", but no service has this name`,
  },
  examples: {
    wrong: { standalone: "ETCD_ENDPOINTS: milvus-etcd:2379" },
    right: {},
  },
  check(context) {
    const { view, servers, unread, report } = context;
    const all = [...view.workloads, ...view.neighbours];
    const hosts = new Set(all.flatMap((one) => one.hosts.map((host) => host.toLowerCase())));
    for (const { role, store, address, host, what } of dialledHosts(context)) {
      const place = { at: address?.at ?? role.at, component: store.product };
      // `loopback-external` reports this.
      if (isOwnHost(host)) continue;
      if (view.chart !== undefined && host !== "" && address?.at === undefined)
        report("off", {
          ...place,
          params: { what },
          help: "Enable the store or its `external…` section.",
        });
      else if (
        unread.length === 0 &&
        hasOnlyServices(role) &&
        /^[\w-]+$/.test(host) &&
        !hosts.has(host)
      )
        report("dialled", { ...place, params: { host } });
    }
    const names = new Set(all.map(({ name }) => name));
    // A store that is dialled too is reported there.
    for (const { addresses } of view.stores) names.add(hostOf(currentText(addresses[0])));
    for (const { name, waitsFor = [] } of unread.length > 0 ? [] : servers)
      for (const { workload, at } of waitsFor)
        if (!names.has(workload))
          report("awaited", {
            at,
            params: { name, workload },
            help: "Add the service, or correct the name.",
          });
  },
});

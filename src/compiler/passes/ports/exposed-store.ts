import { publicationPath } from "../../../ir/origins.ts";
import { publishedComponent } from "../queries.ts";
import { defineRule, message } from "../rule.ts";
import {
  clientPortLabels,
  findPublished,
  loginVariantOf,
  requireCredentials,
} from "./published.ts";
import { needsSpecificMember } from "./shared-host-port.ts";

export const exposedStore = defineRule({
  code: "exposed-store",
  severity: { development: "warning", test: "error", production: "error" },
  summary: "etcd, the message queue or the object store is open to other hosts",
  why: "Anyone who can reach the port can read, change and delete all the data that Milvus stores there.",
  help: "Publish the port on 127.0.0.1 only. Containers that need it can join the cluster's network instead.",
  source: "etcd.io/docs op-guide/security",
  messages: {
    loginless: message`${"component"} is open to ${"who"} without authentication`,
    known: message`${"component"} is open to ${"who"}, and its password is a default or written in plain text`,
    login: message`${"component"} is open to ${"who"}`,
    unprotected: message`port ${"port"} of "${"name"}" (SeaweedFS's ${"server"}) is open to other hosts without
      authentication`,
    service: message`"${"name"}" is open to other hosts through a ${"service"}`,
  },
  examples: {
    wrong: "expose etcd 2379",
    right: "expose etcd 127.0.0.1:2379",
  },
  check(context) {
    const { deployment, targets, nameOf, report } = context;
    for (const port of findPublished(context, "store")) {
      const { publication, listener, who, isNarrowed, advice } = port;
      const component = publishedComponent(deployment, publication);
      // Left to `shared-host-port`: several members cannot share a host port, even on loopback.
      if (needsSpecificMember(component, publication, targets)) continue;

      report(loginVariantOf(listener), {
        at: publicationPath(publication),
        openPort: listener.port,
        see: clientPortLabels(context, publication),
        params: { component: nameOf(component.group), who },
        // No error if the password is secret, because the port may be published on purpose.
        ...(listener.protection === "login" && {
          severity: isNarrowed ? "note" : "warning",
          why: "Anyone who can reach the port can try to guess passwords and exploit vulnerabilities.",
        }),
        ...advice,
        ...requireCredentials(context, port, "exposed-store"),
      });
    }
  },
  yaml: { via: "yaml-rules" },
});

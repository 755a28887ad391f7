import { productOf } from "../../catalog/products.ts";
import { publicationPath } from "../../model/origins.ts";
import { noticeOf } from "../../model/queries.ts";
import type { Component, Deployment } from "../../model/schema.ts";
import type { Workload } from "../../read/view.ts";
import { onLoopback } from "../fixes.ts";
import { isOpen, loginKindOf, publishedComponent } from "../queries.ts";
import { defineRule, message } from "../rule.ts";
import { openingsOf, randomPortsOf } from "../view-queries.ts";
import { attuOpeningsBeside, clientPortLabels } from "./open-client-port.ts";

export const exposedConsole = defineRule({
  code: "exposed-console",
  severity: { development: "warning", test: "error", production: "error" },
  summary: "a web UI or administration port is open to other hosts",
  why: "Anyone who gets in has full admin access.",
  help: "Publish it on 127.0.0.1 and use a tunnel, or put an authenticating reverse proxy in front of it.",
  source: "milvus-io/milvus deployments/docker/standalone/docker-compose.yml publishes it",
  messages: {
    loginless: message`the ${"endpoint"} port of ${"component"} is open to other hosts and has no authentication`,
    known: message`the ${"endpoint"} port of ${"component"} is open to other hosts, and its password is not secret`,
    login: message`the ${"endpoint"} port of ${"component"} is open to other hosts`,
    service: message`a ${"service"} opens ${"name"} to other hosts`,
  },
  examples: {
    wrong: "expose minio.console 9001",
    right: "expose minio.console 127.0.0.1:9001",
  },
  check({ deployment, written, nameOf, report }) {
    for (const publication of deployment.publications) {
      const component = publishedComponent(deployment, publication);
      if (!isOpen(publication)) continue;
      if (productOf(component.product)?.console !== publication.endpoint) continue;
      const kind = loginKind(deployment, component);
      const { endpoint } = publication;
      report(kind, {
        at: publicationPath(publication),
        see: clientPortLabels({ deployment, written }, publication),
        params: {
          endpoint: endpoint === "admin" ? "administration" : "console",
          component: nameOf(component.group),
        },
        // Only a warning if the password is secret, because the port may be published on purpose.
        ...(kind === "login" ? { severity: "warning" } : {}),
        ...(component.product === "attu" && noticeOf(component) && { why: noticeOf(component) }),
        fixes: [onLoopback(publication)],
      });
    }
  },
  yaml: {
    via: "program",
    withoutLabels: true,
    help: "Put `127.0.0.1:` before the host port (`host_ip` in the long form), or remove the entry from `ports`.",
    examples: {
      wrong: {
        attu: ["image: zilliz/attu:v2.6.3", "MILVUS_URL: standalone:19530", "ports: [8000:3000]"],
      },
      right: {
        attu: [
          "image: zilliz/attu:v2.6.3",
          "MILVUS_URL: standalone:19530",
          "ports: [127.0.0.1:8000:3000]",
        ],
      },
    },
    check(context) {
      const isMeant = ({ product = "" }: Workload) => productOf(product)?.kind === "console";
      for (const opening of [...openingsOf(context, isMeant), ...attuOpeningsBeside(context)])
        context.report("service", {
          ...opening,
          severity: "warning",
          help: `Set \`${opening.params.field}\` to ClusterIP, and use \`kubectl port-forward\`.`,
        });
      for (const opening of randomPortsOf(context, isMeant))
        context.report("service", { ...opening, severity: "warning" });
    },
  },
});

/** Classifies a console's login. For Attu, Milvus' authorization counts: anyone may be the first to open Attu 3. */
function loginKind({ authorization }: Deployment, component: Component) {
  if (component.product === "attu") return authorization ? "login" : "loginless";
  return loginKindOf(component);
}

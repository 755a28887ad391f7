import { productOf } from "../../../catalog/products.ts";
import { publicationPath } from "../../../ir/origins.ts";
import type { Component, Deployment, Publication } from "../../../ir/schema.ts";
import { remove } from "../fixes.ts";
import { isForCompose, publishedComponent } from "../queries.ts";
import { defineRule, message } from "../rule.ts";

export const sharedHostPort = defineRule({
  code: "shared-host-port",
  severity: "error",
  summary: "several replicas are published on the same host port",
  why: "Only one container can bind a host port, and this endpoint can't be load-balanced.",
  help: "Remove this `expose`, and connect to each container over the container network instead.",
  source: "`milvusc explain expose`; milvus-io/milvus#29469",
  messages: {
    several: message`the ${"several"} of ${"component"} can't all publish host port ${"port"}`,
    inFile: message`the ${"count"} replicas of service "${"name"}" can't all publish host port ${"port"}`,
  },
  examples: {
    wrong: "distributed < querynode x2; expose querynode.metrics 127.0.0.1:9091 >",
    right: "distributed < querynode x2 >",
  },
  check({ deployment, targets, report }) {
    for (const publication of deployment.publications) {
      const component = publishedComponent(deployment, publication);
      if (!needsSpecificMember(component, publication, targets)) continue;
      const { count, group, identity } = component;
      report("several", {
        at: publicationPath(publication),
        params: { several: `${count} ${identity}`, component: group, port: publication.port },
        fixes: [remove("the statement")],
      });
    }
  },
  yaml: { via: "yaml-rules" },
});

/** Whether several members are behind the port and clients need a specific one. */
export function needsSpecificMember(
  component: Component,
  publication: Publication,
  targets: readonly string[],
): boolean {
  // A Service can lead to any number of pods, but brokers would all advertise the same address.
  const isBroker = productOf(component.product)?.kind === "queue";
  if (!isForCompose(targets) && !isBroker) return false;
  // For a standalone, `replicated-standalone` reports the more serious mistake.
  if (component.count === 1 || component.role === "standalone") return false;
  return !isInterchangeable(component, publication);
}

/** Whether any member can serve the port. True for object stores, and for all ports of the proxies. */
function isInterchangeable(component: Component, { endpoint }: Publication): boolean {
  if (component.product === "milvus")
    return component.role === "proxy" || endpoint === "client" || endpoint === "rest";
  return component.endpoints.some(({ name }) => name === "api");
}

/** Whether a role or product can be scaled out without triggering `shared-host-port`. */
export function mayHaveReplicas(deployment: Deployment, group: string): boolean {
  return deployment.publications.every((publication) => {
    const component = publishedComponent(deployment, publication);
    return component.group !== group || isInterchangeable(component, publication);
  });
}

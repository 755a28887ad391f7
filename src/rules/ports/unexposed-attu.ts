import type { Deployment } from "../../model/schema.ts";
import type { Span } from "../../text/source.ts";
import { addStatements, fixAt } from "../fixes.ts";
import { joinsOf } from "../networks/joins.ts";
import { runsOnHost } from "../queries.ts";
import { defineRule, message } from "../rule.ts";

const webPort = 3000;

export const unexposedAttu = defineRule({
  code: "unexposed-attu",
  severity: "warning",
  summary: "Attu is not published and joins no network of another project",
  why: "Attu's port is not published by default.",
  help: "Add `expose attu 127.0.0.1:PORT`.",
  source: "docs.docker.com/engine/network/port-publishing; `milvusc explain attu`",
  messages: { closed: message`${"component"} is not exposed, so no browser can reach it` },
  examples: {
    wrong: "attu",
    right: "attu; expose attu 127.0.0.1:3000",
  },
  check({ deployment, place, written, report }) {
    // `written(["publications"])` marks an invalid `expose`. It is already reported, and may be meant for Attu.
    if (!runsOnHost(deployment) || written(["publications"]) !== undefined) return;
    const { components, publications } = deployment;
    const joined = joinsOf(deployment).flatMap(({ members }) => members);
    for (const component of components) {
      const { name, product } = component;
      if (product !== "attu" || joined.includes(component)) continue;
      if (publications.some((publication) => publication.component === name)) continue;
      report("closed", {
        at: ["components", name],
        params: { component: name },
        ...exposure("attu", deployment, place([])),
      });
    }
  },
  yaml: {
    via: "never",
    reason: "A reverse proxy or `kubectl port-forward` can reach an Attu that is not published.",
  },
});

/** Suggests an `expose` for a web page, on a free port that only this machine can reach. */
export function exposure(component: string, { publications }: Deployment, cluster: Span) {
  const usedPorts = new Set(publications.map(({ port }) => port));
  let port = webPort;
  while (usedPorts.has(port)) port += 1;
  const statement = `expose ${component} 127.0.0.1:${port}`;
  return {
    help: `Add \`${statement}\`.`,
    fixes: fixAt(cluster, addStatements(statement)),
  };
}

import { advising, toWrite } from "../../../base/diagnostics/advice.ts";
import { closesWebUi } from "../../../catalog/keys/management.ts";
import { compareVersions } from "../../../catalog/version.ts";
import type { Resolved } from "../../../ir/origins.ts";
import { accessRole } from "../../../ir/queries.ts";
import type { Deployment } from "../../../ir/schema.ts";
import { addStatements, fixAt } from "../fixes.ts";
import { joinsOf } from "../networks/joins.ts";
import { isForCompose } from "../queries.ts";
import { defineRule, message } from "../rule.ts";

const webPort = 3000;

export const unexposedAttu = defineRule({
  code: "unexposed-attu",
  severity: "warning",
  summary: "Attu has no published port, and isn't on another project's network",
  why: "Attu's port isn't published by default.",
  ...advising`Add ${toWrite("expose attu 127.0.0.1:PORT")}.`,
  source: "docs.docker.com/engine/network/port-publishing; `milvusc explain attu`",
  messages: {
    closed: message`${"component"} has no published port, so you can't open it in a browser`,
  },
  examples: {
    wrong: "attu",
    right: "attu; expose attu 127.0.0.1:3000",
  },
  check({ deployment, targets, origins, written, report }) {
    // `written(["publications"])` marks an invalid `expose`. It is already reported, and may be meant for Attu.
    if (!isForCompose(targets) || written(["publications"]) !== undefined) return;
    const { components, publications } = deployment;
    const joined = joinsOf(deployment).flatMap(({ members }) => members);
    for (const component of components) {
      const { name, product } = component;
      if (product !== "attu" || joined.includes(component)) continue;
      if (publications.some((publication) => publication.component === name)) continue;
      const { help, fixes } = exposure("attu", { deployment, origins });
      report("closed", {
        at: ["components", name],
        params: { component: name },
        help: help + ownPage(deployment),
        fixes,
      });
    }
  },
  yaml: {
    via: "never",
    reason:
      "You may be reaching an unpublished Attu through a reverse proxy or `kubectl port-forward`.",
  },
});

/** Milvus has a read-only WebUI on its metrics port since 2.5 (milvus.io/docs/milvus-webui.md). */
function ownPage(deployment: Deployment): string {
  if (compareVersions(deployment.milvusVersion, "2.5.0") < 0) return "";
  if (closesWebUi(deployment)) return "";
  const statement = `expose ${accessRole(deployment)}.metrics 127.0.0.1:9091`;
  return (
    " Milvus also has its own read-only web UI. To use it, add " +
    `\`${statement}\` and open http://127.0.0.1:9091/webui/.`
  );
}

/** Suggests an `expose` for a web page, on a free port that only this machine can reach. */
export function exposure(component: string, { deployment, origins }: Resolved) {
  const { publications, networks } = deployment;
  const usedPorts = new Set(publications.map(({ port }) => port));
  const freeFrom = (port: number): number => (usedPorts.has(port) ? freeFrom(port + 1) : port);
  // If Attu gets this advice too, it takes the first free port.
  const followsAttu =
    component !== "attu" &&
    deployment.components.some(({ name }) => name === "attu") &&
    publications.every((publication) => publication.component !== "attu");
  const port = freeFrom(followsAttu ? freeFrom(webPort) + 1 : webPort);
  const statement = `expose ${component} 127.0.0.1:${port}`;
  // Default networks follow `expose`. In written ones, the port may be unreachable.
  const isEnclosed =
    networks.some(({ name }) => origins.spanOf(["networks", name]) !== undefined) &&
    networks.every(({ internal, members }) => internal || !members.includes(component));
  if (isEnclosed)
    return {
      help: `Add \`${statement}\`, and put ${component} on a network that isn't \`internal\`.`,
      fixes: [],
    };
  return {
    help: `Add \`${statement}\`.`,
    fixes: fixAt(origins.placeOf([]), addStatements(statement)),
  };
}

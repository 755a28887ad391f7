import { publicationPath } from "../../../ir/origins.ts";
import type { Deployment } from "../../../ir/schema.ts";
import { kubernetesSettingsOf } from "../../../ir/target-settings.ts";
import { valueEntries } from "../../../ir/value-keys.ts";
import { addStatements, fixAt } from "../fixes.ts";
import { clientPublications, isForCompose, milvusComponents } from "../queries.ts";
import { defineRule, message } from "../rule.ts";

const tls = 'tls server { certificate secret "milvus-tls" }';

export const unexposedRest = defineRule({
  code: "unexposed-rest",
  severity: "note",
  summary: "`tls` moves the REST API to a port that isn't published",
  why: "With TLS, the client port only serves gRPC. The SDKs will keep working, but REST API calls will fail.",
  help: "Publish the REST port with `expose`, or set that `expose` to `off` if no client uses the REST API.",
  source: "milvus-io/milvus#46312, #36724",
  messages: { moved: message`\`tls\` moves the REST API to port ${"port"}, which isn't published` },
  examples: {
    wrong: tls,
    right: `${tls}; expose standalone.rest 8080`,
  },
  check({ deployment, targets, place, written, report }) {
    const isServed =
      !isForCompose(targets) && targets.every((target) => servesRest(deployment, target));
    if (isServed || written(["publications"]) !== undefined) return;
    const { publications, configuration } = deployment;
    const [client] = clientPublications(deployment);
    const role = milvusComponents(deployment).find(({ name }) => name === client?.component);
    const rest = role?.endpoints.find(({ name }) => name === "rest");
    if (role === undefined || rest === undefined) return;
    const isPublished = publications.some(({ endpoint }) => endpoint === "rest");
    const isDeclined = written(publicationPath({ component: role.name, endpoint: "rest" }));
    const isOff = configuration.settings.some(
      ({ key, value }) => key === "proxy.http.enabled" && value === false,
    );
    if (isPublished || isDeclined || isOff) return;
    let port = rest.port;
    while (publications.some((one) => one.port === port)) port += 1;
    const expose = `expose ${role.name}.rest`;
    const statement = `${expose} ${client?.address === undefined ? "" : `${client.address}:`}${port}`;
    report("moved", {
      at: ["tls"],
      params: { port: rest.port },
      help: `Add \`${statement}\`, or \`${expose} off\` if no client uses the REST API.`,
      fixes: fixAt(place([]), addStatements(statement)),
    });
  },
  yaml: {
    via: "never",
    reason: "If your YAML sets the REST port, you've already chosen whether to publish it.",
  },
});

/** Whether a route or an own value of a target for Kubernetes leads to the port. */
function servesRest(deployment: Deployment, target: string): boolean {
  const hasRoute = kubernetesSettingsOf(deployment, target).some(({ setting }) =>
    setting.settings.some(({ name }) => name === "rest"),
  );
  const ownValues = valueEntries(deployment.ownValues?.[target]?.values);
  return hasRoute || ownValues.some(([path]) => path.at(-1) === "serviceRestfulPort");
}

import { findKey, isReadBy, normalizeKey } from "../../../catalog/configuration.ts";
import { valuesByKey } from "../../../catalog/data-names.ts";
import { valueInRole } from "../../../catalog/listeners.ts";
import { writeWithin } from "../fixes.ts";
import { accessRole, componentsByName, keyPath } from "../queries.ts";
import { defineRule, message } from "../rule.ts";

const restKey = "proxy.http.port";

export const conflictingPorts = defineRule({
  code: "conflicting-ports",
  severity: "error",
  summary: "two endpoints of the same Milvus process use the same port",
  why: 'Milvus will exit with "address already in use".',
  help: "Set `proxy.http.port` to a free port.",
  source: "milvus-io/milvus#46312; configs/milvus.yaml, proxy.http.port",
  messages: {
    rest: message`the REST API is set to port ${"port"}, which ${"component"} already uses for its ${"endpoint"}
      endpoint`,
    tls: message`TLS is on, so the REST API needs its own port, but it doesn't have one`,
  },
  examples: {
    wrong: "config { proxy.http.port 9091 }",
    right: "config { proxy.http.port 8080 }",
  },
  check(context) {
    const { deployment, nameOf, report } = context;
    const serving = componentsByName(deployment).get(accessRole(deployment));
    if (serving === undefined) return;

    const restPort = Number(valueInRole(restKey, serving, deployment));
    // Without TLS, gRPC and REST share the client port on purpose.
    const taken = serving.endpoints.find(
      ({ name, port }) => port === restPort && name !== "client" && name !== "rest",
    );
    if (taken === undefined) return;

    const known = findKey(deployment.milvusVersion, restKey)?.key;
    // Left to `unavailable-config-key`.
    if (known && !isReadBy(deployment.milvusVersion, known)) return;

    // A variable's default only applies where the variable is not set, so the cluster may well start.
    const value = valuesByKey({ ...deployment, components: [serving] }).get(normalizeKey(restKey));
    const isDefault = typeof value === "object" && value.some((part) => typeof part !== "string");
    report("rest", {
      at: keyPath(context, restKey),
      fixes: [writeWithin("use port 8080 for the REST API", String(restPort), "8080")],
      component: serving.name,
      params: { port: restPort, component: nameOf(serving.name), endpoint: taken.name },
      ...(isDefault && { severity: "warning", harm: "start" }),
    });
  },
  yaml: { via: "yaml-rules" },
});

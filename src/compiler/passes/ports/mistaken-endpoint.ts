import { textOfSpan } from "../../../base/text/source.ts";
import { exposableEndpoints } from "../../../catalog/products.ts";
import { publicationPath } from "../../../ir/origins.ts";
import { componentsByName } from "../queries.ts";
import { defineRule, message } from "../rule.ts";

export const mistakenEndpoint = defineRule({
  code: "mistaken-endpoint",
  severity: "note",
  summary:
    "`expose` publishes a component's default endpoint on the usual port of a different endpoint",
  why: "The number in `expose` is only the host port. It doesn't select which container port is published.",
  help: "Specify the endpoint that you want to publish.",
  source: "milvus-io/milvus deployments/docker/standalone/docker-compose.yml (ports 9001 and 9091)",
  messages: {
    other: message`this publishes the endpoint \`${"published"}\` on port ${"port"}, which is the usual port
    of \`${"meant"}\``,
  },
  examples: {
    wrong: "expose minio 127.0.0.1:9001",
    right: "expose minio.console 127.0.0.1:9001",
  },
  check({ deployment, written, report }) {
    for (const publication of deployment.publications) {
      const { component: name, endpoint, port } = publication;
      const component = componentsByName(deployment).get(name);
      const words = written(publicationPath(publication));
      if (!component || !words || textOfSpan(words).split(/\s+/)[1] !== component.group) continue;

      const [usual, ...others] = exposableEndpoints(component.group);
      const other = component.endpoints.find(
        (one) => one.port === port && others.includes(one.name),
      );
      if (other === undefined || other.name === endpoint) continue;

      const [published, meant] = [
        `${component.group}.${usual}`,
        `${component.group}.${other.name}`,
      ];
      report("other", {
        at: publicationPath(publication),
        params: { published, meant, port },
        help: `After \`expose\`, name the endpoint that you mean: \`${meant}\` or \`${published}\`.`,
      });
    }
  },
  yaml: { via: "never", reason: "YAML files specify the container port explicitly." },
});

import { textOfSpan } from "../../../base/text/source.ts";
import { exposableEndpoints } from "../../catalog/products.ts";
import { publicationPath } from "../../model/origins.ts";
import { componentsByName } from "../queries.ts";
import { defineRule, message } from "../rule.ts";

export const mistakenEndpoint = defineRule({
  code: "mistaken-endpoint",
  severity: "note",
  summary: "`expose` names no endpoint, and has the port of another one than it publishes",
  why: "The number in `expose` is the port on the host. It does not choose the port of the container.",
  help: "Name the endpoint that you mean.",
  source: "milvus-io/milvus deployments/docker/standalone/docker-compose.yml (ports 9001 and 9091)",
  messages: { other: message`this publishes ${"published"} on port ${"port"}, not ${"meant"}` },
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
        help: `Write \`${meant}\`, or \`${published}\` if you mean that.`,
      });
    }
  },
  yaml: { via: "never", reason: "A YAML file names the port of the container." },
});

import { listed } from "../../../../base/text/lists.ts";
import { shellWord } from "../../../../base/text/shell.ts";
import { edit } from "../../remedies.ts";
import { defineSystemRule, message } from "../../rule.ts";

const ownProject = "set `target compose { project NAME }` (replacing any existing name)";

export const foreignProject = defineSystemRule({
  code: "foreign-project",
  severity: "error",
  effect: "none",
  summary:
    "containers started from another directory use this project's name or one of its container names",
  symptoms: [
    "`Conflict. The container name is already in use`",
    "`docker compose up` replaces containers that were started from another directory",
  ],
  why:
    "Compose identifies containers by project name. Starting this project would replace the other directory's " +
    "containers and take over their volumes.",
  help: "Give this project a different name.",
  source: "docs.docker.com/compose/how-tos/project-name",
  messages: {
    project: message`project name "${"name"}" is already used by containers from another directory`,
    file: message`project name "${"name"}" is already used by containers from another Compose file`,
    container: message`container name "${"name"}" is already in use`,
  },
  check(system, report) {
    const { file, outsiders = [], place = "" } = system;
    const { isContextNamed, context: name = "" } = system.platform;
    const context = isContextNamed ? ` --context ${shellWord(name)}` : "";
    const namesakes = outsiders.filter(({ project }) => project === place);
    const [first] = namesakes;
    if (first !== undefined)
      report(first.folder === system.files?.folder ? "file" : "project", {
        at: file?.place.project?.at,
        seen: [`started from ${first.folder}: ${listed(namesakes.map(({ name }) => name))}`],
        help:
          "To give this project a different name, " +
          `${edit(system, ownProject, "add COMPOSE_PROJECT_NAME=NAME to .env")}. If those containers do belong ` +
          `to this deployment, run \`milvusc doctor --project ${shellWord(place)}${context}\` instead.`,
        params: { name: place },
      });
    for (const { node } of first ? [] : (file?.workloads ?? [])) {
      const written = node?.fields?.get("container_name");
      const other = outsiders.find(({ name }) => name === written?.value);
      if (other !== undefined)
        report("container", {
          at: written?.at,
          seen: [
            `container "${other.name}" already exists (state: ` +
              `${other.state})${other.folder ? ` and was started from ${other.folder}` : ""}`,
          ],
          why: "Container names must be unique, even among containers that have exited.",
          help: "Remove `container_name` from the service, or remove the other container if nobody needs it.",
          params: { name: other.name },
        });
    }
  },
});

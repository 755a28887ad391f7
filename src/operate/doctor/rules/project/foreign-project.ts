import { listed } from "../../../../base/text/lists.ts";
import { shellWord } from "../../../../base/text/shell.ts";
import { edit } from "../../remedies.ts";
import { defineSystemRule, message } from "../../rule.ts";

const ownProject = "write `target compose { project NAME }` to replace any earlier name";

export const foreignProject = defineSystemRule({
  code: "foreign-project",
  severity: "error",
  effect: "none",
  summary: "containers from another folder have this project's name, or one of its container names",
  symptoms: [
    "`Conflict. The container name is already in use`",
    "`docker compose up` replaces the containers of another folder",
  ],
  why:
    "Compose knows containers by their project. It would replace those of the other folder, and take " +
    "over their volumes.",
  help: "Give this project another name.",
  source: "docs.docker.com/compose/how-tos/project-name",
  messages: {
    project: message`the project ${"name"} has containers from another folder`,
    container: message`another container is named ${"name"}`,
  },
  check(system, report) {
    const { file, outsiders = [], place = "" } = system;
    const namesakes = outsiders.filter(({ project }) => project === place);
    const [first] = namesakes;
    if (first !== undefined)
      report("project", {
        at: file?.place.project?.at,
        seen: [`${listed(namesakes.map(({ name }) => name))}: started from ${first.folder}`],
        help:
          "Give this project another name: " +
          `${edit(system, ownProject, "add COMPOSE_PROJECT_NAME=NAME to .env")}. ` +
          `If those containers are this deployment, run \`milvusc doctor --project ${shellWord(place)}\`.`,
        params: { name: place },
      });
    for (const { node } of first ? [] : (file?.workloads ?? [])) {
      const written = node?.fields?.get("container_name");
      const other = outsiders.find(({ name }) => name === written?.value);
      if (other !== undefined)
        report("container", {
          at: written?.at,
          seen: [
            `${other.name} is ${other.state}${other.folder ? `, and was started from ${other.folder}` : ""}`,
          ],
          why: "The engine allows each name once, also for a container that has exited.",
          help: "Remove `container_name`, or remove the other container if nobody needs it.",
          params: { name: other.name },
        });
    }
  },
});

/** Writes the Compose file that the containers of a project would have come from. */
import { configName, variableName } from "../../../targets/compose/names.ts";
import { givenOf } from "../../doctor/files.ts";
import type { Container, Files } from "../../doctor/observations.ts";
import { runningView } from "../../doctor/running.ts";
import { type Fields, fieldsOf, listOf } from "../../read/fields.ts";
import type { View } from "../../read/view.ts";
import { Failure } from "../../running/tools.ts";

export function servicesOf(document: unknown): Readonly<Record<string, Fields>> {
  return fieldsOf(fieldsOf(document).services) as Record<string, Fields>;
}

/** A service without a container is taken to be as the file says. A store would otherwise count as external. */
export function runningDocument(
  containers: readonly Container[],
  view: View,
  files: Files,
  project: string,
): Fields {
  const running = runningView(
    { containers: [...containers], files },
    view,
    givenOf(files, project),
  );
  if (running === undefined) throw new Failure(`the containers of ${project} cannot be read`);

  const document = fieldsOf(running.root.value);
  const services = { ...servicesOf(view.root.value), ...servicesOf(document) };
  const roles = running.workloads.filter(({ product }) => product === "milvus");
  const hasOtherSettings = ({ service, variables }: Container): boolean =>
    roles.some(({ name }) => name === service) &&
    settingsIn(variables) !== fieldsOf(servicesOf(view.root.value)[service]?.environment)[variable];
  return containers.filter(hasOtherSettings).reduce(withOwnSettings, { ...document, services });
}

const settingsPath = "/milvus/configs/user.yaml";
const settingsName = configName(settingsPath);
const variable = variableName(settingsName);

/**
 * The engine does not show a file that Compose has copied into a container. But Milvus' settings, with its bucket and
 * its prefixes, are also in a variable.
 */
function settingsIn(variables: Container["variables"]): string | undefined {
  return variables[variable]?.replaceAll("$", "$$$$");
}

function withOwnSettings(document: Fields, { service: name, variables }: Container): Fields {
  const services = servicesOf(document);
  const content = settingsIn(variables);
  const others = listOf(services[name]?.configs).filter(
    (item) => fieldsOf(item).target !== settingsPath,
  );
  const own = content === undefined ? [] : [{ source: settingsName, target: settingsPath }];
  return {
    ...document,
    services: { ...services, [name]: { ...services[name], configs: [...others, ...own] } },
    configs: { ...fieldsOf(document.configs), ...(content && { [settingsName]: { content } }) },
  };
}

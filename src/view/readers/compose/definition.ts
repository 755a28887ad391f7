/** All that Compose compares before it replaces a container, in the one spelling of canonical.ts. */

import { type Fields, fieldsOf, isEmptyValue, isSame, without } from "../../../base/fields.ts";
import { entriesAt, get, itemsAt } from "../../node.ts";
import { currentText, resolvedOf } from "../../value.ts";
import type { Workload } from "../../view.ts";
import { canonicalize, declarationForms, serviceForms } from "./canonical.ts";
import { declared, environmentAt, type Project } from "./project.ts";
import { readVariableFiles, type VariableFiles } from "./variable-files.ts";

/** Returns the canonical service, with the values of its files of variables and labels. Never print those. */
export function definitionOf(
  { node, networks }: Pick<Workload, "node" | "networks">,
  envFiles: VariableFiles,
  project: Project,
): Fields {
  const service = canonicalize(node, serviceForms, project);
  const labelFiles = readVariableFiles(itemsAt(node, "label_file"), project);

  // A name without a value takes that of `.env`.
  const environment = Object.entries(fieldsOf(service.environment)).map(([name, text]) => {
    const outer = environmentAt(project, get(node, "environment")?.fields?.get(name)?.at);
    return [name, text ?? resolvedOf(outer.get(name)?.value) ?? null];
  });

  const resolved = {
    environment: { ...listTexts(envFiles), ...Object.fromEntries(environment) },
    labels: { ...listTexts(labelFiles), ...fieldsOf(service.labels) },
    env_file: envFiles.unread.map(({ path }) => path),
    networks: isSame(service.networks, { default: null }) ? undefined : service.networks,
    networkDefinitions: Object.fromEntries(
      networks.map(({ key }) => [key, declarationOf(project, "networks", key)]),
    ),
  };
  const empty = Object.entries(resolved).flatMap(([key, value]) =>
    isEmptyValue(value) ? key : [],
  );
  return without({ ...service, ...resolved }, ...empty);
}

function listTexts({ variables }: VariableFiles): Fields {
  return Object.fromEntries([...variables].map(([name, { value }]) => [name, currentText(value)]));
}

/** The top-level sections. */
export function othersOf(project: Project, services: readonly Workload[]): Fields {
  const { root } = project;
  const used = services.flatMap(({ networks }) => networks.map(({ key }) => key));
  const all = (section: Section, keys = entriesAt(root, section).map(([key]) => key)) =>
    Object.fromEntries(keys.map((key) => [key, declarationOf(project, section, key)]));
  return {
    networks: all("networks", used),
    volumes: all("volumes"),
    configs: all("configs"),
    secrets: all("secrets"),
  };
}

type Section = "networks" | "volumes" | "configs" | "secrets";

function declarationOf(project: Project, section: Section, key: string): Fields {
  const own = canonicalize(get(project.root, section, key), declarationForms, project);
  const { name } = declared(project, section, key);
  // `external` may be a map with the name.
  const isMap = get(project.root, section, key, "external")?.fields;
  return { ...own, name: currentText(name), ...(isMap && { external: true }) };
}

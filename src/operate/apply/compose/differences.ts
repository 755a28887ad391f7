/** Joins Compose's answer, which says whether a service changes, with the containers, which say how. */
import { checksumLabel } from "../../../../targets/compose/names.ts";
import { normalizeKey } from "../../../compiler/catalog/configuration.ts";
import { isCheckMount } from "../../../compiler/read/cluster/data-check.ts";
import {
  compareValues,
  type Fields,
  fieldsOf,
  isSame,
  without,
} from "../../../compiler/read/fields.ts";
import { currentText } from "../../../compiler/read/value.ts";
import type { Workload } from "../../../compiler/read/view.ts";
import { loadYaml } from "../../../compiler/read/yaml.ts";
import { hostPath } from "../../doctor/collect/inspect.ts";
import { changedFields, type FieldChange, inObject } from "../fields.ts";
import type { EngineContainer } from "./project.ts";

/** Compose does not notice `docker update`. A limit of 0 is no update: an engine without cgroups discards limits. */
function wasUpdated(actual: Fields, written: Fields): boolean {
  const limits = compareValues(written.deploy, actual.deploy);
  return actual.restart !== written.restart || limits.some(({ after }) => after !== "0");
}

/** Returns whether a service needs new containers although its definition is the one that they were made from. */
export function needsNewContainers(
  service: Workload,
  actual: Fields,
  containers: readonly EngineContainer[],
): boolean {
  const written = fieldsOf(service.node?.value);
  const wanted = service.networks.map(({ name }) => currentText(name)).sort();
  const hasOtherNetworks = ({ state, networks }: EngineContainer): boolean =>
    (state === "running" || networks.length > 0) &&
    written.network_mode === undefined &&
    !isSame(networks.map(({ name }) => name).sort(), wanted);
  // After it has refused a start, Docker 20.10 starts the same container without its network.
  const wasRefused = ({ error, state }: EngineContainer): boolean =>
    error !== undefined && state !== "restarting";

  return (
    wasUpdated(actual, written) || containers.some(hasOtherNetworks) || containers.some(wasRefused)
  );
}

/** Returns the fields in which a service changes. `emitted` is the service as milvusc has written it. */
export function describeDifferences(
  before: Workload,
  after: Workload,
  emitted: Fields,
): readonly FieldChange[] {
  const [old, now] = [before, after].map(simplify) as [Fields, Fields];

  // A value from `.env` or from a file of the user may be a secret under any name.
  const isFilledIn = ([name, value]: [string, unknown]): boolean =>
    !/^no_proxy$/i.test(name) &&
    String(fieldsOf(emitted.environment)[name]).replaceAll("$$", "$") !== value;
  const hidden = {
    environment: Object.fromEntries(
      Object.entries(fieldsOf(now.environment))
        .filter(isFilledIn)
        .map(([name]) => [name, "hidden"]),
    ),
    ...(String([emitted.entrypoint, emitted.command]).includes("${") && { command: "hidden" }),
  };
  const fields = inObject(after.name, changedFields(...withoutMovedSettings(old, now), hidden));

  // The command writes user.yaml, so it changes with the first key of `config`, and with the last.
  const [hadFile, hasFile] = [old, now].map(
    ({ environment }) => "USER_YAML" in fieldsOf(environment),
  );
  return fields.map((field) =>
    field.path[0] === "command" && hadFile !== hasFile ? { ...field, isSideEffect: true } : field,
  );
}

/** One version of Milvus gets a setting as a variable, and another in user.yaml. The same value is no change. */
function withoutMovedSettings(old: Fields, now: Fields): readonly [Fields, Fields] {
  const findMoved = (withVariable: Fields, withFile: Fields): readonly string[] =>
    Object.entries(fieldsOf(withVariable.environment)).flatMap(([name, value]) => {
      if (Object.hasOwn(fieldsOf(withFile.environment), name)) return [];
      const [key] =
        Object.entries(readSettings(withFile)).find(
          ([key, text]) => normalizeKey(key) === normalizeKey(name) && String(text) === value,
        ) ?? [];
      return key === undefined ? [] : [name, key];
    });
  const moved = [...findMoved(old, now), ...findMoved(now, old)];
  if (moved.length === 0) return [old, now];

  const dropMoved = (service: Fields): Fields => ({
    ...service,
    environment: {
      ...without(fieldsOf(service.environment), ...moved),
      USER_YAML: without(readSettings(service), ...moved),
    },
  });
  return [dropMoved(old), dropMoved(now)];
}

/** Returns the values in a service's user.yaml, by keys such as `log.level`. */
function readSettings({ environment }: Fields): Fields {
  const { USER_YAML: text } = fieldsOf(environment);
  if (typeof text !== "string") return {};

  const values = compareValues(undefined, loadYaml({ name: "", text }).value?.documents[0]?.value);
  return Object.fromEntries(values.map(({ path, after }) => [path.join("."), after]));
}

/** Returns a service in one spelling, whether it comes from a file or from a container. */
function simplify({
  node,
  definition,
  count,
  variables,
  ports,
  mounts,
  networks,
}: Workload): Fields {
  const service = fieldsOf(node?.value);
  const environment = [...variables].map(([name, { value }]) => [name, currentText(value)]);
  const publications = ports.map(({ address, published, target }) =>
    [currentText(address), currentText(published), target].filter(Boolean).join(":"),
  );
  const volumes = mounts
    .filter(({ kind, path }) => kind !== "file" && !isCheckMount(path))
    .map(({ path, source }) => [path, hostPath(currentText(source)) || "no volume"]);
  const aliases = networks.map(({ key, name }) => {
    const names = [fieldsOf(fieldsOf(service.networks)[key]).aliases ?? []].flat();
    return [currentText(name), names.length === 0 ? "joined" : `joined as ${names.join(", ")}`];
  });

  return {
    ...without(service, "configs", "definition", "entrypoint"),
    // The engine shows both as one command.
    command: [service.entrypoint ?? [], service.command ?? []].flat(),
    scale: count,
    labels: without(fieldsOf(service.labels), checksumLabel),
    // The variable is there twice, in both spellings.
    environment: without(
      { ...fieldsOf(fieldsOf(definition).environment), ...Object.fromEntries(environment) },
      "no_proxy",
    ),
    ports: Object.fromEntries(publications.map((port) => [port, {}])),
    volumes: Object.fromEntries(volumes),
    networks: Object.fromEntries(aliases),
  };
}

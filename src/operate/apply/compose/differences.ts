/** Joins Compose's answer, which says whether a service changes, with the containers, which say how. */

import { checksumLabel } from "../../../../targets/compose/names.ts";
import { compareValues, type Fields, fieldsOf, isSame, without } from "../../../base/fields.ts";
import { normalizeKey } from "../../../catalog/configuration.ts";
import { isCheckMount } from "../../../view/cluster/data-check.ts";
import { currentText } from "../../../view/value.ts";
import type { Workload } from "../../../view/view.ts";
import { loadYaml } from "../../../view/yaml.ts";
import { hostPath } from "../../cluster/docker/containers.ts";
import type { EngineContainer } from "../../cluster/docker/project.ts";
import { findOtherAliases } from "../../cluster/docker/running-view.ts";
import { changedFields, type FieldChange, inObject } from "../fields.ts";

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
  // An alias from `docker network connect` leaves the container's hash as it is.
  const hasOtherAliases = (container: EngineContainer): boolean =>
    container.state === "running" &&
    service.networks.some(({ name, key }) =>
      container.networks
        .filter((network) => network.name === currentText(name))
        .some((network) => findOtherAliases(container, network, written, key)),
    );
  // After it has refused a start, Docker 20.10 starts the same container without its network.
  const wasRefused = ({ error, state }: EngineContainer): boolean =>
    error !== undefined && state !== "restarting";

  return (
    wasUpdated(actual, written) ||
    [hasOtherNetworks, hasOtherAliases, wasRefused].some((applies) => containers.some(applies))
  );
}

/** Returns the fields in which a service changes. `emitted` is the service as milvusc has written it. */
export function describeDifferences(
  before: Workload,
  after: Workload,
  emitted: Fields,
): readonly FieldChange[] {
  const [old, now] = [before, after].map(arrangeForPlan) as [Fields, Fields];
  const hidden = findHidden(fieldsOf(after.node?.value), emitted, old, now);
  const fields = inObject(after.name, changedFields(...withoutMovedSettings(old, now), hidden));

  // The command writes user.yaml, so it changes with the first key of `config`, and with the last.
  const [hadFile, hasFile] = [old, now].map(
    ({ environment }) => "USER_YAML" in fieldsOf(environment),
  );
  return fields.map((field) =>
    field.path[0] === "command" && hadFile !== hasFile ? { ...field, isSideEffect: true } : field,
  );
}

/** Returns the values that come from `.env` or from a file of the user. They may be secrets under any name. */
function findHidden(written: Fields, emitted: Fields, old: Fields, now: Fields): Fields {
  const hideFilledIn = (key: string, values: Fields): Fields =>
    Object.fromEntries(
      Object.entries(values)
        .filter(([name]) => !/^no_proxy$/i.test(name))
        .filter(
          ([name, value]) => String(fieldsOf(emitted[key])[name]).replaceAll("$$", "$") !== value,
        )
        .map(([name]) => [name, "hidden"]),
    );
  // A line that has left a file is only in the container.
  const onBothSides = (key: string): Fields => ({ ...fieldsOf(old[key]), ...fieldsOf(now[key]) });

  const fieldsWithVariables = compareValues(
    undefined,
    without(written, "ports", "volumes", "networks"),
  )
    .filter(({ after }) => String(after).replaceAll("$$", "").includes("$"))
    .map(({ path: [key = ""] }) => (key === "entrypoint" ? "command" : key));
  return {
    ...Object.fromEntries(fieldsWithVariables.map((key) => [key, now[key]])),
    environment: hideFilledIn(
      "environment",
      written.env_file ? onBothSides("environment") : fieldsOf(now.environment),
    ),
    ...(written.label_file !== undefined && {
      labels: hideFilledIn("labels", onBothSides("labels")),
    }),
    ...(String([emitted.entrypoint, emitted.command]).includes("${") && { command: "hidden" }),
  };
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

/** Returns the canonical service with a key for each port, mount and network, so that each gets its own line. */
function arrangeForPlan({ definition, count, ports, mounts, networks }: Workload): Fields {
  const service = fieldsOf(definition);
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
    ...without(service, "configs", "definition", "entrypoint", "networkDefinitions"),
    // The engine shows both as one command.
    command: [service.entrypoint ?? [], service.command ?? []].flat(),
    scale: count,
    labels: without(fieldsOf(service.labels), checksumLabel),
    // The variable is there twice, in both spellings.
    environment: without(fieldsOf(service.environment), "no_proxy"),
    ports: Object.fromEntries(publications.map((port) => [port, {}])),
    volumes: Object.fromEntries(volumes),
    networks: Object.fromEntries(aliases),
  };
}

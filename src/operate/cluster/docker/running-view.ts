/**
 * Reads containers into a `View`. It writes the Compose file that they would have come from: the user's file, with each
 * field replaced in which a container differs. So both views have the same spelling wherever they mean the same.
 */

import { fieldsOf, isSame, listOf, without } from "../../../base/fields.ts";
import { normalPath } from "../../../base/text/posix-paths.ts";
import { isCheckMount } from "../../../view/cluster/data-check.ts";
import { fileOf, get, itemsAt } from "../../../view/node.ts";
import { type Environment, interpolate } from "../../../view/project/variables.ts";
import { reader } from "../../../view/readers/compose/reader.ts";
import { currentText, resolvedOf } from "../../../view/value.ts";
import type { Given, Mount, View, Workload } from "../../../view/view.ts";
import { environmentOf } from "../files.ts";
import type { Container, Observations } from "../observations/observations.ts";
import { identityOf } from "../system.ts";
import { hasLostContainer } from "./lost-containers.ts";

type Fields = Record<string, unknown>;

interface DocumentParts {
  readonly environment: Environment;
  readonly folder: string;
  /** These two grow while the services are written. */
  readonly volumes: Fields;
  readonly networks: Fields;
}

/** Stands for a hidden value that the files give too. They may compose it of parts, which are hidden one by one. */
export const hiddenAsWritten = "HIDDEN_AS_WRITTEN";

export const proxyVariable = /^(?:https?|ftp|all|no)_proxy$/i;

export function runningView(
  seen: Pick<Observations, "containers" | "files">,
  file: View | undefined,
  given: Given,
): View | undefined {
  const root = fieldsOf(file?.root.value);
  const parts: DocumentParts = {
    environment: environmentOf(seen.files),
    folder: seen.files?.folder ?? "",
    volumes: { ...fieldsOf(root.volumes) },
    networks: { ...fieldsOf(root.networks) },
  };
  const written = [...(file?.workloads ?? []), ...(file?.neighbours ?? [])];
  const byService = Map.groupBy(seen.containers ?? [], ({ service }) => service);
  // Tasks and the application are taken to be as the file says: only the cluster is compared.
  const isAssumed = (one: Workload): boolean =>
    one.isTask === true ||
    one.count === 0 ||
    (!file?.workloads.includes(one) && (one.product ?? "milvus") === "milvus");
  // A store whose container was removed still has that member, and the member's volume.
  const isLostMember = (one: Workload): boolean =>
    file?.stores.some(({ workloads }) => workloads.includes(one.name)) === true &&
    one.product !== "milvus" &&
    hasLostContainer(one, file, seen.containers ?? []);
  const services = new Map<string, unknown>();
  for (const name of new Set([...written.map((one) => one.name), ...byService.keys()])) {
    const [workload, all] = [written.find((one) => one.name === name), byService.get(name)];
    const isLost = workload !== undefined && all === undefined && isLostMember(workload);
    if (workload && (isAssumed(workload) || isLost)) services.set(name, workload.node?.value);
    else if (all) services.set(name, serviceOf(all, workload, parts));
  }
  const document = {
    ...root,
    services: Object.fromEntries(services),
    ...(Object.keys(parts.volumes).length > 0 && { volumes: parts.volumes }),
    ...(Object.keys(parts.networks).length > 0 && { networks: parts.networks }),
  };
  const source = { name: "the running containers", text: "" };
  return reader.read([fileOf(source, [document])], given).value;
}

function serviceOf(
  all: readonly Container[],
  workload: Workload | undefined,
  parts: DocumentParts,
): Fields {
  const own = fieldsOf(workload?.node?.value);
  const patched = all.map((container) => ({
    ...own,
    ...processOf(container, workload, parts),
    ...containerNameOf(container, workload),
    ...limitsOf(container, workload),
    ...mountsOf(container, workload, parts),
    ...portsOf(container, workload),
    ...networksOf(container, workload, parts),
  }));
  // One replica that differs is enough.
  const service = patched.find((one) => !isSame(one, own)) ?? own;
  return all.length === (workload?.count ?? 1) ? service : { ...service, scale: all.length };
}

function literal(text: string): string {
  return text.replaceAll("$", "$$$$");
}

function processOf(
  container: Container,
  workload: Workload | undefined,
  { environment }: DocumentParts,
): Fields {
  const own = fieldsOf(workload?.node?.value);
  const resolved = (value: unknown): string | undefined =>
    resolvedOf(interpolate(String(value ?? ""), undefined, environment));
  const differs = (
    value: unknown,
    actual: string,
    plain = (text: string): string => text,
  ): boolean => plain(resolved(value) ?? actual) !== plain(actual);
  const patch: Fields = {};
  const isBuilt = own.build !== undefined && own.image === undefined;
  if (!isBuilt && differs(own.image, container.image, plainImage)) patch.image = container.image;
  const words = [own.entrypoint ?? [], own.command ?? []].flat();
  const wanted = plainCommand(resolved(words.join(" ")) ?? container.command.join(" "));
  const actual = plainCommand(container.command.join(" "));
  // If the image is gone, its entry point counts as a part of the container's command.
  const isAfterEntrypoint = container.isImageCommand === undefined && actual.endsWith(wanted);
  const isSameCommand =
    words.length === 0
      ? workload !== undefined && container.isImageCommand !== false
      : wanted === actual ||
        isAfterEntrypoint ||
        (own.entrypoint !== undefined && wanted.endsWith(actual));
  if (!isSameCommand) patch.command = container.command.map(literal);
  if (!isSameCommand && own.entrypoint !== undefined) patch.entrypoint = [];
  if (differs(own.user, container.user ?? "") && own.user !== undefined)
    patch.user = container.user ?? "";
  const policy = container.restartPolicy ?? "no";
  if (
    !get(workload?.node, "deploy", "restart_policy") &&
    differs(own.restart ?? "no", policy, (one) => one.replace(/:.*/, ""))
  )
    patch.restart = policy;
  // By this, the reader knows a task that the files no longer have from a server with the same image.
  if (workload === undefined && identityOf(container).role === "task") patch.restart = "no";
  const labels = Object.entries(container.labels ?? {});
  if (labels.some(([name, value]) => differs(fieldsOf(own.labels)[name], value)))
    patch.labels = { ...fieldsOf(own.labels), ...container.labels };
  return { ...patch, ...variablesOf(container, workload, environment) };
}

function plainImage(image: string): string {
  return image.replace(/^(?:docker\.io\/(?:library\/)?|localhost\/)|:latest$/g, "");
}

/** Compose splits a command that is one text, so spaces and quotes do not count. */
function plainCommand(command: string): string {
  return command.replace(/[\s"'\\]/g, "");
}

function containerNameOf({ name }: Container, workload: Workload | undefined): Fields {
  const wanted = fieldsOf(workload?.definition).container_name;
  return wanted === undefined || wanted === finalName(name) ? {} : { container_name: name };
}

function variablesOf(
  { variables, inherited }: Container,
  workload: Workload | undefined,
  environment: Environment,
): Fields {
  const fields = fieldsOf(get(workload?.node, "environment")?.value);
  const wanted = workload?.variables ?? new Map<string, never>();
  const changed = Object.entries(variables).filter(([name, value]) => {
    const written = wanted.get(name)?.value;
    if (written !== undefined)
      return value !== hiddenAsWritten && (resolvedOf(written) ?? value) !== value;

    // The reader leaves out the exceptions from a proxy that milvusc adds. Those of the shell follow them.
    const [hosts, rest] = String(fields[name]).split(/\$\{NO_PROXY:-\}$/);
    if (rest !== undefined) {
      const ofShell = currentText(environment.get("NO_PROXY")?.value);
      // podman-compose fills an unset variable in from the service itself.
      return value !== hosts + ofShell && value !== `${hosts}${ofShell || hosts}`;
    }

    // The Docker client adds its proxy settings to each container, also to a new one.
    const isAdded = inherited?.includes(name) ?? workload !== undefined;
    return !isAdded && !proxyVariable.test(name);
  });
  // Compose also sets a variable whose value isn't known yet, such as a password that `apply` will generate.
  const isSet = (name: string): boolean =>
    Boolean(fields[name] || resolvedOf(wanted.get(name)?.value));
  const lacking = [...new Set([...wanted.keys(), ...Object.keys(fields)])].filter(
    (name) => !Object.hasOwn(variables, name) && isSet(name),
  );
  if (changed.length + lacking.length === 0) return {};
  const own = without(fields, ...lacking);
  const shared = lacking.filter((name) => wanted.get(name)?.isShared).map((name) => [name, ""]);
  const actual = changed.map(([name, value]) => [name, literal(value)]);
  return { environment: { ...own, ...Object.fromEntries([...shared, ...actual]) } };
}

function limitsOf({ memoryLimit, cpuLimit }: Container, workload: Workload | undefined): Fields {
  const { memory, cpu } = workload?.limits ?? {};
  const actual: Fields = {};
  if (
    memory?.kind !== "unknown" &&
    Math.abs(Number(memory?.text ?? 0) - (memoryLimit ?? 0)) > 2 ** 20
  )
    actual.memory = String(memoryLimit ?? 0);
  if (cpu?.kind !== "unknown" && Math.abs(Number(cpu?.text ?? 0) - (cpuLimit ?? 0)) > 0.01)
    actual.cpus = String(cpuLimit ?? 0);
  if (Object.keys(actual).length === 0) return {};
  const deploy = fieldsOf(get(workload?.node, "deploy")?.value);
  const resources = fieldsOf(deploy.resources);
  const limits = { ...fieldsOf(resources.limits), ...actual };
  // A limit of 0 is the same as none, so the change shows only in the field that the file has.
  const hasShortForm = get(workload?.node, "mem_limit") !== undefined;
  return {
    ...(hasShortForm && actual.memory === "0" && { mem_limit: "0" }),
    deploy: { ...deploy, resources: { ...resources, limits } },
  };
}

/** The path on the host for a folder in the files. */
export function absolutePath(path: string, folder: string): string {
  return normalPath(path.startsWith(".") ? `${folder}/${path}` : path);
}

function isSameMount(
  actual: Container["mounts"][number],
  { kind, source }: Mount,
  folder: string,
): boolean {
  const text = resolvedOf(source);
  // Docker Desktop on WSL replaces the path of a folder by a hash.
  const isUnknown = text === undefined || actual.source.includes("/docker-desktop-bind-mounts/");
  if (kind === "file" || (isUnknown && kind === actual.kind)) return true;
  if (kind !== actual.kind) return false;
  if (kind !== "folder") return kind === "none" || text === actual.source;
  const wanted = absolutePath(text ?? "", folder);
  return wanted.startsWith("~")
    ? actual.source.endsWith(wanted.slice(1))
    : actual.source === wanted;
}

function mountsOf(
  { mounts }: Container,
  workload: Workload | undefined,
  { folder, volumes }: DocumentParts,
): Fields {
  const wanted = workload?.mounts ?? [];
  const kept = wanted.filter((mount) => {
    const actual = mounts.find(({ path }) => path === mount.path);
    if (actual === undefined) return mount.kind === "file" || mount.kind === "none";
    // The reader takes a volume of the type tmpfs for no volume.
    const isTemporary = ([key, volume]: [string, unknown]): boolean =>
      actual.source.endsWith(`_${key}`) && fieldsOf(fieldsOf(volume).driver_opts).type === "tmpfs";
    return (
      isSameMount(actual, mount, folder) ||
      (mount.kind === "none" && Object.entries(volumes).some(isTemporary))
    );
  });
  const others = mounts.filter(
    (one) =>
      !isCheckMount(one.path) &&
      !kept.some(({ path }) => path === one.path) &&
      (one.kind !== "none" || wanted.some(({ path }) => path === one.path)),
  );
  if (kept.length === wanted.length && others.length === 0) return {};
  const items = itemsAt(workload?.node, "volumes").filter((item) =>
    kept.some(({ at }) => at === item.at),
  );
  const added = others.map(({ kind, source, path: target }) => {
    if (kind === "none") return { type: "tmpfs", target };
    if (kind === "folder") {
      const isBelow = folder !== "" && source.startsWith(`${folder}/`);
      return {
        type: "bind",
        source: literal(isBelow ? `.${source.slice(folder.length)}` : source),
        target,
      };
    }
    volumes[`running-${source}`] = { name: source, external: true };
    return { type: "volume", source: `running-${source}`, target };
  });
  return { volumes: [...items.map(({ value }) => value), ...added] };
}

function portsOf({ ports }: Container, workload: Workload | undefined): Fields {
  const actual = ports.map(
    ({ address, published, target }) => `${address ?? ""} ${published ?? ""} ${target}`,
  );
  const wanted = (workload?.ports ?? []).map(
    ({ address, published, target }) =>
      `${currentText(address)} ${currentText(published)} ${target}`,
  );
  const isOpen = workload?.ports.some(
    ({ published }) => published === undefined || !resolvedOf(published),
  );
  if (isOpen || isSame(actual.toSorted(), wanted.toSorted())) return {};
  return {
    ports: ports.map(({ address, published, target }) => ({
      target,
      ...(published && { published: String(published) }),
      ...(address && { host_ip: address }),
    })),
  };
}

function networksOf(
  container: Container,
  workload: Workload | undefined,
  { networks }: DocumentParts,
): Fields {
  const actual = container.networks.map(({ name }) => name);
  const wanted = (workload?.networks ?? []).map(({ name }) => currentText(name));
  // An engine may connect a container to its networks only when it starts.
  const isUnknown =
    container.state !== "running" || get(workload?.node, "network_mode") !== undefined;
  if (workload && isUnknown) return {};
  if (workload && isSame(actual.toSorted(), wanted.toSorted()))
    return aliasesOf(container, workload);
  if (actual.includes("host")) return { network_mode: "host" };
  const entries = container.networks.map(({ name, aliases }) => {
    const key = workload?.networks.find((one) => currentText(one.name) === name)?.key ?? name;
    if (key === name) networks[key] = { name, external: true };
    return [key, { aliases: [container.name, ...aliases] }];
  });
  return { networks: Object.fromEntries(entries) };
}

/** Returns the `networks` of a container that is on the right networks, if it has other names there. */
function aliasesOf(container: Container, workload: Workload): Fields {
  const service = fieldsOf(workload.node?.value);
  const written = fieldsOf(service.networks);
  const entries = workload.networks.map(({ name, key }) => {
    const network = container.networks.find((other) => other.name === currentText(name));
    const aliases = network && findOtherAliases(container, network, service, key);
    return { key, aliases };
  });
  if (entries.every(({ aliases }) => aliases === undefined)) return {};

  const options = entries.map(({ key, aliases }) => [
    key,
    { ...fieldsOf(written[key]), ...(aliases && { aliases }) },
  ]);
  return { networks: Object.fromEntries(options) };
}

/** Returns the aliases that a container has on a network, unless its service gives it exactly those. */
export function findOtherAliases(
  { name, service: serviceName }: Container,
  network: Container["networks"][number],
  service: Fields,
  key: string,
): readonly string[] | undefined {
  // The engine adds these by itself. A tool that copies a container also copies the short ID of the original.
  const isImplicit = (alias: string): boolean =>
    [serviceName, service.hostname].includes(alias) ||
    finalName(alias) === finalName(name) ||
    /^[\da-f]{12}$/.test(alias);
  const wanted = listOf(fieldsOf(fieldsOf(service.networks)[key]).aliases)
    .map(String)
    .filter((alias) => !isImplicit(alias));
  const actual = network.aliases.filter((alias) => !isImplicit(alias));

  // A name with a variable can be any name.
  const isAsWritten =
    actual.length === new Set(wanted).size &&
    wanted.every((alias) => alias.includes("$") || actual.includes(alias));
  // The host name is among the aliases, so they can't be compared without it.
  const isHostnameKnown = service.uts === undefined && !String(service.hostname).includes("$");
  return isAsWritten || !isHostnameKnown ? undefined : actual;
}

/** Returns the name of a container without the ID that Compose puts before it until its predecessor is gone. */
export function finalName(name: string): string {
  return name.replace(/^[\da-f]{12}_/, "");
}

/** Reads compose.yaml as `docker compose up` does: a service is recreated if its definition differs. */
import { productOf } from "../../catalog/products.ts";
import type { Emitted } from "../../emit/emitted.ts";
import { type Fields, fieldsOf, listOf, type View, type Workload, without } from "../view.ts";

export function viewCompose(emitted: Emitted): View {
  const { folder } = emitted;
  const file = fieldsOf(emitted.documents[0]);
  const services = Object.entries(fieldsOf(file.services));
  const place = String(file.name ?? "");
  return {
    emitted,
    place,
    workloads: services.map(([name, service]) => workload(name, fieldsOf(service), file, folder)),
    addresses: services
      .filter(([name]) => productOf(name)?.kind !== "console")
      .flatMap(([, service]) => listOf(fieldsOf(service).ports).map(addressOf)),
    required: [...variablesIn(file)].map((name) => `${name} in ${folder}.env`),
    others: {
      "start order": services.map(([name, service]) => [name, fieldsOf(service).depends_on]),
      networks: file.networks,
      volumes: file.volumes,
      configs: file.configs,
      secrets: file.secrets,
    },
  };
}

/** Variables without a default: `${NAME:?…}`. */
function variablesIn(file: Fields): ReadonlySet<string> {
  return new Set(JSON.stringify(file).match(/(?<=(?<!\$)\$\{)\w+(?=:\?)/g));
}

function workload(name: string, service: Fields, file: Fields, folder: string): Workload {
  // Earlier milvusc releases wrote `deploy.replicas` instead of `scale`.
  const replicas = service.scale ?? fieldsOf(service.deploy).replicas;
  return {
    name,
    component: name.replace(/-\d+$/, ""),
    count: typeof replicas === "number" ? replicas : 1,
    // Omit the fields that do not make Compose recreate a service (docker/compose pkg/compose/hash.go @5.3.1). Compose
    // 2.24 differs: it also compares `depends_on`.
    definition: {
      ...without(service, "deploy", "depends_on", "scale"),
      ...(service.deploy === undefined
        ? {}
        : { deploy: without(fieldsOf(service.deploy), "replicas") }),
      networkDefinitions: networksOf(service).map((one) => fieldsOf(file.networks)[one]),
    },
    // All replicas of a service are recreated at the same time.
    isRolling: false,
    // Tasks have `restart: no`. Servers can have that too, but they also have a health check.
    isTask: service.restart === "no" && service.healthcheck === undefined,
    volumes: Object.fromEntries(
      listOf(service.volumes)
        .map((mount) => mountOf(mount, file))
        .map(([path, source]) => [path, fromOutputFolder(source, folder)]),
    ),
  };
}

/** Rebases a relative path from the Compose file's folder to the output folder, also in `${DATA:-./data}`. */
function fromOutputFolder(source: string, folder: string): string {
  return source.replace(/^\..*|(?<=^\$\{\w+:-)\.[^}]*/, (relative) => {
    const path: string[] = [];
    for (const part of (folder + relative).split("/"))
      if (part === ".." && (path.at(-1) ?? "..") !== "..") path.pop();
      else if (part !== "." && part !== "") path.push(part);
    return (path[0] === ".." ? path : [".", ...path]).join("/");
  });
}

function networksOf({ networks }: Fields): readonly string[] {
  return Array.isArray(networks) ? networks.map(String) : Object.keys(fieldsOf(networks));
}

/** Parses a mount. Compose prefixes a volume's name with the project name, unless the volume sets `name`. */
function mountOf(mount: unknown, file: Fields): readonly [path: string, source: string] {
  if (typeof mount !== "string") {
    const { source, target } = fieldsOf(mount);
    return [String(target), String(source)];
  }
  const at = mount.lastIndexOf(":");
  const [source, path] = [mount.slice(0, Math.max(0, at)), mount.slice(at + 1)];
  const volumes = fieldsOf(file.volumes);
  if (!Object.hasOwn(volumes, source)) return [path, source];
  return [path, String(fieldsOf(volumes[source]).name ?? `${file.name}_${source}`)];
}

/** The host side of a port mapping, such as `127.0.0.1:19530`. */
function addressOf(port: unknown): string {
  const text = typeof port === "string" ? port : String(fieldsOf(port).published);
  return text.replace(/:\d+(?:\/\w+)?$/, "");
}

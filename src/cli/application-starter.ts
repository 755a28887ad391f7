/** Fits the starter of `init` into the Compose project of the folder, whose file then includes the emitted one. */

import { nameSecretVariables } from "../../targets/compose/text.ts";
import { readStamp } from "../../targets/shared/stamp.ts";
import type { Host } from "../base/host/host.ts";
import { mainNames } from "../catalog/compose-files.ts";
import { takeName } from "../compiler/target.ts";
import { accessRole } from "../ir/queries.ts";
import type { Deployment } from "../ir/schema.ts";
import { isSplit } from "../ir/service-names.ts";
import { dataPlacesOf } from "../ir/target-settings.ts";
import { secretKeyOf } from "../operate/apply/secrets/store.ts";
import { readFolder } from "../review/repository/files/folders.ts";
import { entriesAt, get } from "../view/node.ts";
import { projectOfFolder } from "../view/paths.ts";
import { reader } from "../view/readers/compose/reader.ts";
import { resolvedOf } from "../view/value.ts";
import type { View } from "../view/view.ts";
import { loadYaml } from "../view/yaml.ts";
import { projectName } from "./project-name.ts";
import type { ComposePlace } from "./starters.ts";

export interface Application {
  readonly file: string;
  /** Undefined if the file cannot be read. */
  readonly view: View | undefined;
}

export interface Fit {
  readonly project: string;
  readonly place: ComposePlace;
  /** What the user does next. */
  readonly advice: readonly string[];
}

/** Returns the Compose file of the current folder, unless milvusc wrote it. */
export function findApplication(host: Host): Application | undefined {
  const { files, given } = readFolder(host, ".", undefined);
  const [source] = mainNames.flatMap((name) => files.filter(({ path }) => path === name));
  if (source === undefined || readStamp(source.text) !== undefined) return undefined;

  const { value: tree } = loadYaml(source);
  return { file: source.path, view: tree && reader.read([tree], given).value };
}

/** Returns how the starter joins the application. `plain` is what the starter deploys in an empty folder. */
export function fitInto({ file, view }: Application, plain: Deployment, host: Host): Fit {
  const out = takeName("milvus", new Set(host.list(".").map((name) => name.toLowerCase())));
  const project = projectOfFolder(resolvedOf(view?.place.project)) || projectName(host);
  if (view === undefined || view.mode !== undefined) {
    const advice = view
      ? [
          `${file} already runs Milvus, so \`milvusc apply\` would start a second, empty instance.`,
          `To keep your data, delete cluster.mvs and run \`milvusc import ${file} --in-place\` instead.`,
        ]
      : [
          `milvusc couldn't read ${file}, so Milvus will run in its own Compose project. Next, run \`milvusc apply\`.`,
        ];
    return { project: `${project}-milvus`, place: { out, statements: [], settings: [] }, advice };
  }

  const role = accessRole(plain);
  const hosts = new Set(view.neighbours.flatMap((service) => service.hosts));
  const service = takeName("milvus", hosts);
  const network = chooseNetwork(view);
  // The internal ports of a standalone would get around its login.
  const isShielded = plain.mode === "standalone" && plain.authorization;
  const entrance = plain.mode === "standalone" && !isShielded ? service : "balancer";
  const settings = [
    `// Your application connects to http://${service}:19530. The data stores aren't on its network.`,
    `service-name ${role} "${service}"`,
    `network ${network} { members ${role}${isShielded ? "; ports client" : ""} }`,
    ...avoidNames(view, plain, hosts),
  ];

  const path = `${out}/compose.yaml`;
  const has = (key: string): boolean => get(view.files[0]?.documents[0], key) !== undefined;
  const advice = [
    ...(has("include")
      ? [`Add this entry to the \`include\` list in ${file}:`, `  - ${path}`]
      : [`Add this line at the top of ${file}:`, `  include: [${path}]`]),
    `Add this to each service that connects to http://${service}:19530:`,
    `  depends_on: {${entrance}: {condition: service_healthy}}`,
    ...(network === "default"
      ? []
      : [
          `  networks: [default, ${network}]  # or add ${network} to the service's existing networks`,
        ]),
    ...printLogin(plain),
    "Then run `milvusc apply`.",
  ];
  return { project, place: { out, statements: avoidNetworks(view, role), settings }, advice };
}

/** Returns the line that gives a service the login of root. `apply` generates the password in the project's `.env`. */
function printLogin(deployment: Deployment): readonly string[] {
  const root = secretKeyOf(deployment.rootPassword);
  if (root === undefined) return [];

  const variable = nameSecretVariables(deployment).nameOf(root.secret, root.key);
  return [
    `  environment: {MILVUS_TOKEN: "root:\${${variable}}"}  # or add it to the service's existing variables`,
  ];
}

function listKeys({ root }: View, section: "networks" | "volumes"): Set<string> {
  return new Set(entriesAt(root, section).map(([key]) => key));
}

/** Compose 2 refuses a network that both files declare. */
function chooseNetwork(view: View): string {
  const declared = listKeys(view, "networks");
  const areAllOnDefault = view.neighbours.every(({ networks }) =>
    networks.some(({ key }) => key === "default"),
  );
  return areAllOnDefault && !declared.has("default") ? "default" : takeName("milvus", declared);
}

/** Returns the settings that leave the application its services and volumes, such as `minio`. */
function avoidNames(view: View, plain: Deployment, hosts: Set<string>): readonly string[] {
  const services = plain.components
    .filter((component) => hosts.has(component.name) && !isSplit(component))
    .filter(({ name }) => name !== accessRole(plain))
    .map(({ name }) => `service-name ${name} "${takeName(`milvus-${name}`, hosts)}"`);
  const folders = dataPlacesOf(plain)
    .filter(({ name }) => listKeys(view, "volumes").has(name))
    .map(({ component: { name } }) => `data ${name} "./volumes/${name}"`);

  const settings = [...services, ...new Set(folders)];
  return settings.length === 0
    ? []
    : [
        "// These settings avoid service and volume names that your application already uses.",
        ...settings,
      ];
}

function avoidNetworks(view: View, role: string): readonly string[] {
  const declared = listKeys(view, "networks");
  if (!declared.has("backend") && !declared.has("frontend")) return [];
  return [
    "// Your application already has a `backend` or `frontend` network, so Milvus uses other names.",
    `network ${takeName("milvus-backend", declared)} internal { members all }`,
    `network ${takeName("milvus-frontend", declared)} { members ${role} }`,
  ];
}

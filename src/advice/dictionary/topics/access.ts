/** The words for ports, networks, logins and TLS. */

import { componentNames, exposableEndpoints } from "../../../catalog/products.ts";
import type { Answer } from "../advice.ts";
import { readLogin, writeCredentials } from "../logins.ts";
import { type Clause, findBlock, findValueAfter, isStore, shapes, type Topic } from "./topic.ts";

export const accessTopics: readonly Topic[] = [
  {
    words:
      "ports expose publish listen bind hostPort grpc grpcPort console consolePort metrics metricsPort",
    takes: "port console metrics grpc host address client type service",
    answer: answerPorts,
  },
  {
    words: "networks net isolate isolated isolation internal private mtu subnet",
    takes:
      "internal isolated private external mtu subnet driver members name storage network roles",
    takesComponents: true,
    answer: answerNetworks,
  },
  {
    words: "credentials creds login user username password rootUser accessKey secretKey",
    takes: "user username password rootUser rootPassword accessKey secretKey secret env root",
    answer: answerLogin,
  },
  {
    words: "tls ssl https mtls",
    takes: "certificate secret key ca mode enabled",
    answer: answerTls,
  },
];

/** What people mean by a port that they know from Milvus' own Compose file. */
const usualEndpoints: Readonly<Record<string, string>> = {
  2379: "etcd",
  9000: "minio",
  9001: "minio.console",
  9091: "CLIENT.metrics",
};

/** Returns an `expose` for each port. */
export function answerPorts(clause: Clause): Answer | undefined {
  const { word, values, component, client } = clause;
  const ownAddress = values.find((value) => /^(?:localhost|\d+(?:\.\d+){3})$/.test(value));
  const ports = values.filter((value) => shapes.port.test(value) || shapes.off.test(value));
  // `metrics` alone asks for monitoring.
  if (word === "metric" && !ports.some((port) => shapes.port.test(port))) return undefined;

  const statements = new Map<string, string>();
  for (const text of ports.length > 0
    ? ports
    : [ownAddress && !isStore(component) ? "19530" : "PORT"]) {
    const [, address = ownAddress, port = text, inner = port] = shapes.port.exec(text) ?? [];
    const label = ports.length > 1 ? values[values.indexOf(text) - 1] : values.join(" ");
    const endpoint = nameEndpoint(clause, `${word} ${label}`, inner);
    if (endpoint === undefined) {
      const note = `Clients only connect to ${client}, and \`expose client 127.0.0.1:PORT\` sets its host port.`;
      return {
        paths: [],
        notes: [`The ports that the roles use to reach each other can't be changed. ${note}`],
      };
    }

    // Asking for another port must not open it to other hosts, but a correct `expose client 19530` stays as it is.
    const host = address === undefined || address === "localhost" ? "127.0.0.1" : address;
    const isCorrect = word === "expose" && values[0] === "client" && values[1] === port;
    const isBare = port === "PORT" || (isCorrect && address === undefined);
    const place = shapes.off.test(text) ? "off" : isBare ? port : `${host}:${port}`;
    // In `19530 as 19531`, the usual port is that of the container.
    if (!statements.has(endpoint) || port !== "19530")
      statements.set(endpoint, `expose ${endpoint} ${place}`);
  }

  const isOptional = component !== undefined && exposableEndpoints(component)[0] === "web";
  const declaration = isOptional ? findBlock(component).slice(0, 1) : [];
  return { paths: [...declaration, ...statements.values()].map((head) => [head]), notes: [] };
}

/** Returns the first argument of `expose`, or undefined for a port that only other roles use. */
function nameEndpoint(
  { component, client }: Clause,
  label: string,
  port: string,
): string | undefined {
  const named = /metric|console|\brest\b|admin/.exec(label)?.[0].replace("metric", "metrics");
  const [usualOwner, usual] = usualEndpoints[port]?.replace("CLIENT", client).split(".") ?? [];
  const owner =
    component ?? (named === "console" ? "minio" : named ? client : (usualOwner ?? client));

  const endpoints = exposableEndpoints(owner);
  const endpoint = endpoints.find((name) => name === (named ?? usual));
  if (endpoint !== undefined) return `${owner}.${endpoint}`;
  if (endpoints[0] === "client" && !isStore(owner)) return "client";
  return endpoints[0] === "metrics" ? undefined : owner;
}

interface Network {
  readonly name: string;
  readonly members: string[];
  isInternal: boolean;
}

export const subnetNote =
  "Set the subnet in `compose.override.yaml`. See `milvusc explain subnet`.";

const closes = /^(?:internal|isolat\w+|private)$/;
const namesNoNetwork =
  /^(?:driver|bridge|overlay|true|false|members|name|mtu|networks?|external|only|storage)$/;

function answerNetworks(clause: Clause): Answer {
  const { word, values, component, client } = clause;
  const words = [word, ...values];
  if (words.includes("subnet")) return { paths: [], notes: [subnetNote] };

  const mtu = findValueAfter(/mtu$/, words);
  const networks = word.startsWith("net") ? readNetworks(values) : [];
  if (networks[0] && values.includes("external"))
    return {
      paths: [["target compose", `join ${networks[0].name}`, `members ${component ?? client}`]],
      notes: [],
    };

  const isDefault = networks.length === 0;
  if (isDefault)
    networks.push(
      { name: "frontend", members: [client], isInternal: false },
      { name: "backend", members: ["all"], isInternal: true },
    );

  const paths = networks.flatMap(({ name, members, isInternal }) => {
    const head = `network ${name.replaceAll("_", "-")}${isInternal ? " internal" : ""}`;
    const usual = component ?? (/front|public/.test(name) ? client : "all");
    const list = members.join(", ").replace(", except,", " except") || usual;
    return [[head, `members ${list}`], ...(mtu === undefined ? [] : [[head, `mtu ${mtu}`]])];
  });

  if (isDefault)
    return {
      paths,
      notes: ["These are the default networks, which keep the data stores private."],
    };
  const hasAll = paths.some(([, setting]) => setting?.startsWith("members all"));
  const note =
    "Components that connect to each other must share a network, such as one with `members all`.";
  return { paths, notes: hasAll ? [] : [note] };
}

/** Each word that means nothing else names a network, and the words after it are about that network. */
function readNetworks(values: readonly string[]): Network[] {
  const networks: Network[] = [];
  for (const [index, value] of values.entries()) {
    const network = networks.at(-1);
    const isMember = componentNames.includes(value) || /^(?:all|roles|except)$/.test(value);

    if (isMember) network?.members.push(value);
    else if (closes.test(value)) {
      if (network) network.isInternal = values[index + 1] !== "false";
    } else if (
      /^[a-z][a-z0-9_-]*$/.test(value) &&
      !namesNoNetwork.test(value) &&
      value !== "driver_opts"
    )
      networks.push({ name: value, members: [], isInternal: false });
  }
  return networks;
}

export const userIdNote =
  "milvusc chooses the user that each container runs as. To change it on Compose, set `user` in " +
  "`compose.override.yaml` (with group 0 before Milvus 3.0), and make that user the owner of the data " +
  "folders. On Kubernetes, see `milvusc explain runAsUser`.";

/** Only the names of variables and Secrets are repeated, because any other value may be the password. */
function answerLogin({ word, values, component, block }: Clause): Answer {
  const isUserId =
    values.length > 0 &&
    /^(?:(?:\d+|\$\{?\w*UID\S*|nobody|nonroot)(?::\S+)?|root:root)$/.test(values.join(":"));
  if (word === "user" && isUserId) return { paths: [], notes: [userIdNote] };

  const words = [word, ...values];
  const secret = `secret ${/^secret ([a-z][a-z\d-]*)$/.exec(values.join(" "))?.[1] ?? "NAME"}`;
  if (!isStore(component) && !/^cred|key$/.test(word)) {
    // Milvus' first user has one name, so this adds up with the answer for the password.
    if (word.includes("user") && values.length === 1)
      return {
        paths: [["authorization on"]],
        notes: ["The user name is always root. Set its password with `root` in this block."],
      };

    const { password } = readLogin(words);
    const note = `Put the Milvus root password in that ${password ? "environment variable" : "Secret"}.`;
    const root = `root ${password ?? secret}`;
    return { paths: [["authorization on", root]], notes: root.endsWith(" NAME") ? [] : [note] };
  }

  const store = isStore(component) ? block : ["storage minio"];
  const settings = writeCredentials(words);
  if (settings.length > 0)
    return { paths: settings.map((setting) => [...store, "credentials", setting]), notes: [] };
  return {
    paths: [[...store, `credentials ${secret}`]],
    notes: [],
  };
}

function answerTls({ word, values, component }: Clause): Answer | undefined {
  if (isStore(component)) return undefined;
  if (values.some((value) => shapes.off.test(value))) return { paths: [["tls off"]], notes: [] };

  const certificate = `certificate secret ${findValueAfter(/^secret/, values) ?? "NAME"}`;
  const isMutual = word === "mtl" || values.includes("mutual");
  const path = isMutual
    ? ["tls mutual", `${certificate}; ca secret NAME`]
    : ["tls server", certificate];
  return { paths: [path], notes: [] };
}

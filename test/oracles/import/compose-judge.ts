/** Compares two outputs of `docker compose config --format json`, and finds what a report does not name. */
import { readFileSync } from "node:fs";
import { basename } from "node:path";
import { settingsOf, unnamedSettings } from "./milvus-settings.ts";
import { accounts, leaves, wordsOf } from "./mutations.ts";

const configFiles = ["milvus", "default", "user"].map((name) => `/milvus/configs/${name}.yaml`);
const isCheck = (word) => /^data-check|^DATA_CHECK_|\/data-check/.test(word);

/** The old services that the switch removes. */
export const removedBy = (report) =>
  /^To switch:\n(?: .*\n)*?.* rm --stop --force (.*)/m.exec(report)[1].split(" ");

/** The passwords that the report asks to put into .env, from the lines that it names. `files` has texts by name. */
export function askedPasswords(report, files) {
  const asked = [...report.matchAll(/^ {2}(\S+):(\d+): (\w+) .* into \.env as (\w+)=/gm)]
    .filter(([, , , , name]) => !new RegExp(`^${name}=.`, "m").test(files(".env")))
    .map(([, file, number, word, name]) => {
      const line = files(file).split(/\r?\n/)[number - 1];
      const [, text] = /[:=]\s*["']?(.*?)["']?\s*(?: #.*)?$/.exec(line);
      return [name, word === "if" ? /-(.*)\}/.exec(text)[1] : text.replaceAll("$$", "$")];
    });
  return Object.fromEntries(asked);
}

export function unreported(old, now, report) {
  // Compose replaces a variable that has no value by nothing.
  const lines = accounts(report).flatMap((line) => [
    line,
    line.replace(/(?<=host name \S*)\$\{\w+\}/g, ""),
  ]);
  const version = /^ {2}Milvus (\S+),/m.exec(report)[1];
  const successors = new Set();
  const found = removedBy(report).flatMap((name) => {
    const own = lines.filter(
      (line) => subjectsOf(line).includes(name) || line.includes("settings that Milvus"),
    );
    const next =
      own.map((line) => new RegExp(`: name ${name} -> (\\S+)$`).exec(line)?.[1]).find(Boolean) ??
      name;
    successors.add(next);
    const [was, is] = [factsOf(old, name), factsOf(now, next)];
    const isMilvus = /\bmilvus\W+run\b/.test(String(now.services[next].command));
    const fields = [...new Set([...was.keys(), ...is.keys()])]
      .filter((key) => was.get(key)?.value !== is.get(key)?.value)
      .filter((key) => {
        const { names, stated } = was.get(key) ?? is.get(key);
        if (stated && lines.some((line) => line.includes(stated))) return false;
        return !own.some((line) => names.some((one) => line.includes(one)));
      })
      .map((key) => `${key}: ${was.get(key)?.value} -> ${is.get(key)?.value}`);
    const [before, after] = [variablesOf(old, name), variablesOf(now, next)];
    return [...fields, ...unnamedSettings(before, after, own, isMilvus && version)].map(
      (one) => `${name}: ${one}`,
    );
  });
  const added = Object.keys(now.services).filter((name) => !successors.has(name));
  return [
    ...found,
    ...changedDefinitions(old, now).filter((path) => !lines.some((line) => line.includes(path))),
    ...added.filter(
      (name) =>
        !lines.some((line) => line.startsWith("new services:") && wordsOf(line).includes(name)),
    ),
  ];
}

/** The services that a line is about: `etcd, minio: …`, `… of etcd`, or `variables that etcd will no longer receive`. */
function subjectsOf(line) {
  const after = [...line.matchAll(/ (?:of|that) ([\w.-]+)/g)].map(([, name]) => name);
  return [...line.split(": ")[0].split(", "), ...after];
}

/** The paths at which the networks and volumes of the new file differ from the old ones. */
function changedDefinitions(old, now) {
  return ["networks", "volumes"].flatMap((section) =>
    Object.entries(now[section] ?? {}).flatMap(([key, one]) => {
      const before = Object.values(old[section] ?? {}).find(({ name }) => name === one.name);
      const fields = one.external ? [] : ["internal", "driver_opts", "attachable", "enable_ipv6"];
      return fields
        .filter((field) => JSON.stringify(before?.[field]) !== JSON.stringify(one[field]))
        .map((field) => `${section}.${key}.${field}`);
    }),
  );
}

/** The last word of the data check in a command: the name of the inline script, or its file. */
const isCheckWord = (word) => word === "data-check" || word === "/data-check.sh";

const isSyncScript = (word) => /chattr -R \+S .*\nexec .*$/.test(word);

/** The words of the command, without our own scripts before them. */
export function commandOf({ entrypoint, command }) {
  const words = [...(entrypoint ?? []), ...(command ?? [])];
  if (isSyncScript(words.at(-1))) return words.at(-1).split("\nexec ")[1].split(" ");
  return words.slice(
    words.findLastIndex((word) => isCheckWord(word) || word === "settings-file") + 1,
  );
}

function optionsOf(service) {
  const line = commandOf(service).join("\n");
  return [...line.matchAll(/^--?([a-z][\w-]*)(?:=(.*)|\n(?!-)(.*))?$/gm)].map(
    ([, name, inline, next]) => [name, inline ?? next ?? "true"],
  );
}

export function variablesOf({ services, configs }, name) {
  const service = services[name];
  // Up to 2.4.0, Milvus reads only milvus.yaml.
  const read = /:v?2\.(?:[23]\.|4\.0\b)/.test(service.image) ? [configFiles[0]] : configFiles;
  const files = (/etcd|minio/.test(service.image) ? [] : read).map((path) => {
    const config = configs?.[service.configs?.find(({ target }) => target === path)?.source];
    const mount = service.volumes?.find(
      ({ target }) => target === path || target === "/milvus/configs",
    );
    const file =
      config?.file ??
      (mount && (mount.target === path ? mount.source : `${mount.source}/${basename(path)}`));
    try {
      return config?.content?.replaceAll("$$", "$") ?? (file && readFileSync(file, "utf8"));
    } catch {
      return undefined;
    }
  });
  const options = commandOf(service)[0]?.endsWith("etcd") ? optionsOf(service) : [];
  const variables = [
    ...Object.entries(service.environment ?? {}),
    ...options.map(([key, value]) => [`etcd_${key.replaceAll("-", "_")}`, value]),
  ];
  // MinIO reads the older names only without the newer ones.
  const newer = { MINIO_ACCESS_KEY: "MINIO_ROOT_USER", MINIO_SECRET_KEY: "MINIO_ROOT_PASSWORD" };
  const renamed = (key) =>
    (/minio/.test(service.image) && !service.environment?.[newer[key]] && newer[key]) || key;
  return settingsOf(
    files,
    Object.fromEntries(
      variables
        .filter(([key]) => key !== "" && !isCheck(key))
        .map(([key, value]) => [renamed(key), value]),
    ),
  );
}

/** Fields with two spellings. */
const spellings = {
  mem_limit: "deploy.resources.limits.memory",
  mem_reservation: "deploy.resources.reservations.memory",
  cpus: "deploy.resources.limits.cpus",
  scale: "deploy.replicas",
};
const defaults = {
  "--address": ":9000",
  restart: "no",
  "deploy.replicas": "1",
  stop_grace_period: "10s",
};

/** By a key that both sides share: the value, the words of which a line must have one, and the class that covers it. */
function factsOf(project, name) {
  const {
    environment,
    command,
    entrypoint,
    volumes = [],
    configs = [],
    ports = [],
    networks = {},
    depends_on = {},
    ...rest
  } = project.services[name];
  const service = project.services[name];
  const facts = new Map();
  const add = (key, value, names, stated) =>
    facts.set(key, { value: JSON.stringify(value), names, stated });
  for (const [path, value] of leaves(rest, true)) {
    const isItem = /^\d+$/.test(path.at(-1));
    const written = (isItem ? path.slice(0, -1) : path).join(".");
    const key = spellings[written] ?? written;
    const stated = path[0] === "healthcheck" && "healthcheck: ";
    // Compose has a long form for these.
    const short = ["ulimits", "extra_hosts", "devices", "gpus", "build", "secrets"].includes(
      path[0],
    )
      ? [path[0]]
      : [];
    const names = [
      written,
      key,
      ...Object.keys(spellings).filter((one) => spellings[one] === key),
      ...short,
    ];
    if (String(value) !== defaults[key])
      add(isItem ? `${key} ${value}` : key, String(value), names, stated);
  }
  const words = commandOf(service);
  if (words.some((word) => /(?:^|\/)(?:ba)?sh$/.test(word)))
    add("script", words, ["the script in command"]);
  else {
    add(
      "operands",
      words.filter(
        (word, index) => !word.startsWith("-") && !/^-[^=]*$/.test(words[index - 1] ?? ""),
      ),
      ["command"],
    );
    if (!words[0]?.endsWith("etcd"))
      for (const [option, value] of optionsOf(service))
        if (value !== defaults[`--${option}`]) add(`--${option}`, value, [`--${option}`]);
  }
  if (command?.includes("settings-file")) add("settings file", true, [], "write user.yaml");
  if (command?.some(isSyncScript)) add("sync", true, [], "chattr +S");
  if (command?.some(isCheckWord)) add("data check", true, [], "data check");
  for (const { type, source, target, read_only, bind, volume, tmpfs } of [...volumes, ...configs]) {
    const place =
      type === "volume" ? (project.volumes?.[source]?.name ?? target) : (source ?? target);
    const value = [
      target,
      read_only,
      bind?.selinux,
      bind?.propagation,
      volume?.subpath,
      volume?.nocopy,
      tmpfs,
    ];
    if (isCheck(target)) add(target, value, [], "data check");
    else if (configFiles.includes(target)) add(target, true, [], `${target}: `);
    else add(`mount ${place}`, value, [basename(place), target]);
  }
  for (const { host_ip = "0.0.0.0", published, target, protocol, mode } of ports)
    add(
      `port ${host_ip}:${published}/${protocol}`,
      [target, mode],
      [`${published ?? target}`, `:${target}`, "ports."],
    );
  for (const [key, options] of Object.entries(networks)) {
    const { aliases = [], ...others } = options ?? {};
    add(`network ${project.networks[key].name}`, true, [`network ${project.networks[key].name}`]);
    for (const [field, value] of Object.entries(others))
      add(`networks.${key}.${field}`, value, [`networks.${key}.${field}`]);
  }
  const aliases = Object.values(networks).flatMap((one) => one?.aliases ?? []);
  for (const host of [name, rest.container_name, rest.hostname, ...aliases].filter(Boolean))
    add(`host ${host}`, true, [`host name ${host}`, `-> ${host}`, `name ${host} ->`]);
  for (const [other, value] of Object.entries(depends_on)) {
    const isOurs = /milvus|etcd|minio|rustfs|silo|pulsar|kafka|attu/.test(
      project.services[other]?.image ?? "",
    );
    add(`depends_on ${other}`, value, [`depends_on ${other}`], isOurs && "depends_on: ");
  }
  return facts;
}

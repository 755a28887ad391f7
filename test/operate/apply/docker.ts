/** Docker and Compose in memory. A failure is thrown as the text that Docker prints. */
import { createHash } from "node:crypto";
import { posix } from "node:path";
import { parse } from "yaml";

const sortKeys = (_, value) =>
  value?.constructor === Object
    ? Object.fromEntries(
        Object.keys(value)
          .sort()
          .map((key) => [key, value[key]]),
      )
    : value;
const hashOf = (value) =>
  createHash("sha256").update(JSON.stringify(value, sortKeys)).digest("hex");
const compose = (labels) =>
  Object.fromEntries(
    Object.entries(labels).map(([key, value]) => [`com.docker.compose.${key}`, value]),
  );

const isCurrent = ({ Config }, service) =>
  Config.Labels["com.docker.compose.config-hash"] === hashOf(service) &&
  Config.Image === service.image;

export class Docker {
  containers = [];
  /** The labels of each volume, by its name. */
  volumes = new Map();
  /** `Driver` and `Options` of the volumes that Compose has created. */
  drivers = new Map();
  /** The folders of the host into which a container has written. */
  folders = new Set();
  count = 0;
  /** The project of the next `up`, and the folder of its Compose file. */
  project = "shop";
  folder = "/work/deploy";

  constructor(world) {
    this.world = world;
  }

  state() {
    return this.containers
      .map(({ Name, Config, State }) => JSON.stringify([Name, Config.Env, State.Status]))
      .sort();
  }

  named(name) {
    return this.containers.find(({ Name }) => Name === `/${name}`);
  }

  add(name, Labels, more = {}) {
    if (this.named(name)) throw "Conflict. The container name is already in use";
    const State = { Status: "running", StartedAt: this.world.now(), Health: { Status: "healthy" } };
    this.containers.push({
      Id: hashOf(++this.count),
      Name: `/${name}`,
      Image: "sha256:1",
      State,
      ...more,
      Config: { Image: "example/app", ...more.Config, Labels },
    });
    this.world.changed.push(name);
  }

  remove(container) {
    this.containers = this.containers.filter((other) => other !== container);
    this.world.changed.push(container.Name.slice(1));
  }

  run(words, { input, variables, cwd, fault }) {
    const [verb] = words;
    const valuesOf = (option) =>
      words
        .filter((word) => word.startsWith(option))
        .map((word) => word.slice(option.length).split(/=(.*)/s));

    if (verb === "info")
      return JSON.stringify({
        ServerVersion: "28.0.0",
        OperatingSystem: "Docker Desktop",
        ClientInfo: { Context: "default" },
      });
    if (verb === "ps") {
      const matches = ({ Config }) =>
        valuesOf("--filter=label=").every(
          ([key, value = Config.Labels[key] ?? ""]) => Config.Labels[key] === value,
        );
      return this.containers
        .filter(matches)
        .map(({ Id }) => `${Id}\n`)
        .join("");
    }
    if (verb === "container")
      return JSON.stringify(this.containers.filter(({ Id }) => words.includes(Id)));
    if (verb === "volume") return this.#volume(words.slice(1), valuesOf("--label="));
    if (verb === "image")
      return JSON.stringify(
        words
          .slice(2)
          .filter((name) => name !== "dropped")
          .map((name) => ({ Id: "sha256:1", RepoTags: [name], Config: {} })),
      );
    if (verb === "create") {
      this.add(valuesOf("--name=")[0][0], Object.fromEntries(valuesOf("--label=")));
      return this.containers.at(-1).Id;
    }
    const named = this.containers.filter(
      ({ Id }) => words.includes(Id) || words.includes(Id.slice(0, 12)),
    );
    if (verb === "stop") for (const { State } of named) State.Status = "exited";
    if (verb === "rm") for (const container of named) this.remove(container);
    if (verb === "logs") return named.map(({ log = "" }) => log).join("");
    if (verb === "exec") throw "permission denied";
    if (verb !== "compose") return "";
    if (words.includes("version")) return "2.40.0";
    if (words.includes("logs")) return "";

    const { services } = this.load(input ?? this.world.read(cwd, "compose.yaml"), variables, cwd);
    const started = Object.entries(services).filter(([, { profiles }]) => !profiles);
    if (words.includes("config"))
      return started.map(([name, service]) => `${name} ${hashOf(service)}\n`).join("");

    if (words.includes("--dry-run"))
      return started.flatMap((entry) => this.#foretell(...entry)).join("\n");

    const names = words.slice(2).filter((word) => !word.startsWith("-"));
    const chosen = started.filter(([name]) => names.length === 0 || names.includes(name));
    for (const [name, service] of fault ? chosen.slice(0, -1) : chosen)
      for (let number = 1; number <= (service.scale ?? service.deploy?.replicas ?? 1); number += 1)
        this.up(
          service.container_name ?? `${this.project}-${name}-${number}`,
          name,
          service,
          words.includes("--force-recreate"),
        );
    return "";
  }

  #volume([verb, ...words], labels) {
    const names = words.filter((word) => this.volumes.has(word));
    if (verb === "create") this.volumes.set(words.at(-1), Object.fromEntries(labels));
    if (verb === "rm") for (const name of names) this.volumes.delete(name);
    if (verb === "inspect")
      return JSON.stringify(
        names.map((Name) => ({ Name, Labels: this.volumes.get(Name), ...this.drivers.get(Name) })),
      );
    return [...this.volumes.keys()].join("\n");
  }

  #foretell(name, service) {
    const own = this.containers.filter(
      ({ Config }) => Config.Labels["com.docker.compose.service"] === name,
    );
    return own.map(
      (container) =>
        ` Container ${container.Name.slice(1)} ${isCurrent(container, service) ? "Running" : "Recreate"}`,
    );
  }

  load(text, variables, cwd = "deploy") {
    const values =
      parse(
        (this.world.read(posix.relative("/work", this.folder), ".env") ?? "").replace(
          /^(\w+)=/gm,
          "$1: ",
        ),
      ) ?? {};
    const fill = (written) =>
      written.replace(/\$\$|\$\{(\w+)[^}]*\}/g, (_, name) =>
        name ? (variables?.[name] ?? values[name] ?? "") : "$",
      );
    const file = parse(fill(text), { merge: true });
    for (const [name, { extends: link, ...own }] of Object.entries(file.services)) {
      if (link === undefined) continue;
      // An application's project has the generated files in deploy/.
      const extended =
        this.world.read(posix.relative("/work", this.folder), link.file) ??
        this.world.read(cwd, link.file) ??
        this.world.read("deploy", link.file);
      const base = parse(fill(extended), { merge: true }).services[link.service];
      file.services[name] = { ...base, ...own };
      if (base.environment)
        file.services[name].environment = { ...base.environment, ...own.environment };
      if (base.volumes) file.services[name].volumes = [...base.volumes, ...(own.volumes ?? [])];
    }

    const nameOf = (key) => file.volumes?.[key]?.name ?? `${this.project}_${key}`;
    for (const [key, volume] of Object.entries(file.volumes ?? {}))
      if (!this.volumes.has(nameOf(key)))
        this.drivers.set(nameOf(key), {
          Driver: volume?.driver ?? "local",
          Options: this.#resolveDevice(volume?.driver_opts),
        });

    const resolve = (source) =>
      /^[./]/.test(source) ? posix.resolve(this.folder, source) : nameOf(source);
    const shorten = (volume) => (volume.source ? `${volume.source}:${volume.target}` : volume);
    for (const service of Object.values(file.services))
      service.volumes &&= service.volumes.map((volume) =>
        shorten(volume).replace(/^[^:]+/, resolve),
      );
    return file;
  }

  #resolveDevice(options) {
    return options?.o === "bind"
      ? { ...options, device: posix.resolve(this.folder, options.device) }
      : options;
  }

  up(container, name, service, isForced) {
    const old = this.named(container);
    if (old && isCurrent(old, service) && !isForced) {
      if (old.State.Status !== "running") this.world.changed.push(container);
      old.State.Status = "running";
      return;
    }
    if (old) this.remove(old);

    const {
      image,
      command,
      environment = {},
      volumes = [],
      ports = [],
      networks = [],
      deploy,
      labels,
    } = service;
    const [, amount = 0, unit] = /(\d+)([mg])/.exec(deploy?.resources?.limits?.memory ?? "") ?? [];
    for (const [source] of volumes.map((volume) => volume.split(":"))) {
      if (!source.startsWith("/")) this.volumes.set(source, compose({ project: this.project }));
      const folder = this.drivers.get(source)?.Options?.device ?? source;
      if (folder.startsWith("/")) this.folders.add(folder);
    }
    const bindings = ports.map((port) => port.split(":").reverse());
    this.add(
      container,
      {
        ...labels,
        ...compose({
          project: this.project,
          service: name,
          oneoff: "False",
          "config-hash": hashOf(service),
          "project.working_dir": this.folder,
          "project.config_files": `${this.folder}/compose.yaml`,
        }),
      },
      {
        Config: {
          Image: image,
          Cmd: command,
          Env: Object.entries(environment).map((pair) => pair.join("=")),
        },
        ...(name.endsWith("-owner") && { State: { Status: "exited", ExitCode: 0 } }),
        HostConfig: {
          Memory: amount * 2 ** (unit === "g" ? 30 : 20),
          RestartPolicy: { Name: service.restart },
          PortBindings: Object.fromEntries(
            bindings.map(([target, HostPort, HostIp]) => [`${target}/tcp`, [{ HostPort, HostIp }]]),
          ),
        },
        Mounts: volumes
          .map((volume) => volume.split(":"))
          .map(([source, Destination]) => ({
            ...(source.startsWith("/")
              ? { Type: "bind", Source: source }
              : { Type: "volume", Name: source }),
            Destination,
            RW: true,
          })),
        NetworkSettings: {
          Networks: Object.fromEntries(
            (Array.isArray(networks) ? networks : Object.keys(networks)).map((network) => [
              `${this.project}_${network}`,
              { Aliases: [name, ...(networks[network]?.aliases ?? [])] },
            ]),
          ),
        },
      },
    );
  }
}

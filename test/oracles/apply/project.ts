/** A Compose project on a real engine. Its containers are idle: this machine's shell stands in for each program. */

import {
  chmodSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { basename, dirname, join } from "node:path";
import { parse } from "yaml";
import { targets } from "../../../targets/all.ts";
import { emitted } from "../../generator/compiled.ts";
import { lastLines, oracleFolder, run } from "../support.ts";
import { registry } from "./pairs.ts";
import { valueFor } from "./secret-values.ts";

export const idleImage = `${registry}/idle:1`;
const programs = [
  "sh",
  "bash",
  "milvus",
  "etcd",
  "etcdctl",
  "minio",
  "haproxy",
  "curl",
  "wget",
  "node",
  "idle",
];
/** The main process waits, also below an init. A health check has no parent in the container, and passes. */
const idleScript = `#!/real/sh
[ "$2" != : ] || exit 0 # the trial of a port
[ $$ = 1 ] || [ $PPID = 1 ] || exit 0
trap "exit 0" TERM USR1; /real/sleep 1800 & wait
`;
const tagged = new Set([idleImage]);

function docker(...words) {
  const ran = run("docker", words, { timeoutSeconds: 300 });
  if (ran.status !== 0) throw new Error(`docker ${words.join(" ")}: ${lastLines(ran)}`);
  return ran.stdout;
}

export function createIdleImage() {
  const root = mkdtempSync(join(oracleFolder(), "idle-"));
  chmodSync(root, 0o755);
  for (const name of ["sh", "sleep"]) {
    cpSync(`/bin/${name}`, join(root, "real", name), { dereference: true });
    for (const library of run("ldd", [`/bin/${name}`]).stdout.match(/\/\S+/g))
      cpSync(library, join(root, library), { dereference: true });
  }

  for (const path of [...programs.map((name) => `bin/${name}`), "tini"]) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), idleScript, { mode: 0o755 });
  }

  writeFileSync(join(root, "bin/chown"), "#!/real/sh\n", { mode: 0o755 });

  run("tar", ["-C", root, "-cf", `${root}.tar`, "."]);
  docker("import", "--change", 'ENTRYPOINT ["idle"]', `${root}.tar`, idleImage);
  for (const path of [root, `${root}.tar`]) rmSync(path, { recursive: true });
}

export function removeIdleImage() {
  docker("rmi", ...tagged);
}

export class TestProject {
  #variables = new Set();
  #externalNetworks = new Set();

  constructor(name) {
    this.name = name;
  }

  /** Creates the images, variables, files and networks that this program needs. */
  provide(checkout, resolved) {
    const [{ text }] = emitted(
      resolved,
      targets.find(({ name }) => name === "compose"),
    );
    const {
      services,
      secrets = {},
      networks = {},
    } = parse(text, { merge: true, maxAliasCount: -1 });

    for (const { image } of Object.values(services)) {
      if (!tagged.has(image)) docker("tag", idleImage, image);
      tagged.add(image);
    }

    // Docker refuses a limit above its number of processors. A hundredth still shows each edit.
    const shrunk = Object.entries(services).flatMap(([name, { deploy }]) => {
      const cpus = Number(deploy?.resources?.limits?.cpus);
      const resources = { limits: { cpus: String(1 + cpus / 100) } };
      return cpus > 2 ? [[name, { deploy: { resources } }]] : [];
    });
    const override = "deploy/compose.override.yaml";
    if (shrunk.length === 0) rmSync(override, { force: true });
    else checkout.write(override, JSON.stringify({ services: Object.fromEntries(shrunk) }));

    for (const [, name] of text.matchAll(/(?<!\$)\$\{(\w+):?\?/g)) this.#variables.add(name);
    checkout.write(
      "deploy/.env",
      [...this.#variables].map((name) => `${name}=made-up-value\n`).join(""),
    );

    const paths = [
      ...Object.values(secrets).flatMap(({ file }) => file ?? []),
      ...(text.match(/\.\/secrets\/[\w-]+\/[\w.-]+/g) ?? []),
      ...(text.match(/\.\/secrets\/[\w-]+(?![\w/-])/g) ?? []).map((folder) => `${folder}/file`),
      "own/file",
    ];
    for (const path of paths.map((file) => join("deploy", file)))
      if (!existsSync(path)) checkout.write(path, valueFor(basename(path)));

    for (const [key, network] of Object.entries(networks)) {
      const name = network?.name ?? key;
      if (!network?.external || this.#externalNetworks.has(name)) continue;
      docker("network", "create", name);
      this.#externalNetworks.add(name);
    }
  }

  listPlainCommands() {
    return ["docker compose up -d --wait"];
  }

  /** Adds a container with all labels of one of ours, as another service of the project. */
  addCopies() {
    const [{ Config }] = this.#inspect("container");
    const labels = { ...Config.Labels, "com.docker.compose.service": "application" };
    const options = Object.entries(labels).map(([key, value]) => `--label=${key}=${value}`);
    docker(
      "run",
      "-d",
      "--network=none",
      `--name=${this.name}-application-1`,
      ...options,
      idleImage,
    );
  }

  read() {
    return Object.fromEntries([
      ...this.#inspect("container").map(describeContainer),
      ...this.#inspect("network").map(({ Id, Name, Labels, Internal, Driver, Options }) => [
        `network ${Name}`,
        {
          id: Id,
          names: [Name, Labels["com.docker.compose.network"]],
          content: { Internal, Driver, Options },
        },
      ]),
      ...this.#inspect("volume").map(({ Name }) => [
        `volume ${Name}`,
        { id: Name, holdsData: true },
      ]),
    ]);
  }

  empty() {
    for (const kind of ["container", "network", "volume"]) {
      const ids = this.#list(kind);
      if (ids.length > 0) docker(kind, "rm", ...(kind === "container" ? ["--force"] : []), ...ids);
    }
  }

  close() {
    this.empty();
    for (const name of this.#externalNetworks) docker("network", "rm", name);
  }

  #list(kind) {
    const filter = `--filter=label=com.docker.compose.project=${this.name}`;
    return docker(kind, "ls", kind === "container" ? "-aq" : "-q", filter).match(/\S+/g) ?? [];
  }

  #inspect(kind) {
    const ids = this.#list(kind);
    return ids.length === 0 ? [] : JSON.parse(docker(kind, "inspect", ...ids));
  }
}

function describeContainer({ Id, Name, State, Config, HostConfig, NetworkSettings }, _, all) {
  // When it scales down, Compose 2.26 may keep the replicas 1 and 3. So they are numbered anew.
  const stem = Name.replace(/\d+$/, "");
  const position = all.filter(
    (other) => other.Name.replace(/\d+$/, "") === stem && other.Name <= Name,
  ).length;

  const service = Config.Labels["com.docker.compose.service"];
  const labels = Object.entries(Config.Labels).filter(
    ([key]) => !key.startsWith("com.docker.compose."),
  );
  const networks = Object.entries(NetworkSettings.Networks).map(([name, { Aliases }]) => [
    name,
    [...new Set(Aliases)].filter((alias) => !Id.startsWith(alias) && `/${alias}` !== Name).sort(),
  ]);

  const content = {
    ...Config,
    ...HostConfig,
    // Compose gives these in any order.
    Env: Config.Env?.toSorted(),
    Binds: HostConfig.Binds?.toSorted(),
    Mounts: HostConfig.Mounts?.map((mount) => JSON.stringify(mount)).sort(),
    NetworkMode: undefined,
    Hostname: Id.startsWith(Config.Hostname) ? undefined : Config.Hostname,
    Labels: labels,
    networks,
    state: State.Status,
  };
  return [
    `container ${stem}${position}`,
    {
      id: `${Id} ${State.StartedAt}`,
      names: [service],
      content,
      isCopy: service === "application",
    },
  ];
}

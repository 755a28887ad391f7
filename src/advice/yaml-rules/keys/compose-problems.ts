/** What Compose refuses beyond types. test/oracles/check/ asks it. */
import { type Entry, flagAt, get, textAt, type YamlNode } from "../../../view/node.ts";
import type { Workload } from "../../../view/view.ts";
import type { LintContext } from "../rule.ts";
import { amountOf, onContainers, size } from "./docker-problems.ts";
import { type Typed, walked } from "./fields.ts";
import { nodesAt } from "./nodes-at.ts";
import {
  type Demand,
  type Problem,
  problemsOf,
  repeats,
  unique,
  unless,
  where,
} from "./problems.ts";

const name = /^[\w.-]+$/;

/** Demands on all services, also on those whose profile is off. */
const onFile = (): readonly Demand[] => [
  unless(
    `Healthcheck.interval|timeout|start_period|start_interval Service.stop_grace_period
    DeploymentRestartPolicy.delay|window`,
    /^(?:0|(?:[\d.]+(?:[nu\u00B5m]?s|[mhdw]))+)$/,
    "isn't a valid duration",
    "Include a unit, as in `30s` or `1m30s`.",
  ),
  unless(
    `Service.mem_limit|mem_reservation|memswap_limit|shm_size DeploymentResources.*.memory`,
    size,
    "isn't a valid size",
    "Use a size such as `8g`.",
  ),
  unless(
    `Service.cpus|cpu_shares|scale|pids_limit|oom_score_adj Service.ulimits.* Ulimits.* Healthcheck.retries
    Deployment.replicas DeploymentResources.*.cpus DeploymentRestartPolicy.max_attempts ServicePorts.target`,
    /^[+-]?[\d._]+$/,
    "isn't a number",
    "Use a number without a unit.",
  ),
  unless("Devices.count", /^(?:all|-?\d+)$/i, "isn't a valid count", "Use a number, or `all`."),
  unless(
    `Service.init|privileged|read_only|stdin_open|tty|oom_kill_disable Healthcheck.disable ServiceDependsOn.restart
    ServiceVolumes.read_only Network.external|internal|attachable Volume.external`,
    /^(?:true|false|y|yes|on|n|no|off)$/i,
    "must be true or false",
    "Use `true` or `false`.",
  ),
  where(
    "Service.ports.*",
    (port) => !port.fields && !port.items && !isPort(textAt(port) ?? ""),
    "has an entry that isn't a valid port mapping",
    "Use `HOST:CONTAINER` or `IP:HOST:CONTAINER`, with ports up to 65535.",
  ),
  unless(
    "Service.volumes.*",
    // One letter is a drive of Windows.
    /^(?:[a-z]:)?[^:]+(?::(?:[a-z]:)?[^:]+){0,2}$/i,
    "has an entry that isn't a valid mount",
    "Use `SOURCE:TARGET` or `SOURCE:TARGET:ro,z`.",
  ),
  where(
    "ServiceVolumes",
    (mount, { isBroken }) => textAt(mount, "type") === "bind" && !isBroken && !get(mount, "source"),
    'has a bind mount without "source"',
    "Add `source` with the folder on the host.",
  ),
  where(
    "Service.command|entrypoint",
    ({ value }) => typeof value === "string" && /^[^;&|<>]*["']/.test(withoutQuoted(value)),
    "has an unclosed quote",
    "Close the quote, or write the command as a list.",
  ),
  where(
    "Service.extra_hosts",
    ({ items = [] }) => items.some((one) => !/[:=$]/.test(textAt(one) ?? ":")),
    "has an entry without an address",
    "Use the form `NAME:IP`.",
  ),
  unless(
    "Service.pull_policy",
    /^(?:always|never|build|if_not_present|missing|refresh|daily|weekly|every_\w+)$/,
    "isn't a known pull policy",
    "Use `missing`, `always` or `never`.",
  ),
  unless(
    "Service.container_name",
    /^\/?[a-z\d][\w.-]+$/i,
    "isn't a valid name",
    "Use at least two characters, and only letters, digits, `_`, `.` and `-`.",
  ),
  where(
    "File.services|volumes|secrets|configs.*",
    (_node, _owner, key) => !name.test(key),
    "isn't a valid name",
    "Use only letters, digits, `_`, `.` and `-`.",
  ),
  where(
    "Volume.driver|driver_opts|labels",
    (_, { node }) => flagAt(node, "external"),
    'can\'t be combined with "external"',
    "Remove one of them.",
  ),
  where(
    "Devices.count",
    (_, { node }) => get(node, "device_ids"),
    'can\'t be combined with "device_ids"',
    "Remove one of them.",
  ),
  where(
    "Config Secret",
    (node, { isBroken }) =>
      !isBroken &&
      nodesAt(node, "file|environment|content").length !== 1 &&
      nodesAt(node, "external|driver").length === 0,
    "needs exactly one source",
    "Set either `file` or `environment`. A config can use `content` instead.",
  ),
  unique(
    "Service.security_opt.* Service.group_add.* Devices.capabilities.* Devices.device_ids.*",
    "Remove one of them.",
  ),
];

/** Demands on the services that start. */
const onProject = (all: readonly Workload[], isMain: boolean): readonly Demand[] => [
  {
    ...where(
      "Service",
      (node, { isBroken }) =>
        isMain && !isBroken && nodesAt(node, "image|build|extends|provider").length === 0,
      'is missing "image"',
      "Add `image` or `build`.",
    ),
    isUncertain: true,
  },
  where(
    "Healthcheck.test",
    ({ items: [first] = [] }) => first && !/^(?:CMD|CMD-SHELL|NONE)$|\$/.test(textAt(first) ?? ""),
    "must start with CMD, CMD-SHELL or NONE",
    "Put `CMD` before the command.",
  ),
  where(
    "Service.container_name",
    (_, { node }) => Number(textAt(node, "scale") ?? textAt(node, "deploy", "replicas")) > 1,
    "can't be shared by several replicas",
    "Remove `container_name`.",
  ),
  where(
    "Service.network_mode",
    (_, { node }) => get(node, "networks")?.fields?.size,
    'can\'t be combined with "networks"',
    "Remove one of them.",
  ),
  where(
    "Service.scale",
    (scale, { node }) => differ(scale, get(node, "deploy", "replicas")),
    'differs from "deploy.replicas"',
    "Remove one of them.",
  ),
  where(
    "Service.mem_limit|cpus|mem_reservation",
    (value, { node }, key) => {
      const side = get(node, "deploy", "resources", key.endsWith("n") ? "reservations" : "limits");
      // Compose takes what the section lacks as 0.
      const other = get(side, key === "cpus" ? key : "memory") ?? { ...value, value: 0 };
      return side && amountOf(value) > 0 && differ(value, other);
    },
    'differs from "deploy.resources"',
    "Set memory and CPU only in `deploy.resources`.",
  ),
  {
    ...unique("File.services.*.container_name", "Give each container its own name."),
    wrong: (found) => {
      const off = all.filter(({ count }) => count === 0);
      const unused = new Set(off.map(({ node }) => get(node, "container_name")));
      return repeats(found.filter(([, one]) => !unused.has(one)));
    },
  },
];

export function composeProblems({
  view,
  isMain,
}: Pick<LintContext, "view" | "isMain">): readonly Problem[] {
  const { root, files, workloads, neighbours } = view;
  const { maps } = walked(view);
  const all = [...workloads, ...neighbours];
  const off = new Set(all.filter(({ count }) => count === 0).map(({ node }) => node));
  const isOn = (map: Typed | undefined): boolean =>
    !map || (!off.has(map.node) && isOn(map.parent));
  const started = maps.filter(isOn);
  // The reader turns these lists into maps.
  const written = files
    .flatMap(({ documents }) => documents.flatMap((one) => nodesAt(one, "services.*")))
    .map(([key, node]) => ({ ...(maps[0] as Typed), type: "Service", key, node }));
  return [
    ...problemsOf(maps, [...onFile(), interpolation]),
    ...problemsOf(written, [
      where(
        "Service.environment|labels|depends_on|networks",
        ({ items = [] }) =>
          items.some(({ value }) => typeof value !== "string" && !(value instanceof Object)),
        "has an entry that isn't a string",
        "Put the entry in double quotes, or remove it.",
      ),
      {
        ...unique("Service.depends_on Service.networks", "Remove one of them."),
        wrong: (found) =>
          found.flatMap(([, { items = [] }]) => repeats(items.map((one) => [`${one.value}`, one]))),
      },
    ]),
    ...problemsOf(started, onProject(all, isMain && !get(root, "include"))),
    ...problemsOf(started, onContainers(root)).map((one) => ({ ...one, isLate: true })),
  ];
}

const interpolation: Demand = {
  paths: "File",
  wrong: (found) => found.flatMap(badReferences),
  problem: `contains a \`\${\` that doesn't start a valid variable reference`,
  help: "Put `:-` before a default value. To pass a `$` to the shell, escape it as `$$`.",
};

function badReferences([key, node]: Entry): readonly Entry[] {
  const { value } = node;
  if (!JSON.stringify(value).includes("${")) return [];
  if (typeof value === "object")
    return nodesAt(node, "*").flatMap(([name, one]) => badReferences([name || key, one]));
  const text = String(value).replaceAll("$$", "");
  const isOpen = text.lastIndexOf("${") > text.lastIndexOf("}");
  return isOpen || /\$\{(?![A-Za-z_]\w*(?:\}|:?[-+?]))/.test(text) ? [[key, node]] : [];
}

function withoutQuoted(command: string): string {
  return command.replace(/\\.|"(?:\\.|[^"\\])*"|'[^']*'/gs, "");
}

/** `[[IP:]HOST:]CONTAINER[/PROTOCOL]`. A range in the container needs one of the same length on the host. */
function isPort(text: string): boolean {
  const [, address = "", host, container] =
    /^(?:(?:(.*):)?(\d+(?:-\d+)?)?:)?(\d+(?:-\d+)?)(?:\/(?:tcp|udp|sctp)?)?$/i.exec(text) ?? [];
  const lengthOf = (range: string | undefined, least: number): number => {
    const [first = NaN, last = first] = (range ?? "x").split("-").map(Number);
    return first >= least && last >= first && last <= 65535 ? last - first + 1 : NaN;
  };
  const [inner, outer] = [lengthOf(container, 1), lengthOf(host ?? container, 0)];
  return (
    /^(?:|\d+(?:\.\d+){3}|\[?[\da-f]*:[\da-f:.]*\]?)$/i.test(address) &&
    (inner === outer || (inner === 1 && outer > 1))
  );
}

function differ(one: YamlNode, other: YamlNode | undefined): boolean {
  return Math.abs(amountOf(one) - amountOf(other)) > 0;
}

/** What passes `docker compose config`, and fails at `up`. test/live/refused.test.ts asks Docker. */
import { get, textAt, type YamlNode } from "../../../view/node.ts";
import { isVariable } from "./fields.ts";
import { nodesAt } from "./nodes-at.ts";
import { type Demand, unless, where } from "./problems.ts";

export const size = /^([\d._]+) ?(?:([kmgtp])(?:i?b)?|b)?$|^-1$/i;

export const onContainers = (root: YamlNode): readonly Demand[] => [
  where(
    "Service.restart",
    (policy, { node }) =>
      !get(node, "deploy", "restart_policy") &&
      typeof policy.value === "string" &&
      !/^(?:|no|none|always|any|unless-stopped|on-failure(?::.*)?)$/.test(policy.value),
    "isn't a known restart policy",
    "Use `no`, `always`, `on-failure` or `unless-stopped`.",
  ),
  unless(
    "DeploymentRestartPolicy.condition",
    /^(?:no|none|any|always|unless-stopped|on-failure)$/,
    "isn't a known restart policy",
    "Use `none`, `on-failure` or `any`.",
  ),
  {
    ...where(
      "DeploymentRestartPolicy.max_attempts",
      (count, { node }) =>
        amountOf(count) > 0 &&
        /^(?:always|any|unless-stopped)$/.test(textAt(node, "condition") ?? ""),
      "only works with the condition on-failure",
      "Set `condition: on-failure`, or remove `max_attempts`.",
    ),
    // Swarm accepts it.
    isUncertain: true,
  },
  unless(
    "Service.image",
    /^(?:[\w.-]+(?::\d+)?\/)?[a-z\d][a-z\d._/-]*(?::\w[\w.-]*)?(?:@\w+:\w+)?$|^$/,
    "isn't a valid image name",
    "Use the form `name:tag`, with the name in lower case.",
  ),
  unless(
    "Service.volumes.*",
    /^[/\\][^:]*$|:[/\\][^:]/,
    "needs an absolute path in the container",
    "Use the form `SOURCE:/PATH`, without spaces.",
  ),
  unless(
    "ServiceVolumes.target Service.working_dir Service.tmpfs.*",
    /^(?:\/|[a-z]:|$)/i,
    "needs an absolute path in the container",
    "Start the path with `/`.",
  ),
  unless(
    "Service.expose.*",
    /^[^:]*$/,
    "only accepts container ports",
    "To publish a port on the host, use `ports`.",
  ),
  where(
    "Service.mem_limit DeploymentResourcesLimits.memory",
    (limit) => amountOf(limit) > 0 && amountOf(limit) < 6 * 2 ** 20,
    "is below Docker's minimum of 6 MB",
    "Add a unit, as in `8g`.",
  ),
  where(
    "Service.mem_reservation Service.deploy.resources.reservations.memory",
    (wanted, { node }) => limitOf(node) > 0 && amountOf(wanted) > limitOf(node),
    "reserves more memory than the limit allows",
    "Lower the reservation, or raise the limit.",
  ),
  where(
    "Service.memswap_limit",
    (swap, { node }) => amountOf(swap) > 0 && amountOf(swap) < limitOf(node),
    "is below the memory limit",
    "Set it to the sum of memory and swap.",
  ),
  where(
    "Ulimits.soft",
    (soft, { node }) => amountOf(soft) > amountOf(get(node, "hard")),
    'is above "hard"',
    "Raise the hard limit.",
  ),
  where(
    "Service.ports|expose|hostname",
    ({ items }, { node }) =>
      items?.length !== 0 && /^(?:service|container):/.test(textAt(node, "network_mode") ?? ""),
    "can't be set on a service that shares another container's network",
    "Move it to the service that `network_mode` refers to.",
  ),
  where(
    "ServiceLogging.options.*",
    (_, { node }, key) =>
      textAt(node, "driver") === "json-file" &&
      !/^(?:max-(?:size|file|buffer-size)|compress|mode|tag|(?:labels|env)(?:-regex)?|cache-.*)$/.test(
        key,
      ),
    "isn't an option of the json-file logging driver",
    "To limit the log size, use `max-size` and `max-file`.",
  ),
  where(
    "ServiceNetworks.ipv4_address",
    (address, { key }) => {
      const subnets = nodesAt(get(root, "networks", key), "ipam.config.*.subnet");
      return (
        subnets.length > 0 && !subnets.some(([, one]) => isVariable(one) || holds(one, address))
      );
    },
    "is outside its network's subnet",
    "Choose an address within the subnet in `ipam.config`.",
  ),
  where(
    "Volume.driver_opts",
    (options, { node }) => hasLocalDriver(node) && get(options, "type") && !get(options, "device"),
    'has "type", but is missing "device"',
    'Add `device` to say what to mount. For NFS, that\'s the export, as in `device: ":/data/milvus"`.',
  ),
  {
    ...where(
      "Volume.driver_opts",
      (options, { node }) =>
        hasLocalDriver(node) && !get(options, "type") && nodesAt(options, "device|o").length > 0,
      'is missing "type"',
      "Set both `type` and `device`. For a folder on the host, the type is `none`.",
    ),
    // Podman accepts it.
    isUncertain: true,
  },
];

function hasLocalDriver(volume: YamlNode): boolean {
  return (textAt(volume, "driver") ?? "local") === "local";
}

/** Bytes, or a plain number. NaN for a variable, and for `-1`, which is no limit. */
export function amountOf(node: YamlNode | undefined): number {
  const [, number, unit = " "] = size.exec(textAt(node) ?? "") ?? [];
  return Number(number) * 1024 ** " kmgtp".indexOf(unit.toLowerCase());
}

function limitOf(service: YamlNode): number {
  return amountOf(
    get(service, "deploy", "resources", "limits", "memory") ?? get(service, "mem_limit"),
  );
}

function holds(subnet: YamlNode, address: YamlNode): boolean {
  const [start = "", bits] = String(subnet.value).split("/");
  const blockOf = (text: string): number =>
    Math.floor(
      text.split(".").reduce((sum, part) => sum * 256 + Number(part), 0) / 2 ** (32 - Number(bits)),
    );
  return blockOf(start) === blockOf(String(address.value));
}

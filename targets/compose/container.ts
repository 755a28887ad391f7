/** Fields that all kinds of services have: resources, privileges, labels, logging and health checks. */
import { noted, type Yaml } from "../../src/compiler/artifact.ts";
import { formatDuration } from "../../src/ir/quantity.ts";
import type { Check, Component, Deployment, Health, Requirements } from "../../src/ir/schema.ts";
import { dockerLabelsOf } from "../../src/ir/target-settings.ts";
import { startIntervalOf } from "../shared/quick-start.ts";
import { literal } from "./text.ts";

/** In Compose, `k`, `m` and `g` are powers of 1024. Sizes that do not divide evenly are written in bytes. */
const units: readonly (readonly [string, number])[] = [
  ["g", 2 ** 30],
  ["m", 2 ** 20],
  ["k", 2 ** 10],
];

export function composeBytes(bytes: number): string {
  const whole = Math.max(1, Math.round(bytes));
  const unit = units.find(([, size]) => whole % size === 0);
  return unit === undefined ? `${whole}b` : `${whole / unit[1]}${unit[0]}`;
}

export function composeCpus(millicores: number): string {
  return String(Math.max(1, Math.round(millicores)) / 1000);
}

/** Sets `scale` and not `deploy.replicas`: adding `deploy` to a service makes Compose replace its running container. */
export function scale({ identity, count }: Component): Yaml {
  return identity === "replicas" && count > 1 ? count : undefined;
}

/** `deploy`: resources of each container. */
export function deploy({ requirements }: Component): Yaml {
  const { cpu, memory, gpu } = requirements;
  const limits = amounts(cpu.limit, memory.limit);
  const reservations = merge(amounts(cpu.request, memory.request), devices(gpu));
  return limits || reservations ? { resources: { limits, reservations } } : undefined;
}

type Fields = Readonly<Record<string, Yaml>>;

function amounts(cpu: number | undefined, memory: number | undefined): Fields | undefined {
  if (cpu === undefined && memory === undefined) return undefined;
  return {
    cpus: cpu === undefined ? undefined : composeCpus(cpu),
    memory: memory === undefined ? undefined : composeBytes(memory),
  };
}

function devices(gpu: Requirements["gpu"]): Fields | undefined {
  if (gpu === undefined) return undefined;
  const chosen =
    "count" in gpu
      ? { count: gpu.count }
      : { device_ids: noted(gpu.devices.map(literal), { flow: true }) };
  return {
    devices: [{ driver: "nvidia", ...chosen, capabilities: noted(["gpu"], { flow: true }) }],
  };
}

function merge(first: Fields | undefined, second: Fields | undefined): Fields | undefined {
  return first || second ? { ...first, ...second } : undefined;
}

/** milvus-io/milvus#26717, #27028; deployments/docker/standalone/docker-compose.yml. */
const seccompReason =
  'The official Compose file sets this too. Without it, Milvus exits with "Operation not permitted" on some hosts.';

/** Linux capabilities, privilege escalation and seccomp. */
export function privileges({
  unconfined,
  capabilities,
}: Privileged): Readonly<Record<string, Yaml>> {
  const options = [
    ...(unconfined ? ["seccomp:unconfined"] : []),
    ...(capabilities === undefined ? [] : ["no-new-privileges:true"]),
  ];
  return {
    security_opt: unconfined ? noted(flow(options), { before: seccompReason }) : flow(options),
    cap_drop: capabilities === undefined ? undefined : flow(["ALL"]),
    cap_add: flow(capabilities ?? []),
  };
}

type Privileged = Partial<Pick<Component, "unconfined" | "capabilities">>;

function flow(words: readonly string[]): Yaml {
  return words.length === 0 ? undefined : noted(words, { flow: true });
}

/** The user's labels that apply to all of these components. Compose does not interpolate the keys. */
export function writtenLabels(
  components: readonly Component[],
  deployment: Deployment,
): readonly (readonly [key: string, value: Yaml])[] {
  return dockerLabelsOf(deployment)
    .filter((label) => components.every(({ name }) => label.components.includes(name)))
    .map(({ key, value }) => [key, literal(value)]);
}

/** Log rotation. Docker does not rotate logs by default, which fills the disk. */
export function logging({ maxSize = "100m", maxFile = 3 }: Component["logging"]): Yaml {
  const options = { "max-size": literal(maxSize), "max-file": String(maxFile) };
  return { driver: "json-file", options: noted(options, { flow: true }) };
}

export function healthcheck(health: Health, deployment: Deployment): Yaml {
  return {
    test: list(testOf(health.inside).map(literal)),
    interval: formatDuration(health.intervalSeconds),
    timeout: formatDuration(health.timeoutSeconds),
    retries: health.retries,
    start_period: formatDuration(health.startSeconds),
    start_interval: startIntervalOf(deployment),
  };
}

/** The command of a check. HTTP and TCP checks use tools that most images have. */
function testOf(check: Check): readonly string[] {
  switch (check.kind) {
    case "exec":
      return ["CMD", ...check.command];
    case "shell":
      return ["CMD-SHELL", check.line];
    case "http":
      return ["CMD", "curl", "-f", `http://localhost:${check.port}${check.path}`];
    case "tcp":
      return ["CMD", "bash", "-c", `exec 3<>/dev/tcp/127.0.0.1/${check.port}`];
  }
}

/** A condition in `depends_on`. */
export function waitFor(
  condition: "service_started" | "service_healthy" | "service_completed_successfully",
  restart?: true,
  mayBeOff = false,
): Yaml {
  // Compose refuses the whole project if the profile of a required service is off.
  return noted({ condition, restart, required: mayBeOff ? false : undefined }, { flow: true });
}

export function profileList(names: readonly string[]): Yaml {
  return names.length === 0 ? undefined : list(names);
}

/** Writes short lists on one line. */
export function list(values: readonly string[]): Yaml {
  const isShort = values.join(", ").length <= 80 && !values.some((one) => one.includes("\n"));
  return isShort ? noted(values, { flow: true }) : values;
}

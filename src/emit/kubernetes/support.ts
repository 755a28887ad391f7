/** Reports settings that Kubernetes does not support. Shared by the k8s, Helm and operator targets. */
import { defineCodes, message } from "../../diagnostics/define.ts";
import type { Diagnostic } from "../../diagnostics/diagnostic.ts";
import type { Resolved } from "../../model/origins.ts";
import { componentsByName, isLoopback } from "../../model/queries.ts";
import type { Component, Deployment } from "../../model/schema.ts";
import { createLimits, environmentUses, type Limits } from "../support.ts";
import type { Layout } from "./layout.ts";
import { isAbout, type KubernetesObject } from "./objects.ts";
import { cidrOf } from "./policy.ts";
import { isServiceName } from "./services.ts";
import type { AddedMetadata } from "./settings.ts";

/** All Kubernetes targets share this diagnostic code, so that each problem is reported only once. */
export const sharedCodes = defineCodes({
  "unsupported-by-kubernetes": {
    severity: "error",
    summary: "a setting is not supported by Kubernetes",
    background: "Kubernetes has no field for it, so the setting would have no effect.",
    source: "kubernetes/kubernetes api/openapi-spec",
    messages: {
      address: message`a Service cannot publish ${"endpoint"} on the host address ${"address"}`,
      devices: message`Kubernetes cannot select the GPUs of ${"component"} by device ID`,
      join: message`Kubernetes cannot join the Docker network ${"network"}`,
      logging: message`Kubernetes ignores the size and number of log files, because nodes rotate logs`,
      mtu: message`Kubernetes ignores the MTU of network ${"network"}`,
      restart: message`Kubernetes ignores "restart ${"policy"}" and always restarts containers`,
      name: message`network policies cannot match host names, so egress to any address on port ${"port"} is allowed`,
      plain: message`most Ingress controllers need TLS for gRPC, but this Ingress has none`,
      environment: message`manifests cannot read the environment variable ${"variable"}`,
      class: message`the Ingress class "${"class"}" cannot forward gRPC to Milvus without TLS`,
      encrypted: message`the Gateway connects without TLS, but Milvus accepts only TLS`,
      object: message`the output for ${"target"} has no ${"kind"}${"owner"}`,
      metadata: message`--target ${"target"} ignores annotations and labels of this ${"kind"}`,
      label: message`the label "${"key"}" is reserved for pod selectors`,
      monitor: message`${"component"} is not deployed: on Kubernetes, "monitor" uses the existing monitoring`,
      alert: message`the Alertmanager of the Kubernetes cluster decides who gets alerts, not "alert"`,
      restore: message`with "tls", backups need a separate REST port, which the Service for ${"target"} does not have`,
      sunday: message`Kubernetes does not accept 7 as a weekday in a schedule`,
      alias: message`the alias "${"alias"}" is not a valid Service name`,
    },
    examples: {
      wrong: `cluster prod distributed <
  milvus 2.6.27;
  expose client 10.0.0.5:19530;
  target k8s { namespace milvus }
>
`,
      right: `cluster prod distributed <
  milvus 2.6.27;
  expose client 19530;
  target k8s { namespace milvus; service load-balancer }
>
`,
    },
  },
});

type SharedLimits = Limits<typeof sharedCodes>;

export function checkShared(
  input: Resolved,
  layout: Layout,
  output: Annotatable,
): readonly Diagnostic[] {
  const { target, deployment } = layout;
  const limits = createLimits(sharedCodes, input);
  checkMonitors(input.deployment, deployment, limits);
  checkComponents(deployment, limits);
  checkNetworks(deployment, limits);
  checkDockerSettings(deployment, limits);
  // Only Compose can read the user's environment variables.
  const help = 'Write the value itself, or use `secret "NAME"` for a password or key.';
  for (const { variable, at } of environmentUses(deployment, target, input))
    limits.unsupported("environment", at, { variable }, help);
  if (target !== "k8s" && deployment.tls !== "off" && deployment.backup !== undefined)
    limits.unsupported("restore", ["tls"], { target }, "Use `--target k8s`, or remove `backup`.");
  // The operator creates no NetworkPolicies.
  if (target !== "operator") checkExternals(deployment, limits);
  checkRoutes(layout, limits);
  checkMetadata(layout, output, limits);
  return limits.diagnostics;
}

/** Ingress classes of GKE, which speak HTTP/2 to a Service only over TLS (cloud.google.com/kubernetes-engine docs). */
const needTls: readonly string[] = ["gce", "gce-internal"];

function checkRoutes(layout: Layout, { unsupported, ignored }: SharedLimits): void {
  const { target, deployment, options } = layout;
  const { targets, tls } = deployment;
  const { ingress, gateway } = options;
  const at = (setting: string) => {
    const isOwn = targets[target]?.some(({ name }) => name === setting);
    return ["targets", isOwn ? target : "k8s", setting] as const;
  };
  if (ingress !== undefined && ingress.tls === undefined)
    ignored("plain", at("ingress"), {}, "Add `tls secret NAME` to `ingress`.");
  const className = ingress?.class ?? "";
  if (needTls.includes(className) && tls === "off") {
    const help = "Use `service load-balancer`, or add `tls server` for Milvus itself.";
    unsupported("class", at("ingress"), { class: className }, help);
  }
  if (gateway !== undefined && tls !== "off") {
    const help =
      "Remove `tls` and let the Gateway terminate TLS. Or replace `gateway` with `service load-balancer`.";
    unsupported("encrypted", at("gateway"), {}, help);
  }
}

interface Annotatable {
  /** The objects that this target writes itself. */
  readonly emitted: () => readonly KubernetesObject[];
  /** Whether the format can set annotations or labels on the pods of a component. */
  readonly hasPodField: (field: AddedMetadata["field"], component: Component) => boolean;
}

/** Reports `annotate` and `label` settings that match no object, and labels under `app.kubernetes.io/`. */
function checkMetadata(
  layout: Layout,
  { emitted, hasPodField }: Annotatable,
  limits: SharedLimits,
): void {
  const { unsupported, ignored, isWritten } = limits;
  const { target, client, options } = layout;
  const { metadata } = options;
  // The chart and the operator create the client Service and Ingress, and accept metadata for both.
  const provided = target === "k8s" ? [] : ["service", options.ingress && "ingress"];
  const objects = metadata.length === 0 ? [] : emitted();
  for (const added of metadata) {
    const { components, kind, field, key, at } = added;
    const place = at.find(isWritten) ?? ["targets"];
    if (field === "labels" && key.startsWith("app.kubernetes.io/"))
      unsupported("label", place, { key }, "Use another key, e.g. one with your own domain.");
    const all = layout.deployment.components.filter(({ name }) => components.includes(name));
    const isKnown =
      (kind === "pod" && all.some((one) => hasPodField(field, one))) ||
      (provided.includes(kind) && all.includes(client.component)) ||
      objects.some((object) => isAbout(added, object, layout));
    if (isKnown || all.length === 0) continue;
    const groups = [...new Set(all.map(({ group }) => group))];
    const owner =
      all.length === layout.deployment.components.length ? "" : ` for ${groups.join(", ")}`;
    const right = ["deployment", "statefulset"].find((one) =>
      objects.some((object) => isAbout({ ...added, kind: one }, object, layout)),
    );
    const help =
      kind !== "pod" && right !== undefined
        ? `Write \`${right}\` or \`pod\` instead.`
        : "Name another kind of object, e.g. `pod`.";
    if (target === "k8s") unsupported("object", place, { target, kind, owner }, help);
    else ignored("metadata", place, { target, kind });
  }
}

function checkComponents({ components }: Deployment, { unsupported, ignored }: SharedLimits): void {
  for (const { name, aliases, requirements, logging, schedule = "" } of components) {
    if (/[\s,-]0*7\S*\s*$/.test(schedule))
      unsupported("sunday", ["components", name, "schedule"], {}, "Write 0 or `sun` for Sunday.");
    for (const alias of aliases.filter((one) => !isServiceName(one))) {
      const help = "Use only lower-case letters, digits and `-`, with a letter first.";
      unsupported("alias", ["components", name, "aliases"], { alias }, help);
    }
    if (requirements.gpu !== undefined && "devices" in requirements.gpu) {
      const help = "Write the number of GPUs, e.g. `gpu 1`.";
      const at = ["components", name, "requirements", "gpu"] as const;
      unsupported("devices", at, { component: name }, help);
    }
    if (logging.maxSize !== undefined || logging.maxFile !== undefined)
      ignored("logging", ["components", name, "logging"]);
  }
}

/** Reports settings for the built-in monitoring stack, which is not deployed on Kubernetes. */
function checkMonitors(whole: Deployment, deployed: Deployment, { ignored }: SharedLimits): void {
  for (const { component, endpoint } of whole.publications)
    if (!componentsByName(deployed).has(component))
      ignored("monitor", ["publications", `${component}.${endpoint}`], { component });
  for (const external of whole.externals)
    if (!deployed.externals.includes(external)) ignored("alert", ["externals", external.name]);
}

function checkNetworks(
  { publications, networks }: Deployment,
  { unsupported, ignored }: SharedLimits,
): void {
  for (const { component, endpoint, address } of publications) {
    if (address === undefined || isLoopback(address)) continue;
    const name = `${component}.${endpoint}`;
    const help = "Write only the port. `service` in `target k8s` decides who can reach it.";
    unsupported("address", ["publications", name], { endpoint: name, address }, help);
  }
  for (const { name, mtuBytes } of networks)
    if (mtuBytes !== undefined) ignored("mtu", ["networks", name, "mtuBytes"], { network: name });
}

function checkExternals({ externals }: Deployment, { ignored }: SharedLimits): void {
  for (const { name, addresses } of externals) {
    const named = addresses.filter(({ host }) => cidrOf(host) === undefined);
    const port = [...new Set(named.map((address) => address.port))].join(", ");
    if (port !== "") ignored("name", ["externals", name], { port });
  }
}

/** Settings that only Docker supports: joining existing networks, and restart policies. */
function checkDockerSettings(
  { targets }: Deployment,
  { unsupported, ignored }: SharedLimits,
): void {
  for (const [target, settings] of Object.entries(targets))
    for (const { name, arguments: given } of settings) {
      const [first] = Object.values(given);
      const word = typeof first === "string" ? first : "it";
      if (name === "join") {
        const help = "Remove `join`, or build this cluster only with `--target compose`.";
        unsupported("join", ["targets", target, `join:${word}:`], { network: word }, help);
      }
      if (name === "restart") ignored("restart", ["targets", target, "restart"], { policy: word });
    }
}

/** `expose`: the ports that the old files publish on the host. */

import type { Span } from "../../../base/text/source.ts";
import { clientPort } from "../../../catalog/milvus/roles.ts";
import { exposableEndpoints, productOf } from "../../../catalog/products.ts";
import { isMilvus } from "../../../ir/queries.ts";
import type { Deployment } from "../../../ir/schema.ts";
import { s3PortOf } from "../../../view/cluster/object-servers.ts";
import { currentText, known, resolvedOf, variableNamesOf } from "../../../view/value.ts";
import { type Port, settingOf, type View, type Workload } from "../../../view/view.ts";
import type { Draft, Note } from "../draft.ts";
import { type Statement, statement } from "../statement.ts";
import { clientRole, fixedText, variableOf } from "./values.ts";

export function publications(draft: Draft, plain: Deployment): Statement[] {
  const found = new Map<string, Statement>();
  // The services whose endpoint can take further ports.
  const owners = new Map<string, Workload>();
  for (const workload of draft.view.workloads)
    for (const port of hostPorts(draft, workload)) {
      const { component } = workload;
      const what = `the published port ${port.target} of ${workload.name}`;
      if (port.emptyTarget) {
        const variable = variableNamesOf(port.emptyTarget).join(" and ");
        draft.obstacles.push({
          what:
            `milvusc can't tell which port service "${workload.name}" uses, ` +
            `because the variable ${variable} is empty`,
          span: port.at,
          help: `Set ${variable} in .env.`,
        });
        continue;
      }
      const endpoint = endpointOf(draft, workload, port, plain);
      const isOpen = draft.sharing && variablePort(draft, port, "") && !resolvedOf(port.published);
      const number = isOpen ? "0" : fixedText(draft, port.published, what, component);
      const address = fixedText(draft, port.address, what, component);
      // Without its address, the port would be open on all of them.
      if (endpoint === undefined || (port.address !== undefined && address === undefined)) continue;

      const isExact = !draft.isCheck && !draft.isAdoption;
      const isRandom = isExact && (port.published === undefined || number === "0");
      if (!isRandom && !/^[1-9]\d*$/.test(number ?? "")) continue;

      const earlier = found.get(endpoint);
      const fixed = hostOf(address) + (number ?? "0");
      if (earlier === undefined) {
        const words = (isExact && variablePort(draft, port, hostOf(address))) || fixed;
        found.set(endpoint, statement(`expose ${endpoint} ${words}`, port.at));
        if (isExact && words === fixed) owners.set(endpoint, workload);
      } else if (owners.get(endpoint) === workload && !earlier.words.split(" ").includes(fixed)) {
        const conjunction = earlier.words.includes(" and ") ? "" : "and ";
        found.set(endpoint, statement(`${earlier.words} ${conjunction}${fixed}`, earlier.at));
      }
    }
  // In a namespace, `expose client` is the port of a Service, which always exists.
  if (!found.has("client") && draft.view.place.namespace === undefined)
    found.set("client", statement("expose client off"));
  return [...found].sort(([a], [b]) => +(b === "client") - +(a === "client")).map(([, one]) => one);
}

/** Returns `env NAME PORT` for a port from a variable. Without a default, a shared program lets Docker choose. */
function variablePort({ sharing }: Draft, { published }: Port, host: string): string | undefined {
  const variable = published && variableOf(published);
  const standard = variable?.standard ?? (sharing ? "0" : currentText(published));
  return variable && /^\d+$/.test(standard) ? `env ${variable.name} ${host}${standard}` : undefined;
}

/** In the host's own network all ports are open. Only that of clients is kept. */
function hostPorts(
  { view, isCheck, omitted }: Draft,
  { name, component, networks, ports, at }: Workload,
): readonly Port[] {
  if (isCheck || !networks.some(({ key }) => key === "host"))
    return ports.filter(({ via }) => via === "host");
  const isClient = component === clientRole(view);
  omitted.push({
    what: `the ${isClient ? "other " : ""}host ports of ${name} (add \`expose\` for those that you need)`,
    span: at,
  });
  const published = settingOf(view, "proxy.port") ?? known(String(clientPort));
  return isClient ? [{ target: clientPort, published, via: "host", at }] : [];
}

function hostOf(address: string | undefined): string {
  if (!address) return "";
  return /^[^[].*:/.test(address) ? `[${address}]:` : `${address}:`;
}

/** What `expose` calls the endpoint behind a port of the container. */
function endpointOf(
  draft: Draft,
  workload: Workload,
  port: Port,
  { components }: Deployment,
): string | undefined {
  const behind = draft.importer?.forwarded?.(draft.view, workload, port.target);
  const target = behind?.port ?? usualPort(draft, workload, port.target);
  const component = components.find(({ name }) => name === (behind ?? workload).component);
  if (component === undefined) return undefined;
  const { group, endpoints } = component;
  // Kafka gets another listener when it is exposed.
  if (productOf(group)?.advertise) return group;
  const names = exposableEndpoints(group);
  const name = endpoints.find((one) => one.port === target && names.includes(one.name))?.name;
  if (name === undefined) return undefined;
  if (isMilvus(component)) return name === "client" ? name : `${group}.${name}`;
  return name === names[0] ? group : `${group}.${name}`;
}

/** The port on which the new container serves what the old one served on `target`. */
function usualPort({ view }: Draft, workload: Workload, target: number): number {
  return movedPorts(view, workload).find(([old]) => old === target)?.[1] ?? target;
}

/** Returns the container's port in the old files for the usual port of an endpoint that `entry` publishes. */
export function originalPort(view: View, entry: Span, usualPort: number): number {
  const moved = view.workloads.flatMap((workload) =>
    movedPorts(view, workload).filter(
      ([old, usual]) =>
        usual === usualPort &&
        workload.ports.some(({ at, target }) => at === entry && target === old),
    ),
  );
  return moved[0]?.[0] ?? usualPort;
}

/** The ports that the old files chose for a container. A program always has the usual ones. */
function movedPorts(view: View, workload: Workload): [old: number, usual: number][] {
  const variable = (name: string) => resolvedOf(workload.variables.get(name)?.value);
  const command = workload.command.map(resolvedOf).join(" ");
  const isClient = workload.component === clientRole(view);
  const moved: readonly (readonly [string | undefined, number])[] = [
    [isClient ? resolvedOf(settingOf(view, "proxy.port")) : undefined, clientPort],
    [variable("METRICS_PORT"), 9091],
    [variable("SERVER_PORT"), 3000],
    [s3PortOf(workload)?.toString(), productOf(workload.product ?? "")?.server?.port ?? 0],
    [/--console-address[= ](\S+)/.exec(command)?.[1] ?? variable("MINIO_CONSOLE_ADDRESS"), 9001],
    [
      /-listen-client-urls[= ](\S+)/.exec(command)?.[1] ?? variable("ETCD_LISTEN_CLIENT_URLS"),
      2379,
    ],
  ];
  return moved.map(([address, usual]) => [
    Number.parseInt(address?.split(":").at(-1) ?? "", 10),
    usual,
  ]);
}

/** Other services that dial a port which the new container does not have. */
export function movedClients(view: View): Note[] {
  return view.workloads.flatMap((server) =>
    movedPorts(view, server)
      .filter(([old, usual]) => old > 0 && old !== usual)
      .flatMap(([old, usual]) =>
        view.neighbours.flatMap(({ name, variables, command }) =>
          [...command, ...[...variables.values()].map(({ value }) => value)]
            .filter((value) => currentText(value).split(/\D/).includes(String(old)))
            .map(({ at }) => ({
              what: `"${name}" seems to connect to port ${old} of "${server.name}", so change that port to ${usual}`,
              span: at,
            })),
        ),
      ),
  );
}

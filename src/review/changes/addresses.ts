/**
 * Finds the addresses at which clients lose Milvus. An address is lost if it disappears, and also if it stays but
 * leads somewhere else, such as a host port that is given to the metrics port.
 */

import { milvusPorts, servesClients, targetOf } from "../../advice/yaml-rules/listening.ts";
import { objectsOf, servicesOf } from "../../advice/yaml-rules/pods.ts";
import { routesOf } from "../../advice/yaml-rules/routes.ts";
import { fieldsOf } from "../../base/fields.ts";
import { clientPort } from "../../catalog/milvus/roles.ts";
import { listBackends, routeKinds } from "../../view/kubernetes/backends.ts";
import { addressesOf, ofKind } from "../../view/kubernetes/objects.ts";
import { flagAt, get, itemsAt, textAt, type YamlNode } from "../../view/node.ts";
import { currentText } from "../../view/value.ts";
import type { Port, View, Workload } from "../../view/view.ts";
import type { Comparison } from "./pair.ts";

/** Returns addresses in the form of `View.addresses`, such as `127.0.0.1:19530` or `Service proxy, port 19530`. */
export function findLostAddresses(before: View, after: View): readonly string[] {
  const ofStores = listAddressesOf(storesIn(before), before);
  const gone = before.addresses.filter(
    (address) => !ofStores.includes(address) && !isStillPublished(address, after),
  );

  // Anything that isn't Milvus or a store may be a proxy in front of Milvus.
  const forwarders = [...after.workloads, ...after.neighbours].filter(
    (workload) => workload.product !== "milvus" && !storesIn(after).includes(workload),
  );
  const addresses = [...listClientAddresses(after), ...listAddressesOf(forwarders, after)];
  const redirected = listClientAddresses(before).filter(
    (address) => !isStillPublished(address, { addresses }),
  );
  return [...new Set([...gone, ...redirected])];
}

/**
 * Whether clients can go on using an address. A host port on all addresses is also on 127.0.0.1, and a Service that
 * becomes a load balancer keeps its node port.
 */
export function isStillPublished(address: string, { addresses }: Pick<View, "addresses">): boolean {
  const port = address.replace(/^[\d.]+:/, "");
  const balancer = address.replace(/node port \d+$/, "load balancer");
  return [address, balancer, port, `0.0.0.0:${port}`].some((wider) => addresses.includes(wider));
}

/** Returns the names of the clients' Service, if Helm values give the chart's objects another name. */
export function findRenamedService({
  before,
  after,
  chartEdits,
  isOtherInstallation,
}: Comparison): { readonly from: string; readonly to: string } | undefined {
  const isEdited = chartEdits.some(({ path }) => /^(?:full)?nameOverride$/.test(path.join(".")));
  if (!isEdited || isOtherInstallation || !before.chart || !after.chart) return undefined;

  const [from, to] = [before, after].map((view) => view.workloads.find(servesClients)?.hosts[0]);
  return from && to && from !== to ? { from, to } : undefined;
}

/** Returns the Compose services that still dial a name or a port that Milvus no longer has. */
export function findCutOffServices(before: View, after: View): readonly Workload[] {
  if (!isOnOneHost(before)) return [];

  const clients = before.neighbours.filter((service) => reachesMilvus(service, before));
  const names = before.workloads.filter(servesClients).flatMap(({ hosts }) => hosts);
  const isForwarded = ({ host }: Dialled): boolean =>
    [...after.workloads, ...after.neighbours].some(
      ({ product, hosts }) => product !== "milvus" && hosts.includes(host),
    );
  return after.neighbours.filter(
    (service) =>
      clients.some(({ name }) => name === service.name) &&
      listDialled(service).some(
        (dialled) => names.includes(dialled.host) && !isForwarded(dialled),
      ) &&
      !reachesMilvus(service, after),
  );
}

interface Dialled {
  readonly host: string;
  /** Missing if the variable only has a name. */
  readonly port: number | undefined;
}

function listDialled({ variables }: Workload): readonly Dialled[] {
  return [...variables].flatMap(([name, { value }]) => {
    const [, host, port] = /^(?:\w+:\/\/)?([\w.-]+)(?::(\d+))?\/?$/.exec(currentText(value)) ?? [];
    const isAddress = host !== undefined && (port !== undefined || /host|ur[il]|addr/i.test(name));
    return isAddress ? { host, port: port === undefined ? undefined : Number(port) } : [];
  });
}

function reachesMilvus(service: Workload, view: View): boolean {
  return view.workloads
    .filter(servesClients)
    .some((role) =>
      listDialled(service).some(
        ({ host, port }) =>
          role.hosts.includes(host) && (port === undefined || isForClients(port, role, view)),
      ),
    );
}

function isOnOneHost({ place }: View): boolean {
  return place.project !== undefined;
}

function storesIn({ stores, workloads }: View): readonly Workload[] {
  const names = stores.flatMap((store) => store.workloads);
  return workloads.filter(({ name, product }) => product !== "milvus" && names.includes(name));
}

/** A port that a variable decides may be the right one. */
function isForClients(port: number, role: Workload, view: View): boolean {
  return (
    port === 0 || milvusPorts(view, role).client.some((own) => own === port || Number.isNaN(own))
  );
}

/** Returns the addresses that lead to the port on which Milvus serves its clients. */
function listClientAddresses(view: View): readonly string[] {
  const roles = view.workloads.filter(servesClients);
  if (isOnOneHost(view))
    return roles.flatMap((role) =>
      role.ports.filter(({ target }) => isForClients(target, role, view)).flatMap(nameHostPort),
    );

  const routes = routesOf({ view, roles, beside: [] })
    .filter(({ port, role }) => isForClients(port, role, view))
    .flatMap(({ object }) => addressesOfObject(object));
  const services = roles.flatMap((role) =>
    role.isInstalled ? listInstalledAddresses(role, view) : listServicePorts(role, view),
  );
  return [...services, ...routes];
}

function listServicePorts(role: Workload, view: View): readonly string[] {
  return servicesOf(view, role).flatMap((service) => {
    const ports = itemsAt(service, "spec", "ports")
      .filter((entry) => isForClients(targetOf(role, entry), role, view))
      .map(({ value }) => value);
    const object = fieldsOf(service.value);
    return ports.length > 0
      ? addressesOf({ ...object, spec: { ...fieldsOf(object.spec), ports } })
      : [];
  });
}

/** The chart always sends clients to the usual port, whatever Milvus' configuration says. */
function listInstalledAddresses(role: Workload, view: View): readonly string[] {
  if (view.chart && !isForClients(clientPort, role, view)) return [];

  const ingress = get(view.chart ? view.root : role.node, "ingress");
  const hosts = [
    ...itemsAt(ingress, "hosts").map((host) => textAt(host)),
    ...itemsAt(ingress, "rules").map((rule) => textAt(rule, "host")),
  ];
  const isOn = !view.chart || flagAt(ingress, "enabled");
  return [
    ...view.addresses.filter((address) => address.startsWith("Service,")),
    ...(isOn ? hosts.flatMap((host) => (host ? `Ingress ${host}` : [])) : []),
  ];
}

/** Returns the addresses that lead to any port of these workloads. */
function listAddressesOf(workloads: readonly Workload[], view: View): readonly string[] {
  if (isOnOneHost(view)) return workloads.flatMap(({ ports }) => ports).flatMap(nameHostPort);

  const hosts = workloads.flatMap((workload) => workload.hosts);
  const routes = routeKinds
    .flatMap((kind) => ofKind(objectsOf(view), kind))
    .filter((route) => {
      const backends = listBackends(route);
      return backends.length > 0 && backends.every((name) => hosts.includes(name));
    });
  const services = workloads.flatMap((workload) => servicesOf(view, workload));
  return [...services, ...routes].flatMap(addressesOfObject);
}

function addressesOfObject(object: YamlNode | undefined): readonly string[] {
  return addressesOf(fieldsOf(object?.value));
}

function nameHostPort({ address, published }: Port): readonly string[] {
  return published ? [`${address ? `${currentText(address)}:` : ""}${currentText(published)}`] : [];
}

/** The load balancers, node ports, Ingresses and Routes that own values turn on. */
import { tcp } from "../../../src/ir/reach.ts";
import { serviceNames } from "../../../src/ir/target-settings.ts";
import { type KeyPath, keyText } from "../../../src/ir/value-keys.ts";
import { publicationsOf } from "../kubernetes/layout.ts";
import { isOn, type OwnContext } from "./own-switches.ts";
import type { Door } from "./pods.ts";

export function ownDoors(context: OwnContext): readonly Door[] {
  return [...clientDoors(context), ...otherDoors(context)];
}

type Destination = Pick<Door, "component" | "ports">;

function serviceDoor(
  destination: Destination,
  key: KeyPath,
  ranges: unknown,
  { ownValue }: OwnContext,
): readonly Door[] {
  const type = String(ownValue(key));
  if (!Object.hasOwn(serviceNames, type)) return [];

  const isLimited = type === "LoadBalancer" && Array.isArray(ranges) && isOn(ranges);
  return [
    {
      ...destination,
      name: serviceNames[type] as string,
      ranges: isLimited && !ranges.includes("0.0.0.0/0") ? ranges.map(String) : undefined,
      opens: false,
      isOutside: true,
      origin: { kind: "service", why: keyText(key), key },
    },
  ];
}

function routeDoor(destination: Destination, key: KeyPath): Door {
  const name = key.includes("route") ? "the Route" : "the Ingress";
  const origin = { kind: "route", why: keyText(key), key } as const;
  return { ...destination, name, opens: false, isOutside: false, origin };
}

function clientDoors(context: OwnContext): readonly Door[] {
  const { layout, switches, ownValue } = context;
  const { component, endpoint } = layout.client;
  const destination = { component, ports: tcp(endpoint.port) };

  const ranges = switches.sourceRanges && ownValue(switches.sourceRanges);
  const routes = switches.routes.filter(
    (key) => isOn(ownValue(key)) && !(layout.options.ingress && key.includes("ingress")),
  );
  return [
    ...serviceDoor(destination, switches.serviceType, ranges, context),
    ...routes.map((key) => ({ ...routeDoor(destination, key), opens: true })),
  ];
}

/** A way in opens Attu, but never a store: that takes an `expose`, which the rules about open stores see. */
function otherDoors(context: OwnContext): readonly Door[] {
  const { layout, planned, ownValue, switchOf } = context;
  const sections = [["attu"], ["minio"], ["etcd"], ["kafka"], [layout.pulsar, "proxy"]];

  return sections.flatMap((section) => {
    const component = planned.find(({ name }) => name === section.join("-"))?.serves;
    const endpoint = component?.endpoints[0];
    if (component === undefined || endpoint === undefined) return [];

    const destination = { component, ports: tcp(endpoint.port) };
    const inService = (key: string) => layout.outputPath([...section, "service", key]);
    const ranges = ownValue(inService("loadBalancerSourceRanges"));
    const [first = "", ...rest] = section;
    const routes = ["ingress", "route"].flatMap((kind) => {
      const key = switchOf(first, [...rest, kind, "enabled"].join("."));
      return key ? routeDoor(destination, key) : [];
    });
    const doors = [...serviceDoor(destination, inService("type"), ranges, context), ...routes];

    const isUnstated = publicationsOf(component, layout).length === 0;
    return doors.map((door) => ({
      ...door,
      opens: first === "attu" && (door.origin.kind === "route" || isUnstated),
    }));
  });
}

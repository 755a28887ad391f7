/** Draws networks as two zones: the largest network is the inner zone, and client-facing networks go above it. */
import type { Deployment, Network } from "../../../ir/schema.ts";
import { fitted, fontSizes, type Shape, textShape, textWidth } from "./shapes.ts";

export interface Zones {
  /** The network with the most components. Empty if the cluster has no networks. */
  readonly inner: readonly Network[];
  /** The other networks that contain a client-facing component. They are drawn above the inner network. */
  readonly outer: readonly Network[];
}

export function zonesOf({ networks }: Deployment, topNames: readonly string[]): Zones {
  const sorted = [...networks].sort((a, b) => b.members.length - a.members.length);
  const hasTop = ({ members }: Network) => topNames.some((name) => members.includes(name));
  return { inner: sorted.slice(0, 1), outer: sorted.slice(1).filter(hasTop) };
}

/** Returns where a card goes: -1 in the outer zone, 1 in the inner zone, 0 on the border between them. */
export function sideOf({ inner, outer }: Zones, name: string): -1 | 0 | 1 {
  if (outer.length === 0) return 0;
  const isIn = (networks: readonly Network[]) =>
    networks.some(({ members }) => members.includes(name));
  if (!isIn(inner)) return -1;
  return isIn(outer) ? 0 : 1;
}

/** Draws the box for one or more networks. Their names run along the left border, clear of any lines. */
export function zoneShape(
  networks: readonly Network[],
  area: Pick<Shape, "x" | "y" | "width" | "height">,
): Shape {
  const names = networks.map(({ name }) => name).join(", ");
  const isInternal = networks.every(({ internal }) => internal);
  const space = area.height - 16;
  const long = isInternal ? `${names} (internal)` : names;
  const isLong = textWidth(long, fontSizes.small) <= space;
  const label = textShape(isLong ? long : fitted(names, space, fontSizes.small));
  const upwards = {
    ...label,
    align: "up" as const,
    width: label.height,
    height: label.width,
    x: 9,
    y: (area.height - label.width) / 2,
  };
  const meaning = isInternal
    ? "closed to the outside, but reachable from the host"
    : "open to the outside";
  return {
    look: isInternal ? "network" : "open-network",
    tone: isInternal ? "muted" : "open",
    ...area,
    shapes: [upwards],
    title: `network ${names}: ${meaning}`,
  };
}

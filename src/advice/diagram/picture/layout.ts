/**
 * Stacks the tiers from top to bottom: published ports, access, coordinators, workers, stores. Workers sit side by
 * side, while the other cards stretch across the picture. Every connection between tiers can therefore be a straight
 * vertical line, passing behind any cards in its way.
 */
import type { Network } from "../../../ir/schema.ts";
import { type Card, type Cards, cardHeight, firstLane } from "./cards.ts";
import { entranceHeight, entranceOf, type Subject } from "./cells.ts";
import { sideOf, type Zones, zoneShape, zonesOf } from "./networks.ts";
import { row, type Shape } from "./shapes.ts";

/** Distances in pixels. */
export const space = {
  /** Around the picture. */
  edge: 24,
  /** The height of the title area, including the top margin. */
  header: 71,
  /** Between the border of a network and the cards in it. */
  network: 34,
  /** Between tiers, where lines are visible. */
  tier: 46,
  store: 18,
  /** The minimum height of a network's box, so that its rotated name fits. */
  leastNetwork: 82,
  card: 34,
  /** Between parallel lines. */
  lane: 16,
  leastWidth: 680,
} as const;

export interface Placed {
  readonly names: readonly string[];
  readonly shape: Shape;
}

export interface Layout {
  readonly width: number;
  readonly bottom: number;
  readonly networks: readonly Shape[];
  /** Published ports of the top tier. */
  readonly entrances: readonly (Placed & { readonly isBalanced: boolean })[];
  /** First the proxy or standalone, which clients connect to, then consoles such as Attu. */
  readonly top: readonly Placed[];
  readonly coordinators: readonly Placed[];
  readonly workers: readonly Placed[];
  readonly stores: readonly Placed[];
}

interface Column {
  readonly card: Card;
  readonly x: number;
  readonly width: number;
}

export function layoutOf(subject: Subject, cards: Cards): Layout {
  const columns = columnsOf(subject, cards);
  const names = columns.top.flatMap(({ card }) => card.names);
  const zones = zonesOf(subject.deployment, names);
  const entrances = columns.top.flatMap((column) => entrancesAbove(subject, column));
  const outerTop = space.header + (entrances.length === 0 ? 0 : entranceHeight + space.network);
  const topY = outerTop + (entrances.length === 0 ? 24 : 52);
  const { top, border } = topTier(columns.top, zones, topY);
  const innerTop = border ?? outerTop;
  const tiers = stacked(columns, bottomOf(top), innerTop + space.leastNetwork);
  const width = columns.width + 2 * (space.edge + space.network);
  const zone = (networks: readonly Network[], y: number, bottom: number) =>
    networks.length === 0
      ? []
      : [
          zoneShape(networks, {
            x: space.edge,
            y,
            width: width - 2 * space.edge,
            height: bottom - y,
          }),
        ];
  return {
    width,
    networks: [
      ...zone(zones.outer, outerTop, innerTop),
      ...zone(zones.inner, innerTop, tiers.innerBottom),
    ],
    entrances,
    top,
    ...tiers,
  };
}

type LowerTiers = Pick<Layout, "coordinators" | "workers" | "stores" | "bottom">;

/** Stacks the coordinators, workers and stores downwards from `y`. External stores go below the inner network's box. */
function stacked(
  columns: Columns,
  y: number,
  leastBottom: number,
): LowerTiers & { readonly innerBottom: number } {
  let bottom = y;
  const below = (distance: number, list: readonly Column[]) => {
    const placed = list.map((column) => placedAt(column, bottom + distance));
    bottom = Math.max(bottom, bottomOf(placed));
    return placed;
  };
  const coordinators = below(space.tier, columns.coordinators);
  const workers = below(space.tier, columns.workers);
  const [external, own] = [true, false].map((isExternal) =>
    columns.stores.filter(({ card }) => card.isExternal === isExternal),
  ) as [Column[], Column[]];
  const deployed = own.flatMap((column, index) =>
    below(index === 0 ? space.tier : space.store, [column]),
  );
  const innerBottom = Math.max(bottom + 24, leastBottom);
  bottom = innerBottom;
  const outside = external.flatMap((column, index) =>
    below(index === 0 ? 24 : space.store, [column]),
  );
  return { coordinators, workers, stores: [...deployed, ...outside], innerBottom, bottom };
}

function placedAt({ card, x, width }: Column, y: number): Placed {
  return { names: card.names, shape: card.at(x, y, width) };
}

function bottomOf(placed: readonly Placed[]): number {
  return Math.max(0, ...placed.map(({ shape }) => shape.y + shape.height));
}

/** Places the cards of the top tier. A card that belongs to both network zones straddles their border. */
function topTier(
  columns: readonly Column[],
  zones: Zones,
  y: number,
): { top: Placed[]; border: number | undefined } {
  const shift = cardHeight / 2 + 14;
  const sides = columns.map(({ card }) => sideOf(zones, card.names[0] as string));
  const first = Math.min(...sides);
  return {
    top: columns.map((column, index) =>
      placedAt(column, y + ((sides[index] as number) - first) * shift),
    ),
    border: zones.outer.length === 0 ? undefined : y + cardHeight / 2 - first * shift,
  };
}

function entrancesAbove(subject: Subject, { card, x, width }: Column): Layout["entrances"] {
  const outside = subject.graph.outside.filter(({ component }) => card.names.includes(component));
  const all = entranceRow(subject, card);
  return all.shapes.map((shape, index) => ({
    names: card.names,
    isBalanced: outside[index]?.balanced === true,
    shape: { ...shape, x: x + (width - all.width) / 2 + shape.x, y: space.header },
  }));
}

function entranceRow({ graph }: Subject, { names }: Card): Shape {
  const outside = graph.outside.filter(({ component }) => names.includes(component));
  return row(
    12,
    outside.map((one) => entranceOf(graph, one)),
  );
}

interface Columns {
  readonly width: number;
  readonly top: readonly Column[];
  readonly coordinators: readonly Column[];
  readonly workers: readonly Column[];
  readonly stores: readonly Column[];
}

/** The tier that needs the most space decides the width of the picture. */
function columnsOf(subject: Subject, cards: Cards): Columns {
  const { access, consoles, coordinators, workers, stores } = cards;
  // Reserve space for the lines to the stores: on the left for the access tier, on the right for the coordinators.
  const before = lanesWidth(subject, access, stores);
  const after = lanesWidth(subject, [...coordinators, ...stores], stores);
  const workerWidth = Math.max(0, ...workers.map(({ leastWidth }) => leastWidth));
  const workersWidth = workers.length * (workerWidth + space.card) - space.card;
  const topWidth = (card: Card) => Math.max(card.leastWidth, entranceRow(subject, card).width);
  const besides = consoles.length * (Math.max(0, ...consoles.map(topWidth)) + space.card);
  const least = (list: readonly Card[]) => Math.max(0, ...list.map((card) => card.leastWidth));
  const width = Math.max(
    space.leastWidth,
    Math.max(...access.map(topWidth), before + workersWidth) + besides,
    before + Math.max(least(coordinators), workersWidth + after),
    least(stores),
  );
  const left = space.edge + space.network;
  const accessWidth = width - besides;
  const workersRight = Math.min(accessWidth, width - after);
  return {
    width,
    top: spread([...access], left, accessWidth).concat(
      spread([...consoles], left + accessWidth + space.card, besides - space.card),
    ),
    coordinators: spread(coordinators, left + before, width - before),
    workers: spread(workers, left + before, workersRight - before),
    stores: stores.map((card) => ({ card, x: left, width })),
  };
}

/** The width needed for the parallel lines from `callers` to the stores that they use. */
function lanesWidth({ graph }: Subject, callers: readonly Card[], stores: readonly Card[]): number {
  const isLinked = (one: Card, other: Card) =>
    one !== other &&
    graph.connections.some(({ from, to }) => one.names.includes(from) && other.names.includes(to));
  const lines = callers.flatMap((caller) => stores.filter((store) => isLinked(caller, store)));
  return firstLane + space.lane * lines.length;
}

/** Divides `width` into equal columns, one per card. */
function spread(cards: readonly Card[], left: number, width: number): Column[] {
  const each = (width - (cards.length - 1) * space.card) / cards.length;
  return cards.map((card, index) => ({ card, x: left + index * (each + space.card), width: each }));
}

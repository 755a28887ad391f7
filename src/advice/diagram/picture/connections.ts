/** Draws one line for each pair of connected cards. Its tooltip says why they connect. */
import type { Connection } from "../graph.ts";
import { firstLane } from "./cards.ts";
import type { Subject } from "./cells.ts";
import { type Layout, type Placed, space } from "./layout.ts";
import type { Line, Point, Shape } from "./shapes.ts";

/** Two cards and the connections between them, in both directions. */
interface Link {
  readonly one: Placed;
  readonly other: Placed;
  readonly there: readonly Connection[];
  readonly back: readonly Connection[];
}

export function linesOf(subject: Subject, layout: Layout): Line[] {
  const { top, coordinators, workers, stores } = layout;
  const links = (ones: readonly Placed[], others: readonly Placed[]) =>
    ones.flatMap((one) => others.flatMap((other) => linksOf(subject, one, other)));
  const [access, ...consoles] = top;
  const betweenStores = stores.flatMap((one, index) => links([one], stores.slice(index + 1)));
  const right = Math.max(0, ...stores.map(({ shape }) => shape.x + shape.width));
  return [
    ...entranceLines(layout),
    ...links(access === undefined ? [] : [access], consoles).map(horizontal),
    ...links(top, coordinators).map((link) => vertical(link, link.other.shape.x + firstLane)),
    ...workers.flatMap((worker) =>
      parallel(links([...top, ...coordinators], [worker]), centerOf(worker.shape)),
    ),
    ...workers.flatMap((one, index) =>
      links([one], workers.slice(index + 1)).map((link) =>
        horizontal(link, workers.indexOf(link.other) - index - 1),
      ),
    ),
    ...top.flatMap((one) => lanes(links([one], stores), one.shape.x + firstLane)),
    ...workers.flatMap((one) => parallel(links([one], stores), centerOf(one.shape))),
    // Lines from one store to another run furthest to the right.
    ...lanes(betweenStores, right - space.lane * betweenStores.length),
    ...coordinators.flatMap((one) => {
      const used = links([one], stores);
      return lanes(used, right - space.lane * (betweenStores.length + used.length));
    }),
  ];
}

function linksOf({ graph }: Subject, one: Placed, other: Placed): Link[] {
  const between = (from: Placed, to: Placed) =>
    graph.connections.filter(
      (link) => from.names.includes(link.from) && to.names.includes(link.to),
    );
  const [there, back] = [between(one, other), between(other, one)];
  return there.length + back.length === 0 ? [] : [{ one, other, there, back }];
}

/** Vertical lines side by side, the first one at `x`. */
function lanes(links: readonly Link[], x: number): Line[] {
  return links.map((link, index) => vertical(link, x + index * space.lane));
}

/** Vertical lines side by side, centred on `middle`. */
function parallel(links: readonly Link[], middle: number): Line[] {
  return lanes(links, middle - ((links.length - 1) * space.lane) / 2);
}

/** Draws a line from the bottom of the upper card to the top of the lower card. */
function vertical(link: Link, x: number): Line {
  const { one, other } = link;
  return lineOf(link, { x, y: one.shape.y + one.shape.height }, { x, y: other.shape.y });
}

/** Connects two cards in the same tier. The line moves down for each card it skips, so that lines do not overlap. */
function horizontal(link: Link, skipped: number): Line {
  const [left, right] = [link.one.shape, link.other.shape];
  const top = Math.max(left.y, right.y);
  const bottom = Math.min(left.y + left.height, right.y + right.height);
  const y = (top + bottom) / 2 + skipped * 8;
  return lineOf(link, { x: left.x + left.width, y }, { x: right.x, y });
}

/** Lines to stores have the colour of the store and end in a dot. Lines between roles have arrows. */
function lineOf({ one, other, there, back }: Link, from: Point, to: Point): Line {
  const called = there.length > 0 ? other : one;
  const sign = isRole(called) ? "arrow" : "dot";
  const { tone } = isRole(called) ? one.shape : called.shape;
  const reasons = [...there, ...back].map(
    (call) => `${call.from} → ${call.to}:${call.port} ${call.why}`,
  );
  const ends = [back, there].map((calls) => (calls.length === 0 ? "none" : sign));
  return { from, to, tone, ends, title: reasons.join("\n") };
}

function isRole({ shape: { tone } }: Placed): boolean {
  return tone === "access" || tone === "milvus";
}

function entranceLines({ entrances, top }: Layout): Line[] {
  return entrances.map(({ names, shape }) => {
    const card = top.find((one) => one.names === names) as Placed;
    const x = centerOf(shape);
    return {
      from: { x, y: shape.y + shape.height },
      to: { x, y: card.shape.y },
      tone: shape.tone,
      ends: ["none", "arrow"],
      isWide: true,
      title: shape.title ?? "",
    };
  });
}

function centerOf({ x, width }: Shape): number {
  return x + width / 2;
}

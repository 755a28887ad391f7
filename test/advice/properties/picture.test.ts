/** In the picture of any program, no shapes overlap and no connection is missing. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { pictureOf } from "../../../src/advice/diagram/picture/picture.ts";
import type { Line, Picture, Shape } from "../../../src/advice/diagram/picture/shapes.ts";
import { resolved } from "../../generator/deployment.ts";
import { patience, runs } from "../../generator/runs.ts";

type Area = Pick<Shape, "x" | "y" | "width" | "height">;

function overlap(a: Area, b: Area): boolean {
  const inside = 0.01;
  return (
    a.x + a.width > b.x + inside &&
    b.x + b.width > a.x + inside &&
    a.y + a.height > b.y + inside &&
    b.y + b.height > a.y + inside
  );
}

function contains(outer: Area, inner: Area): boolean {
  const more = 0.01;
  return (
    inner.x >= outer.x - more &&
    inner.y >= outer.y - more &&
    inner.x + inner.width <= outer.x + outer.width + more &&
    inner.y + inner.height <= outer.y + outer.height + more
  );
}

function areaOf({ from, to, isWide }: Line): Area {
  const half = isWide ? 6 : 4;
  const isVertical = from.x === to.x;
  const [x, y] = [Math.min(from.x, to.x), Math.min(from.y, to.y)];
  const [width, height] = [Math.abs(from.x - to.x), Math.abs(from.y - to.y)];
  return isVertical
    ? { x: x - half, y, width: 2 * half, height }
    : { x, y: y - half, width, height: 2 * half };
}

function nameOf({ look, text, component, title }: Shape): string {
  return text ?? component ?? title ?? look;
}

/** Pairs of shapes that overlap, and shapes that are larger than the surrounding one. */
function collisions(shapes: readonly Shape[], outer: Area): string[] {
  return shapes.flatMap((one, index) => [
    ...(contains(outer, one) ? [] : [`${nameOf(one)} is too large`]),
    ...shapes
      .slice(index + 1)
      .filter((other) => overlap(one, other))
      .map((other) => `${nameOf(one)} overlaps ${nameOf(other)}`),
    ...collisions(one.shapes, { x: 0, y: 0, width: one.width, height: one.height }),
  ]);
}

/** Texts with a line behind them. The texts on cards are left out, because cards hide the lines. */
function coveredTexts({ networks, lines, shapes }: Picture): string[] {
  const labels = networks.flatMap(({ x, y, shapes: texts }) =>
    texts.map((text) => ({ ...text, x: x + text.x, y: y + text.y })),
  );
  const open = shapes.filter(({ look }) => look === "group");
  return [...labels, ...open].flatMap((shape) =>
    lines
      .filter((line) => overlap(areaOf(line), shape))
      .map((line) => `${nameOf(shape)}: ${line.title}`),
  );
}

function collidingLines({ lines }: Picture): string[] {
  return lines.flatMap((one, index) =>
    lines
      .slice(index + 1)
      .filter((other) => overlap(areaOf(one), areaOf(other)))
      .map((other) => `${one.title} overlaps ${other.title}`),
  );
}

function problemsOf(picture: Picture): string[] {
  const { networks, shapes, width, height } = picture;
  const whole = { x: 0, y: 0, width, height };
  return [
    ...collisions(shapes, whole),
    ...collisions(networks, whole),
    ...coveredTexts(picture),
    ...collidingLines(picture),
  ];
}

test("no shapes, texts or lines overlap", patience, async () => {
  await fc.assert(
    fc.property(resolved, (one) => {
      expect(problemsOf(pictureOf(one))).toEqual([]);
    }),
    runs(30),
  );
});

test("marks for findings are at their components", patience, async () => {
  await fc.assert(
    fc.property(resolved, (one) => {
      const { components } = one.deployment;
      const diagnostics = components.flatMap(({ name: component }) =>
        (["error", "warning"] as const).map((severity) => ({
          ...{ code: "even-quorum", severity, message: "a mistake", labels: [], fixes: [] },
          primary: one.origins.placeOf([]),
          component,
        })),
      );
      const picture = pictureOf(one, { diagnostics });
      expect(problemsOf(picture)).toEqual([]);
      expect(marksIn(picture.shapes)).toBe(components.length);
    }),
    runs(10),
  );
});

function marksIn(shapes: readonly Shape[]): number {
  return shapes.reduce((sum, one) => sum + Number(one.look === "mark") + marksIn(one.shapes), 0);
}

test("each connection between cards has one line", patience, async () => {
  await fc.assert(
    fc.property(resolved, (one) => {
      const { lines, shapes } = pictureOf(one);
      const namesIn = (shape: Shape): string[] => [
        ...(shape.component === undefined ? [] : [shape.component]),
        ...shape.shapes.flatMap(namesIn),
      ];
      const cards = shapes.map(namesIn);
      const cardOf = (name: string) => cards.findIndex((names) => names.includes(name));
      for (const { from, to, why } of one.deployment.connections) {
        expect(cardOf(from)).not.toBe(-1);
        // Prometheus reads the metrics of all components. Its card says so, without lines.
        if (cardOf(from) === cardOf("prometheus")) continue;
        expect(cardOf(to)).not.toBe(-1);
        if (cardOf(from) === cardOf(to)) continue;
        const found = lines.filter(({ title }) =>
          title
            .split("\n")
            .some((line) => line.startsWith(`${from} → ${to}:`) && line.endsWith(why)),
        );
        expect(found.length, `${from} ${to}`).toBe(1);
      }
    }),
    runs(10),
  );
});

/**
 * Prints pictures as SVG without scripts, fonts or links, so that they also work in an `<img>`. A page that inlines the
 * SVG can find the element of each component by its `data-component` attribute.
 */
import { styleSheet, type Theme } from "./colours.ts";
import { type Line, type Look, type Picture, type Point, type Shape, suffixGap } from "./shapes.ts";

type Attributes = Readonly<Record<string, string | number | undefined>>;

/** Stacks the pictures in one SVG image. Each card and connection gets its own line of SVG source. */
export function pictureSvg(pictures: readonly Picture[], theme: Theme = "auto"): string {
  const width = Math.max(...pictures.map((picture) => picture.width));
  const height = pictures.reduce((sum, picture) => sum + picture.height, 0);
  let y = 0;
  const bodies = pictures.map((picture) => {
    const place = `translate(0 ${y})`;
    y += picture.height;
    return element("g", { transform: place, role: "group" }, [bodyOf(picture).join("\n")]);
  });
  const attributes = {
    xmlns: "http://www.w3.org/2000/svg",
    viewBox: `0 0 ${width} ${height}`,
    width,
    height,
    class: `milvusc-${theme}`,
    role: "group",
    "font-family": "system-ui,-apple-system,'Segoe UI',Roboto,'DejaVu Sans',sans-serif",
  };
  const parts = [
    `<style>${styleSheet(theme)}</style>`,
    element("rect", { class: "background", width, height, rx: 16 }),
    ...bodies,
  ];
  return `${element("svg", attributes, parts)}\n`;
}

function bodyOf({ title, description, networks, lines, shapes }: Picture): string[] {
  return [
    element("title", {}, [escaped(title)]),
    element("desc", {}, [escaped(description)]),
    ...networks.map((one) => shapeOf(one)),
    ...lines.map(lineOf),
    ...shapes.map((one) => shapeOf(one)),
    ...lines.flatMap(dotsOf),
  ];
}

/** The attributes of the rectangle for each look. Texts and groups have no rectangle. */
const outlines: Readonly<Partial<Record<Look, Attributes>>> = {
  "open-network": {
    rx: 14,
    class: "open-network",
    stroke: "currentColor",
    "stroke-opacity": 0.35,
  },
  network: { rx: 14, class: "network", stroke: "currentColor", "stroke-opacity": 0.35 },
  card: { rx: 9, class: "card", stroke: "currentColor", "stroke-width": 1.75 },
  external: {
    rx: 9,
    class: "card",
    stroke: "currentColor",
    "stroke-width": 1.75,
    "stroke-dasharray": "6 4",
  },
  chip: { rx: 11, class: "card", stroke: "currentColor", "stroke-width": 1.5 },
  circle: { rx: 11, class: "card", stroke: "currentColor", "stroke-opacity": 0.5 },
  pill: { rx: 16, fill: "currentColor" },
  mark: { rx: 11, fill: "currentColor" },
  block: { rx: 2.5, fill: "currentColor" },
};

function shapeOf(shape: Shape, offset: Point = { x: 0, y: 0 }): string {
  const { look, tone, width, height, shapes, component, title } = shape;
  const [x, y] = [offset.x + shape.x, offset.y + shape.y];
  if (look === "text") return textElement(shape, x, y);
  const inner = shapes.map((one) => shapeOf(one, { x, y }));
  const outline = outlines[look];
  if (outline === undefined && component === undefined) return inner.join("");
  const rounding = Math.min(Number(outline?.rx), height / 2);
  const area = { x, y, width, height };
  const parts = [
    ...(title ? [element("title", {}, [escaped(title)])] : []),
    // A component without an outline gets a transparent rectangle, so that gaps between its labels react to the mouse.
    element("rect", {
      ...area,
      ...(outline ?? { fill: "transparent" }),
      rx: rounding || undefined,
    }),
    ...inner,
  ];
  const role = component === undefined ? undefined : "img";
  const group = outline === undefined ? undefined : tone;
  return element("g", { class: group, "data-component": component, role }, parts);
}

function textElement(
  { tone, align = "start", suffix, ...shape }: Shape,
  x: number,
  y: number,
): string {
  const { width, height, text = "", size, bold } = shape;
  // The baseline as a fraction of the line height, chosen to centre capital letters vertically.
  const baseline = 0.78;
  const anchor = align === "up" ? "middle" : align;
  const shift = { start: 0, middle: width / 2, end: width }[anchor];
  const [turnedX, turnedY] = [rounded(x + width * baseline), rounded(y + height / 2)];
  const place =
    align === "up"
      ? { transform: `translate(${turnedX} ${turnedY}) rotate(-90)` }
      : { x: x + shift, y: y + height * baseline };
  const style = {
    class: tone,
    fill: "currentColor",
    "font-size": size,
    "font-weight": bold ? 600 : undefined,
    "text-anchor": anchor === "start" ? undefined : anchor,
  };
  const more =
    suffix && element("tspan", { class: suffix.tone, dx: suffixGap }, [escaped(suffix.text)]);
  return element("text", { ...place, ...style }, [escaped(text), more ?? ""]);
}

function lineOf({ from, to, tone, ends, isWide, title }: Line): string {
  const size = isWide ? 12 : 8;
  const forth = { x: Math.sign(to.x - from.x), y: Math.sign(to.y - from.y) };
  const back = { x: -forth.x, y: -forth.y };
  const first = ends[0] === "arrow" ? along(from, forth, size) : from;
  const last = ends[1] === "arrow" ? along(to, back, size) : to;
  // Hide lines from screen readers, because each component's title already lists its connections.
  return element("g", { class: tone, "aria-hidden": "true" }, [
    element("title", {}, [escaped(title)]),
    element("path", {
      d: `M${pointText(first)}L${pointText(last)}`,
      stroke: "currentColor",
      "stroke-width": isWide ? 3.5 : 1.75,
    }),
    ...(ends[0] === "arrow" ? [arrowOf(from, forth, size)] : []),
    ...(ends[1] === "arrow" ? [arrowOf(to, back, size)] : []),
  ]);
}

/** An arrowhead. `back` is the direction from its tip to the line. */
function arrowOf(at: Point, back: Point, size: number): string {
  const base = along(at, back, size + 2);
  const half = size / 2;
  const corners = [
    along(at, back, 2),
    { x: base.x + back.y * half, y: base.y + back.x * half },
    { x: base.x - back.y * half, y: base.y - back.x * half },
  ];
  return element("path", { d: `M${corners.map(pointText).join("L")}z`, fill: "currentColor" });
}

/** Draws the dots where a line meets the border of a card. */
function dotsOf({ from, to, tone, ends }: Line): string[] {
  return [from, to]
    .filter((_, index) => ends[index] === "dot")
    .map(({ x, y }) =>
      element("circle", { class: tone, cx: x, cy: y, r: 4, fill: "currentColor" }),
    );
}

function along({ x, y }: Point, direction: Point, distance: number): Point {
  return { x: x + direction.x * distance, y: y + direction.y * distance };
}

function pointText({ x, y }: Point): string {
  return `${rounded(x)} ${rounded(y)}`;
}

function rounded(value: number): number {
  return Math.round(value * 10) / 10;
}

function element(name: string, attributes: Attributes, children: readonly string[] = []): string {
  const words = Object.entries(attributes).flatMap(([key, value]) =>
    value === undefined
      ? []
      : [` ${key}="${typeof value === "number" ? rounded(value) : escaped(value)}"`],
  );
  const start = `<${name}${words.join("")}`;
  return children.length === 0 ? `${start}/>` : `${start}>${children.join("")}</${name}>`;
}

const entities: Readonly<Record<string, string>> = {
  "&": "&amp;",
  "<": "&lt;",
  ">": "&gt;",
  '"': "&quot;",
};

/** Characters that XML forbids, such as control characters. A diagnostic may quote them from the user's file. */
const forbidden = /[^\t\n\r\u0020-\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu;

function escaped(text: string): string {
  return text
    .replace(forbidden, "\ufffd")
    .replace(/[&<>"]/g, (character) => entities[character] as string);
}

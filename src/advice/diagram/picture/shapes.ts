/**
 * The parts of a picture as plain data, so that tests can measure them. Shapes nest, and each position is relative to
 * the parent shape. `row` and `column` arrange shapes by their sizes, so neighbours never overlap.
 */

/** Semantic colour names. `inverse` is for text on coloured shapes. */
export type Tone =
  | "ink"
  | "inverse"
  | "muted"
  /** Proxies and consoles. */
  | "access"
  /** Other roles of Milvus. */
  | "milvus"
  | "metadata"
  | "objects"
  | "queue"
  | "service"
  | "open"
  | "local"
  | "error"
  | "warning";

/** `group` is invisible. `external` is a card with a dashed border, `mark` a filled circle. */
export type Look =
  | "group"
  | "text"
  | "card"
  | "external"
  | "network"
  | "open-network"
  | "pill"
  | "chip"
  | "circle"
  | "mark"
  | "block";

export interface Shape {
  readonly look: Look;
  readonly tone: Tone;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  readonly shapes: readonly Shape[];
  readonly text?: string;
  readonly size?: number;
  readonly bold?: boolean;
  /** A short text after the main one, in its own colour. */
  readonly suffix?: { readonly text: string; readonly tone: Tone };
  /** Aligns the text in its box, which is wider than most fonts need. `up` rotates it to read from bottom to top. */
  readonly align?: "start" | "middle" | "end" | "up";
  /** The name of the component or job that this shape shows. */
  readonly component?: string | undefined;
  /** For tooltips and screen readers. */
  readonly title?: string | undefined;
}

/** A vertical or horizontal line. Cards are painted over lines, so a line can pass behind a card. */
export interface Line {
  readonly from: Point;
  readonly to: Point;
  readonly tone: Tone;
  /** The shapes of the two ends: first at `from`, then at `to`. */
  readonly ends: readonly LineEnd[];
  readonly isWide?: boolean;
  readonly title: string;
}

export type LineEnd = "none" | "arrow" | "dot";

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Picture {
  readonly title: string;
  readonly description: string;
  readonly width: number;
  readonly height: number;
  /** Painted first, followed by `lines` and then `shapes`. */
  readonly networks: readonly Shape[];
  readonly lines: readonly Line[];
  readonly shapes: readonly Shape[];
}

export const fontSizes = { title: 20, name: 16, small: 13 } as const;

/** Estimates a character's width in em. Based on DejaVu Sans, the widest of the common fonts. */
function widthOf(character: string): number {
  if (/[ijlrtfIJ .,:;'|/\\()[\]!-]/.test(character)) return 0.45;
  if (/[a-ln-vx-z0-9$?*_`"{}]/.test(character)) return 0.645;
  if (/[A-LN-VX-Z]/.test(character)) return 0.8;
  return character <= "~" ? 1 : 1.1;
}

export function textWidth(text: string, size: number, bold = false): number {
  const units = [...text].reduce((sum, character) => sum + widthOf(character), 0);
  return Math.ceil(units * size * (bold ? 1.13 : 1));
}

export const suffixGap = 6;

type TextStyle = Partial<Pick<Shape, "size" | "tone" | "bold" | "align" | "suffix">>;

export function textShape(
  text: string,
  { size = fontSizes.small, tone = "muted", bold = false, ...style }: TextStyle = {},
): Shape {
  const more = style.suffix ? suffixGap + textWidth(style.suffix.text, size, bold) : 0;
  const width = textWidth(text, size, bold) + more;
  return {
    ...group([]),
    look: "text",
    tone,
    text,
    size,
    bold,
    ...style,
    width,
    height: Math.ceil(size * 1.25),
  };
}

/** Truncates text with "…" to fit `width`. Used for user-supplied text, such as network names. */
export function fitted(text: string, width: number, size: number, bold = false): string {
  if (textWidth(text, size, bold) <= width) return text;
  let start = "";
  for (const character of text) {
    if (textWidth(`${start}${character}…`, size, bold) > width) break;
    start += character;
  }
  return `${start}…`;
}

function group(shapes: readonly Shape[], width = 0, height = 0): Shape {
  return { look: "group", tone: "ink", x: 0, y: 0, width, height, shapes };
}

/** Places shapes side by side, centred vertically. */
export function row(gap: number, shapes: readonly Shape[]): Shape {
  const height = Math.max(0, ...shapes.map((shape) => shape.height));
  let x = -gap;
  const placed = shapes.map((shape) => {
    const at = { ...shape, x: x + gap, y: (height - shape.height) / 2 };
    x = at.x + shape.width;
    return at;
  });
  return group(placed, Math.max(0, x), height);
}

/** Stacks shapes vertically, aligned left or right. */
export function column(
  gap: number,
  shapes: readonly Shape[],
  align: "start" | "end" = "start",
): Shape {
  const width = Math.max(0, ...shapes.map((shape) => shape.width));
  let y = -gap;
  const placed = shapes.map((shape) => {
    const x = align === "start" ? 0 : width - shape.width;
    const at = { ...shape, x, y: y + gap };
    y = at.y + shape.height;
    return at;
  });
  return group(placed, width, Math.max(0, y));
}

/** Wraps `inner` in a new shape, with a margin on each side. */
export function around(
  inner: Shape,
  margin: { readonly x: number; readonly y: number },
  look: Pick<Shape, "look" | "tone"> & Partial<Shape>,
): Shape {
  return {
    ...group([{ ...inner, x: margin.x, y: margin.y }]),
    width: inner.width + 2 * margin.x,
    height: inner.height + 2 * margin.y,
    ...look,
  };
}

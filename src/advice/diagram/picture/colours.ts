/** The colours of pictures, for light and dark pages. */
import type { Tone } from "./shapes.ts";

/** `auto` follows the dark mode of the reader's system. */
export type Theme = "auto" | "light" | "dark";

interface Colours {
  readonly surfaces: Readonly<Record<"background" | "network" | "open-network" | "card", string>>;
  readonly tones: Readonly<Record<Tone, string>>;
}

const light: Colours = {
  surfaces: { background: "#fff", network: "#f4f6fa", "open-network": "#fff8f1", card: "#fff" },
  tones: {
    ink: "#172033",
    inverse: "#fff",
    muted: "#5b6880",
    access: "#2f66d0",
    milvus: "#7488a8",
    metadata: "#0b8a8f",
    objects: "#b8487f",
    queue: "#7a52d1",
    service: "#66748c",
    open: "#d9500b",
    local: "#23833a",
    error: "#d92d20",
    warning: "#b96a00",
  },
};

const dark: Colours = {
  surfaces: {
    background: "#0d1117",
    network: "#161d2b",
    "open-network": "#1e1c23",
    card: "#1e2738",
  },
  tones: {
    ink: "#eef2f9",
    inverse: "#0f1420",
    muted: "#9aa8c0",
    access: "#7ba6f7",
    milvus: "#6f83a6",
    metadata: "#3fc5c5",
    objects: "#ee8bb9",
    queue: "#b195f7",
    service: "#9aa8c0",
    open: "#ff9257",
    local: "#62cf7b",
    error: "#ff7b70",
    warning: "#f5b54a",
  },
};

/** Scopes every CSS rule to the theme's class, because the styles of an inline SVG apply to the whole page. */
export function styleSheet(theme: Theme): string {
  const first = rulesOf(theme, theme === "dark" ? dark : light);
  if (theme !== "auto") return first;
  return `${first}@media (prefers-color-scheme:dark){${rulesOf(theme, dark)}}`;
}

function rulesOf(theme: Theme, { surfaces, tones }: Colours): string {
  const scope = `.milvusc-${theme}`;
  return [
    ...Object.entries(surfaces).map(([name, colour]) => `${scope} .${name}{fill:${colour}}`),
    ...Object.entries(tones).map(([name, colour]) => `${scope} .${name}{color:${colour}}`),
  ].join("");
}

/** Parses and formats quantities: cpu, memory and disk sizes as in Kubernetes, durations as in Go, and large counts. */

const binary: Record<string, number> = {
  Ki: 2 ** 10,
  Mi: 2 ** 20,
  Gi: 2 ** 30,
  Ti: 2 ** 40,
  Pi: 2 ** 50,
};
const decimal: Record<string, number> = { k: 1e3, M: 1e6, G: 1e9, T: 1e12, P: 1e15 };

const multiples: Record<string, number> = { ...binary, ...decimal, Ei: 2 ** 60, E: 1e18 };
const fractions: Record<string, number> = { m: 1e3, u: 1e6, n: 1e9 };
const quantity = /^([+-]?(?:\d+(?:\.\d*)?|\.\d+))(?:([eE][+-]?\d+)|([numkMGTPE]|[KMGTPE]i))?$/;

/** Returns any quantity that Kubernetes accepts, such as `4Gi`, `500m` or `1e9`, in bytes, cores or pieces. */
export function parseQuantity(value: unknown): number | undefined {
  const [, digits, exponent = "", unit = ""] = quantity.exec(String(value).trim()) ?? [];
  if (digits === undefined) return undefined;
  return (Number(digits + exponent) * (multiples[unit] ?? 1)) / (fractions[unit] ?? 1);
}

/** Returns the bytes of a size in a program, such as `4Gi` or `500M`. It has no sign, no exponent and no `m`. */
export function parseBytes(text: string): number | undefined {
  if (!/^\d+(?:\.\d+)?(?:[KMGTP]i|[kMGTP])?$/.test(text)) return undefined;
  const bytes = Math.round(Number(parseQuantity(text)));
  return Number.isSafeInteger(bytes) && bytes > 0 ? bytes : undefined;
}

/** Formats bytes as the shortest exact Kubernetes quantity. */
export function formatBytes(bytes: number): string {
  for (const [suffix, unit] of Object.entries(binary).reverse())
    if (bytes % unit === 0) return `${bytes / unit}${suffix}`;
  for (const [suffix, unit] of Object.entries(decimal).reverse())
    if (bytes % unit === 0) return `${bytes / unit}${suffix}`;
  return String(bytes);
}

/** Parses `500m`, `1.5` or `4` to thousandths of a core. */
export function parseCpu(text: string): number | undefined {
  if (!/^\d+(?:\.\d{1,3})?m?$/.test(text)) return undefined;
  const millicores = Math.round(Number(parseQuantity(text)) * 1000);
  return millicores > 0 && Number.isSafeInteger(millicores) ? millicores : undefined;
}

export function formatCpu(millicores: number): string {
  return millicores % 1000 === 0 ? String(millicores / 1000) : `${millicores}m`;
}

/** Parses Go durations such as `1m30s`, `500ms` and `2h` to seconds. */
export function parseDuration(text: string): number | undefined {
  if (!/^(?:\d+(?:\.\d+)?(?:h|ms|m|s))+$/.test(text)) return undefined;
  const seconds: Record<string, number> = { h: 3600, m: 60, s: 1, ms: 0.001 };
  let total = 0;
  for (const [, count, unit] of text.matchAll(/(\d+(?:\.\d+)?)(h|ms|m|s)/g))
    total += Number(count) * (seconds[unit as string] as number);
  return Number.isFinite(total) ? Math.round(total * 1000) / 1000 : undefined;
}

/** Formats seconds as the shortest Go duration, such as `1m30s`. */
export function formatDuration(totalSeconds: number): string {
  const milliseconds = Math.round(totalSeconds * 1000);
  const parts: [number, string][] = [
    [Math.floor(milliseconds / 3_600_000), "h"],
    [Math.floor(milliseconds / 60_000) % 60, "m"],
    [Math.floor(milliseconds / 1000) % 60, "s"],
    [milliseconds % 1000, "ms"],
  ];
  const text = parts
    .filter(([count]) => count > 0)
    .map(([count, unit]) => `${count}${unit}`)
    .join("");
  return text === "" ? "0s" : text;
}

/** Parses counts with a unit for thousands, millions or billions, such as `50M` vectors. */
export function parseAmount(text: string): number | undefined {
  const match = /^(\d+(?:\.\d+)?)(k|M|G)?$/.exec(text);
  if (match === null) return undefined;
  // Multiplication would be inexact: 4.1 * 1e6 is 4099999.9999999995.
  const amount = Number(`${match[1]}e${Math.log10(decimal[match[2] ?? ""] ?? 1)}`);
  return Number.isSafeInteger(amount) && amount > 0 ? amount : undefined;
}

/** Formats bytes for display, with rounding: `4Gi`, `1.5Gi`. */
export function formatAmount(bytes: number): string {
  const gib = bytes / 2 ** 30;
  return gib >= 1 ? `${Math.round(gib * 10) / 10}Gi` : `${Math.round(bytes / 2 ** 20)}Mi`;
}

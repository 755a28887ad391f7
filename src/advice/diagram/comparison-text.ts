/** Prints a comparison as a table, for terminals and in Markdown. */

import { printable, widthOf } from "../../base/diagnostics/render/cells.ts";
import { wrap } from "../../base/diagnostics/render/style.ts";
import { describeSaving } from "../../catalog/sizing/builders.ts";
import { formatCount } from "../../catalog/sizing/footprint.ts";
import { indexKindOf } from "../../catalog/sizing/indexes.ts";
import { formatAmount } from "../../ir/quantity.ts";
import { hostPortText } from "../../ir/queries.ts";
import type { Dependency, Publication } from "../../ir/schema.ts";
import { type Amount, formatCores, rangeText } from "../../ir/size.ts";
import type { Comparison, Summary } from "./comparison.ts";
import { type Loss, type Unit, units } from "./losses.ts";

/** The lines of a table cell, one per list item. */
type Cell = readonly string[];
type Row = readonly [title: string, one: Cell, other: Cell];

function rowsOf({ clusters, configuration }: Comparison): readonly Row[] {
  const [one, other] = clusters;
  const row = (title: string, cell: (summary: Summary) => string | Cell): Row => [
    title,
    [cell(one)].flat(),
    [cell(other)].flat(),
  ];
  const hasSameData = JSON.stringify(one.shapes) === JSON.stringify(other.shapes);
  return [
    row("Milvus", ({ milvusVersion, mode }) => `${milvusVersion}, ${mode}`),
    row("Containers", ({ size }) => String(size.containers)),
    row("Cores", ({ size }) => amountText(size.cpuMillicores, formatCores)),
    row("Memory", ({ size }) => amountText(size.memoryBytes, formatAmount)),
    row("Disk", ({ size }) => (size.diskBytes === 0 ? "none" : formatAmount(size.diskBytes))),
    ...(clusters.some(({ size }) => size.gpus > 0)
      ? [row("GPUs", ({ size }) => String(size.gpus))]
      : []),
    ...(clusters.some(({ hasOwnValues }) => hasOwnValues)
      ? [row("Overrides", ({ hasOwnValues }) => (hasOwnValues ? "not compared" : "none"))]
      : []),
    ...(clusters.some(({ builders }) => builders)
      ? [row("Only used to build indexes faster", buildersText)]
      : []),
    hasSameData
      ? row(`Vectors that fit (${dataText(one)})`, vectorsText)
      : row("Vectors that fit", (summary) => `${vectorsText(summary)} (${dataText(summary)})`),
    ...units.map((unit) =>
      row(`If a ${unit === "machine" ? "host" : unit} is lost`, (summary) =>
        lossText(summary, unit),
      ),
    ),
    row("If the power fails", describePowerCut),
    row("Open ports", ({ ports }) => (ports.length === 0 ? "none" : ports.map(portText))),
    ...(["metadata", "objects", "queue"] as const).map((kind) =>
      row(dependencyTitles[kind], ({ dependencies }) =>
        dependencies.filter((one) => one.kind === kind).map(dependencyText),
      ),
    ),
    ...configuration.map(({ key, values }): Row => {
      const [first = "not set", second = "not set"] = values;
      return [key, [first], [second]];
    }),
  ];
}

const dependencyTitles: Readonly<Record<Dependency["kind"], string>> = {
  metadata: "Metadata store",
  objects: "Object store",
  queue: "Message queue",
};

function amountText(amount: Amount, format: (amount: number) => string): string {
  if (amount.limit === 0) return "no limit";
  const text = rangeText(amount, format);
  return amount.unlimited === 0 ? text : `${text}, and ${amount.unlimited} without a limit`;
}

function buildersText({ builders }: Summary): string {
  if (builders === undefined) return "nothing";
  return `${describeSaving(builders)}, which you can save with \`${builders.statement}\``;
}

/** Such as `768 dimensions, float16, HNSW`. */
function dataText({ shapes }: Summary): string {
  const [shape] = shapes;
  if (shape === undefined || shapes.length > 1)
    return `${shapes.length} workloads, growing at the same rate`;

  const { dimensions, type, index, scalarBytes } = shape;
  if (dimensions === 0) return "sparse";
  const scalars = scalarBytes > 0 && `${scalarBytes} bytes of scalars`;
  const indexName = (indexKindOf(index.name)?.name ?? index.name).toUpperCase();
  return [`${dimensions} dimensions`, type, indexName, scalars].filter(Boolean).join(", ");
}

/** Rounds down to two significant digits, so that the table never overstates the capacity. */
function vectorsText({ vectors }: Summary): string {
  if (vectors === null) return "depends on the host, as there is no memory limit";
  const unit = 10 ** Math.max(0, String(vectors).length - 2);
  return formatCount(Math.floor(vectors / unit) * unit);
}

function lossText({ losses, machines, dependencies }: Summary, unit: Unit): string {
  if (unit !== "process" && machines === "one") return "outage: everything runs on one host";
  const loss = losses[unit];
  const external = dependencies.filter(({ placement }) => placement === "external");

  const remarks = [
    ...(loss.domains ? [`one of ${loss.domains} ${unit === "zone" ? "zones" : "hosts"}`] : []),
    ...external.map(({ product }) => `external ${product} not checked`),
  ];
  return verdictText(loss, unit) + (remarks.length > 0 ? ` (${remarks.join("; ")})` : "");
}

function describePowerCut({ unsynced, withoutDisk, dependencies }: Summary): Cell {
  const lines = [
    ...withoutDisk.map((product) => `${product} has no disk`),
    ...unsynced.map(({ product, loss }) => `${product} can lose ${loss}`),
    ...dependencies
      .filter(({ placement }) => placement === "external")
      .map(({ product }) => `external ${product} not checked`),
  ];
  return lines.length > 0 ? lines : ["every data store writes to disk before it acknowledges"];
}

function verdictText({ irreplaceable, together, searches, isSurvived }: Loss, unit: Unit): string {
  if (irreplaceable.length + together.length === 0) {
    if (searches === "pause") return "a pause while the other replicas take over";
    return (
      "writes pause, and searches wait until the data is " +
      `reloaded${isSurvived ? "" : ", which may not fit in memory"}`
    );
  }

  const verb = unit === "process" ? "is" : "runs";
  const parts = [
    ...(irreplaceable.length === 0 ? [] : [either(irreplaceable)]),
    ...(together.length === 0 ? [] : [`too many replicas of ${either(together)}`]),
  ];
  return `outage if it ${verb} ${parts.join(", or ")}`;
}

function either(names: readonly string[]): string {
  if (names.length < 2) return names.join("");
  return `${names.slice(0, -1).join(", ")} or ${names.at(-1)}`;
}

function portText({ component, endpoint, address, ...hostPort }: Publication): string {
  const where = address === undefined ? "" : ` on ${address}`;
  return `${hostPortText(hostPort)}${where} (${component}.${endpoint})`;
}

function dependencyText(one: Summary["dependencies"][number]): string {
  const { product, placement, members, version } = one;
  if (placement !== "deployed")
    return `${product}, ${placement === "inside" ? "inside Milvus" : "external"}`;
  const name = members > 1 ? `${product}(${members})` : product;
  return version ? `${name} ${version}` : name;
}

const gap = "  ";

/** Renders the table as plain text, wrapping long cells to fit into `columns`. */
export function comparisonText(comparison: Comparison, columns = 100): string {
  const rows: readonly Row[] = [
    ["", [comparison.clusters[0].name], [comparison.clusters[1].name]],
    ...rowsOf(comparison),
  ];
  const titleWidth = 26;
  const width = Math.max(20, Math.floor((columns - titleWidth) / 2) - gap.length);
  const wrapped = (cell: Cell, most: number) =>
    cell.flatMap((line) => wrap(printable(line, false), most));
  return rows
    .flatMap(([title, one, other]) => {
      const cells = [wrapped([title], titleWidth), wrapped(one, width), wrapped(other, width)];
      const height = Math.max(...cells.map(({ length }) => length));
      return Array.from({ length: height }, (_, index) =>
        cells
          .map((lines, column) => padded(lines[index] ?? "", column === 0 ? titleWidth : width))
          .join(gap)
          .trimEnd(),
      );
    })
    .map((line) => `${line}\n`)
    .join("");
}

function padded(text: string, width: number): string {
  return text + " ".repeat(Math.max(0, width - widthOf(text)));
}

export function comparisonMarkdown(comparison: Comparison): string {
  const [one, other] = comparison.clusters;
  const line = (cells: readonly string[]) => `| ${cells.join(" | ")} |\n`;
  const rows = rowsOf(comparison).map(([title, ...cells]) =>
    line([escaped(title), ...cells.map((cell) => cell.map(escaped).join("<br>"))]),
  );
  return [line(["", escaped(one.name), escaped(other.name)]), "|---|---|---|\n", ...rows].join("");
}

/** Escapes user-supplied text for a Markdown table cell. */
function escaped(text: string): string {
  return text.replace(/[<>*_[\]|\\`]/g, "\\$&").replace(/\s+/g, " ");
}

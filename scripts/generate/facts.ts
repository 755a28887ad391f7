/** Generates src/catalog/checked.md: each fact that ages, with its source and the day of its last check. */
import table from "../../src/catalog/images.json" with { type: "json" };
import { agingSources } from "../../src/catalog/lines.ts";
import tools from "../../src/catalog/tools.json" with { type: "json" };
import { lines } from "../../src/catalog/version.ts";

type Fact = Readonly<Record<"kind" | "name" | "value" | "source" | "checked", string>>;
type Pins = Readonly<Record<string, { image: string; source: string; checked: string }>>;

const ofLines = lines.flatMap((line) =>
  (
    [
      ["newest", "newest patch", line.newest],
      ["fixes", "advisories", Object.keys(line.fixes).join(", ")],
      ["keysKnownUpTo", "configuration keys", line.keysKnownUpTo],
      [
        "charts",
        "charts",
        `${line.charts.first} to ${line.charts.last}, uses ${Object.values(line.charts.defaults).join(", ")}`,
      ],
    ] as const
  ).map(([field, kind, value]) => ({
    kind,
    name: `Milvus ${line.name}`,
    value,
    source: agingSources[field],
    checked: line.checked[field],
  })),
);

const ofImages = Object.entries<Pins>({ milvus: { all: table.milvus }, ...table.images }).flatMap(
  ([product, pins]) =>
    Object.entries(pins).map(([line, pin]) => ({
      ...pin,
      kind: "image",
      name: line === "all" ? product : `${product} for ${line}`,
      value: pin.image,
    })),
);

const ofTools = tools.map((tool) => ({ ...tool, kind: "tool", value: tool.version }));

export const facts: readonly Fact[] = [...ofLines, ...ofImages, ...ofTools];

export function factsPage(): string {
  const rows = facts
    .toSorted((a, b) => a.checked.localeCompare(b.checked))
    .map((one) => `| ${one.checked} | ${one.kind} | ${one.name} | ${one.value} | ${one.source} |`);
  return `# Facts that age

These facts go out of date as other projects publish releases. \`npm run generate\` lists them here, starting with
the one that was checked longest ago. [README.md](README.md#facts-that-age) explains how to refresh each kind.

| Last checked | Kind | Subject | Value | Source |
|---|---|---|---|---|
${rows.join("\n")}
`;
}

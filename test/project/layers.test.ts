/** The layers in src/README.md are true: a file imports only from its own folder and from those listed before it. */
import { readFileSync } from "node:fs";
import { posix } from "node:path";
import { expect, test } from "vitest";
import { listFiles } from "../support/fixture.ts";

const [, drawing] = /^## Layers$.*?```text\n(.*?)```/ms.exec(readFileSync("src/README.md", "utf8"));
const layers = drawing
  .trim()
  .split("\n")
  .flatMap((line) => line.split("  ")[0].split(" "))
  .map((name) => posix.join("src", name));

const layerOf = (path) => layers.findIndex((layer) => path.startsWith(layer));

const sources = ["grammar", "src", "targets", "playground", "editors"]
  .flatMap((folder) => listFiles(folder).map((name) => `${folder}/${name}`))
  .filter((path) => path.endsWith(".ts"));

test("each source file is in a layer", () => {
  expect(sources.filter((path) => layerOf(path) === -1)).toEqual([]);
});

test("no import runs upwards", () => {
  const upwards = sources.flatMap((path) =>
    (readFileSync(path, "utf8").match(/(?<=(?:from|import\(?)\s*")\.[^"]+/g) ?? [])
      .map((name) => posix.join(path, "..", name))
      .filter((imported) => layerOf(imported) > layerOf(path))
      .map((imported) => `${path} imports ${imported}`),
  );
  expect(upwards).toEqual([]);
});

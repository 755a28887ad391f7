/** The programs of the live tests compile for each series of Milvus, and name only images that can be pulled. */
import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { lines } from "../../src/catalog/version.ts";
import { examineJourney, whyUnavailable } from "../live/images.ts";
import { journeys } from "../live/programs.ts";

const files = readdirSync("test/live").filter((name) => name.endsWith(".ts"));

test.each(lines)("Milvus $newest", async ({ newest }) => {
  for (const journey of Object.keys(journeys)) {
    const { errors, docker, node } = await examineJourney(journey, newest);
    expect.soft([...errors, ...[...docker, ...node].filter(whyUnavailable)], journey).toEqual([]);
  }
});

test("each journey has its programs in the table, and names no other Milvus or MinIO", () => {
  const tests = files.flatMap((name) => /(.*)\.test\.ts$/.exec(name)?.[1] ?? []);
  expect(tests.sort()).toEqual(["images", ...Object.keys(journeys)].sort());

  const ownImage = /(?<![\w/])(?:milvusdb|minio|bitnami)\/(?:milvus|minio|mc|etcd)\b/;
  const others = files.filter((name) => name !== "images.ts");
  expect(others.filter((name) => ownImage.test(readFileSync(`test/live/${name}`, "utf8")))).toEqual(
    [],
  );
});

test.each([
  ["milvusdb/milvus:v2.2.17", /not released/],
  ["docker.io/milvusdb/milvus:v9.0.0", /not released/],
  ["docker.io/minio/minio:RELEASE.2024-12-18T13-15-44Z", /deleted/],
])("%s is rejected", (image, reason) => expect(whyUnavailable(image)).toMatch(reason));

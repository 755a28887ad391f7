/** Shared settings of services are written once, and no service gets settings of others. */
import { expect, test } from "vitest";
import { parse } from "yaml";
import { noted, plain, type Yaml } from "../../../src/compiler/artifact.ts";
import { type Service, share } from "../../../targets/compose/shared.ts";
import { printYaml } from "../../../targets/shared/yaml.ts";

function service(name: string, fields: Readonly<Record<string, Yaml>>, group = "all"): Service {
  return { name, group, fields: new Map(Object.entries(fields)) };
}

function printed(...services: Service[]): string {
  const { blocks, services: all } = share(services);
  const text = printYaml([new Map<string, Yaml>([...blocks, ["services", all]])]);
  const read = parse(text, { merge: true });
  const meant = services.map(({ name, fields }) => [name, plain(fields)]);
  expect(read.services).toEqual(Object.fromEntries(meant));
  return text;
}

test("a block has the common keys, with their most frequent values", () => {
  const environment = (own: Readonly<Record<string, string>>) =>
    new Map(Object.entries({ SAME: "s", ...own }));
  const text = printed(
    service("a", { image: "x", ports: ["1"], stop: "30s", environment: environment({}) }),
    service("b", { image: "x", stop: "1m", environment: environment({ OWN: "b" }) }),
    service("c", { image: "x", stop: "30s", environment: environment({}) }),
  );
  expect(text).toBe(`x-all: &all
  image: x
  stop: 30s
  environment: &all-environment
    SAME: s
services:
  a:
    <<: *all
    ports:
      - "1"

  b:
    <<: *all
    stop: 1m
    environment:
      <<: *all-environment
      OWN: b

  c:
    <<: *all
`);
});

test("a comment is kept with its value", () => {
  const explained = noted("x", { after: "why" });
  const text = printed(
    service("a", { image: "x", own: explained }),
    service("b", { image: "x", own: "x" }),
    service("c", { image: "x", own: "x" }),
  );
  expect(text).toContain("    own: x # why\n");
});

test("a single service, and services without common settings, are written in full", () => {
  expect(printed(service("a", { image: "x" }), service("b", { image: "x" }, "b"))).not.toMatch(/&/);
  expect(printed(service("a", { image: "x" }), service("b", { image: "y" }))).not.toMatch(/&/);
});

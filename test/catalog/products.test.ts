/** The plans of each product are complete, refer only to what exists, and keep Java's memory below the limit. */
import { describe, expect, it } from "vitest";
import { findKey } from "../../src/catalog/configuration.ts";
import { products } from "../../src/catalog/products.ts";
import { parityOf } from "../../src/catalog/stores/object-stores.ts";
import { lines } from "../../src/catalog/version.ts";
import { Component, Connection, Job, StartDependency } from "../../src/ir/schema.ts";
import {
  type Case,
  cases,
  componentOf,
  others,
  pieces,
  planOf,
  shown,
  textsOf,
} from "../support/planned.ts";

describe("registry", () => {
  it("has each name once, with a summary and a source", () => {
    const names = products.map(({ name }) => name);
    expect(new Set(names).size).toBe(names.length);
    for (const { summary, source } of products) {
      expect(summary).not.toBe("");
      expect(source).not.toBe("");
    }
  });

  it("decides only keys that exist in a line", () => {
    for (const { managedKeys } of products)
      for (const key of managedKeys)
        expect(
          lines.some(({ name }) => findKey(name, key) !== undefined),
          key,
        ).toBe(true);
  });
});

const deployable = products.filter(({ members }) => members.most > 0);

function casesOf(name: string): readonly Case[] {
  return cases.filter(({ product }) => product.name === name);
}

function isComplete(one: Case): void {
  const plan = planOf(one);
  expect(plan.components.length).toBeGreaterThan(0);
  for (const component of plan.components) {
    const whole = { ...component, aliases: [], logging: {}, restart: "always" };
    expect(Component.parse(whole)).toEqual(whole);
    const names = component.variables.map(({ name }) => name);
    expect(new Set(names).size).toBe(names.length);
    expect(component.group).toBe(one.product.name);
    expect(component.count).toBe(one.count);
    const endpoints = component.endpoints.map(({ name }) => name);
    expect(new Set(endpoints).size).toBe(endpoints.length);
    expect(new Set(component.volumes.map(({ name }) => name)).size).toBe(component.volumes.length);
  }
  for (const job of plan.jobs) expect(() => Job.parse(job)).not.toThrow();
}

function namesWhatExists(one: Case): void {
  const plan = planOf(one);
  const names = new Set([...plan.components.map(({ name }) => name), ...others]);
  const jobs = plan.jobs.map(({ name }) => name);
  for (const part of [...plan.components, ...plan.jobs].flatMap(textsOf).flatMap(pieces))
    if (typeof part !== "string" && "component" in part) expect(names).toContain(part.component);
  for (const need of plan.connections) {
    expect(Connection.parse(need)).toEqual(need);
    expect(names).toContain(need.from);
    expect(names).toContain(need.to);
    if (others.includes(need.to) && need.to !== one.product.name) continue;
    const endpoints = componentOf(plan, need.to).endpoints.map(({ name }) => name);
    expect(endpoints).toContain(need.endpoint);
  }
  for (const wait of plan.startDependencies) {
    expect(StartDependency.parse(wait)).toEqual(wait);
    expect([...names, ...jobs]).toContain(wait.component);
    expect(wait.until === "completed" ? jobs : [...names]).toContain(wait.for);
  }
  for (const job of plan.jobs) expect(names).toContain(job.component);
}

function reachesItsPeers(one: Case): void {
  const plan = planOf(one);
  for (const component of plan.components)
    for (const endpoint of component.endpoints)
      if (endpoint.peers && component.count > 1)
        expect(plan.connections).toContainEqual(
          expect.objectContaining({
            from: component.name,
            to: component.name,
            endpoint: endpoint.name,
          }),
        );
}

function isDialledWhereItListens(one: Case): void {
  const { product, count } = one;
  const plan = planOf(one);
  const { component = "", endpoints: dialled = [] } = product.clientEndpoints?.(count) ?? {};
  for (const endpoint of dialled)
    expect(componentOf(plan, component).endpoints.map(({ name }) => name)).toContain(endpoint);
  const endpoints = plan.components.flatMap((component) =>
    component.endpoints.map(({ name }) => name),
  );
  for (const name of product.exposable ?? []) expect(endpoints).toContain(name);
}

const limits = [384, 1024, 1536, 4096, 16384].map((mebibytes) => mebibytes * 2 ** 20);

function keepsJavaBelowItsLimit(one: Case): void {
  const all = limits.map((limit) => ({
    requirements: { cpu: {}, memory: { limit } },
  }));
  for (const sizes of [{}, ...all])
    for (const { variables, requirements } of planOf(one, sizes).components)
      for (const { name, value } of variables) {
        const heap = /-Xmx(\d+)m/.exec(shown(value));
        if (heap === null) continue;
        const direct = /MaxDirectMemorySize=(\d+)m/.exec(shown(value));
        const total = (Number(heap[1]) + Number(direct?.[1] ?? 0)) * 2 ** 20;
        expect(total, name).toBeLessThanOrEqual((requirements.memory.limit ?? 0) * 0.75);
      }
}

function asksForMemory(one: Case): void {
  for (const { requirements } of planOf(one).components) {
    expect(requirements.memory.limit).toBeGreaterThan(0);
    expect(requirements.cpu).toEqual({});
    expect(requirements.memory.request).toBeUndefined();
  }
}

describe("plans", () => {
  it("exist for each deployable product", () => {
    for (const { name } of deployable) expect(casesOf(name).length).toBeGreaterThan(0);
  });

  it.each(deployable)("$name: is complete", ({ name }) => {
    for (const one of casesOf(name)) isComplete(one);
  });

  it("refer only to components and endpoints that exist", () => {
    for (const { name } of deployable) for (const one of casesOf(name)) namesWhatExists(one);
  });

  it("connect the members of a component with each other", () => {
    for (const { name } of deployable) for (const one of casesOf(name)) reachesItsPeers(one);
  });

  it("have the endpoints that Milvus and `expose` use", () => {
    for (const { name } of deployable)
      for (const one of casesOf(name)) isDialledWhereItListens(one);
  });

  it("keep the memory of Java below the limit", () => {
    for (const { name } of deployable) for (const one of casesOf(name)) keepsJavaBelowItsLimit(one);
  });

  it.each(deployable)(
    "$name: has memory limits by default, and no other limits or requests",
    ({ name }) => {
      for (const one of casesOf(name)) asksForMemory(one);
    },
  );

  it("keep no data with `disk off`", () => {
    for (const one of cases)
      for (const { volumes } of planOf(one, { isDiskOff: true }).components)
        for (const { persistent } of volumes) expect(persistent).toBe(false);
  });
});

it("parity is counted for erasure sets of equal size", () => {
  expect([4, 16, 21, 25, 27, 32].map(parityOf)).toEqual([2, 4, 9, 10, 12, 8]);
});

/** Start order: dependencies start first, everything starts once, and all connections lead to something that exists. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { startOrder } from "../../../../src/compiler/passes/order/stages.ts";
import { portsOf, shareNetwork } from "../../../../src/ir/queries.ts";
import { deployment } from "../../../generator/deployment.ts";
import { patience, runs } from "../../../generator/runs.ts";

test(
  "the start order contains each job and each component without a schedule once, after everything that it waits for",
  patience,
  async () => {
    await fc.assert(
      fc.property(deployment, (one) => {
        const { components, jobs, startDependencies } = one;
        const stages = startOrder(one);
        const started = components.filter(({ schedule }) => schedule === undefined);
        const names = [...started, ...jobs].map(({ name }) => name);
        expect(stages.flat().sort()).toEqual(names.toSorted());
        const stageOf = new Map(
          stages.flatMap((stage, index) => stage.map((name) => [name, index] as const)),
        );
        for (const wait of startDependencies)
          expect(stageOf.get(wait.component), JSON.stringify(wait)).toBeGreaterThan(
            stageOf.get(wait.for) as number,
          );
        // Processes that depend on a job wait until it ends. Processes that depend on a component wait until it is
        // ready.
        const ending = new Set(jobs.map(({ name }) => name));
        for (const wait of startDependencies)
          expect(wait.until, JSON.stringify(wait)).toBe(
            ending.has(wait.for) ? "completed" : "ready",
          );
      }),
      runs(20),
    );
  },
);

test(
  "connections lead from a component to an existing endpoint or to an external service",
  patience,
  async () => {
    await fc.assert(
      fc.property(deployment, (one) => {
        const { components, connections } = one;
        for (const need of connections) {
          const context = JSON.stringify(need);
          expect(
            components.some(({ name }) => name === need.from),
            context,
          ).toBe(true);
          expect(portsOf(one, need), context).not.toEqual([]);
        }
      }),
      runs(20),
    );
  },
);

test(
  "components that must connect share a network, and networks only contain existing components",
  patience,
  async () => {
    await fc.assert(
      fc.property(deployment, (one) => {
        const { components, connections, networks } = one;
        const names = new Set(components.map(({ name }) => name));
        for (const { members } of networks)
          for (const member of members) expect(names).toContain(member);
        for (const { from, to } of connections)
          if (names.has(to)) expect(shareNetwork(one, from, to), `${from} ${to}`).toBe(true);
      }),
      runs(20),
    );
  },
);

test(
  "Milvus waits for the dependencies that it connects to, and has one of each kind",
  patience,
  async () => {
    await fc.assert(
      fc.property(
        deployment,
        ({ components, dependencies, externals, connections, startDependencies }) => {
          const products = new Map(components.map(({ name, product }) => [name, product]));
          const waited = new Set(startDependencies.map((wait) => `${wait.component} ${wait.for}`));
          for (const { from, to } of connections)
            if (products.get(from) === "milvus" && (products.get(to) ?? "milvus") !== "milvus")
              expect(waited).toContain(`${from} ${to}`);
          expect(dependencies.map(({ kind }) => kind)).toEqual(["metadata", "objects", "queue"]);
          const deployed = [...products.values()];
          const dialled = externals.map(({ name }) => name);
          for (const { placement, product } of dependencies)
            if (placement !== "inside")
              expect(placement === "deployed" ? deployed : dialled).toContain(product);
        },
      ),
      runs(20),
    );
  },
);

test(
  "references inside of an IR exist, and endpoints of one process have different ports",
  patience,
  async () => {
    await fc.assert(
      fc.property(deployment, ({ components, jobs, publications, secrets }) => {
        const endpoints = components.flatMap(({ name, endpoints: own }) => {
          const ports = own.map(({ port, protocol }) => `${protocol} ${port}`);
          expect(ports).toEqual([...new Set(ports)]);
          return own.map((endpoint) => `${name}.${endpoint.name}`);
        });
        for (const { component, endpoint } of publications)
          expect(endpoints).toContain(`${component}.${endpoint}`);
        const names = components.map(({ name }) => name);
        expect([...names, ...jobs.map(({ name }) => name)].length).toBe(
          new Set([...names, ...jobs.map(({ name }) => name)]).size,
        );
        for (const { component } of jobs) expect(names).toContain(component);
        const keys = secrets.flatMap(({ name, keys: own }) =>
          own.map(({ key }) => `${name}/${key}`),
        );
        for (const { secret, key } of components.flatMap(({ secretFiles }) => secretFiles))
          expect(keys).toContain(`${secret}/${key}`);
        for (const { command = [], variables } of [...components, ...jobs])
          for (const text of [...command, ...variables.map(({ value }) => value)])
            for (const part of typeof text === "string" ? [] : text) {
              if (typeof part === "string") continue;
              if ("component" in part) expect(names).toContain(part.component);
              if (part.kind === "secret") expect(keys).toContain(`${part.secret}/${part.key}`);
            }
      }),
      runs(20),
    );
  },
);

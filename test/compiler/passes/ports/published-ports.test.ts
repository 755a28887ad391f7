/** Each published port is in the output once, without conflicts. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { Publication } from "../../../../src/ir/schema.ts";
import { compose } from "../../../../targets/compose/target.ts";
import { compileProgram, isAccepted, isSupported } from "../../../generator/compiled.ts";
import { composeText, readCompose } from "../../../generator/compose-file.ts";
import { deployment, resolved } from "../../../generator/deployment.ts";
import { oneCluster } from "../../../generator/program.ts";
import { patience, runs } from "../../../generator/runs.ts";
import { entry, printProgram } from "../../../generator/tree.ts";

function meet(a: Publication, b: Publication): boolean {
  const sameAddress = a.address === undefined || b.address === undefined || a.address === b.address;
  return a.port === b.port && sameAddress;
}

test("no two endpoints of an accepted cluster share address and port", patience, async () => {
  await fc.assert(
    fc.property(deployment, ({ publications }) => {
      for (const [index, one] of publications.entries())
        for (const other of publications.slice(index + 1))
          expect(meet(one, other), `${JSON.stringify(one)} ${JSON.stringify(other)}`).toBe(false);
    }),
    runs(20),
  );
});

test(
  "on Compose, the same program with a second `expose` for a used port has an error",
  patience,
  async () => {
    await fc.assert(
      fc.property(oneCluster, ({ clusters: [cluster] }) => {
        if (cluster === undefined) return;
        const { deployments } = compileProgram(printProgram({ clusters: [cluster] })).workspace;
        const publications = deployments[0]?.publications ?? [];
        const metrics = cluster.mode === "standalone" ? "standalone.metrics" : "proxy.metrics";
        fc.pre(
          publications.length > 0 &&
            !publications.some(({ component, endpoint }) => `${component}.${endpoint}` === metrics),
        );
        for (const { port, address } of publications) {
          const place = address === undefined ? `${port}` : `${address}:${port}`;
          const entries = [
            ...cluster.entries.filter(({ name }) => name !== "target"),
            entry("expose", metrics, place),
          ];
          const checked = compileProgram(printProgram({ clusters: [{ ...cluster, entries }] }));
          expect(isAccepted(checked), place).toBe(false);
        }
      }),
      runs(8),
    );
  },
);

/** `ADDRESS:PORT` of each published port in a Compose file. */
function publishedIn(text: string): string[] {
  return Object.values(readCompose(text).services)
    .flatMap(({ ports = [] }) => ports)
    .map((port) => {
      if (typeof port !== "string") return `${port.host_ip ?? ""}:${String(port.published)}`;
      const [, address = "", published = ""] = /^(?:(.*):)?(\d+):\d+(?:\/\w+)?$/.exec(port) ?? [];
      return `${address}:${published}`;
    })
    .sort();
}

test("each `expose` is in the Compose file exactly once", patience, async () => {
  await fc.assert(
    fc.property(resolved, (one) => {
      fc.pre(isSupported(compose, one));
      const wanted = one.deployment.publications.map(
        ({ address = "", port }) => `${address}:${port}`,
      );
      expect(publishedIn(composeText(one))).toEqual(wanted.sort());
    }),
    runs(10),
  );
});

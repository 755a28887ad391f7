/**
 * Compose files and Kubernetes manifests of a program describe the same system: each is read back and compared with the
 * IR.
 */

import { readdirSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { Target } from "../../../src/compiler/target.ts";
import type { Resolved } from "../../../src/ir/origins.ts";
import { compose } from "../../../targets/compose/target.ts";
import { k8s } from "../../../targets/k8s/target.ts";
import { emitted, isSupported } from "../../generator/compiled.ts";
import { resolved } from "../../generator/deployment.ts";
import { patience, runs } from "../../generator/runs.ts";
import { compileFixture } from "../../support/fixture.ts";
import { composeDifferences, kubernetesDifferences } from "./compare.ts";

const fixtures = join(import.meta.dirname, "../../../fixtures/valid");

function supported(target: Target): readonly (readonly [string, Resolved])[] {
  return readdirSync(fixtures).flatMap((fixture) =>
    compileFixture(join(fixtures, fixture))
      .resolved.filter((one) => isSupported(target, one))
      .map((one) => [`${fixture}/${one.deployment.name}`, one] as const),
  );
}

describe("Kubernetes manifests", () => {
  test.each(supported(k8s))("%s", (_name, one) => {
    expect(kubernetesDifferences(one, emitted(one, k8s))).toEqual([]);
  });

  test("of random programs", patience, async () => {
    await fc.assert(
      fc.property(resolved, (one) => {
        fc.pre(isSupported(k8s, one));
        expect(kubernetesDifferences(one, emitted(one, k8s))).toEqual([]);
      }),
      runs(15),
    );
  });
});

describe("Compose files", () => {
  test.each(supported(compose))("%s", (_name, one) => {
    expect(composeDifferences(one, emitted(one, compose))).toEqual([]);
  });

  test("of random programs", patience, async () => {
    await fc.assert(
      fc.property(resolved, (one) => {
        fc.pre(isSupported(compose, one));
        expect(composeDifferences(one, emitted(one, compose))).toEqual([]);
      }),
      runs(15),
    );
  });
});

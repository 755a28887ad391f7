/** The real chart judges whether an edit has an effect, after an import and under `defaults chart`. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { uniqueBy } from "../../../src/base/text/lists.ts";
import { helm } from "../../../targets/helm/target.ts";
import { emitted } from "../../generator/compiled.ts";
import { runs } from "../../generator/runs.ts";
import {
  journeys,
  modelled,
  parsed,
  runningFacts,
  statedFacts,
  travel,
} from "../../review/merged/journeys.ts";
import {
  changedKeys,
  editsFor,
  resolvedFor,
  withChartDefaults,
} from "../../targets/own-values/edits.ts";
import { outcomesOfEdits, releases } from "../../targets/own-values/imported.ts";
import { withOracle } from "../support.ts";
import { findHelms, renderRelease } from "./render.ts";

withOracle("helm", findHelms, ([tool]) => {
  const known = new Map();
  function render(resolved) {
    const texts = emitted(resolved, helm).flatMap(({ path, text }) =>
      path.endsWith(".yaml") ? text : [],
    );
    // etcd's token is random in each rendering.
    const steady = (key, value) => (/jwt-token|token-secret/.test(key) ? "" : value);
    if (!known.has(texts.join()))
      known.set(texts.join(), JSON.stringify(renderRelease(texts, tool), steady));
    return known.get(texts.join());
  }

  test.each(Object.entries(releases))(
    "each edit of the imported %s is rendered or refused",
    async (_, text) => {
      const { lost, changed } = await outcomesOfEdits(text, helm, render);
      expect(lost).toEqual([]);
      expect(changed.length).toBeGreaterThan(10);
    },
    600_000,
  );

  test("after an import and its edits, the chart gives Milvus what the program says", async () => {
    for (const journey of await fc.sample(journeys, { ...runs(20), plugins: [fc.unbiased()] }))
      for (const { text, output, deployment } of (await travel(journey)).stops) {
        const objects = renderRelease([output], tool);
        const named = (kind, name) =>
          objects.find((object) => object.kind === kind && name.test(object.metadata.name));
        const { data } = named("ConfigMap", /^shop-milvus$/);
        const { spec } = named("Deployment", /-milvus-(?:standalone|proxy)$/).spec.template;
        const [{ image, env }] = spec.containers;
        const files = [data["default.yaml"], data["user.yaml"]].map(parsed);

        const isStandalone = named("Deployment", /-milvus-standalone$/) !== undefined;
        const facts = runningFacts({ image, variables: env ?? [], files, isStandalone });
        expect(facts, text).toEqual(statedFacts(deployment));
        expect(runningFacts(modelled(output)), text).toEqual(facts);
      }
  }, 900_000);

  test("an edit without effect is rendered the same", () => {
    const [one, other] = ["", "set unread true"].map((setting) =>
      render(
        resolvedFor(
          `cluster p distributed < milvus 2.6.27; storage kafka(3); target helm { defaults chart; ${setting} } >`,
          helm,
        ),
      ),
    );
    expect(one).toContain("StatefulSet");
    expect(other).toBe(one);
  });

  test("values that an edit changes under `defaults chart` reach the objects", () => {
    const isSame = (sides) => {
      const [old, now] = sides.map((text) => render(resolvedFor(text, helm)));
      return old !== undefined && old === now;
    };
    const edits = uniqueBy(editsFor("helm"), ({ path }) => path)
      // The chart has the node's disk on anyway.
      .filter(({ text }) => !text.includes("«node-disk on»"))
      .map((edit) => ({ ...edit, lean: edit.sides.map((text) => withChartDefaults(text, "helm")) }))
      .filter(({ lean }) => changedKeys(lean, helm)?.some((key) => /^[a-z]\w*\./.test(key)));
    expect(
      edits.filter(({ lean, sides }) => isSame(lean) && !isSame(sides)).map(({ text }) => text),
    ).toEqual([]);
    expect(edits.length).toBeGreaterThan(80);
  }, 900_000);
});

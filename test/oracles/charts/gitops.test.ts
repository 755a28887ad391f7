/** The folder for Argo CD, and the stated quota, with the rendered chart. */
import { cpSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { helm } from "../../../targets/helm/target.ts";
import { compileProgram, emitted } from "../../generator/compiled.ts";
import { createProject, programWith } from "../../support/gitops.ts";
import { withSteps } from "../../support/printed.ts";
import { neededQuota, quotaPrograms, statedQuota } from "../../targets/shared/quota.ts";
import { run, withOracle } from "../support.ts";
import { expectPatches, placed, statements } from "./patches.ts";
import { findHelms, objectsIn, renderRelease } from "./render.ts";

const filesOf = (text) => emitted(compileProgram(text).resolved[0], helm);

withOracle("helm", findHelms, ([tool]) => {
  test.each(statements)(
    "Kustomize renders the folder through an overlay: %s",
    async (statement) => {
      const { top, read } = await createProject({
        "cluster.mvs": programWith(`gitops argo-cd; ${placed}`, statement),
        "deploy/kustomization.yaml": "{ resources: [prod], labels: [{ pairs: { team: search } }] }",
      });
      const [, version] = /version: (.*)/.exec(read("deploy/prod/kustomization.yaml"));
      // Kustomize pulls no chart that is here.
      cpSync(tool.charts.get("5.0.19"), join(top, `deploy/prod/charts/milvus-${version}/milvus`), {
        recursive: true,
      });
      const { stdout, stderr } = run(
        "kustomize",
        ["build", "--enable-helm", "--helm-command", tool.program, "deploy"],
        { cwd: top },
      );
      expect(stderr).toBe("");

      const objects = objectsIn(stdout);
      expectPatches(objects, read("deploy/prod/values.yaml"));
      for (const { metadata } of objects.filter(({ kind }) => kind !== "Namespace"))
        expect(metadata).toMatchObject({ namespace: "milvus", labels: { team: "search" } });
    },
  );

  test.each(quotaPrograms)("the steps have the quota that the release needs: %#", (text) => {
    const files = filesOf(text);
    const texts = files.filter(({ path }) => !path.endsWith(".txt")).map((file) => file.text);
    expect(statedQuota(withSteps(files))).toEqual(neededQuota(renderRelease(texts, tool)));
  });
});

/** Importing our own output, without its comments, gives a program with the same stores, members and ports. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { chartFor } from "../../../src/catalog/charts/index.ts";
import { importDeployment } from "../../../src/index.ts";
import { dataLine } from "../../../src/ir/data-line.ts";
import { isMilvus } from "../../../src/ir/queries.ts";
import type { Deployment } from "../../../src/ir/schema.ts";
import { namespaceOf, releaseOf, writtenChartOf } from "../../../src/ir/target-settings.ts";
import { targets } from "../../../targets/all.ts";
import { compileAnew, emitted, isSupported } from "../../generator/compiled.ts";
import { resolved } from "../../generator/deployment.ts";
import { patience, runs } from "../../generator/runs.ts";

function facts(deployment: Deployment, target: string) {
  const { components, publications } = deployment;
  return {
    // With keys, Azure takes the account from the user, whatever the host says.
    stores: dataLine(deployment)
      .replace(/@\w+\.blob\./, "@")
      // The chart keeps a local log in this folder, and import writes that out, so that it holds on every target.
      .replace(/woodpecker\/by-dev\/\/var\/lib\/milvus\/wp$/, "woodpecker"),
    roles: Object.fromEntries(components.filter(isMilvus).map(({ name, count }) => [name, count])),
    ports:
      target === "compose"
        ? publications.map(
            ({ component, endpoint, address = "0.0.0.0", port }) =>
              `${component}.${endpoint} ${address}:${port}`,
          )
        : (publications.find((one) => one.endpoint === "client" && one.component !== "etcd")
            ?.port ?? 19530),
  };
}

test.each(targets.filter(({ name }) => name !== "k8s"))("$name", patience, async (target) => {
  const property = fc.property(resolved, async (one) => {
    const { deployment } = one;
    // Data inside containers is refused.
    fc.pre(isSupported(target, one) && !dataLine(deployment).includes("disk-off"));
    const sources = emitted(one, target)
      .filter(({ path }) => path.endsWith(".yaml"))
      .map(({ path, text }) => ({ name: path, text: text.replace(/^ *#.*\n/gm, "") }));
    const { program, report } = await importDeployment(sources, {
      project: "shop",
      release: releaseOf(deployment),
      namespace: namespaceOf(deployment, target.name),
      chart: writtenChartOf(deployment) ?? chartFor(deployment.milvusVersion),
      milvus: deployment.milvusVersion,
    });
    // A list with a password goes into the file of passwords whole, and would hide the names of the data.
    fc.pre(!report.includes("`valueFrom`"));
    const expected = facts(deployment, target.name);
    // Import leaves a Service beside the resource to the user, and the operator's own has the default port.
    if (target.name === "operator" && /Service \S+-client/.test(report)) expected.ports = 19530;
    const [again] = compileAnew(program ?? "").workspace.deployments;
    expect(again && facts(again, target.name), report).toEqual(expected);
  });
  await fc.assert(property, { ...runs(12), endOnFailure: true });
});

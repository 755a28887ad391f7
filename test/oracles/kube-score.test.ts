/** kube-score has no findings in production programs, with its default checks. */

import { existsSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { productionStarter } from "../../src/cli/production-starter.ts";
import type { Resolved } from "../../src/ir/origins.ts";
import { resolveText, streamOf } from "../targets/k8s/manifests.ts";
import { productionDeployments } from "../targets/k8s/production.ts";
import { type Availability, isThere, lastLines, oracleFolder, run, withOracle } from "./support.ts";

const module = "github.com/zegl/kube-score/cmd/kube-score@v1.20.0";

function findKubeScore(): Availability<string> {
  const folder = oracleFolder("kube-score-1.20.0");
  const path = join(folder, "kube-score");
  if (existsSync(path)) return { oracle: path };
  if (!isThere("go", "version")) return { reason: "go is not there to build it" };
  const env = { GOBIN: folder, GOFLAGS: "-mod=mod", CGO_ENABLED: "0" };
  const built = run("go", ["install", module], { env, timeoutSeconds: 900 });
  return built.status === 0 ? { oracle: path } : { reason: lastLines(built) };
}

/** These checks are ignored for whole programs. targets/k8s/README.md has the reasons. */
const pulls = "container-image-pull-policy";
const sizes = "container-resources";

withOracle("kube-score", findKubeScore, (kubeScore) => {
  function check(one: Resolved, ...meant: readonly string[]): void {
    const ignored = meant.flatMap((check) => ["--ignore-test", check]);
    const options = ["score", "-o", "ci", ...ignored, "-"];
    const { stdout, stderr } = run(kubeScore, options, { input: streamOf(one) });
    const lines = stdout.split("\n").filter((line) => line !== "");
    expect(lines.length, stderr).toBeGreaterThan(20);
    expect(lines.filter((line) => !/^\[(OK|SKIPPED)\]/.test(line))).toEqual([]);
  }
  describe("kube-score has no findings in", () => {
    test.each(productionDeployments())("%s", (_name, one) => check(one, pulls, sizes));

    test.each(["standalone", "distributed"] as const)("the %s starter", (mode) =>
      check(resolveText(productionStarter(mode, "k8s", "target k8s { namespace shop }")), pulls),
    );

    test("a program with sizes", () => {
      const sized = `cluster a distributed < milvus 2.6.27; environment production;
        proxy x2; workload { vectors 1M; dim 768 };
        storage woodpecker, etcd(3), minio(4) { sync on; heal on; credentials secret "m" } >`;
      check(resolveText(sized), pulls);
    });
  });
});

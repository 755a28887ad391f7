import { expect, test } from "vitest";
import { plain } from "../../../src/compiler/artifact.ts";
import { k8s } from "../../../targets/k8s/target.ts";
import { compileProgram, emitted } from "../../generator/compiled.ts";
import { withSteps } from "../../support/printed.ts";
import { neededQuota, quotaPrograms, statedQuota } from "./quota.ts";

test.each(quotaPrograms)("the steps have the quota that the manifests need: %#", (program) => {
  const [resolved] = compileProgram(program).resolved;
  const text = withSteps(emitted(resolved, k8s));
  expect(statedQuota(text)).toEqual(
    neededQuota(k8s.emit(resolved, "stream")[0].documents.map(plain)),
  );
  expect(text.match(/^# Size: +(with autoscaling.*)/m)?.[1]).toMatchSnapshot();
  expect(text).toMatch(/LimitRange.*: .*proxy/);
});

import { expect, test } from "vitest";
import { plain } from "../../../src/compiler/emit/artifact.ts";
import { k8s } from "../../../targets/k8s/target.ts";
import { compileProgram, emitted } from "../../generator/compiled.ts";
import { neededQuota, quotaPrograms, statedQuota } from "./quota.ts";

test.each(quotaPrograms)("the header has the quota that the manifests need: %#", (program) => {
  const [resolved] = compileProgram(program).resolved;
  const [{ text }] = emitted(resolved, k8s);
  expect(statedQuota(text)).toEqual(
    neededQuota(k8s.emit(resolved, "stream")[0].documents.map(plain)),
  );
  expect(text.match(/^# Size: .*\n(.*)/m)?.[1]).toMatchSnapshot();
  expect(text).toMatch(/LimitRange.*: .*proxy/);
});

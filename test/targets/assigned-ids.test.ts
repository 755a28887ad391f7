/** Only the user and the group 999 may execute Milvus 3.0, and OpenShift assigns another user. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { helm } from "../../targets/helm/target.ts";
import { operator } from "../../targets/operator/target.ts";
import { emitted } from "../generator/compiled.ts";
import { manifests, parse, podOf, resolveText } from "./k8s/manifests.ts";

const example = readFileSync(new URL("../../examples/openshift.mvs", import.meta.url), "utf8");
const standalone = (version) => resolveText(example.replace(/milvus [\d.]+/, `milvus ${version}`));
const distributed = resolveText(
  "cluster a distributed < milvus 3.0.6; target k8s { user-ids assigned } >",
);
const mainFile = (one, target) => parse(emitted(one, target)[0].text)[0];

test.each([
  ["2.6.27", undefined],
  ["3.0.6", [999]],
])("examples/openshift.mvs with Milvus %s has the further groups %j", (version, groups) => {
  const one = standalone(version);
  const { securityContext } = podOf(manifests(one), "standalone");
  expect(securityContext.supplementalGroups).toEqual(groups);
  expect(JSON.stringify(manifests(one))).not.toMatch(/"(?:runAsUser|runAsGroup|fsGroup)"/);
  const values = mainFile(one, helm);
  expect(values.securityContext).toEqual(groups && { supplementalGroups: groups });
  // The chart would take this one in place of the shared one.
  expect(values.standalone.securityContext).toBeUndefined();
  expect(mainFile(one, operator).spec.components.securityContext?.runAsGroup).toBe(groups?.[0]);
});

test.each(["mixcoord", "proxy", "streamingnode", "querynode", "datanode"])(
  "%s of Milvus 3.0 has the group of the image",
  (role) => {
    expect(podOf(manifests(distributed), role).securityContext.supplementalGroups).toEqual([999]);
  },
);

/** What the checks on Kubernetes conclude. */

import { expect, test } from "vitest";
import { renderNotice } from "../../../../src/base/diagnostics/notice.ts";
import { judgeRights } from "../../../../src/operate/apply/kubernetes/checks/access.ts";
import {
  describeConstraints,
  judgeAdmission,
} from "../../../../src/operate/apply/kubernetes/checks/admission.ts";
import { judgeTrial, planTrials } from "../../../../src/operate/apply/kubernetes/checks/images.ts";
import { checkNodes } from "../../../../src/operate/apply/kubernetes/checks/nodes.ts";
import { planRollout } from "../../../../src/operate/apply/kubernetes/checks/planned-rollout.ts";
import { checkQuotas } from "../../../../src/operate/apply/kubernetes/checks/quotas.ts";
import { checkStorage } from "../../../../src/operate/apply/kubernetes/checks/storage.ts";

function workload({
  memory = "1Gi",
  cpu,
  replicas = 1,
  type = "Recreate",
  image = "a",
  ready = replicas,
  ...pod
} = {}) {
  const containers = [
    { name: "main", image, resources: { limits: { memory, ...(cpu && { cpu }) } } },
  ];
  return {
    apiVersion: "apps/v1",
    kind: "Deployment",
    metadata: { name: "proxy" },
    spec: {
      replicas,
      strategy: { type },
      template: { spec: { containers, initContainers: containers, ...pod } },
    },
    status: { observedGeneration: 1, replicas, updatedReplicas: replicas, readyReplicas: ready },
  };
}

function situation(before, after, ...others) {
  const [old, wanted] = [workload(before), workload(after)];
  const metadata = { ownerReferences: [{ kind: "ReplicaSet", name: "proxy-abc" }] };
  const pods = Array(old.spec.replicas).fill({
    kind: "Pod",
    metadata,
    spec: old.spec.template.spec,
    status: { conditions: [{ type: "Ready", status: before.ready === 0 ? "False" : "True" }] },
  });
  return {
    objects: [wanted],
    removed: [],
    forbidden: [],
    live: [old, ...pods, ...others],
    rollouts: [planRollout(wanted, old)],
  };
}

test.each([
  [{}, { memory: "3Gi" }, "2Gi", undefined],
  [{}, { memory: "4Gi" }, "2Gi", "5Gi"],
  [{}, { replicas: 4 }, "2Gi", "5Gi"],
  [{}, { memory: "3Gi", type: "RollingUpdate" }, "2Gi", "5Gi"],
  [{ ready: 0 }, { memory: "3Gi", type: "RollingUpdate" }, "2Gi", undefined],
  [{}, { image: "b" }, "6Gi", "6Gi"],
  [{ replicas: 2 }, {}, "6Gi", undefined],
])("from %j to %j, with %s of 4Gi used", (before, after, used, needed) => {
  const quota = {
    kind: "ResourceQuota",
    metadata: { name: "team" },
    spec: { hard: { memory: "4Gi" } },
    status: { used: { memory: used } },
  };
  const { refusals } = checkQuotas(situation(before, after, quota));
  const reasons = refusals.map(({ reason }) => reason);
  expect(reasons).toEqual(needed ? [expect.stringContaining(needed)] : []);
  if (needed) expect(reasons[0]).toMatchSnapshot();
});

test.each([
  [{ memory: "8Gi" }, undefined],
  [{ memory: "4Gi", replicas: 2 }, undefined],
  [{ memory: "4Gi", replicas: 3 }, "12Gi"],
  [{ memory: "5Gi", replicas: 13, tolerations: [{ operator: "Exists" }] }, undefined],
  [{ memory: "5Gi", replicas: 14, tolerations: [{ operator: "Exists" }] }, "13"],
  [{ cpu: "2", replicas: 2 }, "`cpu 1..2`"],
  [{ memory: "9Gi" }, "9Gi", true],
  [{ memory: "9Gi", tolerations: [{ key: "large", operator: "Exists" }] }, undefined],
  [{ nodeSelector: { pool: "large" } }, "large", true],
  [{ nodeSelector: { pool: "none" } }, "pool=none", true],
])("a node for %j", (after, problem, isRefused = false) => {
  const node = (pool, memory, taints) => ({
    kind: "Node",
    metadata: { name: pool, labels: { pool } },
    spec: { taints },
    status: { allocatable: { memory, cpu: "2" } },
  });
  const nodes = [
    node("small", "8Gi"),
    node("large", "64Gi", [{ key: "large", effect: "NoSchedule" }]),
  ];
  const { warnings, refusals = [] } = checkNodes(situation({}, after, ...nodes));
  expect(refusals.map(({ code }) => code)).toEqual(isRefused ? ["unschedulable-pod"] : []);
  const messages = [...warnings.map(renderNotice), ...refusals.map(({ reason }) => reason)];
  expect(messages).toEqual(problem ? [expect.stringContaining(problem)] : []);
  if (problem) expect(messages[0]).toMatchSnapshot();
});

test.each([
  [undefined, "true", undefined, undefined],
  [undefined, "false", undefined, /StorageClass .*data-proxy\..*: gp2/],
  ["gp2", "false", undefined, undefined],
  ["", "false", undefined, undefined],
  ["gp3", "true", undefined, /StorageClass "gp3"/],
  ["gp3", "true", "Pending", /StorageClass "gp3"/],
  ["gp3", "true", "Bound", undefined],
])(
  "the class %s, if gp2 is the default: %s, with a PVC that is %s",
  (name, isDefault, phase, problem) => {
    const annotations = { "storageclass.kubernetes.io/is-default-class": isDefault };
    const gp2 = { kind: "StorageClass", metadata: { name: "gp2", annotations } };
    const claim = {
      kind: "PersistentVolumeClaim",
      metadata: { name: "data-proxy-0" },
      status: { phase },
    };
    const planned = situation({}, { image: "b" }, gp2, ...(phase ? [claim] : []));
    const spec = { storageClassName: name, resources: { requests: { storage: "1Gi" } } };
    planned.objects[0].spec.volumeClaimTemplates = [{ metadata: { name: "data" }, spec }];

    expect(checkStorage(planned).warnings?.map(renderNotice) ?? []).toEqual(
      problem ? [expect.stringMatching(problem)] : [],
    );
  },
);

test("a check that lacks a right is named, and stops nothing", () => {
  const blind = { ...situation({}, { memory: "640Gi" }), forbidden: ["nodes", "resourcequotas"] };
  for (const check of [checkNodes, checkQuotas])
    expect(check(blind)).toEqual({
      unchecked: [
        expect.objectContaining({ code: expect.stringMatching(/^(?:node-fit|quotas)$/) }),
      ],
    });
});

const kindsIn = (findings) =>
  findings &&
  Object.keys(findings)
    .filter((key) => findings[key].length > 0)
    .join();

test.each([
  ["rejected", 'violates PodSecurity "restricted:latest"', "refusals"],
  ["rejected", "failed quota: team: must specify limits.cpu", "refusals"],
  ["rejected", "exceeded quota: team", ""],
  ["rejected", "admission webhook denied the request: unknown registry", "refusals"],
  ["rejected", "admission webhook does not support dry run", "unchecked"],
  ["forbidden", "you may not create pods", "unchecked"],
])("the dry run of a pod is %s: %s", (cause, message, kind) => {
  expect(kindsIn(judgeAdmission([{ cause, message }]))).toBe(kind);
});

test.each([
  ["create configmaps", "warnings"],
  ["delete ingresses", "refusals"],
])("without the right to %s", (right, kind) => {
  expect(kindsIn(judgeRights([{ cause: "forbidden", message: "", permission: right }]))).toBe(kind);
});

test.each([
  [1, "ContainerCreating", undefined],
  [1, "CreateContainerConfigError", ""],
  [1, "ErrImagePull", "refusals"],
  [0, "ErrImagePull", "warnings"],
])("with %i ready pods, the trial of a new image shows %s", (ready, reason, kind) => {
  expect(planTrials(situation({ ready }, { memory: "2Gi" }), "shop")).toEqual([]);
  const [trial, ...others] = planTrials(situation({ ready }, { image: "b" }), "shop");
  expect(others).toEqual([]);

  const containerStatuses = [{ name: "trial", restartCount: 0, state: { waiting: { reason } } }];
  expect(kindsIn(judgeTrial(trial, { status: { containerStatuses } }, 0))).toBe(kind);
});

test.each([
  ["dial tcp: i/o timeout", 20, undefined],
  ['Back-off pulling image "b"', 20, undefined],
  ["dial tcp: i/o timeout", 180, "refusals"],
  ["code = NotFound", 0, "refusals"],
])("a pull that has failed with `%s` for %i seconds", (message, seconds, kind) => {
  const [trial] = planTrials(situation({}, { image: "b" }), "shop");
  const state = { waiting: { reason: "ErrImagePull", message } };
  const status = { containerStatuses: [{ name: "trial", restartCount: 0, state }] };
  expect(kindsIn(judgeTrial(trial, { status }, 0, seconds))).toBe(kind);
});

test("a denial of the default ServiceAccount counts only if the pod has no other", () => {
  const errors = [{ cause: "rejected", message: "the default service account is not allowed" }];
  expect(kindsIn(judgeAdmission(errors, true))).toBe("unchecked");
  expect(kindsIn(judgeAdmission(errors, false))).toBe("refusals");
});

test.each([
  ["anyuid", 1],
  ["restricted-v2", 0],
])("a pod that OpenShift admits with %s", (name, doubts) => {
  const pod = { metadata: { annotations: { "openshift.io/scc": name } } };
  expect(describeConstraints([[pod, pod]])).toHaveLength(doubts);
});

test.each([
  ["4", undefined, [expect.stringMatching(/\b4 .*cpu.* 4\b/)]],
  ["3", undefined, []],
  ["4", workload(), []],
])(
  "a first start leaves room for Kubernetes' own pods: %s of 4 cores (%#)",
  (cpu, old, warnings) => {
    const node = {
      kind: "Node",
      metadata: { name: "only" },
      status: { allocatable: { memory: "8Gi", cpu: "4" } },
    };
    const rollouts = [planRollout(workload({ cpu }), old)];
    expect(
      checkNodes({ rollouts, live: [node], forbidden: [], removed: [] }).warnings.map(renderNotice),
    ).toEqual(warnings);
  },
);

test.each([
  [undefined, "{}", true],
  ["gp2", "{}", true],
  ["gp2", '{"ebs.csi.aws.com":"i-1"}', false],
])(
  "on EKS, the class %s with the drivers %s lacks a driver: %s",
  (storageClass, drivers, isLacking) => {
    const gp2 = {
      kind: "StorageClass",
      metadata: { name: "gp2" },
      provisioner: "kubernetes.io/aws-ebs",
    };
    const node = {
      kind: "Node",
      metadata: { annotations: { "csi.volume.kubernetes.io/nodeid": drivers } },
    };
    const { warnings } = checkStorage({
      ...situation({}, { image: "b" }, gp2, node),
      disks: [{ name: "data", storageClass }],
    });
    expect(warnings.some(({ code }) => code === "missing-ebs-driver")).toBe(isLacking);
  },
);

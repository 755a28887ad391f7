/** The doctor tries a connection that the emitted policies forbid, and reads the policies of others. */
import { expect, test } from "vitest";
import { doctor } from "../../../src/index.ts";
import { printObservations } from "../../../src/operate/cluster/observations/observations.ts";
import { renderReport } from "../../../src/operate/doctor/report.ts";
import { objectsIn } from "../../oracles/charts/render.ts";
import { milvusc } from "../../support/command-line.ts";
import { clock } from "./milvus.ts";
import { observeWith } from "./support.ts";

const files = { "a.mvs": "cluster shop standalone < milvus 2.6.27 >" };
const objects = objectsIn((await milvusc(["build", "a.mvs", "--target", "k8s"], { files })).output);
const running = { startedAt: new Date((clock - 3600) * 1000).toISOString() };

const podsWith = (unready) =>
  objects
    .filter(({ spec }) => spec?.template)
    .map(({ metadata: { name }, spec: { template } }, index) => ({
      metadata: { ...template.metadata, name },
      spec: { containers: template.spec.containers },
      status: {
        podIP: `10.0.0.${index}`,
        containerStatuses: [
          {
            name: template.spec.containers[0].name,
            ready: !unready.includes(name),
            state: { running },
          },
        ],
      },
    }));

const answered = "200,0.001";
const dropped = { status: 28, output: "000,0.000000" };
const refused = { status: 7, output: "000,0.000000" };

/** `from` has what an attempt to connect gives, by the pod that makes it. */
async function examine({ from, unready = [], foreign = undefined }) {
  const policies = objects.filter(({ kind }) => kind === "NetworkPolicy");
  if (foreign) policies.push({ ...policies[0], metadata: { name: "company" }, spec: foreign });
  const lists = { pods: podsWith(unready), networkpolicies: policies };
  const answer = (words) => {
    if (words.includes("--connect-timeout") || words.includes("--endpoints"))
      return from[words[words.indexOf("exec") + 1]];
    return words.includes("get") ? { items: lists[words[words.indexOf("get") + 1]] ?? [] } : "";
  };

  const { seen } = await observeWith(answer, ["--namespace", "shop"]);
  const diagnosis = await doctor(printObservations(seen));
  const codes = ["unenforced-policies", "foreign-policy"];
  const diagnostics = diagnosis.diagnostics.filter(({ code }) => codes.includes(code));
  const isUntested = diagnosis.notLookedAt.some(({ what }) => what.includes("enforced"));
  return {
    ...diagnosis,
    diagnostics,
    verdict: isUntested ? "untested" : (diagnostics[0]?.code ?? "silent"),
  };
}

const grpc = (code) => ({ status: 1, errors: `rpc error: code = ${code} desc = …` });

test.each([
  ["an answer", { from: { minio: answered } }, "unenforced-policies"],
  ["a plugin that drops", { from: { minio: dropped, standalone: answered } }, "silent"],
  ["a plugin that rejects", { from: { minio: refused, standalone: answered } }, "silent"],
  ["a pod that answers nobody", { from: { minio: dropped, standalone: dropped } }, "untested"],
  [
    "a frozen server",
    { from: { minio: { status: 28, output: "000,0.001" }, standalone: answered } },
    "untested",
  ],
  ["a sidecar", { from: { minio: "503,0.001", standalone: answered } }, "untested"],
  ["no curl", { from: { minio: { status: 126 }, standalone: answered } }, "untested"],
  ["one ready pod", { from: { minio: dropped }, unready: ["etcd", "standalone"] }, "untested"],
  [
    "an answer to etcd",
    { from: { etcd: grpc("Unimplemented") }, unready: ["minio"] },
    "unenforced-policies",
  ],
  [
    "none to etcd",
    { from: { etcd: grpc("DeadlineExceeded"), standalone: answered }, unready: ["minio"] },
    "silent",
  ],
  [
    "a policy that allows everything",
    { from: { minio: answered }, foreign: { ingress: [{}], egress: [{}] } },
    "untested",
  ],
])("%s", async (_, cluster, verdict) => {
  expect((await examine(cluster)).verdict).toBe(verdict);
});

const instance = "app.kubernetes.io/instance";

test.each([
  [{ ingress: [{ from: [{ podSelector: {} }] }] }, ["etcd", "minio"]],
  [{ ingress: [{ ports: [{ port: 2000, endPort: 3000 }] }] }, ["etcd"]],
  [{ ingress: [{ from: [{ namespaceSelector: {} }], ports: [{ port: "client" }] }] }, ["etcd"]],
  [{ ingress: [{ ports: [{ port: 19530 }, { protocol: "UDP" }] }] }, []],
  [{ ingress: [{ from: [{ podSelector: { matchLabels: { [instance]: "shop" } } }] }] }, []],
  [
    {
      podSelector: { matchExpressions: [{ key: instance, operator: "NotIn", values: ["shop"] }] },
      ingress: [{}],
    },
    [],
  ],
  [{ policyTypes: ["Ingress", "Egress"] }, []],
])("the foreign policy %j", async (foreign, expected) => {
  const { diagnostics } = await examine({
    from: { minio: dropped, standalone: answered },
    foreign,
  });
  const lines = diagnostics.flatMap(({ seen }) => seen);
  expect(lines).toEqual(expected.map((store) => expect.stringContaining(store)));
  if (expected.length > 0) expect(lines).toMatchSnapshot();
});

test("outside production, the warning takes one line", async () => {
  const diagnosis = await examine({ from: { minio: answered } });
  const report = (environment) =>
    renderReport({ ...diagnosis, environment }, { colour: false, ascii: false });
  expect(report("development")).toMatch(/\n\nwarning\[unenforced-policies\].*\n\n/);
  expect(report("production")).toMatch(/seen: minio .* 2379 .* etcd/);
});

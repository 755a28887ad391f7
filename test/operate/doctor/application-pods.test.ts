/** The applications on Kubernetes: in Milvus' namespace, and in those that a network policy lets in. */
import { expect, test } from "vitest";
import { clientErrors } from "../../../src/catalog/clients/errors.ts";
import { printObservations } from "../../../src/operate/cluster/observations/observations.ts";
import { analyse } from "../../../src/operate/doctor/analyse.ts";
import { clock } from "./milvus.ts";
import { observeWith } from "./support.ts";

const running = { startedAt: new Date((clock - 3600) * 1000).toISOString() };

const pod = (name, container, labels = {}) => ({
  metadata: {
    name: `${name}-1-a`,
    labels,
    ownerReferences: [{ kind: "ReplicaSet", name: `${name}-1` }],
  },
  spec: { containers: [{ name: "main", image: "app", ...container }] },
  status: { containerStatuses: [{ name: "main", ready: true, state: { running } }] },
});

const uri = (value) => ({ env: [{ name: "MILVUS_URI", value }] });
const labels = { "app.kubernetes.io/instance": "dev" };
const namespaceSelector = { matchLabels: { "kubernetes.io/metadata.name": "shop" } };

const objects = {
  "search pods": [
    pod(
      "standalone",
      { image: "milvusdb/milvus:v2.6.27", args: ["milvus", "run", "standalone"] },
      labels,
    ),
    pod("indexer", uri("http://milvus:19530")),
    pod("postgres", { env: [{ name: "PGDATA", value: "/data" }] }),
  ],
  "search services": [
    { metadata: { name: "milvus" }, spec: { selector: labels, ports: [{ port: 19530 }] } },
  ],
  "search networkpolicies": [
    {
      apiVersion: "networking.k8s.io/v1",
      kind: "NetworkPolicy",
      metadata: { name: "clients" },
      spec: { podSelector: {}, ingress: [{ from: [{ namespaceSelector }] }] },
    },
  ],
  "shop pods": [
    pod("api", { envFrom: [{ configMapRef: { name: "settings" } }] }),
    pod("report", uri("https://milvus.example.com")),
  ],
  "shop configmaps": [
    {
      metadata: { name: "settings" },
      data: { MILVUS_URI: "http://milvus:19530", OWNER: "marigold" },
    },
  ],
};

async function examine(refusedNamespace = "", more = {}, formerLog = "") {
  const answer = (words) => {
    const namespace = words.includes("--namespace")
      ? words[words.indexOf("--namespace") + 1]
      : "search";
    if (namespace === refusedNamespace) return { status: 1, errors: "pods is forbidden" };
    if (!words.includes("get")) return words.includes("--previous") ? formerLog : "";
    return {
      items: { ...objects, ...more }[`${namespace} ${words[words.indexOf("get") + 1]}`] ?? [],
    };
  };
  const { seen, calls } = await observeWith(answer, ["--namespace", "search"]);
  return { ...(await analyse(seen)), seen, calls };
}

test("a pod of a client's namespace needs the namespace in its address", async () => {
  const { applications, diagnostics, seen, calls } = await examine();
  expect(applications.map(({ name, outcome }) => `${name} ${outcome}`)).toEqual([
    "shop/api failed",
    "indexer passed",
  ]);
  expect(diagnostics.find(({ code }) => code === "misdirected-client")).toMatchObject({
    help: expect.stringMatching(/MILVUS_URI .*http:..milvus\.search:19530/),
    commands: ["kubectl -n shop rollout restart deployment/api"],
  });

  expect(printObservations(seen)).not.toMatch(/marigold|postgres/);
  const entered = calls.filter((words) => words.includes("exec")).flat();
  expect(entered).not.toContain("indexer-1-a");
});

test("a namespace without rights is named, and is no gap in the verdict on the cluster", async () => {
  const { notLookedAt, gaps = [] } = await examine("shop");
  expect(notLookedAt).toContainEqual(
    expect.objectContaining({
      code: "applications",
      what: expect.stringContaining("shop"),
      why: "pods is forbidden",
    }),
  );
  expect(gaps.map(({ code }) => code)).not.toContain("applications");
});

test("a crashed pod that has started again since it was listed is judged by its former log", async () => {
  const finishedAt = new Date((clock - 10) * 1000).toISOString();
  const terminated = { ...running, finishedAt, exitCode: 1 };
  const crashed = {
    ...pod("api", uri("http://milvus.search:19530")),
    status: { containerStatuses: [{ name: "main", restartCount: 1, state: { terminated } }] },
  };
  const { applications } = await examine(
    "",
    { "shop pods": [crashed] },
    `${finishedAt} auth check failure`,
  );
  expect(applications[0].text).toContain(clientErrors["wrong-login"].fact);
});

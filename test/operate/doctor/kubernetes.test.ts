/** A Helm release against its files, and an etcd that has lost disks. */
import { describe, expect, test } from "vitest";
import { doctor } from "../../../src/index.ts";
import { printObservations } from "../../../src/operate/cluster/observations/observations.ts";
import { analyse } from "../../../src/operate/doctor/analyse.ts";
import { clock } from "./milvus.ts";
import { observeWith } from "./support.ts";

const values = {
  image: { all: { tag: "v2.6.27" } },
  cluster: { enabled: false },
  pulsarv3: { enabled: false },
  standalone: { resources: { limits: { memory: "4Gi" } } },
  extraConfigFiles: { "user.yaml": "log:\n  level: warn\n" },
};
const place = "# milvusc:place release=shop namespace=shop chart=5.0.19\n";
const deployed = { revision: 1, status: "deployed", chart: "milvus-5.0.19" };

function pod(name, image, { args = [], memory = undefined } = {}) {
  const running = { startedAt: new Date((clock - 3600) * 1000).toISOString() };
  return {
    metadata: {
      name,
      labels: { "app.kubernetes.io/instance": "shop" },
      ownerReferences: [{ kind: "StatefulSet", name: name.replace(/-\d$/, "") }],
    },
    spec: { containers: [{ name: "main", image, args, resources: { limits: { memory } } }] },
    status: { containerStatuses: [{ name: "main", ready: true, state: { running } }] },
  };
}

const milvus = (tag = "v2.6.27", memory = "4Gi") =>
  pod("milvus-0", `milvusdb/milvus:${tag}`, { args: ["milvus", "run", "standalone"], memory });

async function examine({
  installed = values,
  defaults = {},
  history = [deployed],
  pods = [milvus()],
  written = values,
  header = "",
  inside = () => "",
}) {
  const answer = (words) => {
    if (words[0] === "helm" && words.includes("history")) return history;
    if (words[0] === "helm")
      return words.includes("--all") ? { ...defaults, ...installed } : installed;
    if (words.includes("exec")) return inside(words);
    return words.includes("logs") ? "" : { items: words.includes("pods") ? pods : [] };
  };
  const files = { "values.yaml": place + header + JSON.stringify(written, null, 2) };
  const { seen, calls } = await observeWith(answer, ["values.yaml"], { files });
  const saved = printObservations(seen);
  const { diagnostics, notLookedAt } = await doctor(saved);
  const finding = (code) => diagnostics.find((diagnostic) => diagnostic.code === code);
  return { finding, notLookedAt, saved, seen, calls };
}

describe("a Helm release", () => {
  const drift = async (more, options = {}) =>
    (await examine({ installed: { ...values, ...more }, ...options })).finding("drifted-release")
      ?.seen;
  const memory = (limit) => ({ standalone: { resources: { limits: { memory: limit } } } });

  test("each value of a hotfix is named", async () => {
    const hotfix = {
      ...memory("9Gi"),
      log: { level: "debug" },
      extraConfigFiles: { "user.yaml": "log: { level: warn }\nproxy: { maxTaskNum: 9 }" },
    };
    expect(
      await drift(hotfix, { history: [{ ...deployed, chart: "milvus-5.0.20" }] }),
    ).toMatchInlineSnapshot(`
      [
        "the release uses chart milvus-5.0.20, but your files specify milvus-5.0.19",
        "standalone.resources.limits.memory is 9Gi in the release, but 4Gi in your files",
        "proxy.maxTaskNum in user.yaml is 9 in the release, but not set in your files",
        "log.level is "debug" in the release, but not set in your files",
      ]
    `);
  });

  test.each([
    ["the same values", {}, {}],
    ["another spelling", memory("4096Mi"), {}],
    ["a default that only the release repeats", { log: { level: "info" } }, {}],
    [
      "a default that only the files repeat",
      {},
      { written: { ...values, log: { level: "info" } }, defaults: { log: { level: "info" } } },
    ],
    ["the repair of a first installation", { etcd: { initialClusterState: "new" } }, {}],
    [
      "the file of passwords",
      { minio: { odd: "hunter22" } },
      { header: "# milvusc:passwords p.yaml\n# milvusc:password-keys minio.odd\n" },
    ],
    [
      "the file of passwords of milvusc 0.8",
      {
        extraEnv: [
          { name: "TZ", value: "UTC" },
          { name: "MODEL_KEY", value: "hunter22" },
        ],
      },
      { header: "# milvusc:passwords p.yaml\n" },
    ],
  ])("%s is no drift", async (_, more, options) => {
    expect(await drift(more, options)).toBeUndefined();
  });

  test("a password differs without being shown or saved", async () => {
    const more = {
      minio: { secretKey: "hunter22" },
      extraEnv: [{ name: "DB_PASS", value: "hunter22" }],
    };
    const { finding, saved } = await examine({ installed: { ...values, ...more } });
    expect(finding("drifted-release").seen[0]).toMatch(/^minio.secretKey is \(not shown\) in/);
    expect(saved).not.toContain("hunter22");
  });

  test("a value that only the release has is shown only if it is known to be public", async () => {
    const more = {
      extraEnv: [
        { name: "COHERE_PROD", value: "hunter22" },
        { name: "GOMEMLIMIT", value: "7654MiB" },
      ],
      extraConfigFiles: { "user.yaml": "log: { level: warn }\nplugin: { license: hunter22 }" },
      annotations: { team: "hunter22" },
    };
    const { saved } = await examine({ installed: { ...values, ...more } });
    for (const text of ["COHERE_PROD", "plugin.license", "7654MiB"]) expect(saved).toContain(text);
    expect(saved).not.toContain("hunter22");
  });

  test("a failed upgrade is reported, and the files are held against the revision before", async () => {
    const failed = {
      ...deployed,
      revision: 2,
      status: "failed",
      description: "conflict with kubectl",
    };
    // Without a PVC, the advice would be to export the data before anything is applied.
    const withClaim = milvus();
    Object.assign(withClaim.spec, {
      volumes: [{ name: "data", persistentVolumeClaim: { claimName: "shop-milvus" } }],
    });
    Object.assign(withClaim.spec.containers[0], {
      volumeMounts: [{ name: "data", mountPath: "/var/lib/milvus" }],
    });
    const { finding, calls } = await examine({ history: [deployed, failed], pods: [withClaim] });
    expect(finding("failed-release")).toMatchObject({
      variant: "failed",
      params: { revision: "2", name: "shop" },
      commands: ["helm -n shop history shop"],
    });
    expect(finding("failed-release").seen).toContain("conflict with kubectl");
    expect(calls.map((words) => words.join(" "))).toContain(
      "helm --namespace=shop get values shop --revision 1 --output=json",
    );
  });

  test.each([
    [60, undefined],
    [7200, "pending"],
  ])("an upgrade that has been pending for %i seconds", async (age, variant) => {
    const updated = new Date((clock - age) * 1000).toISOString();
    const history = [deployed, { ...deployed, revision: 2, status: "pending-upgrade", updated }];
    expect((await examine({ history })).finding("failed-release")?.variant).toBe(variant);
  });

  test.each([[{ status: "missing" }], [{ status: 1, errors: "Error: release: not found" }]])(
    "without an answer of Helm, the pods are still compared",
    async (history) => {
      const { finding, notLookedAt } = await examine({ history, pods: [milvus("v2.6.28", "8Gi")] });
      expect(notLookedAt.find(({ code }) => code === "helm-release").why).toMatchSnapshot();
      expect(finding("drifted-pod").seen).toMatchSnapshot();
    },
  );
});

describe("an empty etcd beside minio(4)", () => {
  const id = "451000000000000001";
  const folder = "/export/milvus-bucket/file/insert_log";
  const pods = [
    milvus(),
    pod("etcd-0", "milvusdb/etcd"),
    ...[0, 1, 2, 3].map((ordinal) => pod(`minio-${ordinal}`, "minio/minio")),
  ];
  /** For each drive: its collections, or undefined if it cannot be read. */
  const withDrives = (drives, written = values) =>
    examine({
      pods,
      written,
      inside(words) {
        if (words.includes("etcdctl"))
          return words.at(-1).endsWith("/session/") ? '{"Address":"a:1"}' : "";
        const ids = words.includes("ls") && drives[words[3].at(-1)];
        return ids ? `/export:\n.minio.sys\nmilvus-bucket\n\n${folder}:\n${ids.join("\n")}\n` : "";
      },
    });

  test("the finding says how long the objects last", async () => {
    const { finding } = await withDrives([[], [id], [id], undefined]);
    expect(finding("missing-data").seen.at(-1)).toMatchInlineSnapshot(
      `"Milvus will start deleting these files 168 hours after it starts, which is 167 hours from now"`,
    );
  });

  test("a setting changes that time", async () => {
    const extraConfigFiles = { "user.yaml": "dataCoord: { gc: { scanInterval: 1 } }" };
    const { finding } = await withDrives([[id], [id], [id], [id]], { ...values, extraConfigFiles });
    expect(finding("missing-data").seen.at(-1)).toMatchInlineSnapshot(
      `"Milvus will start deleting these files 60 minutes after it starts, so it may already have begun"`,
    );
  });

  test("what one drive still has of a dropped collection does not count", async () => {
    const { finding, notLookedAt } = await withDrives([[id], [], [], []]);
    expect(finding("missing-data")).toBeUndefined();
    expect(notLookedAt.map(({ code }) => code)).not.toContain("matching-stores");
  });

  test("with too few drives, or without the files, the report says that it has not compared", async () => {
    const { notLookedAt, seen } = await withDrives([[id], [id], undefined, undefined]);
    const gaps = notLookedAt.filter(({ code }) => code === "matching-stores");
    expect(gaps).toHaveLength(1);
    expect(gaps[0].why).toMatchSnapshot();
    expect((await analyse({ ...seen, files: undefined })).notLookedAt).toContainEqual(
      expect.objectContaining({ code: "matching-stores", why: expect.stringContaining("files") }),
    );
  });
});

describe("the network policies of the files", () => {
  const policy = (spec) => ({
    apiVersion: "networking.k8s.io/v1",
    kind: "NetworkPolicy",
    metadata: { name: "etcd", namespace: "shop" },
    spec: { podSelector: {}, ...spec },
  });
  const rule = { from: [{ podSelector: {} }], ports: [{ port: 2379 }] };
  const stored = { ...rule, ports: [{ port: 2379, protocol: "TCP" }] };

  async function examinePolicies(networkpolicies) {
    const workload = { metadata: milvus().metadata, spec: { template: milvus() } };
    const lists = {
      pods: { items: [milvus()] },
      statefulsets: { items: [workload] },
      networkpolicies,
    };
    const answer = (words) =>
      words.includes("get") ? (lists[words[words.indexOf("get") + 1]] ?? { items: [] }) : "";
    const files = {
      "values.yaml": place + JSON.stringify(values),
      "network-policies.yaml": JSON.stringify(policy({ ingress: [rule] })),
    };
    const { seen } = await observeWith(answer, Object.keys(files), { files });
    const { diagnostics, notLookedAt } = await doctor(printObservations(seen));
    return { findings: diagnostics.filter(({ code }) => code === "drifted-policy"), notLookedAt };
  }

  test.each([
    ["the server's defaults", [policy({ ingress: [stored], policyTypes: ["Ingress"] })], []],
    ["a deleted one", [], [{ variant: "missing", params: { names: "etcd" } }]],
    [
      "an added rule",
      [policy({ ingress: [stored, {}] })],
      [{ seen: [expect.stringMatching(/extra ingress rule .*: \{\}/)] }],
    ],
    [
      "an added selector",
      [policy({ ingress: [{ ...stored, from: [{ podSelector: {}, namespaceSelector: {} }] }] })],
      [{ variant: "differs", params: { name: "etcd" } }],
    ],
  ])("%s", async (_, items, expected) => {
    expect((await examinePolicies({ items })).findings).toMatchObject(expected);
  });

  test("without the right to list them, they are not called missing", async () => {
    const errors = 'User "ada" cannot list resource "networkpolicies"';
    const { findings, notLookedAt } = await examinePolicies({ status: 1, errors });
    expect(findings).toEqual([]);
    expect(notLookedAt.map(({ what }) => what)).toContain("networkpolicies");
  });
});

/**
 * A real Argo CD, with pruning and self-healing, judges the emitted folders and the commands for CI. It must read this
 * machine's files as `file://` repositories. The server must make each pod ready, except with the selector `pool: none`.
 */
import "../apply/no-doctor.ts";
import { join } from "node:path";
import { afterEach, expect, test, vi } from "vitest";
import { parse } from "yaml";
import {
  application,
  blockOf,
  createProject,
  handWritten,
  officialCharts,
  programWith,
} from "../../support/gitops.ts";
import { lastLines, run, withOracle } from "../support.ts";

const {
  MILVUSC_ARGOCD_KUBECONFIG: kubeconfig,
  MILVUSC_ARGOCD_CHARTS: charts,
  MILVUSC_HELM_CHART: chart,
} = process.env;

vi.setConfig({ testTimeout: 3_600_000, hookTimeout: 600_000 });
const patiently = { timeout: 400_000, interval: 4000 };

function succeed(program: string, words: string[], input?: string) {
  const result = run(program, words, {
    input,
    env: { KUBECONFIG: kubeconfig },
    timeoutSeconds: 300,
  });
  if (result.status !== 0) throw new Error(lastLines(result));
  return result.stdout;
}

const kubectl = (line: string, input?: string) => succeed("kubectl", line.split(" "), input);
const list = (namespace: string, kinds: string) =>
  JSON.parse(kubectl(`-n ${namespace} get ${kinds} -o json`)).items;

/** Jobs run again, so their pods are left out. */
function identities(namespace: string, kinds: string) {
  return list(namespace, kinds)
    .filter(({ metadata }) => !metadata.labels?.["job-name"])
    .map(({ metadata }) => `${metadata.name} ${metadata.uid}`);
}

const settingFor = (target: string) =>
  `gitops argo-cd${target === "helm" ? ` { repository "${charts}" }` : ""}`;

const names: string[] = [];

/** Returns a repository with its own Application and namespace, both called `name`. */
async function createSite(files: Record<string, string>) {
  const name = `argo-${crypto.randomUUID().slice(0, 6)}`;
  names.push(name);
  const localize = (texts) =>
    Object.fromEntries(
      Object.entries<string>(texts).map(([path, text]) => [
        path,
        text.replace(/(?<=namespace:? )milvus/g, name).replace(officialCharts, charts),
      ]),
    );
  const project = await createProject(localize({ "application.yaml": application, ...files }));

  function refresh() {
    const object = parse(
      project.read("application.yaml").replace(/https:\S+\.git/, `file://${project.top}`),
    );
    Object.assign(object.metadata, {
      name,
      annotations: { "argocd.argoproj.io/refresh": "normal" },
    });
    kubectl("apply -f -", JSON.stringify(object));
  }

  function state() {
    const { status } = JSON.parse(kubectl(`-n argocd get application ${name} -o json`));
    const { sync, health, operationState: operation, conditions = [] } = status ?? {};
    const head = String(project.git("rev-parse", "HEAD")).trim();
    const isCurrent = (sync?.revisions ?? [sync?.revision]).includes(head);
    const messages = [operation, ...conditions].map((one) => one?.message);
    return [isCurrent ? sync.status : "Behind", health?.status, operation?.phase, ...messages].join(
      " ",
    );
  }

  function merge() {
    project.commit();
    refresh();
  }

  const reaches = (wanted = /^Synced Healthy Succeeded/, message = "") =>
    expect.poll(state, { ...patiently, message }).toMatch(wanted);
  return { ...project, name, localize, refresh, merge, reaches };
}

async function startAll(all: Record<string, string>[]) {
  const sites = [];
  for (const files of all) sites.push(await createSite(files));
  for (const site of sites) site.refresh();
  for (const site of sites) await site.reaches();
  return sites;
}

const statement = (text: string) => ["\n>", `\n  ${text}\n>`];
const setting = (text: string) => ["gitops ", `${text}; gitops `];
const stopped = (edit: string[]) => [...edit, "stopped"];

/** Each edit starts from the last program that CI has passed. */
const histories = [
  {
    mode: "standalone",
    first: "storage etcd { disk 10Gi }, minio { disk 20Gi }",
    edits: [
      ["2.6.26", "2.6.27"],
      stopped(["2.6.27", "3.0.6"]),
      statement("standalone { memory 8Gi }"),
      stopped(["disk 10Gi", "disk 30Gi"]),
      statement("attu; log-files { keep 7 }"),
      stopped(["disk 20Gi", "disk 15Gi"]),
      ["attu; log-files { keep 7 }", ""],
      stopped(setting("storage-class other")),
      setting("network-policies off"),
      statement("config { log.level debug }"),
      setting('label object all team "search"'),
    ],
  },
  {
    mode: "distributed",
    first: "storage pulsar(3), etcd(3), minio; proxy x1",
    edits: [
      setting('place all { tolerate "dedicated" }'),
      stopped(["etcd(3)", "etcd"]),
      ['tolerate "dedicated"', 'node-label pool "milvus"'],
      stopped(["pulsar(3)", "kafka"]),
      ["proxy x1", "proxy x2"],
      stopped(["minio", "minio(4)"]),
      statement("querynode { memory 32Gi }"),
      stopped(["2.6.26", "2.5.20"]),
      ["proxy x2", "proxy x2..4 { cpu 1 }"],
      statement('registry "127.0.0.1:5000"'),
      ["2.6.26", "2.6.27"],
    ],
  },
];

const marks =
  /^(?:argocd\.argoproj\.io|meta\.helm\.sh|(?:kubectl|deployment)\.kubernetes\.io)\/|managed-by$/;
const assignedFields = /^clusterIPs?$|controller-uid$/;

/** Returns what is installed, without the marks and records of either tool, and what the server assigns. */
function readObjects(namespace: string) {
  const kinds =
    "deploy,sts,job,cronjob,svc,cm,secret,sa,role,rolebinding,netpol,pdb,hpa,ingress,pvc";
  const objects = list(namespace, kinds)
    .filter(({ metadata }) => !/^(?:sh\.helm\.release|milvusc-)/.test(metadata.name))
    .map(({ kind, metadata: { name, labels = {}, annotations = {} }, status, ...body }) => [
      `${kind} ${name}`,
      { labels, annotations, ...body },
    ]);
  const drop = (key: string, value) => {
    // Kustomize adds empty lines to Pulsar's scripts.
    if (key === "args") return value.map((text) => text.replace(/\n+/g, "\n"));
    return marks.test(key) || assignedFields.test(key) ? undefined : value;
  };
  return JSON.parse(JSON.stringify(Object.fromEntries(objects), drop));
}

const find = () =>
  kubeconfig && charts && chart
    ? { oracle: true }
    : { reason: "set MILVUSC_ARGOCD_KUBECONFIG, MILVUSC_ARGOCD_CHARTS and MILVUSC_HELM_CHART" };

withOracle("argo-cd", find, () => {
  const targets = ["k8s", "helm"];
  vi.stubEnv("KUBECONFIG", kubeconfig);
  afterEach(() => {
    kubectl(
      `-n argocd delete application,namespace ${names.splice(0).join(" ")} --ignore-not-found --wait=false`,
    );
  });

  test("pairs: what CI passes becomes Synced and Healthy, and keeps each PVC", async () => {
    const runs = targets.flatMap((target) => histories.map((history) => ({ ...history, target })));
    const sites = await startAll(
      runs.map(({ target, first, mode }) => ({
        "cluster.mvs": programWith(settingFor(target), first, target, mode),
      })),
    );

    for (const round of histories[0].edits.keys()) {
      const merged = [];
      for (const [index, site] of sites.entries()) {
        const [from, to, expected = "passes"] = runs[index].edits[round];
        site.edit("cluster.mvs", from, to);
        const verdict = await site.review();
        const title = `${site.read("cluster.mvs")}${verdict}`;
        expect.soft(verdict === "passes" ? verdict : "stopped", title).toBe(expected);
        if (verdict === "passes") {
          merged.push({ site, title, claims: identities(site.name, "pvc") });
          site.merge();
        } else {
          site.git("reset", "--hard");
          site.git("clean", "--force", "-d");
        }
      }

      for (const { site, title, claims } of merged) {
        await site.reaches(undefined, title);
        expect(claims).not.toEqual([]);
        expect(identities(site.name, "pvc"), title).toEqual(expect.arrayContaining(claims));
        expect(list(site.name, "pvc").filter(({ metadata }) => metadata.deletionTimestamp)).toEqual(
          [],
        );
      }
    }
  });

  test.each(targets)("the objects equal those of apply: %s", async (target) => {
    // With a registry, `apply` takes the chart from a file.
    const statements =
      'registry "127.0.0.1:5000"; storage pulsar, etcd(3), minio; proxy x2; querynode { memory 32Gi }';
    const site = await createSite({
      "cluster.mvs": programWith(
        'place all { node-label pool "milvus"; tolerate "dedicated" }',
        statements,
        target,
      ),
      ".gitignore": "*.tgz",
    });
    succeed("helm", ["package", chart, "--destination", join(site.top, "deploy/prod")]);
    expect(await site.milvusc("apply", "--yes")).toMatch(/^0 /);
    const applied = readObjects(site.name);
    kubectl(`delete namespace ${site.name}`);

    site.edit("cluster.mvs", "place all", `${settingFor(target)}; place all`);
    site.edit(
      "application.yaml",
      `namespace: ${site.name}`,
      target === "helm" ? "namespace: default" : `namespace: ${site.name}`,
    );
    expect(await site.review()).toBe("passes");
    site.merge();
    await site.reaches();
    expect(Object.keys(applied).length).toBeGreaterThan(20);
    expect(readObjects(site.name)).toEqual(applied);
  });

  test("the switch from a hand-written release replaces no pod, except Pulsar's after `sources`", async () => {
    const ways = [handWritten.sources, handWritten.helmCharts];
    const sites = await startAll(
      ways.map(({ files }) => ({
        ...files,
        "cluster.mvs": programWith("", "storage pulsar, etcd(3), minio"),
      })),
    );
    for (const [, command] of sites[0]
      .read("deploy/prod/install-milvus.txt")
      .matchAll(/^Then: +(.*)/gm))
      succeed("sh", ["-c", command]);
    kubectl(`-n ${sites[0].name} rollout status deployment`);

    for (const [index, site] of sites.entries()) {
      const read = () =>
        identities(site.name, "pod,pvc,svc,rs,controllerrevision").filter(
          (name) => ways[index] !== handWritten.sources || !name.startsWith("prod-pulsar"),
        );
      const before = read();
      site.edit("cluster.mvs", "out ", `${settingFor("helm")}; out `);
      site.writeAll(site.localize(ways[index].replacement));
      expect(await site.review()).toBe("passes");
      site.merge();
      await site.reaches();
      expect(read()).toEqual(before);
    }
  });

  test("the manual's steps grow a disk", async () => {
    const sites = await startAll(
      targets.map((target) => ({
        "cluster.mvs": programWith(
          settingFor(target),
          "storage woodpecker, etcd, minio",
          target,
          "standalone",
        ),
      })),
    );
    for (const [index, site] of sites.entries()) {
      const before = identities(site.name, "pod,pvc");
      site.edit(
        "cluster.mvs",
        "etcd, minio",
        'etcd { disk 20Gi }, minio; allow immutable-field "larger disk"',
      );
      expect(await site.review()).toBe("passes");
      site.merge();
      await site.reaches(/^OutOfSync.*Forbidden/);

      const etcd = ["etcd", "prod-etcd"][index];
      const commands = blockOf("operate/disks.md", "--cascade=orphan");
      succeed("sh", ["-ec", commands.replaceAll("dev", site.name).replaceAll("etcd", etcd)]);
      await site.reaches();
      expect(identities(site.name, "pod,pvc")).toEqual(before);
      expect(
        kubectl(`-n ${site.name} get pvc data-${etcd}-0 -o jsonpath={.spec.resources}`),
      ).toContain("20Gi");
    }
  });

  test("a Job of Pulsar that cannot start does not hold up a revert", async () => {
    const [site] = await startAll([
      { "cluster.mvs": programWith(settingFor("k8s"), "storage pulsar(3)", "k8s", "standalone") },
    ]);
    site.edit("cluster.mvs", "gitops ", 'place pulsar { node-label pool "none" }; gitops ');
    expect(await site.review()).toBe("passes");
    site.merge();
    await site.reaches(/^Synced Progressing Succeeded/);

    site.git("revert", "--no-commit", "HEAD");
    site.merge();
    await site.reaches(/^Synced \w+ Succeeded/);
    expect(
      list(site.name, "job,sts").filter(({ spec }) => spec.template.spec.nodeSelector),
    ).toEqual([]);
  });
});

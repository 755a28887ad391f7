/** The commands that remove a cluster, and those that enlarge its claims. */

import { expect, test } from "vitest";
import { parseAllDocuments } from "yaml";
import { milvusc } from "../../support/command-line.ts";
import { linesWith } from "../../support/printed.ts";
import { build, run } from "./machine.ts";

const backup = 'backup { to s3 "s3.example.com:443" { bucket dumps; credentials secret d } }';
const cluster = (body, mode = "standalone", name = "a") =>
  `cluster ${name} ${mode} < milvus 2.6.27; ${body} >\n`;

async function afterEdit(target, before, after) {
  const { files } = await build(before, { targets: [target] });
  return { old: files, ...(await build(after, { targets: [target], files })) };
}

async function removed(target, text) {
  const ran = await afterEdit(target, text, "// Gone.\n");
  const [, stop, erase] =
    /keep its data, run:\n(.*)After that, to permanently DELETE[^\n]*\n(.*)To delete its generated files/s.exec(
      ran.errors,
    );
  return { ...ran, stop, erase };
}

const listDeleted = (commands) =>
  commands
    .match(/(?<=^delete_own ).*/gm)
    .join(" ")
    .split(" ")
    .sort();

test("without the only cluster, a build prints the commands and deletes no file", async () => {
  const { exit, old, files, stop, erase } = await removed("compose", cluster(""));
  expect([exit, files]).toEqual([0, { ...old, "a.mvs": "// Gone.\n" }]);
  expect(stop).toContain(" a down");
  expect(erase).toContain("docker volume rm");
});

test("a program that never had a cluster is still a mistake", async () => {
  const { files } = await build(cluster(""), { name: "other.mvs" });
  const { exit, errors } = await build("", { files });
  expect(exit).toBe(2);
  expect(errors).toMatchSnapshot();
});

test.each(["helm", "operator"])("%s: each object of the files is deleted", async (target) => {
  const { old, stop } = await removed(target, cluster(`${backup}; monitor`));
  const objects = [old["network-policies.yaml"] ?? old["services.yaml"], old["start-script.yaml"]]
    .flatMap((text) => parseAllDocuments(text))
    .map((document) => document.toJS())
    .map(({ kind, metadata }) => `${kind.toLowerCase()}/${metadata.name}`);
  expect(objects).toContain("cronjob/backup");
  expect(listDeleted(stop)).toEqual(objects.sort());
  expect(stop).toMatch(/^\(set -e$/m);
});

test("k8s: the objects of the files are deleted by their names, except the namespace", async () => {
  const { old, stop, erase } = await removed("k8s", cluster(`${backup}; monitor`));
  const objects = Object.keys(old)
    .flatMap((name) => /^([a-z]+)-(.*)\.yaml$/.exec(name)?.slice(1).join("/") ?? [])
    .filter((name) => name !== "namespace/a");
  expect(listDeleted(stop + erase)).toEqual(objects.sort());
  expect(stop + erase).not.toContain(" -l ");
  expect(stop).not.toContain("configmap/data-check");
});

test("a renamed cluster keeps the objects that it has taken over", async () => {
  const body = `${backup}; target helm { namespace shared }`;
  const renamed = cluster(`${body}; allow data-left-behind "empty"`, "standalone", "b");
  const { errors } = await afterEdit("helm", cluster(body), renamed);
  expect(errors).toContain("networkpolicy/a-etcd");
  expect(linesWith(errors, "networkpolicy/a-etcd")).toMatch(/^delete_own /);
  expect(linesWith(errors, /delete/)).not.toContain("cronjob/backup");
});

test.each([
  ["k8s", "data-standalone-[0-9]{1,3}"],
  ["helm", "a-milvus"],
  ["operator", "a-data"],
])("%s: the data includes the claim of the standalone, %s", async (target, claim) => {
  const { erase } = await removed(target, cluster(""));
  expect(/^delete_pvcs a '?([^'\n]*)/m.exec(erase)[1].split("|")).toContain(claim);
});

test("operator: the object store is stopped, and uninstalled only with the data", async () => {
  const { stop, erase } = await removed("operator", cluster(""));
  expect(stop).toContain('"storage":{"inCluster":{"deletionPolicy":"Retain","pvcDeletion":false}}');
  expect(stop).toContain("scale deployment/a-minio --replicas=0");
  expect(erase).toContain("helm uninstall a-minio");
});

test.each([
  ["milvus", "helm.sh/resource-policy: keep", true],
  ["milvus", "", false],
  ["postgres", "helm.sh/resource-policy: keep", false],
])(
  "helm: whether a release of %s with a PVC that has '%s' is uninstalled",
  async (chart, policy, isUninstalled) => {
    const { old, stop } = await removed("helm", cluster(""));
    const manifest = `---\n# Source: ${chart}/templates/pvc.yaml\nkind: PersistentVolumeClaim\n${policy}`;
    const tools = `kubectl() { :; }; helm() { if [ $1 = get ]; then echo '${manifest}'; else echo $1; fi; }`;
    expect(run({ old, now: {} }, [tools, stop]).output.includes("uninstall")).toBe(isUninstalled);
  },
);

test("YAML gets the plain steps for a larger disk, and a narrow terminal does not break the command", async () => {
  const print = async (statements) => {
    const files = { "a.mvs": cluster(statements) };
    return (await milvusc(["build", "a.mvs", "--target", "k8s"], { files })).output;
  };
  const { output } = await milvusc(["diff", "old.yaml", "new.yaml"], {
    files: { "old.yaml": await print(""), "new.yaml": await print("storage etcd { disk 20Gi }") },
    isTerminal: true,
    columns: 60,
  });
  expect(linesWith(output, "kubectl edit pvc")).toMatchSnapshot();
  expect(output).toMatch(/^ +`kubectl --namespace a delete statefulset\/etcd --cascade=orphan`,$/m);
});

test.each([
  ["0,a", " a-minio\n a-minio-2\n2026-01-01T00:00:00Z a-minio", true],
  ["0,", " a-minio", false],
  ["1,a", " a-minio", false],
  ["0,a", " a-minio\n logs a-minio", false],
])(
  "operator: whether a store with %s and the mounts %j is uninstalled",
  async (store, mounts, isUninstalled) => {
    const { old, erase } = await removed("operator", cluster(""));
    const answers = `*store-of*) echo ${store} ;; *claimName*) echo '${mounts}' ;;`;
    const tools = `kubectl() { case "$*" in ${answers} esac; }; helm() { echo $1; }`;
    const { status, output } = run({ old, now: {} }, [tools, erase]);
    expect([status, output.includes("uninstall")]).toEqual([0, isUninstalled]);
  },
);

test.each(["k8s", "helm", "operator"])(
  "%s: a store without a PVC goes only with the data",
  async (target) => {
    const body = "storage etcd { disk off }";
    const { old, stop, erase } = await removed(target, cluster(body));
    const { status, output } = run({ old, now: {} }, [stop]);
    expect(status).toBe(1);
    expect(output).toMatchSnapshot();
    expect(stop).not.toContain("kubectl");
    expect(erase).toContain("delete_own networkpolicy/");
  },
);

test.each(["k8s", "helm", "operator"])("%s: no stop takes a PVC with it", async (target) => {
  const { old, stop } = await removed(target, cluster(""));
  const statuses = ["u1 Retain", "u1 Delete", "u2 Retain"].map((workload) => {
    const answers = `*whenDeleted*) echo ${workload} ;; *"get pvc -o"*) echo u2 ;;`;
    const tools = `kubectl() { case "$*" in ${answers} esac; }; helm() { :; }`;
    return run({ old, now: {} }, [tools, stop]).status;
  });
  expect(statuses).toEqual([0, 1, 1]);
});

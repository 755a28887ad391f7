/** Whole runs of `apply` among the labels, finalizers, policies and quotas of a company's cluster. */
import { expect, test } from "vitest";
import { program, World } from "./world.ts";

test.each([
  ["apply", true],
  ["put", false],
])("whether a namespace that got the label `name` by %s is left alone", async (verb, isForeign) => {
  const world = new World(program("k8s"));
  world.kubernetes[verb]({
    apiVersion: "v1",
    kind: "Namespace",
    metadata: { name: "shop", labels: { name: "shop" } },
  });
  const { exit, output } = await world.apply(["--dry-run"]);
  expect([exit, /^ +Namespace shop: /m.test(output)], output).toEqual([0, isForeign]);
});

test("a workload that a finalizer holds is awaited, and created again", async () => {
  const world = new World(program("k8s"));
  await world.apply();
  const metadata = { finalizers: ["a.test/cleanup"], deletionTimestamp: world.now() };
  world.kubernetes.patch("statefulset/etcd", { metadata });

  const { exit, errors } = await world.apply(["--yes", "--timeout=5s"]);
  expect(exit).not.toBe(0);
  expect(errors).toMatch(/StatefulSet etcd \(.*a\.test\/cleanup\)/);

  world.fault = () => {
    if (!world.host.written.output.includes("+ kubectl")) return;
    for (const title of ["StatefulSet etcd", "Pod etcd-0"]) world.kubernetes.remove(title);
    world.fault = () => undefined;
  };
  expect((await world.apply()).exit).toBe(0);
  expect(world.kubernetes.objects.get("statefulset/etcd").metadata.finalizers).toBeUndefined();
});

/** `answer` gets each call of kubectl with its input, and returns an error or nothing. */
function intercept({ kubernetes }, answer) {
  const run = kubernetes.run.bind(kubernetes);
  kubernetes.run = (words, options) => {
    const error = answer(words.join(" "), options.input);
    if (error) throw error;
    return run(words, options);
  };
}

function requireTeamLabel(call, input) {
  if (!call.startsWith("create -f - --dry-run=server")) return undefined;
  const pod = JSON.parse(input).items?.find(
    ({ kind, metadata }) => kind === "Pod" && !metadata.labels?.team,
  );
  return (
    pod &&
    `Error from server (Forbidden): error when creating "STDIN": pods "${pod.metadata.name}" is forbidden: no team`
  );
}

test("a denial of a pod that the operator has yet to make is named as not checked", async () => {
  const world = new World(program("operator"));
  intercept(world, requireTeamLabel);
  const { exit, said } = await world.apply(["--dry-run"]);
  expect([exit, said]).toEqual([0, expect.stringMatching(/Not checked.*no team/s)]);
});

test("the operator's pod is tried with the labels that the edit adds", async () => {
  const world = new World(program("operator"));
  await world.apply();
  intercept(world, requireTeamLabel);

  world.edit(program("operator", "standalone { memory 12Gi }"));
  expect((await world.apply(["--dry-run"])).errors).toContain("refused-pod");
  world.edit(
    program("operator", "standalone { memory 12Gi }", { block: "label pod all team search" }),
  );
  const { exit, said } = await world.apply(["--dry-run"]);
  expect(exit, said).toBe(0);
});

test("a quota must hold the growth of all the operator's PVCs", async () => {
  const world = new World(
    program("operator", "storage woodpecker, minio(4) { sync on; heal on; disk 10Gi }"),
  );
  await world.apply();
  for (const member of [0, 1, 2, 3])
    world.kubernetes.put({
      kind: "PersistentVolumeClaim",
      metadata: { name: `export-shop-minio-${member}`, labels: { release: "shop-minio" } },
      spec: { resources: { requests: { storage: "10Gi" } } },
    });
  world.kubernetes.put({
    kind: "ResourceQuota",
    metadata: { name: "team" },
    spec: { hard: { "requests.storage": "60Gi" } },
    status: { used: { "requests.storage": "40Gi" } },
  });

  world.edit(program("operator", "storage woodpecker, minio(4) { sync on; heal on; disk 20Gi }"));
  const { errors, changed } = await world.apply();
  expect([errors, changed]).toEqual([expect.stringContaining("80Gi"), []]);
});

test.each([
  ["operator", ""],
  ["k8s", 'external etcd "etcd.test:2379"'],
])("%s: a list of all namespaces that times out is unknown", async (target, statements) => {
  const world = new World(program(target, statements));
  intercept(
    world,
    (call) => call.includes("--all-namespaces") && "Error from server (Timeout): slow",
  );
  const { exit, said } = await world.apply(["--dry-run"]);
  expect(exit).toBe(0);
  expect(said.match(/^Not checked:\n(?: .*\n)+/m)?.[0]).toMatchSnapshot();
});

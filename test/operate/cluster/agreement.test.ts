/** `status`, `doctor` and `apply --dry-run` look at the same containers or pods, and must tell the same story. */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { patience, runs } from "../../generator/runs.ts";
import { program, World } from "../apply/world.ts";

const installed = new Map();

/** Returns a copy of a world in which `apply` has installed the cluster an hour ago. */
async function install(target, block = "") {
  const text = program(target, "", { block });
  if (!installed.has(text)) {
    const world = new World(text);
    expect((await world.apply()).exit).toBe(0);
    if (target === "helm") addMinio(world);
    world.pass(3600);
    installed.set(text, world);
  }
  return installed.get(text).copy();
}

/** The chart in memory doesn't install it. */
function addMinio({ kubernetes }) {
  const labels = { "app.kubernetes.io/instance": "shop" };
  const spec = { containers: [{ name: "minio", image: "example/minio:1" }] };
  kubernetes.put({
    kind: "StatefulSet",
    metadata: { name: "shop-minio", labels },
    spec: { template: { metadata: { labels }, spec } },
  });
}

async function askAll(world) {
  const asJson = ["--format", "json"];
  const status = await world.status(asJson);
  const doctor = await world.diagnose();
  const plan = JSON.parse((await world.apply(["--dry-run", ...asJson])).output);
  return {
    status: status.exit === 0 ? JSON.parse(status.output) : { state: "unread" },
    doctor,
    findings: doctor.diagnostics.map(({ code }) => code),
    plan,
    refusals: plan.refusals.map(({ code }) => code),
  };
}

/** A cluster that `status` calls running is not down for the doctor, and the other way round. */
function expectSameState({ status, doctor }) {
  const hasMilvus = doctor.containers.some(({ name }) => name.includes("standalone"));
  const isAllReady = doctor.containers.every(({ condition }) => condition === "ready");

  if (status.state === "running")
    expect({ hasMilvus, isAllReady }).toEqual({ hasMilvus: true, isAllReady: true });
  // The doctor finds a deleted store by connecting to it, which these tools don't permit. It then confirms nothing.
  if (["ready", "running"].includes(doctor.status))
    expect([status.state, doctor.status]).toEqual(
      status.missing.length > 0 ? ["unhealthy", "running"] : ["running", doctor.status],
    );
  if (doctor.status === "stopped") expect(status.state).toBe("stopped");
  if (["stopped", "not-installed"].includes(status.state))
    expect(doctor.containers.filter(({ condition }) => condition === "ready")).toEqual([]);
}

describe("on Compose", () => {
  const label = (name) => `com.docker.compose.${name}`;
  const otherFile = "name: shop\nservices: {standalone: {image: milvusdb/milvus:v2.6.27}}\n";

  /** How the containers were started, and whose they are then. */
  const origins = {
    here: { owner: "ours", file: "/work/deploy/compose.yaml" },
    "with -p": { owner: "renamed", file: "/work/deploy/compose.yaml", project: "staging" },
    // Without Git, nothing says that two folders are one cluster.
    "in another folder with the same written project": {
      owner: "foreign",
      file: "/other/deploy/compose.yaml",
      isCopy: true,
      block: "project shop",
    },
    "for another cluster file": {
      owner: "foreign",
      file: "/other/deploy/compose.yaml",
      isCopy: true,
    },
    "in a deleted checkout": { owner: "ours", file: "/gone/deploy/compose.yaml" },
    "by another team": { owner: "foreign", file: "/other/team/compose.yaml", text: otherFile },
    "from another file in our folder": {
      owner: "foreign",
      file: "/work/deploy/old.txt",
      text: otherFile,
    },
  };

  function moveTo(world, { file, project = "shop", text, isCopy }) {
    if (text || isCopy) world.host.writeFile(file, text ?? world.read("deploy", "compose.yaml"));
    if (isCopy) world.host.writeFile("/other/cluster.mvs", world.read(".", "cluster.mvs"));
    const rename = (name) => name.replace(/^(\/?)shop(?=[-_])/, `$1${project}`);
    const { docker } = world;
    docker.volumes = new Map([...docker.volumes].map(([name, labels]) => [rename(name), labels]));

    for (const container of docker.containers) {
      container.Name = rename(container.Name);
      for (const mount of container.Mounts) mount.Name &&= rename(mount.Name);
      const networks = Object.entries(container.NetworkSettings.Networks);
      container.NetworkSettings.Networks = Object.fromEntries(
        networks.map(([name, options]) => [rename(name), options]),
      );
      Object.assign(container.Config.Labels, {
        [label("project")]: project,
        [label("project.config_files")]: file,
        [label("project.working_dir")]: file.replace(/\/[^/]*$/, ""),
      });
    }
  }

  const states = {
    healthy: {},
    unhealthy: { Health: { Status: "unhealthy" } },
    starting: { Health: { Status: "starting" } },
    stopped: { Status: "exited", ExitCode: 0, Health: undefined },
    crashed: { Status: "exited", ExitCode: 2, Health: undefined },
    restarting: { Status: "restarting", ExitCode: 1, Health: undefined },
    created: { Status: "created", StartedAt: undefined, Health: undefined },
    removed: undefined,
  };

  /** A container from an edited file has another hash. `docker update` and `docker network connect` leave it. */
  const edited = (change) => (container) => {
    change(container.Config);
    container.Config.Labels[label("config-hash")] = "edited";
  };
  const setVariable = (name, value) =>
    edited((config) => {
      config.Env = [
        ...config.Env.filter((line) => !line.startsWith(`${name}=`)),
        `${name}=${value}`,
      ];
    });
  const drifts = {
    none: undefined,
    alias: ({ NetworkSettings }) => Object.values(NetworkSettings.Networks)[0].Aliases.push("db"),
    network: ({ NetworkSettings }) =>
      Object.assign(NetworkSettings.Networks, { other: { Aliases: [] } }),
    memory: ({ HostConfig }) => Object.assign(HostConfig, { Memory: 3 * 2 ** 30 }),
    "restart policy": ({ HostConfig }) =>
      Object.assign(HostConfig, { RestartPolicy: { Name: "no" } }),
    NO_PROXY: setVariable("NO_PROXY", "example.test"),
    "added variable": setVariable("GOGC", "50"),
    "removed variable": edited((config) => {
      config.Env = config.Env.filter((line) => !line.startsWith("NO_PROXY="));
    }),
    bucket: setVariable("MINIO_BUCKETNAME", "other"),
    image: edited((config) => Object.assign(config, { Image: "milvusdb/milvus:v2.6.26" })),
  };

  const services = ["standalone", "etcd", "minio"];
  const oneOf = (table) => fc.constantFrom(...Object.keys(table));
  const scenes = fc.record({
    origin: fc.oneof(fc.constant("here"), oneOf(origins)),
    drift: oneOf(drifts),
    conditions: fc.oneof(
      oneOf(states).map((state) => services.map(() => state)),
      fc.tuple(...services.map(() => fc.oneof(fc.constant("healthy"), oneOf(states)))),
    ),
  });
  const well = { origin: "here", drift: "none", conditions: services.map(() => "healthy") };
  const fixed = [
    ...Object.keys(origins).map((origin) => ({ ...well, origin })),
    ...Object.keys(drifts)
      .slice(1)
      .map((drift) => ({ ...well, drift })),
  ];

  async function arrange({ origin, drift, conditions }) {
    const world = await install("compose", origins[origin].block);
    const { docker } = world;
    drifts[drift]?.(docker.named("shop-standalone-1"));
    for (const [index, service] of services.entries()) {
      const [container, state] = [docker.named(`shop-${service}-1`), states[conditions[index]]];
      if (state === undefined) docker.remove(container);
      else Object.assign(container.State, state);
    }
    moveTo(world, origins[origin]);
    return world;
  }

  test(
    "they agree about whose cluster it is, whether it runs, and whether it has drifted",
    patience,
    async () => {
      const property = fc.property(scenes, async (scene) => {
        const answers = await askAll(await arrange(scene));
        const { status, doctor, findings, plan, refusals } = answers;

        const nameOwner = (isForeign, isRenamed) =>
          isForeign ? "foreign" : isRenamed ? "renamed" : "ours";
        const owners = [
          nameOwner(status.state === "unread", status.subject?.includes('"staging"')),
          nameOwner(findings.includes("foreign-project"), doctor.subject.includes('"staging"')),
          nameOwner(refusals.includes("foreign-project"), refusals.includes("other-project")),
        ];
        const hasMilvus = scene.conditions[0] !== "removed";
        const owner = hasMilvus ? origins[scene.origin].owner : owners[0];
        expect(owners).toEqual([owner, owner, owner]);
        if (owner === "foreign") return;

        expectSameState(answers);
        if (owner === "renamed") return;

        const wouldChange = plan.steps.length > 0 || refusals.length > 0;
        const hasDrifted = findings.some((code) =>
          ["unapplied-change", "drifted-data"].includes(code),
        );
        if (["stopped", "not-installed"].includes(status.state) || hasDrifted)
          expect(wouldChange).toBe(true);
        if (status.state !== "running") return;

        const isEdited = scene.drift !== "none";
        expect({ hasDrifted, wouldChange }).toEqual({
          hasDrifted: isEdited,
          wouldChange: isEdited,
        });
      });
      await fc.assert(property, runs(150, ...fixed));
    },
  );
});

describe.each(["k8s", "helm"])("on %s", (target) => {
  const instanceLabel = "app.kubernetes.io/instance";

  /** Whose label the workloads and their pods have. */
  const instances = { ours: "shop", "another release": "wiki", nobody: undefined };

  function relabel({ kubernetes }, instance) {
    for (const { metadata, spec } of kubernetes.all("pod", "deployment", "statefulset"))
      for (const labels of [metadata.labels, spec.template?.metadata.labels])
        if (labels) Object.assign(labels, { [instanceLabel]: instance, release: undefined });
  }

  const setReady = ({ status }, state, containerReady = false) => {
    status.conditions[0].status = "False";
    Object.assign(status.containerStatuses[0], { ready: containerReady }, state);
  };
  const crash = {
    restartCount: 5,
    state: { waiting: { reason: "CrashLoopBackOff" } },
    lastState: {
      terminated: {
        exitCode: 2,
        startedAt: "2026-03-01T12:50:00Z",
        finishedAt: "2026-03-01T12:59:00Z",
      },
    },
  };
  const dropPod = (kubernetes, { pod }) => kubernetes.remove(`pod/${pod.metadata.name}`);
  const dropWorkload = (kubernetes, { workload }) =>
    kubernetes.remove(`${workload.kind} ${workload.metadata.name}`);

  const states = {
    ready: () => {},
    unready: (_, { pod }) => setReady(pod),
    "on a lost node": (_, { pod }) => setReady(pod, {}, true),
    crashing: (_, { pod }) => setReady(pod, crash),
    "without a pod": dropPod,
    orphaned: (kubernetes, part) => {
      delete part.pod.metadata.ownerReferences;
      dropWorkload(kubernetes, part);
    },
    removed: (kubernetes, part) => {
      dropPod(kubernetes, part);
      dropWorkload(kubernetes, part);
    },
  };

  const oneState = fc.constantFrom(...Object.keys(states));
  const scenes = fc.record({
    instance: fc.oneof(fc.constant("ours"), fc.constantFrom(...Object.keys(instances))),
    conditions: fc.oneof(
      oneState.map((state) => [state, state, state]),
      fc.tuple(...[1, 2, 3].map(() => fc.oneof(fc.constant("ready"), oneState))),
    ),
  });
  const fixed = Object.keys(instances).map((instance) => ({
    instance,
    conditions: ["ready", "ready", "ready"],
  }));

  async function arrange({ instance, conditions }) {
    const world = await install(target);
    const { kubernetes } = world;
    relabel(world, instances[instance]);
    for (const [index, workload] of kubernetes.all("deployment", "statefulset").entries()) {
      const pod = kubernetes.objects.get(`pod/${workload.metadata.name}-0`);
      states[conditions[index]](kubernetes, { workload, pod });
      if (conditions[index] !== "ready") workload.status.readyReplicas = 0;
    }
    return world;
  }

  test("they agree about whose pods these are, and whether they run", patience, async () => {
    const property = fc.property(scenes, async (scene) => {
      const answers = await askAll(await arrange(scene));
      const { status, doctor, findings, plan, refusals } = answers;

      const hasPods = scene.conditions.some(
        (state) => !["without a pod", "removed"].includes(state),
      );
      if (scene.instance !== "ours")
        expect([
          status.components,
          doctor.containers.filter(({ name }) => name.includes("standalone")),
        ]).toEqual([[], []]);
      else if (!hasPods) expect(doctor.containers).toEqual([]);
      expectSameState(answers);

      const wouldChange = plan.steps.length > 0 || refusals.length > 0;
      if (status.state === "running") {
        expect(wouldChange).toBe(scene.conditions.includes("orphaned"));
        expect(findings.filter((code) => code.startsWith("drifted-"))).toEqual([]);
      }
      if (["stopped", "not-installed"].includes(status.state)) expect(wouldChange).toBe(true);
    });
    await fc.assert(property, runs(80, ...fixed));
  });
});

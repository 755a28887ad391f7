/** What `apply` shows, runs and refuses. test/live/life.ts does the same with real tools. */

import { describe, expect, test } from "vitest";
import { milvuscOn } from "../../support/command-line.ts";
import { headingOf, lastLineOf, linesWith } from "../../support/printed.ts";
import { onKubernetes, program, targets, World } from "./world.ts";

async function installed(text, files) {
  if (files === undefined) return await World.installed(text, 3600);

  const world = new World(text, files);
  const { exit, said } = await world.apply();
  expect(exit, said).toBe(0);
  world.pass(3600);
  return world;
}

async function expectRefusal(world, pattern) {
  const files = world.host.files();
  for (const words of [["--yes"], ["--dry-run"]]) {
    const { exit, said, changed } = await world.apply(words);
    expect(said).toMatch(pattern);
    expect([exit, changed, world.host.files()]).toEqual([1, [], files]);
  }
}

/** A row of the list of checks, which only the full report of the doctor has. */
const checkRow = /^ {2}(?:yes|no|unknown) {2}/m;
const memory = "standalone { memory 4Gi }";
const withLimit = (limit) => ({ resources: { limits: { memory: limit } } });

/** What a colleague does, with the tool of each target. */
const hotfixes = {
  compose: ({ docker }, { limit, image }) => {
    const { HostConfig, Config } = docker.named("shop-standalone-1");
    if (limit) HostConfig.Memory = 8 * 2 ** 30;
    Config.Image = image ?? Config.Image;
  },
  k8s: ({ kubernetes }, { limit, image }) => {
    const containers = [limit ? withLimit(limit) : { image }];
    kubernetes.patch("statefulset/standalone", { spec: { template: { spec: { containers } } } });
  },
  helm: ({ helm }, { limit, image }) =>
    helm.hotfix(
      limit ? { standalone: withLimit(limit) } : { image: { all: { tag: image.split(":")[1] } } },
    ),
  operator: ({ kubernetes }, { limit, image }) =>
    kubernetes.patch("milvus/shop", {
      spec: { components: limit ? { standalone: withLimit(limit) } : { image } },
    }),
};

describe.each(targets)("%s", (target) => {
  test("names the place first, runs what build prints, and ends with the doctor", async () => {
    const text = program(target, "querynode x2 { memory 8Gi }", { mode: "distributed" });
    const { errors, files } = await milvuscOn(new World(text).host, ["build"]);
    const printed = files["deploy/install-milvus.txt"] ?? errors;
    const commands = printed.match(
      /(?<=^ *(?:By hand|Before(?=: kubectl apply)|Once|Start|Also|Then): +(?:cd deploy && )?)(?!cd )\S.*?(?= {2}#|$)/gm,
    );

    const { exit, output, steps } = await new World(text).apply();
    expect(output).toMatch(/^.*\bshop\b.*(?:Docker.*default|Kubernetes.*lab).*\n/);
    // The lock has created the namespace, and the plan has pulled the chart.
    const needed = commands.filter((command) => !command.startsWith("helm repo add"));
    expect(steps).toEqual(needed.map((command) => command.replace(" --create-namespace", "")));
    expect(output).toMatch(checkRow);
    expect(lastLineOf(output)).toMatchSnapshot();
    expect(exit).toBe(0);
  });

  test("changes nothing with --dry-run, without a terminal, or without a yes", async () => {
    const world = new World(program(target));
    const plans = new Set();
    for (const [words, answer, code] of [
      [["--dry-run"], "yes", 0],
      [["--dry-run", "--yes"], undefined, 0],
      [[], undefined, 1],
      [[], "no", 1],
      [[], "", 1],
    ]) {
      const { exit, output } = await world.apply(words, answer);
      plans.add(output.slice(0, output.search(/^.*\bdeploy\b.*:$/m)));
      expect(output).toMatch(/"shop" .*\n\n(?: {2}[+] .*\n)+.*^.*\bdeploy\b[^\n]*:$/ms);
      expect([exit, world.changed, Object.keys(world.host.files())]).toEqual([
        code,
        [],
        ["cluster.mvs"],
      ]);
    }
    expect([...plans]).toEqual([expect.any(String)]);
    expect([...plans][0]).toMatchSnapshot();
    expect((await world.apply([], "yes")).exit).toBe(0);
  });

  test("a second run changes nothing, also from a clone", async () => {
    const text = program(target, `${memory}; config { minio.bucketName vectors }`);
    const world = await installed(text);
    for (const words of [[], ["--yes"]]) {
      const { exit, output } = await world.apply(words);
      expect(headingOf(output)).toMatchSnapshot();
      expect(output).not.toMatch(checkRow);
      expect([exit, world.changed]).toEqual([0, []]);
      world.clone(text);
    }
  });

  test("ranks an edit, and applies it", async () => {
    const world = await installed(program(target, memory));
    world.edit(program(target, "standalone { memory 6Gi }"));
    const { exit, output } = await world.apply();
    expect(output).toMatch(/outage:\n.*"standalone".* {2}\(cluster\.mvs:3:16\)/s);
    expect(linesWith(output, "cluster.mvs:3:16")).toMatchSnapshot();
    expect([exit, (await world.apply()).changed]).toEqual([0, []]);
  });

  test("shows the value of a hotfix before it undoes it", async () => {
    const world = await installed(program(target, memory));
    hotfixes[target](world, { limit: "8Gi" });
    expect((await world.apply(["--dry-run"])).output).toMatch(/memory: 8Gi -> 4Gi/);
    expect((await world.apply()).exit).toBe(0);
    expect(headingOf((await world.apply()).output)).toMatchSnapshot();
  });

  test("refuses to downgrade a hotfix, until the program has its version", async () => {
    const world = await installed(program(target, "", { version: "2.6.26" }));
    hotfixes[target](world, { image: "milvusdb/milvus:v2.6.27" });
    world.pass(60);
    await expectRefusal(world, /2\.6\.27.*2\.6\.26.*code: older-milvus/s);
    world.edit(program(target));
    expect((await world.apply()).exit).toBe(0);
  });

  test.each([
    ["", "config { minio.bucketName other }"],
    ["config { minio.bucketName vectors }", ""],
    ["config { etcd.rootPath one }", "config { etcd.rootPath two }"],
  ])("refuses %j becoming %j in a clone without earlier output", async (before, after) => {
    const world = await installed(program(target, before));
    world.clone(program(target, after));
    await expectRefusal(world, /explain moving-data.*code: data-left-behind/s);
  });

  test("refuses what the guard of the build refuses", async () => {
    const first = await installed(program(target));
    // A world has one namespace, so an empty world with the same files stands for the other one.
    const world = target === "compose" ? first : new World("", first.host.files());
    world.edit(
      program(target, "", { block: target === "compose" ? "project other" : "namespace other" }),
    );
    await expectRefusal(
      world,
      target === "compose"
        ? /project "shop".*code: other-project/s
        : /shop.*other.*code: data-left-behind/s,
    );
  });

  test("does not tell the user to remove the standalone that it removes itself", async () => {
    const world = await installed(program(target, "storage kafka"));
    world.edit(program(target, "storage kafka", { mode: "distributed" }));
    const { output } = await world.apply(["--dry-run"]);
    // The snapshot has the change with all lines below it, where any advice would be.
    const [removal] = /^ {2}\S.*standalone.*\(cluster\.mvs:.*\n(?: {4}.*\n)+/m.exec(output);
    expect(removal).toMatchSnapshot();
  });

  test("refuses a missing secret", async () => {
    const world = new World(program(target, "authorization on { root secret root }"));
    await expectRefusal(
      world,
      target === "compose"
        ? /ROOT_PASSWORD .*deploy\/\.env.*code: missing-secret/s
        : /create secret generic root.*code: missing-secret/s,
    );

    world.host.writeFile("deploy/.env", "ROOT_PASSWORD=correct-horse-7\n");
    world.kubernetes.put({
      kind: "Secret",
      metadata: { name: "root" },
      data: { password: "eA==" },
    });
    expect((await world.apply()).exit).toBe(0);
  });

  test("hides the secrets of the files and of the cluster", async () => {
    const text = (key) =>
      program(
        target,
        `standalone { variables { SERVICE_TOKEN "${key}" } }; config { common.security.defaultRootPassword "${key}-root" }; allow secret-in-variable "test"; allow secret-in-config "test"`,
      );
    const world = await installed(text("first-k3y-Zq"));
    world.clone(text("second-k3y-Xv"));
    expect((await world.apply(["--format=json"])).said).not.toMatch(/k3y/);

    world.clone(text("second-k3y-Xv").replace("; allow", '; allow manual-step "test"; allow'));
    const { said } = await world.apply(["--dry-run"]);
    expect(said).toMatch(/SERVICE_TOKEN: \(not shown\)/);
    expect(said).not.toMatch(/k3y/);
  });

  test("holds the lock while it changes things, and a second run is refused", async () => {
    const world = new World(program(target));
    const hasLock = () =>
      world.kubernetes.objects.has("configmap/milvusc-lock-shop") ||
      !!world.docker.named("shop-milvusc-lock");
    const unlocked = [];
    world.fault = (call) =>
      void (
        /^\w+ (?:apply -|upgrade|compose up)(?!.*--dry-run)/.test(call) &&
        !hasLock() &&
        unlocked.push(call)
      );
    expect([(await world.apply()).exit, unlocked, hasLock()]).toEqual([0, [], false]);

    const lock = { job: "move", holder: "bob@desk", since: "noon" };
    const labels = Object.entries({ ...lock, lock: "shop" }).map(([key, value]) => [
      `milvusc.${key}`,
      value,
    ]);
    if (target === "compose") world.docker.add("shop-milvusc-lock", Object.fromEntries(labels));
    else
      world.kubernetes.put({
        kind: "ConfigMap",
        metadata: { name: "milvusc-lock-shop" },
        data: { ...lock, run: "0badf00d" },
      });
    const edited = program(target, memory);
    world.edit(edited);
    await expectRefusal(world, /migration.*bob@desk.*TAKE_OVER=\w{8}.*code: locked-cluster/s);

    world.variables.TAKE_OVER = /TAKE_OVER=(\w+)/.exec(world.host.written.errors)[1];
    expect([(await world.apply()).exit, hasLock()]).toEqual([0, false]);
  });

  test("stops if the cluster changes while it asks", async () => {
    const world = await installed(program(target, memory));
    world.edit(program(target, "standalone { memory 6Gi }"));
    const { exit, errors, steps } = await world.apply([], () => {
      hotfixes[target](world, { limit: "8Gi" });
      return "yes";
    });
    expect(errors).toMatchSnapshot();
    expect([exit, steps]).toEqual([1, []]);
  });
});

describe.each(onKubernetes)("%s on Kubernetes", (target) => {
  const milvus = {
    k8s: "StatefulSet standalone",
    helm: "Deployment shop-milvus-standalone",
    operator: "Milvus shop",
  }[target];

  test("each call names the context that was shown", async () => {
    const world = new World(program(target));
    world.contexts = [];
    await world.apply();
    expect([...new Set(world.contexts)]).toEqual(["kubectl config view --output=json", "lab"]);
  });

  test.each([
    [{ labels: { "kustomize.toolkit.fluxcd.io/name": "apps" } }, "Flux (Kustomization apps)"],
    [{ labels: { "helm.toolkit.fluxcd.io/name": "shop" } }, "Flux (HelmRelease shop)"],
    [
      { annotations: { "argocd.argoproj.io/tracking-id": "search:apps/x" } },
      "Argo CD (application search)",
    ],
    [{ managedFields: [{ manager: "argocd-controller" }] }, "Argo CD"],
  ])("refuses objects with %j", async (metadata, manager) => {
    const world = await installed(program(target));
    world.kubernetes.patch(milvus, { metadata });
    // Argo CD renders the chart itself.
    if (manager.startsWith("Argo")) world.helm.history = [];
    world.edit(program(target, memory));
    await expectRefusal(world, /milvusc explain gitops/);
    expect(world.host.written.errors).toContain(`${manager} manages ${milvus}`);
  });

  test("refuses an unfinished job, also with TAKE_OVER", async () => {
    const world = await installed(program(target));
    const data = { job: "move", run: "0badf00d", unfinished: "yes", finish: "sh move.sh" };
    world.kubernetes.put({ kind: "ConfigMap", metadata: { name: "milvusc-lock-shop" }, data });
    world.variables.TAKE_OVER = data.run;
    await expectRefusal(world, /sh move\.sh.*code: unfinished-procedure/s);
  });

  test("refuses a cluster of another target", async () => {
    const world = await installed(program(target === "helm" ? "k8s" : "helm"));
    world.clone(program(target));
    await expectRefusal(world, /code: other-installer/);
  });

  test("goes back from a version that has never started", async () => {
    const world = await installed(program(target));
    world.edit(program(target, "", { version: "2.6.99" }));
    await world.apply(["--yes", "--timeout=10s"]);
    world.edit(program(target));
    const { exit, said } = await world.apply();
    expect(exit, said).toBe(0);
  });
});

test("a neighbour's object with one of our names is not overwritten", async () => {
  const world = new World(program("k8s"));
  world.kubernetes.put({
    kind: "Service",
    metadata: { name: "minio" },
    spec: { ports: [{ port: 80 }] },
  });
  await expectRefusal(world, /Service minio\n.*code: foreign-object/s);
});

test("what has left the files is named, and removed", async () => {
  const world = await installed(program("k8s", "authorization off; attu; expose attu 3000"));
  world.edit(program("k8s"));
  const { exit, output } = await world.apply();
  expect(output).toContain("+ kubectl --namespace shop delete deployment/attu");
  expect([exit, world.kubernetes.objects.has("deployment/attu")]).toEqual([0, false]);
});

test.each([
  ["k8s", "etcd"],
  ["helm", "shop-etcd"],
])(
  "%s: a disk grows, also if a run ends between the old StatefulSet and the new",
  async (target, name) => {
    const world = await installed(program(target));
    const spec = { resources: { requests: { storage: "10Gi" } } };
    const claims = [`data-${name}-0`, `data-${name}-2-0`];
    for (const claim of claims)
      world.kubernetes.put({ kind: "PersistentVolumeClaim", metadata: { name: claim }, spec });

    world.edit(program(target, "storage etcd { disk 30Gi }"));
    world.fault = (call) => (call.includes("--cascade=orphan") ? "killed" : undefined);
    expect((await world.apply()).exit).toBe(1);
    expect(world.kubernetes.objects.has(`statefulset/${name}`)).toBe(false);

    world.fault = () => undefined;
    const { exit, said } = await world.apply();
    expect(exit, said).toBe(0);
    const readSize = (claim) =>
      world.kubernetes.objects.get(`persistentvolumeclaim/${claim}`).spec.resources.requests
        .storage;
    expect(claims.map(readSize)).toEqual(["30Gi", "10Gi"]);
    expect((await world.apply()).steps).toEqual([]);
  },
);

test("a list of pods that the doctor does not get is unknown, and no outage", async () => {
  const world = await installed(program("k8s"));
  world.pass(600);
  world.fault = (call) => (call.endsWith(" get pods --output=json") ? "refused" : undefined);
  const { exit, said } = await world.apply(["--yes", "--timeout=2s"]);
  expect(exit).toBe(0);
  expect(lastLineOf(said)).toMatchSnapshot();
  expect(said).not.toMatch(/stopped-container|revert/);
});

test("an `allow` accepts data at risk", async () => {
  const world = await installed(program("helm"));
  world.clone(
    program("helm", 'config { minio.bucketName other }; allow data-left-behind "copied"'),
  );
  const { exit, output } = await world.apply();
  expect([exit, output]).toEqual([0, expect.stringMatching(/`allow`: copied/)]);
  expect(linesWith(output, "`allow data-left-behind`")).toMatchSnapshot();

  expect(linesWith((await world.apply()).output, "`allow data-left-behind`")).toMatchSnapshot();
});

test("manifests: after an `allow`, the record of the data check must be deleted, as the help says", async () => {
  const world = await installed(program("k8s"));
  world.clone(program("k8s", 'config { minio.bucketName other }; allow data-left-behind "copied"'));
  await expectRefusal(world, /\n {4}kubectl --namespace shop delete configmap data-check\n/);
  world.kubernetes.remove("configmap/data-check");
  expect((await world.apply()).exit).toBe(0);
});

test("Helm: what kubectl has changed in the release is shown, and a newer image is refused", async () => {
  const world = await installed(program("helm", memory, { version: "2.6.26" }));
  const change = (container) =>
    world.kubernetes.patch("deployment/shop-milvus-standalone", {
      spec: { template: { spec: { containers: [container] } } },
    });
  change(withLimit("8Gi"));
  const { output } = await world.apply();
  expect(output).toContain("memory: 8Gi -> 4Gi");
  expect(linesWith(output, /\bHelm\b/)).toMatchSnapshot();
  change({ image: "milvusdb/milvus:v2.6.27" });
  await expectRefusal(world, /code: older-milvus/);
});

test("Helm: a release of another chart, or one that is being changed, is left alone", async () => {
  const world = await installed(program("helm"));
  world.helm.upgrade(world.helm.history[0].values, "killed");
  await expectRefusal(world, /pending-upgrade.*\n.*\n +helm rollback shop --namespace shop 1/);
  world.helm.history.at(-1).chart = "shop-1.0.0";
  await expectRefusal(world, /shop-1\.0\.0.*code: foreign-release/s);

  world.clone(program("helm", "", { block: "parent shop" }));
  await expectRefusal(world, /"shop".*code: parent-chart/s);
});

test("the operator must be installed", async () => {
  const world = new World(program("operator"));
  world.kubernetes.hasOperator = false;
  await expectRefusal(world, /milvusc explain operator/);
});

test("Compose: a project of another folder is left alone", async () => {
  const world = await installed(program("compose"));
  for (const { Config } of world.docker.containers)
    Config.Labels["com.docker.compose.project.config_files"] = "/other/compose.yaml";
  world.edit(program("compose", memory));
  await expectRefusal(world, /\/other\/compose\.yaml.*code: foreign-project/s);
});

test("several clusters or targets need a choice", async () => {
  const world = new World(program("k8s", 'target compose { out "local" }'));
  await expect(world.apply()).rejects.toThrow(/shop.*compose.*shop.*k8s/);
  expect((await world.apply(["--yes", "--target=k8s"])).exit).toBe(0);
  expect(Object.keys(world.host.files()).filter((path) => path.startsWith("local"))).toEqual([]);
});

describe("a first installation that never started", () => {
  const headline = (target, block = "") =>
    program(target, "querynode x2; proxy x2; storage pulsar, minio(4), etcd(3)", {
      mode: "distributed",
      block,
    });
  const nowhere = "place all { node-label pool milvus }";
  const short = ["--yes", "--timeout=5m"];

  async function unstarted(target) {
    const world = new World(headline(target, nowhere));
    const { exit, said } = await world.apply(short);
    expect(said).toMatch(/milvusc: .* can't start: can't be scheduled/);
    expect([exit, said]).toEqual([1, expect.stringContaining("error[unschedulable-pod]")]);
    world.edit(headline(target));
    return world;
  }

  test.each(["k8s", "helm"])(
    "%s: starts after the fix, as if it had been right at once",
    async (target) => {
      const world = await unstarted(target);
      const { exit, said } = await world.apply(short);
      expect(exit, said).toBe(0);
      expect(world.helm.state()).toEqual((await installed(headline(target))).helm.state());
      expect((await world.apply()).changed).toEqual([]);
    },
  );

  test("is repaired also after a plain upgrade has failed to", async () => {
    const world = await unstarted("helm");
    await milvuscOn(world.host, ["build"]);
    world.helm.run(["upgrade", "--install", "shop", "milvus.tgz", "-f", "values.yaml"], {
      cwd: "deploy",
    });
    world.kubernetes.remove("pod/shop-etcd-0");
    world.pass(600);
    const { exit, steps } = await world.apply(short);
    expect(steps[0]).toMatch(
      /--set etcd\.initialClusterState=new --set pulsarv3\.initialize=true$/,
    );
    expect(exit).toBe(0);
  });

  const claim =
    (creationTimestamp, spec = {}) =>
    (world) =>
      world.kubernetes.objects.set("persistentvolumeclaim/export-shop-minio-0", {
        kind: "PersistentVolumeClaim",
        metadata: {
          name: "export-shop-minio-0",
          labels: { release: "shop" },
          creationTimestamp: creationTimestamp ?? world.now(),
        },
        spec,
      });

  test.each([
    ["a PVC is older than the release", claim("2025-01-01T00:00:00Z")],
    ["a PVC comes from a snapshot", claim(undefined, { dataSource: { name: "backup" } })],
    [
      "the proxy has been available",
      ({ kubernetes, time }) => {
        kubernetes.objects.get(
          "deployment/shop-milvus-proxy",
        ).status.conditions[0].lastTransitionTime = new Date(time * 1000).toISOString();
      },
    ],
    [
      "the proxy was created again",
      (world) => {
        world.pass(600);
        world.kubernetes.objects.get("deployment/shop-milvus-proxy").metadata.creationTimestamp =
          world.now();
      },
    ],
  ])("etcd is not set up anew if %s", async (_, change) => {
    const world = await unstarted("helm");
    change(world);
    const { exit, said } = await world.apply(short);
    expect(said).not.toContain("initialClusterState=new");
    expect(exit).toBe(1);
  });
});

describe("the objects beside a release", () => {
  test("none takes the name of an object of the chart", async () => {
    const world = await installed(program("helm"));
    world.edit(program("helm", "storage minio { alias shop-milvus }"));
    await expectRefusal(world, /Service shop-milvus\n.*code: foreign-object/s);
  });

  test("a route without a mark goes, also if the same edit renames the chart's objects", async () => {
    const block = 'gateway "a.example.com" { parent edge }';
    const world = await installed(program("helm", "authorization off", { block }));
    const [route] = world.kubernetes.all("grpcroute");
    route.metadata.annotations = {};

    world.edit(program("helm", "", { block: "fullname-override renamed" }));
    const { output } = await world.apply(["--dry-run", "--format=json"]);
    expect(JSON.parse(output).removed).toContain("GRPCRoute shop-milvus-grpc");
  });
});

test("a removed variable that moves the data is refused, also after a rebuild has dropped the image's ID", async () => {
  const world = await installed(program("compose", ""));
  const milvus = world.docker.named("shop-standalone-1");
  milvus.Image = "sha256:dropped";
  expect(headingOf((await world.apply(["--dry-run"])).said)).toMatchSnapshot();

  milvus.Config.Env.push("ETCD_META_SUB_PATH=other");
  milvus.Config.Labels["com.docker.compose.config-hash"] = "other";
  await expectRefusal(world, /metaSubPath/);
});

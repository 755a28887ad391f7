/** The examples of src/operate/apply/codes/owners.ts. */

import { sabotage, withMemory } from "../sabotage.ts";
import { Accounts } from "../users/accounts.ts";
import { program } from "../world.ts";
import { addLock, answer, type Example } from "./example.ts";

const [compose, k8s, helm] = ["compose", "k8s", "helm"].map((target) => program(target));
const memory = "standalone { memory 4Gi }";

async function savePlan(world) {
  world.host.writeFile("plan.json", (await world.apply(["--dry-run", "--format=json"])).output);
}

const login = "authorization on { root generated secret root }";

async function applyElsewhere(world, text) {
  const { host, computer } = world;
  world.clone(text);
  world.computer = "desk";
  await world.apply();
  Object.assign(world, { host, computer });
}

export const ownerExamples: readonly Example[] = [
  {
    code: "locked-cluster",
    when: "a colleague applies",
    installed: k8s,
    prepare: (world) => addLock(world, { job: "apply", run: "0badf00d", step: "apply the files" }),
  },
  {
    code: "unfinished-procedure",
    when: "a colleague's move has failed",
    installed: k8s,
    prepare: (world) =>
      addLock(world, { job: "move", unfinished: "yes", step: "copy", finish: "sh move.sh" }),
  },
  {
    code: "stale-plan",
    when: "the cluster file was edited after the review",
    installed: k8s,
    program: program("k8s", memory),
    async prepare(world) {
      await savePlan(world);
      world.edit(program("k8s", "standalone { memory 6Gi }"));
    },
    command: "apply --plan plan.json",
  },
  {
    code: "stale-plan",
    when: "a colleague has applied another change after the review",
    installed: k8s,
    program: program("k8s", "config { log.level warn }"),
    async prepare(world) {
      await savePlan(world);
      await applyElsewhere(world, program("k8s", memory));
    },
    command: "apply --plan plan.json",
  },
  {
    code: "undone-revision",
    when: "a colleague has applied a hotfix that isn't committed",
    installed: k8s,
    prepare: (world) => applyElsewhere(world, program("k8s", memory)),
  },
  {
    code: "failed-change",
    when: "a change that was reverted is still in the cluster file",
    installed: k8s,
    program: withMemory("k8s", "5Gi"),
    prepare: (world) => sabotage(world).apply(),
  },
  {
    code: "foreign-user",
    when: "somebody has created the user by hand",
    installed: program("k8s", login),
    program: program("k8s", `${login}; user shop { password generated secret shop; write shop }`),
    prepare: (world) =>
      new Accounts(world, "k8s").users.set("shop", { password: "theirs", roles: [] }),
  },
  {
    code: "deleted-namespace",
    when: "somebody has deleted the namespace",
    installed: k8s,
    prepare: ({ kubernetes }) =>
      kubernetes.patch("namespace/shop", {
        metadata: { deletionTimestamp: "2026-03-01T12:00:00Z" },
      }),
  },
  {
    code: "pending-release",
    when: "a `helm upgrade` was killed",
    installed: helm,
    prepare: (world) => world.helm.upgrade(world.helm.history[0].values, "killed"),
  },
  {
    code: "files-in-the-way",
    when: "compose.yaml was edited",
    installed: compose,
    prepare({ host }) {
      const path = "deploy/compose.yaml";
      host.writeFile(path, host.files()[path].replace("unless-stopped", "always"));
    },
  },
  {
    code: "files-in-the-way",
    when: "the folder has the Compose file of an application",
    program: compose,
    prepare: ({ host }) =>
      host.writeFile("deploy/compose.yaml", "services: { web: { image: web } }"),
  },
  {
    code: "gitops-owner",
    when: "Flux has installed the cluster",
    installed: k8s,
    program: program("k8s", memory),
    prepare: ({ kubernetes }) =>
      kubernetes.patch("statefulset/standalone", {
        metadata: { labels: { "kustomize.toolkit.fluxcd.io/name": "apps" } },
      }),
  },
  {
    code: "parent-chart",
    when: "the program has `parent`",
    program: program("helm", "", { block: "parent shop" }),
  },
  {
    code: "foreign-object",
    when: "the namespace has a Service named minio",
    program: k8s,
    prepare: ({ kubernetes }) =>
      kubernetes.put({ kind: "Service", metadata: { name: "minio" }, spec: { ports: [] } }),
  },
  {
    code: "foreign-project",
    when: "another Compose file has started the project",
    installed: compose,
    program: program("compose", memory),
    prepare({ docker }) {
      for (const { Config } of docker.containers)
        Config.Labels["com.docker.compose.project.config_files"] = "/other/compose.yaml";
    },
  },
  {
    code: "foreign-project",
    when: "a second program has the same cluster name",
    installed: compose,
    prepare: ({ host }) => host.writeFile("staging.mvs", compose.replace("deploy", "staging")),
    command: "apply staging.mvs --yes",
  },
  {
    code: "foreign-release",
    when: "an application's release has the name",
    installed: helm,
    prepare: (world) => Object.assign(world.helm.history.at(-1), { chart: "shop-1.0.0" }),
  },
  {
    code: "other-installer",
    when: "Helm has installed the cluster, and the program has manifests",
    installed: helm,
    prepare: (world) => world.clone(k8s),
  },
  {
    code: "other-project",
    when: "the project is renamed",
    installed: compose,
    program: program("compose", "", { block: "project books" }),
  },
  {
    code: "network-in-use",
    when: "the MTU changes, and an application is on the network",
    installed: compose,
    program: program(
      "compose",
      "network frontend { members standalone; mtu 1400 }; network backend internal { members all }",
    ),
    prepare({ docker }) {
      const Labels = { "com.docker.compose.project": "shop" };
      const network = { Id: "1", Name: "shop_frontend", Labels };
      answer(docker, /^network ls/, () => network.Id);
      answer(docker, /^network inspect/, () => JSON.stringify([network]));
      docker.add("web", {}, { NetworkSettings: { Networks: { [network.Name]: {} } } });
    },
  },
  {
    code: "unusable-overlay",
    when: "an overlay lists one emitted file",
    installed: k8s,
    prepare: ({ host }) =>
      host.writeFile(
        "kustomization.yaml",
        "resources: [deploy/service-etcd.yaml]\nnamePrefix: a-\n",
      ),
  },
];

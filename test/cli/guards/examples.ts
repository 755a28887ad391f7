/** For each row of the table of guards, a change that it stops. */
import { changeKinds } from "../../../src/review/changes/compare.ts";
import { program, targets, type World } from "../../operate/apply/world.ts";

export interface GuardExample {
  /** The targets on which the change can happen. */
  readonly targets: readonly string[];
  /** Returns the old and the new cluster file. `block` has the settings of the target, such as `gitops flux`. */
  readonly files?: (target: string, block: string) => readonly [string, string];
  /** For a change that no two cluster files have: the old and the new YAML. */
  readonly yaml?: readonly [string, string];
  /** For the same: the cluster file that `apply` has installed, and is run with again after `prepare`. */
  readonly installed?: string;
  /** The saved state doesn't show this change, although it shows others of its kind. */
  readonly isUnsaved?: true;
  /** What happens to the installed cluster before `apply` runs. */
  readonly prepare?: (world: World) => void;
}

type Side = string | readonly [statements: string, version: string];

function edit(before: Side, after: Side, mode = "standalone"): GuardExample["files"] {
  return (target, block) =>
    [before, after].map((side) => {
      const [statements, version] = typeof side === "string" ? [side] : side;
      return program(target, statements, { mode, version, block });
    });
}

function yamlOf(code: string): GuardExample["yaml"] {
  const { before, after } = changeKinds.find((kind) => kind.code === code).example;
  return [before, after];
}

const onWoodpecker = (memory) =>
  `storage woodpecker, minio(4) { sync off; heal off; memory ${memory} }`;
const givenUp = 'allow data-left-behind "meant for another change"';

/** `apply` can generate a Secret, and Argo CD and Flux can't. */
const secretFor = (block) => (block.includes("gitops") ? "secret" : "generated secret");

function dropAuthentication(target: string, block: string) {
  const store = `storage minio { credentials ${secretFor(block)} shop-minio }`;
  const login = `environment production; authorization on { root ${secretFor(block)} root }`;
  return edit(`${store}; ${login}`, store)(target, block);
}

function setRootPassword(target: string, block: string) {
  const login = (password) => `authorization on { root ${password} }`;
  return edit(login(`${secretFor(block)} root`), login("secret other"))(target, block);
}

function addPassword({ host, kubernetes }: World): void {
  const password = "correct-horse-7";
  kubernetes.put({
    kind: "Secret",
    metadata: { name: "other" },
    data: { password: btoa(password) },
  });
  host.writeFile("deploy/.env", `${host.files()["deploy/.env"] ?? ""}OTHER_PASSWORD=${password}\n`);
}

/** As if Milvus had been started from another Compose file. */
function editMilvus(change: (config) => object): GuardExample["prepare"] {
  return ({ docker }) => {
    const { Config } = docker.containers.find(({ Name }) => Name.includes("standalone"));
    Object.assign(Config, change(Config));
    Config.Labels["com.docker.compose.config-hash"] = "other";
  };
}

export const examples: Readonly<Record<string, GuardExample>> = {
  "data-left-behind": { targets, files: edit("", "config { minio.bucketName other }") },
  "unsafe-store-restart": { targets, files: edit(onWoodpecker("4Gi"), onWoodpecker("6Gi")) },
  "dropped-protection": { targets, files: dropAuthentication },
  "other-milvus-line": { targets, files: edit("", ["", "3.0.6"]) },
  "skipped-merge": {
    targets,
    files: edit(
      ["rootcoord; datacoord; querycoord; storage pulsar", "2.5.27"],
      "storage pulsar",
      "distributed",
    ),
  },
  "fewer-channels": {
    targets,
    files: edit(
      ["storage rocksmq", "2.5.27"],
      ["storage rocksmq; config { rootCoord.dmlChannelNum 4 }", "2.6.18"],
    ),
  },
  "skipped-version": {
    targets,
    files: edit(["storage rocksmq", "2.4.24"], `storage rocksmq; ${givenUp}`),
  },
  "older-milvus": { targets, files: edit(["", "3.0.6"], givenUp) },
  "older-patch": { targets, files: edit("", ["", "2.6.26"]) },
  "pinned-version": {
    targets: ["compose"],
    yaml: yamlOf("pinned-version"),
    installed: program("compose"),
    prepare: editMilvus(() => ({ Image: "milvusdb/milvus:latest" })),
  },
  "first-start-setting": { targets, files: setRootPassword, prepare: addPassword, isUnsaved: true },
  "added-members": {
    targets: ["helm", "operator"],
    files: edit("storage etcd(3)", "storage etcd(5)"),
  },
  "ambiguous-store": {
    targets: ["compose"],
    yaml: yamlOf("ambiguous-store"),
    installed: program("compose", "", { block: 'network "app" { members standalone }' }),
    prepare: editMilvus(({ Env }) => ({ Env: Env.map((line) => line.replace("-of-shop", "")) })),
  },
  "immutable-field": {
    targets: ["k8s", "helm"],
    files: edit("storage etcd { disk 20Gi }", "storage etcd { disk 10Gi }"),
  },
  "refused-claim": {
    targets: ["helm", "operator"],
    files: edit("standalone { disk 50Gi }", "standalone { disk 10Gi }"),
  },
  "dropped-section": {
    targets: ["operator"],
    files: (target, block) =>
      edit(
        "storage etcd(3) { cpu 1 }",
        "storage etcd(3)",
        "distributed",
      )(target, `${block}\ndefaults chart`),
  },
  "missing-secret": { targets, files: edit("", "storage minio { credentials secret shop-minio }") },
  "changed-job": { targets: ["helm"], yaml: yamlOf("changed-job") },
  "changed-gitops-tool": {
    targets: ["helm"],
    files: (target) => [program(target, "", { block: "gitops argo-cd" }), program(target)],
  },
};

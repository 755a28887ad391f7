/** The examples of src/operate/apply/codes/outages.ts. */
import { collection, createMilvus } from "../../doctor/milvus.ts";
import { docker } from "../../doctor/support.ts";
import { program, type World } from "../world.ts";
import { answer, type Example } from "./example.ts";

export function addNode({ kubernetes }: World): void {
  const allocatable = { cpu: "64", memory: "256Gi", "ephemeral-storage": "1Ti" };
  kubernetes.put({ kind: "Node", metadata: { name: "node-1" }, status: { allocatable } });
}

export const withStoreSecret = (statements = "") =>
  program("k8s", `storage minio { credentials generated secret store }; ${statements}`);

/** Writes to the store's Secret as a secret manager does. The running pods keep the values that they started with. */
export function rewriteSecret(world: World, data: object): void {
  const { kubernetes } = world;
  const old = kubernetes.objects.get("secret/store").data;
  answer(kubernetes, /printenv/, (words) => {
    const key = words.at(-1).includes("PASSWORD") ? "secretkey" : "accesskey";
    return `${atob(old[key])}\n`;
  });

  world.time += 60;
  const managedFields = [{ manager: "vault", time: world.now() }];
  kubernetes.patch("secret/store", { metadata: { managedFields }, data });
}

export const withQueryNodes = (count: number) =>
  program("compose", `querynode x${count}; streamingnode x2`, { mode: "distributed" });

/** Lets Milvus report a collection whose in-memory replicas have these nodes. */
export function loadReplicas(world: World, copies: readonly number[][]): void {
  const books = collection("Loaded", { copies, segments: [copies.flat()] });
  const inside = docker([], {}, createMilvus({ collections: { books } }));
  const run = world.docker.run.bind(world.docker);
  world.docker.run = (words, options) => {
    if (words[0] !== "exec") return run(words, options);
    const result = inside(["docker", ...words], options.input);
    return result.output ?? result;
  };
}

export const outageExamples: readonly Example[] = [
  {
    code: "unschedulable-pod",
    when: "a node label is misspelled",
    installed: program("k8s"),
    program: program("k8s", "", { block: 'place standalone { node-label "pool" "serach" }' }),
    prepare: addNode,
  },
  {
    code: "changed-store-secret",
    when: "a secret manager has rotated MinIO's password, and an unrelated setting changes",
    installed: withStoreSecret(),
    program: withStoreSecret("config { proxy.maxNameLength 200 }"),
    prepare: (world) => rewriteSecret(world, { secretkey: btoa("rotated-Password-1") }),
  },
  {
    code: "stranded-replica",
    when: "a client has loaded two replicas, and one query node would be left",
    installed: withQueryNodes(2),
    program: withQueryNodes(1),
    prepare: (world) => loadReplicas(world, [[1], [2]]),
  },
];

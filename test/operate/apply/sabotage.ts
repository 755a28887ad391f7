/** A world in which Milvus fails in a way that depends on its memory limit. */
import { parseRecord } from "../../../src/operate/apply/record/format.ts";
import { program, World } from "./world.ts";

export const panic = "panic: invalid schedule task policy";
const log = ["starting", panic, ...Array(4000).fill("\tmain.go:1 +0x1")];

export const good = (target: string) => program(target, "standalone { memory 4Gi }");
export const better = (target: string) => program(target, "standalone { memory 8Gi }");
/**
 * In this world, Milvus panics with 5Gi, is killed with 3Gi, takes four minutes to start with 7Gi, and never becomes
 * ready with 6Gi.
 */
export const withMemory = (target: string, size: string, version = "2.6.27") =>
  program(target, `standalone { memory ${size} }`, { version });

/** Makes Milvus end every ten seconds, or start slowly, depending on its memory limit. */
export function sabotage(world: World): World {
  const born = new Map<string, number>();
  const ageOf = (key: string): number =>
    world.time - born.getOrInsertComputed(key, () => world.time);
  const tail = (words: readonly string[]) =>
    log.slice(-Number(words.find((word) => word.startsWith("--tail="))?.slice(7)));

  const runDocker = world.docker.run.bind(world.docker);
  world.docker.run = (words, options) => {
    if (words[0] === "logs")
      return tail(words)
        .map((line) => `${world.now()} ${line}\n`)
        .join("");
    const milvus = world.docker.named("shop-standalone-1");
    const size = milvus?.HostConfig.Memory / 2 ** 30;
    if (size === 7) milvus.State.Health.Status = ageOf(milvus.Id) < 240 ? "starting" : "healthy";
    if (size === 6) milvus.State.Health.Status = "starting";
    if (size === 3 || size === 5) {
      milvus.RestartCount = 1 + Math.floor(ageOf(milvus.Id) / 10);
      milvus.State = {
        StartedAt: world.now(),
        Status: "restarting",
        ExitCode: size === 3 ? 137 : 2,
        OOMKilled: size === 3,
      };
    }
    return runDocker(words, options);
  };

  const { kubernetes } = world;
  const runKubectl = kubernetes.run.bind(kubernetes);
  kubernetes.run = (words, options) =>
    words.includes("logs") ? tail(words).join("\n") : runKubectl(words, options);
  const reconcile = kubernetes.reconcile.bind(kubernetes);
  kubernetes.reconcile = () => {
    reconcile();
    const workload = kubernetes
      .all("deployment", "statefulset")
      .find(({ metadata }) => /standalone$/.test(metadata.name));
    const [resource] = kubernetes.all("milvus");
    const size = /"limits":\{[^}]*"memory":"(\d)Gi"/.exec(
      JSON.stringify(resource?.spec.components ?? workload?.spec),
    )?.[1];
    if (size === "7" ? ageOf(size) >= 240 : !["3", "5", "6"].includes(size)) return;

    const { status } = kubernetes.objects.get(`pod/${workload.metadata.name}-0`);
    workload.status.readyReplicas = 0;
    status.conditions[0].status = "False";
    Object.assign(status.containerStatuses[0], { ready: false, started: false });
    if (size === "7" || size === "6") return;

    const terminated =
      size === "3" ? { reason: "OOMKilled", exitCode: 137 } : { reason: "Error", exitCode: 2 };
    Object.assign(status.containerStatuses[0], {
      restartCount: Math.floor(ageOf(`${size} ${(resource ?? workload).metadata.generation}`) / 10),
      state: { waiting: { reason: "CrashLoopBackOff" } },
      lastState: { terminated: { ...terminated, finishedAt: world.now() } },
    });
  };
  return world;
}

/** Returns a world in which `good` runs as revision 1, and the cluster file has been changed to `text`. */
export async function changed(target: string, text: string): Promise<World> {
  const world = sabotage(await World.installed(good(target), 3600));
  world.edit(text);
  return world;
}

export function historyOf({ docker, kubernetes }: World): readonly string[] {
  const text =
    [...docker.volumes].findLast(([name]) => name.includes("milvusc-record"))?.[1][
      "milvusc.content"
    ] ?? kubernetes.objects.get("configmap/milvusc-record-shop").data.record;
  return (parseRecord(text)?.revisions ?? []).map(
    ({ number, action, outcome }) => `${number} ${action} ${outcome}`,
  );
}

/** Defines the example of a refusal, and runs it as a whole command against the tools in memory. */
import { World } from "../world.ts";

export interface Example {
  readonly code: string;
  /** The situation, as a clause. */
  readonly when: string;
  /** The program that was applied an hour ago. */
  readonly installed?: string;
  /** The program of the refused run, if it is another one. */
  readonly program?: string;
  /** What has happened since. */
  readonly prepare?: (world: World) => unknown;
  /** The words after `milvusc`. The default is `apply --yes`. */
  readonly command?: string;
}

const install = (text: string) => World.installed(text, 3600);

/** Returns the world just before the refused run. */
export async function setUp({ installed, program, prepare }: Example): Promise<World> {
  const world = installed ? await install(installed) : new World(program);
  if (program) world.edit(program);
  await prepare?.(world);
  return world;
}

/** Gives a tool another answer for the calls that match. */
export function answer(tool, call: RegExp, reply: (words: string[]) => string): void {
  const run = tool.run.bind(tool);
  tool.run = (words, options) => (call.test(words.join(" ")) ? reply(words) : run(words, options));
}

/** Lets the calls that match fail with this error. */
export function reject(tool, call: RegExp, error: string): void {
  answer(tool, call, () => {
    throw error;
  });
}

/** Adds fields to `docker info`. */
export function describeEngine({ docker }: World, fields: object): void {
  const info = JSON.parse(docker.run(["info"], {}));
  answer(docker, /^info/, () => JSON.stringify({ ...info, ...fields }));
}

/** As `docker compose down`. */
export function down({ docker }: World): void {
  docker.containers = [];
}

/** Adds what `--upgrade copy` from Milvus 2.6.26 leaves on Kubernetes, a quarter of an hour ago. */
export function addCopy(world: World): void {
  world.kubernetes.put({
    kind: "ConfigMap",
    metadata: { name: "milvusc-upgrade-shop-2-6-26", labels: { "milvusc/instance": "shop" } },
    data: { methods: "data-etcd-0 pvc", state: "changed" },
  });
  world.pass(900);
}

export function addLock({ kubernetes }: World, data: object): void {
  kubernetes.put({
    kind: "ConfigMap",
    metadata: { name: "milvusc-lock-shop" },
    data: { holder: "bob@desk", since: "2026-03-01T12:55:00Z", ...data },
  });
}

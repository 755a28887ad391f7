/**
 * Secrets that are planted in a cluster appear neither in its history, nor in a saved plan, nor in the saved state
 * outside of the revisions' files. Nor does any hash of them: two clusters that differ only in their secrets give the
 * same bytes.
 */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { unpackArchive } from "../../../src/operate/apply/record/archive.ts";
import { patience, runs } from "../../generator/runs.ts";
import { Milvus } from "./secrets/milvus.ts";
import { program, targets, World } from "./world.ts";

/** The places where people write a secret into a cluster file. */
const statements = {
  setting: (secret: string) => `config { kafka.saslPassword "${secret}" }`,
  credential: (secret: string) => `config { credential.openai.apikey "${secret}" }`,
  variable: (secret: string) => `roles { variables { LICENCE "${secret}" } }`,
  address: (secret: string) =>
    `standalone { variables { HTTPS_PROXY "http://me:${secret}@proxy:3128" } }`,
};

interface Case {
  readonly target: string;
  readonly places: readonly string[];
  readonly seeds: readonly string[];
}

/** Installs a cluster, changes all its secrets through a saved plan, and stops it. Returns what others can read. */
async function live({ target, places }: Case, seed: string) {
  const write = (round: number): string => {
    const planted = places.map((place) => statements[place](`file${round}${place}${seed}`));
    return program(target, ["authorization on { root secret root }", ...planted].join("\n"));
  };
  const world = new World(write(1));
  const milvus = new Milvus(world, target);
  const visible: string[] = [];
  const run = async (command: string, ...words: string[]): Promise<string> => {
    const { exit, output, said } = await world[command](words);
    expect(exit, said).toBe(0);
    visible.push(JSON.stringify(readState(world).open));
    return output;
  };
  const applyPlan = async (...words: string[]): Promise<void> => {
    const plan = await run("apply", "--dry-run", "--format=json", ...words);
    visible.push(plan);
    world.host.writeFile("plan.json", plan);
    await run("apply", "--plan=plan.json", ...words);
  };

  milvus.stored = `stored1${seed}`;
  await applyPlan();

  // Only these two simulations can change a password.
  const canRotate = target === "compose" || target === "k8s";
  if (canRotate) milvus.stored = `stored2${seed}`;
  world.edit(write(2));
  await applyPlan(...(canRotate ? ["--set-root-password"] : []));

  // The simulated operator can't be stopped.
  if (target !== "operator") await run("stop", "--yes");
  visible.push(await run("history"), await run("history", "--format=json"));
  return { visible, archive: unpackArchive(readState(world).packed) };
}

/** `packed` has the revisions' files, which are in a Secret on Kubernetes. */
function readState({ docker, kubernetes }: World) {
  const volumes = [...docker.volumes].filter(([name]) => name.includes("milvusc"));
  const parts = volumes.filter(([name]) => name.includes("milvusc-revisions"));
  const maps = kubernetes
    .all("configmap")
    .filter(({ metadata }) => metadata.name.startsWith("milvusc"));
  return {
    open: [volumes.filter((volume) => !parts.includes(volume)), maps.map(({ data }) => data)],
    packed:
      parts.map(([, labels]) => labels["milvusc.archive"]).join("") ||
      kubernetes.objects.get("secret/milvusc-revisions-shop")?.data.revisions,
  };
}

/** All have one length, because a plan gives the columns of the statements that it refers to. */
const seed = fc.stringMatching(/^[A-Za-z0-9]{9}$/);
const cases = fc.record({
  target: fc.constantFrom(...targets),
  places: fc.subarray(Object.keys(statements), { minLength: 1 }),
  seeds: fc.uniqueArray(seed, { minLength: 2, maxLength: 2 }),
});
const examples = targets.map((target) => ({
  target,
  places: Object.keys(statements),
  seeds: ["Tr0ub4dor", "hunter222"],
}));

test("no planted secret, and no hash of one, can be read", {
  timeout: 8 * patience.timeout,
}, async () => {
  const property = fc.asyncProperty(cases, async (planted) => {
    const [seed, otherSeed] = planted.seeds;
    const { visible, archive } = await live(planted, seed);
    expect(visible.join()).not.toContain(seed);
    expect((await live(planted, otherSeed)).visible).toEqual(visible);

    // The files have what the cluster file says, but nothing from `.env` or from a Secret.
    expect(JSON.stringify(archive)).toContain(`file2${planted.places[0]}${seed}`);
    expect(JSON.stringify(archive)).not.toMatch(new RegExp(`stored\\d${seed}`));
  });
  await fc.assert(property, { ...runs(1, ...examples), endOnFailure: true });
});

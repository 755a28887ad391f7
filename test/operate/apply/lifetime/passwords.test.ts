/**
 * The password of root in the life of a cluster. After each run, the stored password works, or the run says how to
 * set or reset it. No password changes unasked, and none is printed, passed as an argument, recorded or emitted.
 */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { patience, runs } from "../../../generator/runs.ts";
import { Milvus } from "../secrets/milvus.ts";
import { program, World } from "../world.ts";

const flag = "--set-root-password";
const [older, newer] = ["2.6.26", "2.6.27"];

class Abandoned extends Error {}

/** What has really happened in all lives. A command does nothing in a state that it does not fit. */
const events = new Set<string>();

class Life {
  hasLogin = false;
  version = older;
  /** Each password that was ever stored, in order. */
  passwords = new Set<string>();
  /** The next run is killed after so many of its changes. */
  killAt: number | undefined;
  /** The user does not repeat the killed run, but goes on with the next command. */
  isAbandoned = false;
  command = "apply";
  log = "";

  constructor(target) {
    this.target = target;
    this.world = new World("");
    this.milvus = new Milvus(this.world, target);
  }

  async apply(...words) {
    const { killAt } = this;
    this.killAt = undefined;
    if (killAt !== undefined) {
      const { wasKilled } = await this.#run(words, killAt);
      if (wasKilled && this.isAbandoned) throw new Abandoned();
    }

    const result = await this.#run(words);
    const { needsLogin, stored, password } = this.milvus;
    const works = needsLogin && stored === password;
    if (this.hasLogin && !works)
      expect(result.said).toMatch(/explain passwords|--set-root-password/);
    else expect(result.exit).toBe(0);
    return result;
  }

  async #run(words, killAt = undefined) {
    const { world, milvus, target, version } = this;
    const login = this.hasLogin ? "authorization on { root generated secret root }" : "";
    world.edit(program(target, login, { version }));
    const { password, stored, needsLogin } = milvus;
    const ofContainer =
      target === "compose" ? milvus.variables?.COMMON_SECURITY_DEFAULTROOTPASSWORD : undefined;

    // The run is killed at the first call that follows a change of the secret, the password or the containers.
    const states = new Set();
    world.fault = () => {
      states.add(JSON.stringify([milvus.stored, milvus.password, milvus.variables]));
      return states.size > killAt ? "killed" : undefined;
    };
    const result = await world.apply(["--yes", ...words]);
    world.fault = () => undefined;
    const wasKilled = states.size > killAt;
    if (wasKilled) events.add(`${target}: killed ${this.command}`);
    this.log += `$ apply ${words.join(" ")}, kill at ${killAt}\n${result.said}\n`;

    const isRollback = words.includes("--rollback") && this.copy === undefined;
    const former = isRollback ? this.restored : (password ?? milvus.password);
    const isAsked = words.includes(flag) || (former === "Milvus" && (isRollback || !needsLogin));
    expect(isAsked ? [former, milvus.stored] : [former]).toContain(milvus.password);
    if (stored !== undefined || needsLogin) expect(milvus.stored).toBe(stored ?? ofContainer);

    if (milvus.stored) this.passwords.add(milvus.stored);
    this.#expectNoLeak(result.said);
    return { ...result, wasKilled };
  }

  #expectNoLeak(said) {
    const { host, calls, docker, kubernetes } = this.world;
    const { "deploy/.env": _, ...files } = host.files();
    const objects = [...kubernetes.objects.values()].filter(({ kind }) => kind !== "Secret");
    const visible = JSON.stringify([said, calls, files, [...docker.volumes], objects]);
    const spellings = [...this.passwords].flatMap((password) => [password, btoa(password)]);
    expect(spellings.filter((spelling) => visible.includes(spelling))).toEqual([]);
  }

  get isInOrder() {
    const { variables, needsLogin, stored, password } = this.milvus;
    return variables !== undefined && (!this.hasLogin || (needsLogin && stored === password));
  }
}

const commands = {
  apply: (life) => life.apply(),

  async "turn on"(life) {
    const isOpen = !life.hasLogin && life.isInOrder;
    life.hasLogin = true;
    await life.apply();
    if (isOpen) expect([life.isInOrder, life.milvus.wasPublic]).toEqual([true, false]);
  },

  async change(life) {
    const { milvus, isInOrder, hasLogin } = life;
    if (!hasLogin) return;

    milvus.stored = `planted-Pa55-${life.passwords.size}x`;
    const { exit, said } = await life.apply(flag);
    if (isInOrder) expect(exit).toBe(0);
    if (exit !== 0) {
      expect(said).toContain("reset");
      await commands.destroy(life);
      milvus.password = undefined;
      await life.apply(flag);
    }
    expect(life.isInOrder).toBe(true);
  },

  async "change with a client"(life) {
    const { milvus } = life;
    if (!milvus.needsLogin) return;

    milvus.password = `by-a-client-${life.log.length}`;
    await life.apply();
  },

  "old secret"(life) {
    [life.milvus.stored] = life.passwords;
    return life.apply();
  },

  "missing secret"(life) {
    life.milvus.stored = undefined;
    return life.apply();
  },

  /** On Compose, it has no `.env`. */
  "new clone"(life) {
    life.world.clone("");
    return life.apply();
  },

  async destroy({ world, milvus }) {
    const { stored } = milvus;
    expect((await world.destroy(["--yes"])).exit).toBe(0);
    expect(milvus.stored).toBe(stored);
  },

  /** Only Docker in memory has copies. */
  async upgrade(life) {
    const { docker } = life.world;
    if (life.target !== "compose" || life.restored || life.copy || !life.isInOrder) return;

    const [time, run] = [life.world.now(), docker.run.bind(docker)];
    docker.volumes.set(`shop-${older}`, {});
    // These are the helper containers that read the copy's state, and that end its rollback.
    docker.run = (words, options) => {
      if (words.includes("STATE=restored"))
        [life.milvus.password, life.restored, life.copy] = [life.copy, life.copy, undefined];
      if (words.at(-1).includes("date -u -r")) return `${time} ${time} changed`;
      return words.at(-1).includes("cat state") ? "changed" : run(words, options);
    };
    [life.copy, life.version] = [life.milvus.password, newer];
    await life.apply();
  },

  async rollback(life) {
    const { copy } = life;
    if (copy === undefined || !life.isInOrder) return;

    [life.version, life.killAt] = [older, undefined];
    await life.apply("--rollback");
    expect(life.restored).toBe(copy);
    events.add(copy === "Milvus" ? "rollback to the default" : "rollback to an own password");
    if (copy === "Milvus") expect(life.isInOrder).toBe(true);
  },
};

const step = fc.record({
  name: fc.constantFrom("turn on", "change", ...Object.keys(commands)),
  killAt: fc.constantFrom(undefined, undefined, 1, 2, 3),
  isAbandoned: fc.boolean(),
});
const lives = fc.record({
  target: fc.constantFrom("compose", "k8s"),
  steps: fc.array(step, { minLength: 5, maxLength: 8 }),
});

/** `change@2` is killed after its second change, and then repeated. `change@2!` is not repeated. */
function parseLife(target, text) {
  const steps = text.split(", ").map((title) => title.split("@"));
  return {
    target,
    steps: steps.map(([name, kill]) => ({
      name,
      killAt: kill && Number.parseInt(kill, 10),
      isAbandoned: kill?.endsWith("!"),
    })),
  };
}

const examples = [
  parseLife(
    "compose",
    "upgrade, turn on@1, rollback, change@1, old secret, destroy, missing secret",
  ),
  parseLife("compose", "turn on@2, upgrade, change, rollback, change"),
  parseLife("compose", "turn on@2!, new clone, change, change with a client, change"),
  parseLife("k8s", "turn on@2, change@1, change, old secret, missing secret"),
  parseLife("k8s", "turn on@1!, destroy, apply, change, change@1!, old secret, change"),
];

/** As the controller would. Without PVCs, `destroy` would leave no data. */
function createClaims({ kubernetes }) {
  for (const { metadata, spec } of kubernetes.all("statefulset"))
    for (const claim of spec.volumeClaimTemplates ?? []) {
      const name = `${claim.metadata.name}-${metadata.name}-0`;
      kubernetes.put({ kind: "PersistentVolumeClaim", metadata: { name }, spec: claim.spec });
    }
}

test("no order of commands loses, leaks or changes the password of root", {
  timeout: 8 * patience.timeout,
}, async () => {
  const property = fc.property(lives, async ({ target, steps }) => {
    const life = new Life(target);
    try {
      await life.apply();
      createClaims(life.world);
      for (const { name, killAt, isAbandoned } of steps) {
        life.log += `## ${name}\n`;
        Object.assign(life, { command: name, killAt, isAbandoned });
        await commands[name](life).catch((error) => {
          if (!(error instanceof Abandoned)) throw error;
        });
      }
      await life.apply();
    } catch (cause) {
      throw new Error(life.log, { cause });
    }
  });
  await fc.assert(property, { ...runs(8, ...examples), endOnFailure: true });

  expect([...events]).toEqual(
    expect.arrayContaining([
      ...["compose", "k8s"].flatMap((on) => [`${on}: killed turn on`, `${on}: killed change`]),
      "rollback to the default",
      "rollback to an own password",
    ]),
  );
});

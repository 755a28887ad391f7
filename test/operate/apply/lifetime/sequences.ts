/** Draws sequences of the commands, and runs them. */
import * as fc from "fast-check";
import { isRunning, kinds } from "./commands.ts";
import { Model } from "./model.ts";
import type { Ability, Site } from "./site.ts";
import { User } from "./user.ts";

/** With these, the last release leaves something that this one must read. */
const oldKinds = ["upgrade copy", "rollback", "move", "destroy", "backup"];

function createCommand(
  name: string,
  choice: number,
  variant?: string,
): fc.AsyncCommand<Model, User> {
  const { when, run, isLocal, needs } = kinds[name];
  const title = variant === undefined ? name : `${name} (${variant})`;
  return {
    toString: () => title,

    check(model) {
      const { steps, length, oldSteps } = model;
      if (steps.length >= length || steps.at(-1) === name) return false;
      if (steps.length < oldSteps && !oldKinds.includes(name)) return false;
      if (needs && !model.abilities.includes(needs)) return false;
      return when?.(model, variant) ?? true;
    },

    async run(model, user) {
      const { installed } = model;
      user.site.log(`## ${title}`);
      user.count(`command ${name}`);
      user.choice = choice;
      await run(user, variant);

      // A start has looked at the rows already.
      if (!isLocal && isRunning(model) && model.installed === installed) await user.checkRows();
      // A cluster that runs is the easy case, so a quarter of its states will do.
      if (!isLocal && (!isRunning(model) || choice < 15)) await user.checkGuard();
      model.steps.push(name);
      if (!isRunning(model)) model.oldSteps = 0;
    },
  };
}

export interface Sequence {
  readonly commands: Iterable<fc.AsyncCommand<Model, User>>;
  readonly length: number;
  readonly oldSteps: number;
}

/** Returns sequences of these lengths. More commands are drawn, because many cannot run in their turn. */
export function sequences(
  target: Site["target"],
  lengths: readonly number[],
): fc.Arbitrary<Sequence> {
  const weighted = Object.entries(kinds)
    .filter(([, { isForCompose }]) => !isForCompose || target === "compose")
    .map(([name, { weight, variants = [undefined] }]) => ({
      weight,
      arbitrary: fc
        .tuple(fc.nat(59), fc.constantFrom(...variants))
        .map(([choice, variant]) => createCommand(name, choice, variant)),
    }));

  return fc.noBias(
    fc.record({
      commands: fc.commands([fc.oneof(...weighted)], { maxCommands: 400, size: "max" }),
      length: fc.constantFrom(...lengths),
      oldSteps: fc.constantFrom(0, 0, 0, 0, 0, 0, 1, 2, 3),
    }),
  );
}

/** Returns the sequence of these commands, such as `upgrade copy (patch), destroy`. */
function parseSequence(text: string): Sequence {
  const commands = text.split(", ").map((title) => {
    const [name, variant] = title.split(/ \(|\)/);
    return createCommand(name, 0, variant);
  });
  return { commands, length: commands.length, oldSteps: 0 };
}

/** Each of these has once lost or hidden rows, or led to a remedy that failed. */
const formerFaults = [
  "upgrade copy (series), rollback, apply an edit (patch), rollback",
  "move, destroy, older commit, move",
  "upgrade copy (patch), plain (wipe), apply, rollback",
  "edit (setting), apply, older commit, move",
  "plain upgrade (down), apply",
  "plain up (series), evict",
  "include, plain (down), rename",
  "namesake (beside), destroy, namesake (unrelated)",
];

/** Returns those that a site with these abilities can run. */
export function listFormerFaults(abilities: readonly Ability[]): Sequence[] {
  const canRun = (title: string): boolean => {
    const { needs } = kinds[title.split(" (")[0]];
    return needs === undefined || abilities.includes(needs);
  };
  return formerFaults.filter((text) => text.split(", ").every(canRun)).map(parseSequence);
}

/** Installs a cluster, and runs the sequence. At its end, `apply` must lead to a Milvus with its rows. */
export async function runSequence(
  { commands, length, oldSteps }: Sequence,
  site: Site,
  tally: Map<string, number>,
): Promise<void> {
  const model = new Model();
  model.abilities = site.abilities;
  model.length = 1 + length;
  model.oldSteps = site.hasLastRelease ? oldSteps : 0;
  const user = new User(model, site, (event) => tally.set(event, (tally.get(event) ?? 0) + 1));

  user.edit({});
  await user.pursue("apply");
  model.steps.push("apply");

  await fc.asyncModelRun(() => ({ model, real: user }), commands);

  model.oldSteps = 0;
  site.log("## the last apply");
  if (kinds.apply.when(model) || !model.isRecorded) await kinds.apply.run(user);
}

/** Returns how often each command, refusal and remedy really ran. */
export function renderTally(tally: ReadonlyMap<string, number>): string {
  return [...tally]
    .sort()
    .map(([event, times]) => `${String(times).padStart(5)} ${event}\n`)
    .join("");
}

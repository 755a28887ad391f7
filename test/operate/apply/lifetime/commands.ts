/**
 * The sequences of commands in the life of a cluster. After each command, three promises hold:
 * the verdict on an edit depends neither on the checkout nor on whether the cluster runs; no row is lost, except by a
 * rollback, a restore or a new `allow`; and a printed remedy leads from each refusal to a Milvus with its rows.
 */
import assert from "node:assert/strict";
import fc from "fast-check";
import { isOlder, Model, raise, seriesOf } from "./model.ts";
import { type Site, versions } from "./site.ts";
import { User } from "./user.ts";

interface Kind {
  readonly weight: number;
  readonly variants?: readonly string[];
  /** It touches only the checkout. */
  readonly isLocal?: boolean;
  readonly isForCompose?: boolean;
  when?(model: Model, variant: string): boolean;
  run(user: User, variant: string): unknown;
}

const isRunning = (model: Model) => model.state === "running";
/** Nothing can tell what ran on data that has neither containers nor a record, so no harmful edit is tried there. */
const isKnown = (model: Model) => model.installed !== undefined && !model.isUnknown;
const canUpgrade = (model: Model) =>
  isKnown(model) && model.installed.program.version !== versions.at(-1);

function edit(user: User, what: string): void {
  const { model } = user;
  const { version } = model.installed?.program ?? model.program;
  if (what === "place") user.edit({ place: model.newPlace });
  else if (what === "setting") user.edit({ setting: model.nextNumber() });
  else user.edit({ version: raise(version, what) });
}

function editAndRun(user: User, what: string, line: string): Promise<void> {
  edit(user, what);
  return user.pursue(line);
}

function upgrade(method: string, weight: number): Kind {
  return {
    weight,
    variants: ["patch", "series"],
    when: canUpgrade,
    run: (user, by) => editAndRun(user, by, `apply --upgrade ${method}`),
  };
}

/** Kills a command at one of its steps. The user then goes on in one of four ways. */
async function kill(user: User, line: string): Promise<void> {
  const { model, site, choice } = user;
  user.checkOut(model.installed);
  if (line === "apply --rollback") user.edit({ version: model.copies.at(-1).program.version });
  else if (line !== "destroy") edit(user, line === "apply --move" ? "place" : "patch");

  const stepCount = line.includes("--") ? 5 : 1;
  const { outcome } = await user.run(line, { killAt: 1 + (choice % stepCount) });
  if (outcome === "done") return;

  const sequel = outcome === "killed" ? ["again", "clone", "apply", "back"][choice % 4] : "again";
  if (sequel === "clone") site.clone(true);
  if (sequel === "back" && line === "apply --upgrade copy") {
    user.checkOut(model.installed);
    await user.pursue("apply --rollback");
  } else await user.pursue(sequel === "apply" ? "apply" : line);
  model.isInterrupted = false;
}

/** Returns the commit with which the backup is restored: the installed one if it can read the backup. */
function findRestoringCommit({ backup, installed = backup }: Model) {
  if (backup === undefined) return undefined;
  const [saved, ran] = [backup.program, installed.program];
  if (seriesOf(saved.version) === seriesOf(ran.version) && !isOlder(ran.version, saved.version))
    return installed;
  return saved.place === ran.place ? backup : undefined;
}

/** A command with a rare condition has a high weight, so that it often runs once it can. */
const kinds: Record<string, Kind> = {
  write: { weight: 1, isLocal: true, when: isRunning, run: (user) => user.checkRows() },
  edit: { weight: 3, isLocal: true, variants: ["setting", "patch", "series", "place"], run: edit },
  build: {
    weight: 6,
    isLocal: true,
    when: (model) => model.program !== model.installed?.program,
    run: (user) => user.run("build"),
  },
  clone: {
    weight: 3,
    isLocal: true,
    variants: ["with output", "without output"],
    run: ({ site }, variant) => site.clone(variant === "with output"),
  },
  "older commit": {
    weight: 6,
    isLocal: true,
    when: (model) => model.commits.length > 1,
    run: (user) => user.checkOut(user.model.commits[user.choice % (user.model.commits.length - 1)]),
  },

  apply: {
    weight: 14,
    when: (model) => !isRunning(model) || model.program !== model.installed.program,
    run(user) {
      // Earlier output then stands in for the record, so it must be that of the installed commit.
      if (user.model.isUnknown) user.checkOut(user.model.installed);
      return user.pursue("apply");
    },
  },
  "apply an edit": {
    weight: 4,
    variants: ["patch", "series", "place"],
    when: isKnown,
    run: (user, what) => editAndRun(user, what, "apply"),
  },
  "upgrade copy": upgrade("copy", 5),
  "upgrade in-place": upgrade("in-place", 2),
  "upgrade rolling": upgrade("rolling", 1),
  rollback: {
    weight: 9,
    when: (model) => isKnown(model) && model.upgradedFrom !== undefined,
    run(user) {
      user.edit({ version: user.model.upgradedFrom.program.version });
      return user.pursue("apply --rollback");
    },
  },
  "plain undo and rollback": {
    weight: 4,
    when: (model) =>
      isRunning(model) && model.copies.at(-1)?.program.place === model.installed.program.place,
    async run(user) {
      const copy = user.model.copies.at(-1);
      user.checkOut(copy);
      await user.site.plain("undo", copy.id);
      await user.pursue("apply --rollback");
    },
  },
  move: { weight: 3, when: isKnown, run: (user) => editAndRun(user, "place", "apply --move") },
  "delete the copy": {
    weight: 4,
    when: (model) => isKnown(model) && (model.hasMoved || model.upgradedFrom !== undefined),
    run: (user) => user.pursue("apply --delete-copy"),
  },
  destroy: {
    weight: 7,
    when: (model) => model.state !== "removed",
    run: (user) => user.pursue("destroy"),
  },
  kill: {
    weight: 5,
    variants: ["apply", "destroy", "apply --upgrade copy", "apply --move", "apply --rollback"],
    when: (model, line) =>
      isRunning(model) &&
      (line === "apply --rollback" ? model.copies.length > 0 : canUpgrade(model)),
    run: kill,
  },

  backup: {
    weight: 3,
    isForCompose: true,
    when: (model) => isRunning(model) && model.backup === undefined,
    async run(user) {
      const { model, site } = user;
      user.checkOut(model.installed);
      await site.backUp();
      model.backup = { ...model.installed, rows: model.rows };
    },
  },
  restore: {
    weight: 7,
    isForCompose: true,
    when: (model) => findRestoringCommit(model) !== undefined,
    async run(user) {
      const { model, site } = user;
      model.installed = findRestoringCommit(model);
      model.rows = model.backup.rows;
      model.state = "stopped";
      user.checkOut(model.installed);
      await site.restore();
      await user.pursue("apply");
    },
  },

  "plain up": {
    weight: 2,
    variants: ["setting", "patch"],
    when: (model) => model.installed !== undefined,
    async run(user, what) {
      const { model, site } = user;
      user.checkOut(model.installed);
      edit(user, what);
      assert.equal((await user.run("build")).outcome, "done");
      await site.plain("up", site.commit());
      model.isRecorded &&= what === "setting";
      await user.noteStart();
    },
  },
  plain: {
    weight: 5,
    variants: ["stop", "down", "wipe"],
    when: (model, command) =>
      command === "wipe" ? model.commits.length > 1 && isKnown(model) : isRunning(model),
    async run({ model, site }, command) {
      await site.plain(command, model.installed.id);
      model.state = command === "stop" ? "stopped" : "removed";
      if (command !== "wipe") return;

      [model.installed, model.rows, model.copies] = [undefined, [], []];
      model.usedAllows.clear();
    },
  },
};

/** With these, the last release leaves something that this one must read. */
const oldKinds = ["upgrade copy", "rollback", "move", "destroy", "backup"];

function createCommand(
  name: string,
  choice: number,
  variant?: string,
): fc.AsyncCommand<Model, User> {
  const { when, run, isLocal } = kinds[name];
  const title = variant === undefined ? name : `${name} (${variant})`;
  return {
    toString: () => title,

    check(model) {
      const { steps, length, oldSteps } = model;
      if (steps.length >= length || steps.at(-1) === name) return false;
      if (steps.length < oldSteps && !oldKinds.includes(name)) return false;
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
export const formerFaults = [
  "upgrade copy (series), rollback, apply an edit (patch), rollback",
  "move, destroy, older commit, move",
  "upgrade copy (patch), plain (wipe), apply, rollback",
  "edit (setting), apply, older commit, move",
].map(parseSequence);

/** Installs a cluster, and runs the sequence. At its end, `apply` must lead to a Milvus with its rows. */
export async function runSequence(
  { commands, length, oldSteps }: Sequence,
  site: Site,
  tally: Map<string, number>,
): Promise<void> {
  const model = new Model();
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

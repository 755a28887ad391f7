/**
 * The commands in the life of a cluster. After each command, three promises hold:
 * the verdict on an edit depends neither on the checkout nor on whether the cluster runs; no row is lost, except by a
 * rollback, a restore or a new `allow`; and a printed remedy leads from each refusal to a Milvus with its rows.
 */
import assert from "node:assert/strict";
import { isOlder, type Model, raise, seriesOf } from "./model.ts";
import { type Ability, versions } from "./site.ts";
import type { User } from "./user.ts";

interface Kind {
  readonly weight: number;
  readonly variants?: readonly string[];
  /** It touches only the checkout. */
  readonly isLocal?: boolean;
  readonly isForCompose?: boolean;
  readonly needs?: Ability;
  when?(model: Model, variant: string): boolean;
  run(user: User, variant: string): unknown;
}

export const isRunning = (model: Model) => model.state === "running";
/** Without containers and a current record, only the output of the installed commit tells what ran. */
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
    needs: method === "in-place" ? undefined : "scripts",
    variants: ["patch", "series"],
    when: canUpgrade,
    run: (user, by) => editAndRun(user, by, `apply --upgrade ${method}`),
  };
}

/** Kills a command at one of its steps. The user then goes on in one of four ways. */
async function kill(user: User, line: string): Promise<void> {
  const { model, choice } = user;
  user.checkOut(model.installed);
  if (line === "apply --rollback") user.edit({ version: model.copies.at(-1).program.version });
  else if (line !== "destroy") edit(user, line === "apply --move" ? "place" : "patch");

  const stepCount = line.includes("--") ? 5 : 1;
  const { outcome } = await user.run(line, { killAt: 1 + (choice % stepCount) });
  if (outcome === "done") return;

  const sequel = outcome === "killed" ? ["again", "clone", "apply", "back"][choice % 4] : "again";
  if (sequel === "clone") user.clone(true);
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

/** Builds an edit of the installed commit, and installs it with the commands that `build` prints. */
async function installByHand(user: User, what: string): Promise<void> {
  const { model, site } = user;
  user.checkOut(model.installed);
  edit(user, what);
  assert.equal((await user.run("build")).outcome, "done");
  await site.plain("up", site.commit());
  model.isRecorded &&= what === "setting";
  await user.noteStart();
}

/** Changes what is around the installed program, and applies it. */
function rearrange(weight: number, change: (user: User) => void): Kind {
  return {
    weight,
    needs: "folders",
    when: (model) => model.installed !== undefined,
    run(user) {
      user.checkOut(user.model.installed);
      change(user);
      return user.pursue("apply");
    },
  };
}

/** A command with a rare condition has a high weight, so that it often runs once it can. */
export const kinds: Record<string, Kind> = {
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
    run: (user, variant) => user.clone(variant === "with output"),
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
  move: {
    weight: 3,
    needs: "scripts",
    when: isKnown,
    run: (user) => editAndRun(user, "place", "apply --move"),
  },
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
    needs: "scripts",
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

  "name the service": {
    weight: 6,
    isForCompose: true,
    needs: "names",
    variants: ["milvus", "db", "standalone"],
    when: (model, service) =>
      isKnown(model) && service !== (model.installed.program.service ?? "standalone"),
    run(user, service) {
      user.checkOut(user.model.installed);
      user.edit({ service });
      return user.pursue("apply");
    },
  },
  rename: rearrange(4, ({ model, site }) => {
    site.rename(`shop-${model.nextNumber()}`);
    model.isRenamed = true;
  }),
  include: rearrange(3, (user) => user.include(undefined)),
  namesake: {
    weight: 3,
    needs: "folders",
    variants: ["beside", "unrelated"],
    when: (model) => model.installed !== undefined,
    async run({ model, site, choice, count }, where) {
      const line = ["apply", "destroy", "apply --upgrade in-place"][choice % 3];
      const { codes } = await site.runNamesake(line, model.installed.program, where);
      assert.deepEqual(codes, ["foreign-project"], "a second program gets the cluster");
      count(`refusal ${codes}`);
    },
  },
  evict: {
    weight: 8,
    needs: "eviction",
    when: isRunning,
    async run(user) {
      user.site.drain(true);
      await user.checkDowngrade();
      user.site.drain(false);
    },
  },

  "plain up": {
    weight: 4,
    variants: ["setting", "patch", "series"],
    when: (model) => model.installed !== undefined,
    run: installByHand,
  },
  "plain upgrade": {
    weight: 3,
    variants: ["stop", "down"],
    when: canUpgrade,
    async run(user, command) {
      await installByHand(user, "series");
      await kinds.plain.run(user, command);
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

/** A user who runs commands, follows the printed remedies, and compares each result with the model. */
import assert from "node:assert/strict";
import { type Commit, type Hazard, isOlder, type Model, raise, type Saved } from "./model.ts";
import { readAdvice, readRemedies } from "./remedies.ts";
import { type Program, type Result, type RunOptions, type Site, versions } from "./site.ts";

const refusalCodes: Record<Hazard, readonly string[]> = {
  older: ["older-milvus"],
  series: ["other-milvus-line"],
  place: ["data-left-behind", "outdated-data", "immutable-field", "refused-claim"],
  login: ["first-start-setting"],
  project: ["other-project"],
};

const mostRemedies = 5;

export class User {
  readonly model: Model;
  readonly site: Site;
  readonly count: (event: string) => void;
  /** Chooses among several remedies, and among several dry runs. */
  choice = 0;

  constructor(model: Model, site: Site, count: (event: string) => void) {
    this.model = model;
    this.site = site;
    this.count = count;
  }

  get isOnLastRelease(): boolean {
    return this.model.steps.length < this.model.oldSteps;
  }

  edit(changes: Partial<Program>): void {
    this.model.program = { ...this.model.program, ...changes };
    this.site.log(`edit: ${JSON.stringify(this.model.program)}`);
    this.site.edit(this.model.program);
  }

  checkOut({ id, program }: Commit): void {
    this.model.program = program;
    this.model.outputVersion = program.version;
    this.site.log(`check out: ${JSON.stringify(program)}`);
    this.site.checkOut(id);
  }

  clone(hasOutput: boolean): void {
    if (!hasOutput) this.model.outputVersion = undefined;
    this.site.clone(hasOutput);
  }

  include(name: string | undefined): void {
    this.model.isNamedByFolder = name === undefined;
    this.site.include(name);
  }

  /** Returns the result of one command, which must agree with the model. */
  async run(line: string, options: RunOptions = {}): Promise<Result> {
    const { model, site, isOnLastRelease: isLastRelease } = this;
    const result = await site.milvusc(line, { ...options, isLastRelease });
    this.count(`${line}: ${result.outcome}${isLastRelease ? " by the last release" : ""}`);
    for (const code of result.codes) this.count(`refusal ${code}`);

    const isCertain = !model.isInterrupted && result.outcome !== "killed";
    if (line === "apply" && isCertain) this.#checkVerdict(model.program, result);
    if (result.outcome === "killed") model.isInterrupted = true;
    if (result.outcome === "done" && line === "build") model.outputVersion = model.program.version;
    if (result.outcome !== "done" || line === "build") return result;

    if (line === "apply --delete-copy") [model.copies, model.hasMoved] = [[], false];
    else if (line === "destroy") this.#noteRemoval();
    else await this.#noteApplied(line, result);
    return result;
  }

  /** Runs a command. Unless it ends well, one of the printed remedies must lead to a Milvus with its rows. */
  async pursue(line: string): Promise<void> {
    assert(await this.#reach(line, {}, []), `no printed remedy of \`${line}\` leads anywhere`);
  }

  /** Notes that the program of the checkout has started. */
  async noteStart(): Promise<void> {
    const { model, site } = this;
    model.installed = { id: site.commit(), program: model.program };
    model.commits.push(model.installed);
    model.outputVersion = model.program.version;
    model.state = "running";
    model.isInterrupted = false;
    await this.checkRows();
  }

  /** Each look also writes a row, so that no earlier state of the data passes for the present one. */
  async checkRows(): Promise<void> {
    const { model, site } = this;
    const row = { name: `row-${model.nextNumber()}`, time: site.now() };
    const stores = await site.readAndWrite(row.name);
    const names = model.rows.map(({ name }) => name);
    for (const { rows } of stores)
      assert.deepEqual(rows, names, `rows ${rows} in place of ${names}`);
    model.rows = [...model.rows, row];

    const [{ starts }] = stores;
    const isInOrder = starts.every((version, at) => !isOlder(version, starts[at - 1] ?? version));
    assert(isInOrder, `an older Milvus has started on newer data: ${starts}`);
    assert.equal(starts.at(-1), model.installed.program.version);
  }

  /** Plans one harmful edit from a new clone. */
  async checkGuard(): Promise<void> {
    const { model, site } = this;
    if (model.installed === undefined || this.isOnLastRelease) return;
    if (model.isUnknown) return await this.checkDowngrade(model.installed.id);

    const { program } = model.installed;
    const edits = [
      { version: versions[versions.indexOf(program.version) - 1] ?? program.version },
      { version: raise(program.version, "series") },
      { place: program.place === 0 ? 1 : program.place - 1 },
      { hasLogin: true },
    ];
    const harmful = edits
      .map((edit) => ({ ...program, ...edit }))
      .filter((edited) => model.listHazards(edited).length > 0);
    const edited = harmful[this.choice % harmful.length];

    site.log(`plan: ${JSON.stringify(edited)}`);
    this.#checkVerdict(edited, await site.plan(edited));
    this.count(`dry run of a harmful edit, ${model.state}`);
  }

  /** Plans the last older version that has run, from a new clone or beside the output of a commit. */
  async checkDowngrade(commit?: number): Promise<void> {
    const { commits, installed } = this.model;
    const older = commits.findLast(({ program }) =>
      isOlder(program.version, installed.program.version),
    );
    if (older === undefined) return;

    const edited = { ...installed.program, version: older.program.version };
    this.#checkVerdict(edited, await this.site.plan(edited, commit));
    this.count(commit === undefined ? "dry run of a downgrade" : "dry run beside newer output");
  }

  #checkVerdict(program: Program, { outcome, codes, said }: Result): void {
    const { installed, isInDoubt, state } = this.model;
    const advised = /`milvus ([\d.]+)`/.exec(readAdvice(said).trim().split("\n")[0])?.[1];
    assert(
      !advised || !isOlder(advised, installed.program.version),
      "the first advice is a downgrade",
    );

    const hazards = this.model.listHazards(program);
    const verdict = `the ${state} cluster gets the verdict "${[outcome, ...codes]}"`;
    if (hazards.length === 0) this.count("harmless apply");
    if (outcome === "refused" && isInDoubt && /can't tell which Milvus/.test(said)) {
      if (hazards.length === 0) this.count(`false stop: ${codes}`);
    } else if (hazards.length === 0) assert(outcome === "done", `${verdict} on a harmless program`);
    else {
      const expected = hazards.flatMap((hazard) => refusalCodes[hazard]);
      const isRefused = codes.some((code) => expected.includes(code));
      assert(isRefused, `${verdict} in spite of the hazard "${hazards}"`);
    }
  }

  /** A remedy may hold only under a condition, as in "to go back". If it is refused too, the next one is tried. */
  async #reach(line: string, options: RunOptions, path: readonly string[]): Promise<boolean> {
    const { model, site } = this;
    const { program, installed, copies, hasMoved, outputVersion, isNamedByFolder } = model;
    const attempt = JSON.stringify([
      line,
      options,
      program,
      installed,
      copies.length,
      hasMoved,
      outputVersion,
      isNamedByFolder,
    ]);
    if (path.includes(attempt) || path.length > mostRemedies) return false;

    const result = await this.run(line, options);
    if (result.outcome === "done") return true;

    const remedies = readRemedies(result, line, model, site.target);
    for (const index of remedies.keys()) {
      const { name, steps } = remedies[(index + this.choice) % remedies.length];
      site.log(`remedy: ${name}`);

      let isReached = true;
      for (const { line, edit, takeOver, project, dropsOutput } of steps) {
        if (!isReached) break;
        if (project) this.include(project);
        if (dropsOutput) this.clone(false);
        this.edit({ ...program, allow: program.allow, ...edit });
        isReached = await this.#reach(line, { takeOver }, [...path, attempt]);
      }
      this.count(`remedy "${name}": ${isReached ? "works" : "refused"}`);
      if (isReached) return true;
    }
    return false;
  }

  #noteRemoval(): void {
    const { model } = this;
    if (model.state !== "removed") model.isRecorded = !this.isOnLastRelease;
    model.state = "removed";
  }

  async #noteApplied(line: string, { said }: Result): Promise<void> {
    const { model } = this;
    const { program, installed, rows } = model;
    const copy = line === "apply --rollback" ? model.findCopy(program.version) : undefined;

    const isSettled = {
      older: copy !== undefined,
      series: line.startsWith("apply --upgrade"),
      place: line === "apply --move",
    };
    const open = model.listHazards().filter((hazard) => !isSettled[hazard]);
    assert(open.length === 0, `\`${line}\` has passed in spite of the hazard "${open}"`);

    if (copy) this.#noteRollback(copy, said);
    if (
      installed &&
      line === "apply --upgrade copy" &&
      program.version !== installed.program.version
    ) {
      model.copies.push({ ...installed, rows });
      model.upgradedFrom = installed;
    }
    if (installed && program.place !== installed.program.place) {
      if (isSettled.place) model.hasMoved = true;
      else model.rows = [];
    }
    if (program.allow !== undefined) model.usedAllows.add(program.allow);

    model.isRecorded = !this.isOnLastRelease;
    await this.noteStart();
  }

  #noteRollback(copy: Saved, said: string): void {
    const { model } = this;
    const time = Date.parse(/since (\d{4}-\S+Z)/.exec(said)?.[1]);
    assert(time > 0, "the rollback does not say since when writes are lost");
    const unannounced = model.rows.filter((row) => !copy.rows.includes(row) && row.time < time);
    assert.deepEqual(unannounced, [], "the rollback loses rows from before the time that it names");

    model.rows = copy.rows;
    // The later copies have writes that this rollback has given up.
    model.copies = model.copies.slice(0, model.copies.indexOf(copy));
  }
}

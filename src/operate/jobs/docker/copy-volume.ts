/**
 * The volume PROJECT-VERSION has an upgrade's rollback copy and its state, so that any checkout can go on:
 *
 *     complete/    a folder for each store
 *     listings     a checksum of the names and sizes in each of these folders
 *     fingerprint  shows whether the stores have run since the copy
 *     files.tar    empty, unless an upgrade.sh of milvusc 0.19 or earlier has saved the old files in it
 *     state        `copied`, `changed VERSION`, `restoring` or `restored`. A restored copy is used up
 */

import { hasRollbackMarker } from "../../apply/procedures/launch.ts";
import { createKeeper, findKeepers, removeKeepers } from "../../cluster/docker/keepers.ts";
import { askHelper, copyLocation, eraseLocation, fingerprintOf, isFolder } from "./locations.ts";
import type { Site } from "./site.ts";

export interface StoreData {
  /** It names the store's folder in the copy. */
  readonly name: string;
  readonly location: string;
}

const printState =
  "cd /from; if [ ! -d complete ]; then :; elif [ -e state ]; then cat state; else echo unknown; fi";

/** The new name comes first, so that a half-deleted copy doesn't pass for a complete one. */
const deleteFiles = `
cd /to
! ls | grep -qvEx "complete|partial|outdated|listings|fingerprint|files.tar|state|next|lost.found" ||
  fail "the volume for the rollback copy contains files that are not from an upgrade. Nothing was deleted."
[ ! -e complete ] || mv complete outdated
rm -rf ./*`;

const markComplete = `
cd /to
printf %s "$LISTINGS" >listings
printf %s "$FINGERPRINT" >fingerprint
tar -cf files.tar -T /dev/null
mkdir -p partial; echo copied >state; sync -f .; mv partial complete; sync -f .`;

/** A copy of milvusc 0.7 has no listings. */
const checkListing = `
[ -d "/from/complete/$NAME" ] || fail "the rollback copy is missing $NAME."
[ ! -e /from/listings ] || grep -qFx "$NAME $(listing "/from/complete/$NAME")" /from/listings ||
  fail "the copy of $NAME has changed since it was made."`;

export class CopyVolume {
  readonly name: string;
  /** Undefined unless the copy is complete. */
  state: "copied" | "changed" | "restoring" | "restored" | undefined;
  /** The Milvus that was last started on the data, in the state `changed`. */
  startedVersion: string | undefined;
  readonly #site: Site;
  readonly #version: string;

  constructor(site: Site, version: string, name = `${site.project}-${version}`) {
    this.name = name;
    this.#site = site;
    this.#version = version;
  }

  /** Reads the state. Docker creates the volume if it's missing. */
  async read(): Promise<void> {
    const text = await askHelper(this.#site, printState, { from: this.name });
    const [word, version] = (text === "unknown" ? this.#readFromCheckout() : text).split(" ");
    const states = ["copied", "restoring", "restored"] as const;
    this.state = word ? (states.find((state) => state === word) ?? "changed") : undefined;
    this.startedVersion = version;
  }

  /** milvusc 0.7 kept the state in the checkout. */
  #readFromCheckout(): string {
    const { built, host } = this.#site.run.session;
    if (hasRollbackMarker(host, host.paths.join(built.folder, "compose.yaml"))) return "restoring";
    return built.read(`.milvus-${this.#version}/state`)?.text.trim() || "changed";
  }

  async setState(state: "changed" | "restoring" | "restored", version?: string): Promise<void> {
    const task = 'cd /to; echo "$STATE" >next; sync -f .; mv next state; sync -f .';
    const variables = { STATE: version ? `${state} ${version}` : state };
    await askHelper(this.#site, task, { to: this.name, variables });
    this.state = state;
    this.startedVersion = version;
  }

  /** DELETES the copy, but not its volume. */
  async empty(isCleanUp = false): Promise<void> {
    const { engine } = this.#site;
    await askHelper(this.#site, deleteFiles, { to: this.name, isCleanUp });
    this.state = undefined;
    for (const command of removeKeepers(engine, await findKeepers(engine, this.name)))
      await engine.tools.read(command);
  }

  /** A part of a copy is of no use, and may have filled the disk that the stores need. */
  async deleteIfPartial(): Promise<void> {
    if (this.state === undefined) await this.empty(true);
  }

  /** Copies the stores. The copy only counts once `beforeCompletion` has passed. */
  async save(stores: readonly StoreData[], beforeCompletion: () => Promise<void>): Promise<void> {
    let listings = "";
    for (const { name, location } of stores) {
      const copy = { name, from: location, to: this.name };
      listings += `${name} ${await copyLocation(this.#site, copy, { TO: `/partial/${name}` })}\n`;
    }
    const variables = { LISTINGS: listings, FINGERPRINT: await this.#fingerprint(stores) };

    await beforeCompletion();
    await this.#keep();
    await askHelper(this.#site, markComplete, { to: this.name, variables });
    this.state = "copied";
  }

  /** Returns whether no store has run since the copy. */
  async isCurrent(stores: readonly StoreData[]): Promise<boolean> {
    const task = "[ ! -e /from/fingerprint ] || cat /from/fingerprint";
    const saved = await askHelper(this.#site, task, { from: this.name });
    return saved === (await this.#fingerprint(stores)).trimEnd();
  }

  /** Throws unless the copy has each store, with the files that were copied. */
  async verify(stores: readonly StoreData[]): Promise<void> {
    for (const { name } of stores)
      await askHelper(this.#site, checkListing, { from: this.name, variables: { NAME: name } });
  }

  /** DELETES the stores' data, and copies the old data back. */
  async restore(stores: readonly StoreData[]): Promise<void> {
    // The folder of one store may be inside that of another. The outer one comes first, and its copy has both.
    const ordered = stores.toSorted((a, b) => a.location.length - b.location.length);
    for (const { location } of ordered) await eraseLocation(this.#site, location);
    for (const { name, location } of ordered) {
      if (isFolder(location)) await eraseLocation(this.#site, location);
      const copy = { name, from: this.name, to: location };
      await copyLocation(this.#site, copy, { FROM: `/complete/${name}` });
    }
  }

  async #keep(): Promise<void> {
    const { engine, helperImage } = this.#site;
    await engine.tools.read(createKeeper(engine, this.name, [this.name], helperImage));
  }

  async #fingerprint(stores: readonly StoreData[]): Promise<string> {
    let text = "";
    for (const { location } of stores) text += `${await fingerprintOf(this.#site, location)}\n`;
    return text;
  }
}

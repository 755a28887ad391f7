/** Reads the releases of an upstream project from a Git clone, without touching its working tree. */
import { execFileSync } from "node:child_process";
import { mkdirSync } from "node:fs";
import { compareVersions } from "../../../src/catalog/version.ts";

export class Clone {
  readonly folder: string;
  /** What precedes the version in a release's tag. */
  readonly #prefix: string;

  constructor(folder: string, prefix = "v") {
    this.folder = folder;
    this.#prefix = prefix;
  }

  /** Returns the versions that have a tag, the oldest first. Pre-releases and hotfixes are left out. */
  listReleases(): readonly string[] {
    const pattern = new RegExp(`(?<=^${this.#prefix})\\d+\\.\\d+\\.\\d+$`, "gm");
    const versions = this.#git("tag", "--list").toString().match(pattern);
    if (versions === null)
      throw new Error(`${this.folder} has no tags such as ${this.#prefix}1.2.3. Fetch its tags.`);
    return versions.toSorted(compareVersions);
  }

  commitOf(version: string): string {
    return this.#git("rev-parse", "--short=11", `${this.#tag(version)}^{commit}`)
      .toString()
      .trim();
  }

  read(version: string, path: string): string {
    return this.#git("show", `${this.#tag(version)}:${path}`).toString();
  }

  listFiles(version: string, ...folders: readonly string[]): readonly string[] {
    const names = this.#git("ls-tree", "-r", "--name-only", this.#tag(version), ...folders);
    return names.toString().split("\n").filter(Boolean);
  }

  /** Returns each match of an extended regular expression, one on each line. */
  search(version: string, pattern: string, ...paths: readonly string[]): string {
    return this.#git("grep", "-hoE", pattern, this.#tag(version), "--", ...paths).toString();
  }

  unpack(version: string, path: string, target: string): void {
    mkdirSync(target, { recursive: true });
    const input = this.#git("archive", `${this.#tag(version)}:${path}`);
    execFileSync("tar", ["-x", "-C", target], { input });
  }

  #tag(version: string): string {
    return `refs/tags/${this.#prefix}${version}`;
  }

  #git(...words: readonly string[]): Buffer {
    return execFileSync("git", ["-C", this.folder, ...words], {
      maxBuffer: 2 ** 30,
      stdio: "pipe",
    });
  }
}

/**
 * Collects the files that Kustomize or Helm needs to render the old or the new side of a comparison. A repository is
 * untrusted, so each path is checked to stay inside it, and the tool runs on a copy of only the checked files.
 */
import type { CopiedFile, Files, RenderJob } from "../../../base/host/host.ts";
import { isWrittenInside, staysInside } from "../../../base/host/paths.ts";
import { positionAt } from "../../../base/text/lines.ts";
import type { Span } from "../../../base/text/source.ts";
import type { YamlFile } from "../../../view/node.ts";
import { loadYaml } from "../../../view/yaml.ts";

/** Why a side is not rendered. The message is a clause for the user, and quotes nothing from a file. */
export class NotRendered extends Error {
  override readonly name = "NotRendered";
}

/** Thrown if the tool has run, and has given no usable output. */
export class RenderFailure extends NotRendered {}

export interface CheckedJob extends RenderJob {
  /** The absolute paths in the repository of the files that the job loads. */
  readonly loaded: ReadonlySet<string>;
}

export function lineOf({ source, start }: Span): string {
  return `${source.name}:${positionAt(source, start).line}`;
}

/** The old or the new side of the comparison. `files` reads it, from a commit or from the disk. */
export interface RenderSide {
  readonly files: Files;
  readonly disk: Files;
  /** The absolute path of the repository. No reference may lead out of it. */
  readonly top: string;
  /** Tells whether Git ignores a file. A commit lacks such a file, so the one on the disk serves both sides. */
  readonly isIgnored?: ((path: string) => boolean) | undefined;
}

export interface CheckedPath {
  readonly path: string;
  readonly kind: "file" | "directory";
  /** Where the path is read: in the commit, or on the disk. */
  readonly files: Files;
}

const mostFiles = 5000;

/** What Kustomize or Helm may take for a URL or a Git repository, even if a folder has that name. */
const remote = /[:?\\]|^[^/]*@|^github\.com\//i;

export class RenderCopy {
  readonly side: RenderSide;
  /** The collected files, by their paths in the copy. */
  readonly files = new Map<string, CopiedFile>();
  /** The absolute paths of the files that `find` has found. */
  readonly loaded = new Set<string>();

  constructor(side: RenderSide) {
    this.side = side;
  }

  /** The path in the copy, which has the layout of the repository. */
  pathOf(path: string): string {
    const { paths, cwd } = this.side.disk;
    const below = paths.relative(this.side.top, paths.resolve(cwd, path)).replaceAll("\\", "/");
    return below === "" ? "files" : `files/${below}`;
  }

  /** Checks the path `written`, relative to `folder`. `referrer` says where it is written, for messages. */
  follow(folder: string, written: string, referrer: string): CheckedPath {
    const { paths } = this.side.disk;
    if (remote.test(written)) throw new NotRendered(`${referrer} refers to a remote resource`);
    if (paths.isAbsolute(written))
      throw new NotRendered(`${referrer} points outside the repository`);
    const entry = this.find(paths.join(folder, written), referrer);
    if (entry === undefined)
      throw new NotRendered(`${referrer} refers to a file that doesn't exist`);
    return entry;
  }

  /** Checks a path, and throws if it leaves the repository. Returns undefined if there is no such file or folder. */
  find(path: string, referrer = path): CheckedPath | undefined {
    const { files, disk, top, isIgnored } = this.side;
    const full = disk.paths.resolve(disk.cwd, path);
    const outside = new NotRendered(`${referrer} points outside the repository`);
    if (!isWrittenInside(disk, full, [top])) throw outside;
    const isOnlyOnDisk = files.kindOf(path) === "nothing" && disk.kindOf(path) !== "nothing";
    const own = isOnlyOnDisk && isIgnored?.(path) ? disk : files;
    for (let above = full; above !== top; above = disk.paths.dirname(above)) {
      const isLink = own.kindOf(above) === "link";
      // In a commit, a link that leaves the repository leads to nothing, which counts as outside too.
      if (isLink && !this.#staysInside(own, above)) throw outside;
      // A link to a folder is refused, because `..` behind it would mean another folder in the copy.
      if (isLink && own.kindFollowingLinks(above) !== "file")
        throw new NotRendered(`${referrer} goes through a symbolic link to a folder`);
    }
    const kind = own.kindFollowingLinks(path);
    if (kind === "file") this.loaded.add(full);
    return kind === "file" || kind === "directory" ? { path, kind, files: own } : undefined;
  }

  #staysInside(files: Files, link: string): boolean {
    if (files.kindFollowingLinks(link) === "nothing") return false;
    return files !== this.side.disk || staysInside(files, link, [this.side.top]);
  }

  /** Copies a file as it is, unless the copy has a checked text for it. */
  add({ path, files }: CheckedPath, as = this.pathOf(path)): void {
    if (!this.files.has(as)) this.#set(as, { path, isInCommit: files !== this.side.disk });
  }

  write(as: string, text: string): void {
    this.#set(as, { text });
  }

  #set(as: string, file: CopiedFile): void {
    if (this.files.size >= mostFiles) throw new NotRendered(`it has more than ${mostFiles} files`);
    this.files.set(as, file);
  }
}

export function yamlOf({ path, files }: CheckedPath): YamlFile {
  const reading = files.read(path);
  const file = reading.kind === "text" && loadYaml({ name: path, text: reading.text }).value;
  if (!file) throw new NotRendered(`${path} is not valid YAML`);
  return file;
}

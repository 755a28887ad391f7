/** The files that a migration on Compose keeps and removes in the checkout. */

import { checkFileName } from "../../../../targets/compose/names.ts";
import { readStamp } from "../../../../targets/shared/stamp.ts";
import type { Host } from "../../../base/host/host.ts";
import type { Comparison } from "../../../review/changes/pair.ts";
import type { Session } from "../../apply/flow/session.ts";
import { Failure } from "../../cluster/tools.ts";
import type { Site } from "./site.ts";

export class MoveFolders {
  /** The folder of the old files. */
  readonly old: string;
  readonly #session: Session;
  readonly #host: Host;

  constructor(session: Session, { before, after }: Comparison) {
    const { host, built } = session;
    this.old = host.paths.join(built.folder, after.folder.replace(/[^/]+/g, ".."), before.folder);
    this.#session = session;
    this.#host = host;
  }

  /** An empty hash stands for any generated file. */
  hasOldFile(hash: string): boolean {
    const stamp = readStamp(this.#read(this.old, "compose.yaml") ?? "");
    return stamp !== undefined && (hash === "" || stamp.hash === hash);
  }

  refuseOldMigration(): void {
    if (this.#session.built.exists("compose.next.places"))
      throw new Failure("milvusc 0.7 started a migration in this folder, and didn't finish it", [
        "Finish it with its original script, or with a script from milvusc 0.18.",
      ]);
  }

  /** The new containers need a script to mount. The old file keeps its own until it's replaced. */
  provideScript({ undo }: Site): void {
    const { built } = this.#session;
    const script = built.files.find(({ path }) => path === checkFileName);
    if (script === undefined || built.exists(checkFileName)) return;

    const path = this.#host.paths.join(built.folder, checkFileName);
    this.#write(path, script.text);
    undo.push(() => void this.#host.removeFile(path));
  }

  /** Saves compose.yaml as compose.old.yaml, with the files that it refers to. An earlier such file stays too. */
  keepOldFiles(): void {
    const { paths } = this.#host;
    const [main, kept] = ["compose.yaml", "compose.old.yaml"].map((name) =>
      this.#read(this.old, name),
    );
    if (kept !== undefined && kept !== main) {
      const time = Math.floor(this.#session.environment.machine.now());
      const earlier = paths.join(this.old, `compose.old.${time}.yaml`);
      this.#host.rename(paths.join(this.old, "compose.old.yaml"), earlier);
    }
    for (const name of ["compose", "data-check", "monitor-configs"]) {
      const text = this.#read(this.old, `${name}.yaml`);
      if (text && readStamp(text)) this.#write(paths.join(this.old, `${name}.old.yaml`), text);
    }
  }

  #read(folder: string, name: string): string | undefined {
    const reading = this.#host.read(this.#host.paths.join(folder, name));
    return reading.kind === "text" ? reading.text : undefined;
  }

  #write(path: string, text: string): void {
    this.#host.rename(this.#host.writeTemporary(path, text), path);
  }
}

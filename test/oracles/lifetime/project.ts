/** A cluster on a real Docker engine. */
import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { registry, renderCluster } from "../../operate/apply/lifetime/program.ts";
import {
  type PlainCommand,
  type Program,
  type Site,
  type Store,
  versions,
} from "../../operate/apply/lifetime/site.ts";
import { Checkouts } from "./checkouts.ts";

export class Project extends Checkouts implements Site {
  readonly target = "compose";
  readonly #stores: Record<string, string>;

  constructor(name: string, hasEtcd: boolean) {
    super(name);
    this.#stores = { standalone: "/var/lib/milvus", ...(hasEtcd && { etcd: "/etcd" }) };
  }

  /** The first location is Compose's own volumes. Then folders and named volumes take turns. */
  render(program: Program): string {
    const { place } = program;
    const volumes = Object.keys(this.#stores).map(
      (store) => `data ${store} "${this.name}-data-${store}${place}"`,
    );
    const data = place % 2 === 1 ? `data all "${this.root}/data/${place}"` : volumes.join("; ");
    return renderCluster(
      program,
      "etcd" in this.#stores ? "etcd { healthcheck { interval 5s } }" : "embedded-etcd",
      [
        "expose client off",
        `backup { to "${this.root}/backups" }`,
        `target compose { out "deploy"; project "${this.name}"; ${place === 0 ? "" : data} }`,
      ],
    );
  }

  protected provide(output: string): void {
    writeFileSync(join(output, ".env"), "MILVUS_ROOT_PASSWORD=made-up-value\n");
  }

  async plain(command: PlainCommand, commit: number): Promise<void> {
    if (command === "up" || command === "undo") await this.shell("docker compose up -d --wait");
    else await this.shell(`docker compose ${command === "wipe" ? "down -v" : command}`, commit);

    // `down -v` leaves folders, and the volumes of earlier programs. Records and copies stay.
    if (command === "wipe") await this.#deleteData("(_standalone|_etcd|-data-.*)$", "data");
  }

  async backUp(): Promise<void> {
    await this.shell("sh backup.sh");
  }

  async restore(): Promise<void> {
    await this.shell('sh backup.sh restore --replace "$(sh backup.sh list | tail -n 1)"');
  }

  readAndWrite(row: string): Promise<readonly Store[]> {
    return Promise.all(
      Object.entries(this.#stores).map(([service, path]) =>
        this.visitStore(`docker exec ${this.name}-${service}-1`, path, row),
      ),
    );
  }

  async close(): Promise<void> {
    await this.shell(`docker ps -aq --filter 'name=${this.name}[-_]' | xargs -r docker rm -fv
      docker network ls -q --filter name=${this.name}_ | xargs -r docker network rm`);
    await this.#deleteData("[-_]", "data backups");
    rmSync(this.root, { recursive: true });
  }

  /** Only a container may be able to delete the files that containers have written. */
  async #deleteData(volumes: string, folders: string): Promise<void> {
    const image = `${registry}/milvusdb/milvus:v${versions[0]}`;
    await this.shell(`docker volume ls -q | grep -E '^${this.name}${volumes}' | xargs -r docker volume rm
      cd ${this.root}
      rm -rf ${folders} || docker run --rm --network=none -v "$PWD:/site" -w /site ${image} rm -rf ${folders}`);
  }
}

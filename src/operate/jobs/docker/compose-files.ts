/** Runs Compose with the old or the new files of a migration. The new ones aren't on the disk until it has finished. */

import * as z from "zod/mini";
import type { ClusterView } from "../../../review/changes/pair.ts";
import { chooseProfiles } from "../../../view/project/profiles.ts";
import { currentText } from "../../../view/value.ts";
import type { Workload } from "../../../view/view.ts";
import { catchFailure } from "../../apply/flow/session.ts";
import type { Engine } from "../../cluster/docker/engine.ts";
import { projectLabel } from "../../cluster/docker/objects.ts";
import { type Command, Failure, failureOf, parseOutput } from "../../cluster/tools.ts";
import type { JobRun } from "../job.ts";
import { mountedAt, nameOf } from "./locations.ts";
import type { Site } from "./site.ts";

const Model = z.object({
  name: z.string(),
  services: z.record(z.string(), z.object({ image: z.optional(z.string()) })),
});

const overrideNames = /^(?:docker-)?compose\.override\.ya?ml$/;

export class ComposeFiles {
  readonly #engine: Engine;
  readonly #command: Command;
  readonly #cwd: string;
  readonly #variables: Readonly<Record<string, string>>;
  readonly #text: string | undefined;

  /** Without a `text`, the main file is the compose.yaml in `folder`. */
  constructor(
    { session }: JobRun,
    engine: Engine,
    view: ClusterView,
    folder: string,
    text?: string,
  ) {
    const { host, cluster } = session;
    const { paths } = host;
    const exists = (path: string): boolean => host.kindFollowingLinks(path) !== "nothing";
    const resolve = (...parts: string[]): string => paths.resolve(host.cwd, ...parts);

    // An application that includes compose.yaml names the project, and its variables win.
    const { includer } = view;
    const envFiles = includer ? [resolve(folder, ".env"), resolve(includer, "..", ".env")] : [];
    const overrides = (exists(folder) ? host.list(folder) : []).filter((name) =>
      overrideNames.test(name),
    );
    const files =
      text === undefined ? [] : ["-", ...overrides.map((name) => resolve(folder, name))];
    const profiles = chooseProfiles(view.workloads).join(",");

    this.#engine = engine;
    this.#cwd = exists(folder) ? folder : ".";
    this.#text = text;
    this.#command = [
      ...[engine.program, "compose", ...envFiles.filter(exists).flatMap((f) => ["--env-file", f])],
      ...(text === undefined
        ? []
        : ["--project-directory", exists(folder) ? "." : resolve(folder)]),
      ...files.flatMap((file) => ["-f", file]),
    ];
    this.#variables = {
      ...(cluster.kind === "project" && cluster.recovered),
      COMPOSE_IGNORE_ORPHANS: "1",
      ...(profiles && { COMPOSE_PROFILES: profiles }),
      ...(includer && {
        COMPOSE_PROJECT_NAME: currentText(view.place.project),
        COMPOSE_FILE: "compose.yaml",
      }),
    };
  }

  /**
   * Returns what Compose prints. `override` is a further document for the new files. Compose may offer to delete a
   * volume whose options have changed. It gets no answer, and so keeps the volume.
   */
  async run(words: Command, override?: unknown): Promise<string> {
    const input = override ? `${this.#text}\n---\n${JSON.stringify(override)}\n` : this.#text;
    const options = { input, cwd: this.#cwd, variables: this.#variables };
    const ended = await this.#engine.tools.attemptLong([...this.#command, ...words], options);
    if (ended.status === 0) return ended.output;

    const errors = words[0] === "config" ? ended.errors : `${ended.output}\n${ended.errors}`;
    throw failureOf([this.#engine.program, "compose", ...words], { ...ended, errors });
  }

  /** Returns the project's name, which `.env` can change, and the services that the files start. */
  async readModel(): Promise<z.infer<typeof Model>> {
    const words = ["config", "--format=json"];
    return parseOutput(Model, [...this.#command, ...words], await this.run(words));
  }

  /** Starts a helper from a service, without that service's network alias, and returns its ID. */
  async startHelper(site: Site, words: Command, override?: unknown): Promise<string> {
    const output = await this.run(
      ["run", "-d", "--no-deps", site.lock.helperLabel, ...words],
      override,
    );
    // Before the ID, Compose may print its question about a volume.
    return String(output.trim().split(/[?\s]/).at(-1));
  }

  /**
   * Returns the volume or folder that a service mounts at `path`. It asks Docker, because the answer depends on `.env`,
   * the override file and the project's name.
   */
  async findLocation(site: Site, { name, component }: Workload, path: string): Promise<string> {
    const { tools, program } = this.#engine;
    // The image of etcd has no `true`.
    const entrypoint = component.startsWith("etcd") ? "etcdctl" : "true";
    const id = await this.startHelper(site, [`--entrypoint=${entrypoint}`, name]);
    const helpers = await this.#engine.containers(`milvusc.helper=${site.project}`);
    const probe = helpers.find((helper) => helper.Id.startsWith(id) || nameOf(helper) === id);
    await tools.read([program, "rm", "--force", "--volumes", id]);

    const location = probe && mountedAt(probe, path);
    if (!location) throw new Failure(`service "${name}" has no volume or folder at ${path}`);
    return location;
  }

  /** Returns what `findLocation` does. Throws unless the project's containers run on that data. */
  async findUsedLocation(site: Site, workload: Workload, path: string): Promise<string> {
    const location = await this.findLocation(site, workload, path);
    for (const container of await site.containers([workload.name])) {
      const mounted = mountedAt(container, path);
      if (mounted !== location)
        throw new Failure(
          `the ${workload.name} container stores its data in ${mounted ?? "no volume"}, ` +
            `but these files point to ${location}`,
          ["Use the folder, Compose files and .env file that the cluster was started from."],
        );
    }
    return location;
  }

  /** Throws if Milvus runs another image. An edit may have been built and not applied, or this checkout may be old. */
  async requireSameImage(site: Site): Promise<void> {
    const images = Object.values((await this.readModel()).services).map(({ image }) => image);
    const other = (await site.milvusContainers()).find(
      ({ Config }) => !images.includes(Config?.Image),
    );
    if (other)
      throw new Failure(
        `Milvus in project "${site.project}" is running image ${other.Config?.Image}, which isn't in these files`,
        ["Use the files that the cluster was started from, or apply these files first."],
      );
  }

  async pullImages(site: Site): Promise<void> {
    const { services } = await this.readModel();
    await site.pullMissing(site.services.flatMap((name) => services[name]?.image ?? []));
  }

  /** Starts the cluster's services. Another service on which they depend is started too, but never replaced. */
  async start(site: Site): Promise<void> {
    const { services } = await this.readModel();
    const names = site.services.filter((name) => name in services);
    if (names.length === 0)
      throw new Failure("the Compose files have none of the cluster's services");
    const up = async (): Promise<void> => {
      await site.lock.check();
      await this.run(["up", "-d", "--wait", "--no-recreate", ...names]);
    };
    await site.lock.check();
    await this.run(["up", "--no-start", "--no-deps", ...names]);

    // A Milvus that was killed at its stop leaves its sessions in etcd. The next one can exit while it waits for them
    // to expire, and Docker then starts it again.
    if ((await catchFailure(up())) === undefined) return;
    site.run.print("Milvus didn't start. Trying once more.");
    await site.run.pause(3);
    await up();
  }

  /** Removes the cluster's containers, but no volume. The networks stay if the project has other containers. */
  async removeProject(site: Site): Promise<void> {
    await site.remove(site.services);
    const others = await this.#engine.containers(`${projectLabel}=${site.project}`);
    // If another run has taken over and finished, the file already names the new project.
    if (others.length === 0) await this.run([`--project-name=${site.project}`, "down"]);
    else
      site.run.print(
        `Milvus was removed from project "${site.project}", but these other containers remain: ` +
          others.map(nameOf).join(" "),
      );
  }
}

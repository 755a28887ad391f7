/**
 * The lock of a job on Kubernetes, which also stores its progress. src/compiler/emit/scripts/kubernetes/lock.sh lists
 * its keys.
 */

import { contentHash } from "../../../base/text/hash.ts";
import { holderOf, isRunOver, lockRefusal, readNamespaceRun, utcTime } from "../../apply/locks.ts";
import type { Namespace } from "../../cluster/kubernetes/namespace.ts";
import type { KubeObject } from "../../cluster/kubernetes/objects.ts";
import { procedureInNamespace } from "../../cluster/procedures.ts";
import { Failure, failureOf } from "../../cluster/tools.ts";
import { deleteVersion } from "./delete-version.ts";

type Progress = Readonly<Record<string, string>>;

export class NamespaceJobLock {
  /** The ID of this run, which TAKE_OVER names. */
  readonly run: string;
  /** The keys of the lock, as this run last read or wrote them. */
  progress: Progress = {};
  /** Whether an earlier run of this job had begun to change the cluster. */
  isResumed = false;
  readonly #namespace: Namespace;
  readonly #name: string;
  #isTried = false;

  constructor(namespace: Namespace) {
    const { environment } = namespace.tools;
    const seed = [holderOf(environment), environment.user.processId, environment.machine.now()];
    this.run = contentHash(seed.join(" ")).slice(0, 8);
    this.#namespace = namespace;
    this.#name = `milvusc-lock-${namespace.instance}`;
  }

  /** Throws if a run holds the lock, or if another job is unfinished. `finish` says how to finish this one. */
  async take(job: string, finish: string): Promise<void> {
    const { tools } = this.#namespace;
    const { environment } = tools;
    const lock = await this.#read();
    this.#refuseLocked(lock, job);

    const earlier = lock?.data ?? {};
    this.isResumed = Boolean(earlier.unfinished);
    this.#isTried = true;
    try {
      await this.#write(lock, {
        job,
        ...(!this.isResumed && { finish, step: "checks" }),
        run: this.run,
        holder: `${holderOf(environment)}, process ${environment.user.processId}`,
        since: utcTime(environment),
      });
    } catch (error) {
      if (error instanceof Failure) this.#refuseLocked(await this.#read(), job);
      throw error;
    }

    // The earlier run may still be alive. Its request names a version of this object, which is now out of date.
    if (!earlier.changing) return;
    const kubectl = this.#namespace.kubectl.bind(this.#namespace);
    const found = await tools.read(
      kubectl("get", earlier.changing, "--ignore-not-found", "-o", "name"),
    );
    if (found.trim() !== "")
      await tools.read(kubectl("annotate", "--overwrite", found.trim(), `milvusc/run=${this.run}`));
  }

  /** Throws if this run has lost the lock. */
  async check(): Promise<void> {
    await this.#readOwn();
  }

  /** Saves these keys, and a sign of life. An empty value clears a key. Throws if this run has lost the lock. */
  async save(progress: Progress = {}): Promise<void> {
    await this.#write(await this.#readOwn(), progress);
  }

  /** Deletes the lock if this run holds it. The lock of an unfinished job stays, for the next run of that job. */
  async release(): Promise<void> {
    const lock = this.#isTried ? await this.#read() : undefined;
    if (lock?.data?.run !== this.run) return;

    if (lock.data.unfinished) await this.#write(lock, { run: "" });
    else await deleteVersion(this.#namespace, "configmaps", lock);
  }

  async #read(): Promise<KubeObject | undefined> {
    const wanted = { apiVersion: "v1", kind: "ConfigMap", metadata: { name: this.#name } };
    return (await this.#namespace.find([wanted]))[0];
  }

  async #readOwn(): Promise<KubeObject> {
    const lock = await this.#read();
    if (lock?.data?.run !== this.run)
      throw new Failure(`this run no longer holds the lock on "${this.#namespace.instance}"`);
    this.progress = lock.data;
    return lock;
  }

  /** The server refuses this unless the lock is still the version that was read, or is still missing. */
  async #write(lock: KubeObject | undefined, changes: Progress): Promise<void> {
    const namespace = this.#namespace;
    const { tools, instance } = namespace;
    const data = { ...changes, seen: utcTime(tools.environment) };

    if (lock === undefined) {
      const metadata = { name: this.#name, labels: { "milvusc/lock": instance } };
      const object = namespace.withLabels({ apiVersion: "v1", kind: "ConfigMap", metadata, data });
      await tools.read(namespace.kubectl("create", "-f", "-"), { input: JSON.stringify(object) });
    } else {
      const { resourceVersion } = lock.metadata;
      const patch = JSON.stringify({ metadata: { resourceVersion }, data });
      const words = ["patch", `configmap/${this.#name}`, "--type", "merge", "-p", patch];
      const ended = await tools.attempt(namespace.kubectl(...words));
      if (ended.status !== 0) throw failureOf(namespace.kubectl(...words.slice(0, 2)), ended);
    }
    this.progress = { ...lock?.data, ...data };
  }

  #refuseLocked(lock: KubeObject | undefined, job: string): void {
    const { instance, tools } = this.#namespace;
    const locks = lock ? [lock] : [];
    const procedure = procedureInNamespace({ locks, workloads: [], claims: [] }, instance);
    if (procedure === undefined) return;

    const run = readNamespaceRun(lock?.data);
    const isOtherJob = procedure.isUnfinished && procedure.job !== job;
    if (!isOtherJob && (run.id === this.run || isRunOver(run, tools.environment))) return;

    const refusal = lockRefusal(instance, { ...procedure, isUnfinished: isOtherJob }, run.id);
    throw new Failure(refusal.reason, refusal.remedy);
  }
}

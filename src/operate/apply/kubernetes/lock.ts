/** The lock on Kubernetes. It is the ConfigMap that targets/shared/scripts/kubernetes/lock.sh describes. */

import { contentHash } from "../../../base/text/hash.ts";
import type { Namespace } from "../../cluster/kubernetes/namespace.ts";
import type { KubeObject } from "../../cluster/kubernetes/objects.ts";
import { parseObjects } from "../../cluster/kubernetes/reader.ts";
import { isConflict, requestDeletion } from "../../cluster/kubernetes/requests.ts";
import { procedureInLock } from "../../cluster/procedures.ts";
import { type Command, Failure, failureOf } from "../../cluster/tools.ts";
import type { Lock, Refusal } from "../installer.ts";
import {
  applyJob,
  holderOf,
  isRunOver,
  type LockedJob,
  type LockState,
  readNamespaceRun,
  refuseLocked,
  throwIfRefused,
  utcTime,
} from "../locks.ts";

type Data = Readonly<Record<string, string>>;

/** A release is tried again if somebody labels the lock at that moment. */
const releaseAttempts = 3;

export function parseNamespaceLock({ data = {} }: KubeObject, { tools }: Namespace): LockState {
  const procedure = procedureInLock({ data });
  const run = readNamespaceRun(data);
  const isOver = isRunOver(run, tools.environment);

  const from = data.unfinished?.match(/^\d+-\d+-\d+$/)?.[0].replaceAll("-", ".");
  return { procedure, job: procedure.job, from, run: run.id, isOver };
}

export class NamespaceLock implements Lock {
  followsKilledRun = false;
  /** The ID with which this run holds the lock. */
  readonly run: string;
  /** Whether an earlier run of this job had begun to change the cluster. */
  isResumed = false;
  readonly #namespace: Namespace;
  readonly #name: string;
  readonly #mayCreateNamespace: boolean;
  /** The lock as this run has last seen it, while it was its own. */
  #held: KubeObject | undefined;
  #isTried = false;

  constructor(namespace: Namespace, mayCreateNamespace = false) {
    const { environment } = namespace.tools;
    const seed = [holderOf(environment), environment.user.processId, environment.machine.now()];
    this.run = contentHash(seed.join(" ")).slice(0, 8);
    this.#namespace = namespace;
    this.#mayCreateNamespace = mayCreateNamespace;
    this.#name = `milvusc-lock-${namespace.instance}`;
  }

  /** The keys of the lock, including those from earlier runs of the job. Only its holder changes them. */
  get data(): Data {
    return this.#held?.data ?? {};
  }

  /** Whether `take` has succeeded. The lock may have been lost since. */
  get isHeld(): boolean {
    return this.#held !== undefined;
  }

  async refusal(): Promise<Refusal | undefined> {
    const lock = await this.#read();
    const refusal = this.#refuse(lock, applyJob);
    this.followsKilledRun = refusal === undefined && lock?.data?.job === applyJob.name;
    return refusal;
  }

  /** Throws if a run holds the lock, or if another job is unfinished. */
  async take(job = applyJob): Promise<void> {
    const lock = await this.#read();
    throwIfRefused(this.#refuse(lock, job));

    const { environment } = this.#namespace.tools;
    const data = {
      job: job.name,
      ...(!lock?.data?.unfinished && { finish: job.finish, step: job.step }),
      run: this.run,
      holder: `${holderOf(environment)}, process ${environment.user.processId}`,
      since: utcTime(environment),
    };
    this.#isTried = true;
    this.isResumed = Boolean(lock?.data?.unfinished);
    if (!(await this.#write(lock, data))) {
      throwIfRefused(this.#refuse(await this.#read(), job));
      throw new Failure("another run has just changed the lock", ["Run this command again."]);
    }
    if (lock?.data?.changing) await this.#fence(lock.data.changing);
  }

  /** Throws if this run has lost the lock. */
  async check(): Promise<void> {
    const lock = await this.#read();
    if (lock?.data?.run !== this.run)
      throw new Failure(`this run no longer holds the lock on "${this.#namespace.instance}"`, [
        "Another run has taken it over, so this one changes nothing more.",
      ]);
    this.#held = lock;
  }

  /** Sets these keys, and gives a sign of life. Throws if this run has lost the lock. */
  async update(data: Data = {}): Promise<void> {
    if (this.#held !== undefined && (await this.#write(this.#held, data))) return;

    // The answer to an earlier update may have been lost, or somebody may have labelled the lock.
    await this.check();
    if (!(await this.#write(this.#held, data)))
      throw new Failure(`someone else keeps changing ConfigMap ${this.#name}`);
  }

  /** Deletes the lock if this run holds it. The lock of an unfinished job stays, for the next run of that job. */
  async release(): Promise<void> {
    for (let attempt = 0; this.#isTried && attempt < releaseAttempts; attempt += 1) {
      const lock = await this.#read();
      if (lock?.data?.run !== this.run) return;

      const isReleased = lock.data.unfinished
        ? await this.#write(lock, { run: "" })
        : await requestDeletion(this.#namespace, lock, "Background");
      if (isReleased) return;
    }
    if (this.#isTried) throw new Failure(`someone else keeps changing ConfigMap ${this.#name}`);
  }

  /** The earlier run may still be alive. Its request names a version of this object, which is now out of date. */
  async #fence(reference: string): Promise<void> {
    const namespace = this.#namespace;
    if ((await namespace.list(reference, "--ignore-not-found")).length === 0) return;

    const command = namespace.kubectl(
      "annotate",
      "--overwrite",
      reference,
      `milvusc/run=${this.run}`,
    );
    const ended = await namespace.tools.attempt(command);
    if (ended.status !== 0 && !ended.errors.includes("(NotFound)")) throw failureOf(command, ended);
  }

  async #read(): Promise<KubeObject | undefined> {
    return (await this.#namespace.list(`configmap/${this.#name}`, "--ignore-not-found"))[0];
  }

  /** Returns false if the lock is no longer `lock`. The server decides that, so two runs can't both succeed. */
  async #write(lock: KubeObject | undefined, keys: Data): Promise<boolean> {
    const { tools, name } = this.#namespace;
    const data = { ...keys, seen: utcTime(tools.environment) };
    const [command, input] = lock ? this.#patch(lock, data) : this.#create(data);
    let ended = await tools.attempt(command, { input });
    const lacksNamespace = (): boolean => ended.errors.includes(`namespaces "${name}" not found`);
    if (this.#mayCreateNamespace && lacksNamespace()) {
      await this.#createNamespace();
      ended = await tools.attempt(command, { input });
    }
    if (isConflict(ended) && !lacksNamespace()) return false;
    if (ended.status !== 0) throw failureOf(command, ended);

    [this.#held] = parseObjects(command, ended.output);
    return true;
  }

  #patch({ metadata: { resourceVersion } }: KubeObject, data: Data): [Command] {
    const patch = JSON.stringify({ metadata: { resourceVersion }, data });
    const words = [`configmap/${this.#name}`, "--type=merge", "--output=json", "-p", patch];
    return [this.#namespace.kubectl("patch", ...words)];
  }

  #create(data: Data): [Command, string] {
    const namespace = this.#namespace;
    const metadata = { name: this.#name, labels: { "milvusc/lock": namespace.instance } };
    const lock = namespace.withLabels({ apiVersion: "v1", kind: "ConfigMap", metadata, data });
    return [namespace.kubectl("create", "-f", "-", "--output=json"), JSON.stringify(lock)];
  }

  async #createNamespace(): Promise<void> {
    const { tools } = this.#namespace;
    const command = ["kubectl", "create", "-f", "-", "--save-config"];
    const ended = await tools.attempt(command, { input: JSON.stringify(this.#namespace.object) });
    if (ended.status !== 0 && !ended.errors.includes("AlreadyExists"))
      throw failureOf(command, ended);
  }

  #refuse(lock: KubeObject | undefined, job: LockedJob): Refusal | undefined {
    if (lock === undefined) return undefined;

    const state = parseNamespaceLock(lock, this.#namespace);
    const isOver = state.isOver || state.run === this.run;
    return refuseLocked(this.#namespace.instance, { ...state, isOver }, state.job === job.name);
  }
}

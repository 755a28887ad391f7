/** Takes the ConfigMap that targets/shared/scripts/kubernetes/lock.sh describes. */

import { contentHash } from "../../../base/text/hash.ts";
import type { Namespace } from "../../cluster/kubernetes/namespace.ts";
import type { KubeObject } from "../../cluster/kubernetes/objects.ts";
import { procedureInNamespace } from "../../cluster/procedures.ts";
import { Failure, failureOf } from "../../cluster/tools.ts";
import type { Lock, Refusal } from "../installer.ts";
import {
  finish,
  holderOf,
  isRunOver,
  job,
  lockRefusal,
  readNamespaceRun,
  utcTime,
} from "../locks.ts";

export class NamespaceLock implements Lock {
  /** Whether the lock that this run has found is that of an `apply` which was killed. */
  followsKilledRun = false;
  readonly #namespace: Namespace;
  readonly #mayCreateNamespace: boolean;
  readonly #run: string;
  #isTried = false;

  constructor(namespace: Namespace, mayCreateNamespace: boolean) {
    const { environment } = namespace.tools;
    const seed = [
      holderOf(environment),
      environment.user.processId,
      environment.machine.now(),
    ].join(" ");
    this.#namespace = namespace;
    this.#mayCreateNamespace = mayCreateNamespace;
    this.#run = contentHash(seed).slice(0, 8);
  }

  async refusal(): Promise<Refusal | undefined> {
    const lock = await this.#read();
    const refusal = this.#refusalFor(lock);
    this.followsKilledRun = refusal === undefined && lock?.data?.job === job;
    return refusal;
  }

  async take(): Promise<void> {
    const { tools, name } = this.#namespace;
    const lock = await this.#read();
    const refusal = this.#refusalFor(lock);
    if (refusal) throw new Failure(refusal.reason, refusal.remedy);

    // The server refuses to create the lock twice, or to replace another version than the one that was read.
    const command = this.#namespace.kubectl(lock ? "replace" : "create", "-f", "-");
    const input = JSON.stringify(
      this.#namespace.withLabels(this.#newLock(lock?.metadata.resourceVersion)),
    );
    this.#isTried = true;
    let ended = await tools.attempt(command, { input });
    if (this.#mayCreateNamespace && ended.errors.includes(`namespaces "${name}" not found`)) {
      await this.#createNamespace();
      ended = await tools.attempt(command, { input });
    }
    if (ended.status === 0) return;

    const rival = this.#refusalFor(await this.#read());
    throw rival ? new Failure(rival.reason, rival.remedy) : failureOf(command, ended);
  }

  async check(): Promise<void> {
    if ((await this.#read())?.data?.run === this.#run) return;
    throw new Failure(`this run no longer holds the lock on "${this.#namespace.instance}"`);
  }

  async release(): Promise<void> {
    if (!this.#isTried || (await this.#read())?.data?.run !== this.#run) return;
    const { name } = this.#newLock(undefined).metadata;
    await this.#namespace.tools.read(this.#namespace.kubectl("delete", "configmap", name));
  }

  async #createNamespace(): Promise<void> {
    const { tools } = this.#namespace;
    const command = ["kubectl", "create", "-f", "-", "--save-config"];
    const ended = await tools.attempt(command, { input: JSON.stringify(this.#namespace.object) });
    if (ended.status !== 0 && !ended.errors.includes("AlreadyExists"))
      throw failureOf(command, ended);
  }

  async #read(): Promise<KubeObject | undefined> {
    return (await this.#namespace.find([this.#newLock(undefined)]))[0];
  }

  #refusalFor(lock: KubeObject | undefined): Refusal | undefined {
    const { instance, tools } = this.#namespace;
    const locks = lock
      ? [{ metadata: { name: "", labels: this.#labels() }, data: lock.data ?? {} }]
      : [];
    const procedure = procedureInNamespace({ locks, workloads: [], claims: [] }, instance);
    if (procedure === undefined) return undefined;

    const run = readNamespaceRun(lock?.data);
    const isOver = run.id === this.#run || isRunOver(run, tools.environment);
    return isOver && !procedure.isUnfinished ? undefined : lockRefusal(instance, procedure, run.id);
  }

  #labels(): Readonly<Record<string, string>> {
    return { "milvusc/lock": this.#namespace.instance };
  }

  /** It is never `unfinished`: any later `apply` or script can start from wherever this run stops. */
  #newLock(resourceVersion: string | undefined): KubeObject {
    const { instance, tools } = this.#namespace;
    const { user } = tools.environment;
    const holder = `${holderOf(tools.environment)}, process ${user.processId}`;
    const since = utcTime(tools.environment);
    return {
      apiVersion: "v1",
      kind: "ConfigMap",
      metadata: {
        name: `milvusc-lock-${instance}`,
        labels: this.#labels(),
        ...(resourceVersion && { resourceVersion }),
      },
      data: { job, finish, step: "apply the files", run: this.#run, holder, since, seen: since },
    };
  }
}

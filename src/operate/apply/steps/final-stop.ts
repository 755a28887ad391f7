/** Ends the pods of Milvus that wait for a successor although all of Milvus stops. */
import { finalStopSeconds } from "../../../../targets/shared/steps.ts";
import { milvusIn } from "../../cluster/kubernetes/namespace.ts";
import type { KubeObject } from "../../cluster/kubernetes/objects.ts";
import type { Tools } from "../../cluster/tools.ts";
import { isTerminating } from "../kubernetes/checks/pods.ts";

/**
 * A shorter grace has no effect on a pod that is stopping already. But from 2.3.1 on, Milvus exits at a second SIGTERM
 * (`handleSignals` in cmd/roles/roles.go). The test spares a first process that the pod shares with others.
 */
export const secondSignal = 'xargs -0 </proc/1/cmdline | grep -q "milvus run" && kill 1';

export class FinalStop {
  readonly #tools: Tools;
  readonly #overdueAt: number;
  #isForbidden = false;

  constructor(tools: Tools) {
    this.#tools = tools;
    this.#overdueAt = tools.environment.machine.now() + finalStopSeconds;
  }

  /** Signals those of the pods that run Milvus, once their time is over. A pod that has just ended is no error. */
  async endOverdue(pods: readonly KubeObject[], namespace: string): Promise<void> {
    const { machine, onWarning } = this.#tools.environment;
    if (this.#isForbidden || machine.now() < this.#overdueAt) return;

    const attempts = pods.filter(isTerminating).flatMap((pod) => {
      const container = milvusIn(pod)?.pod?.container;
      if (container === undefined) return [];

      const exec = ["exec", pod.metadata.name, `--container=${container}`, "--", "sh", "-c"];
      return this.#tools.attempt(["kubectl", "--namespace", namespace, ...exec, secondSignal]);
    });

    const ends = await Promise.all(attempts);
    this.#isForbidden = ends.some(({ errors }) => errors.includes('resource "pods/exec"'));
    if (this.#isForbidden)
      onWarning(
        "you don't have permission to create pods/exec, so Milvus may use its whole grace period before it stops",
      );
  }
}

/** The namespace of the cluster, in the context that `apply` has named. */
import { subjectOf } from "../../doctor/analyse.ts";
import { containersOf, type Pod } from "../../doctor/collect/pods.ts";
import { identityOf } from "../../doctor/system.ts";
import { fieldsOf } from "../../read/fields.ts";
import { textAt } from "../../read/node.ts";
import type { View } from "../../read/view.ts";
import { type Command, commandText, type Environment, jsonOf, Tools } from "../../running/tools.ts";
import type { KubeObject } from "./objects.ts";

export const instanceLabel = "app.kubernetes.io/instance";

export class Namespace {
  readonly tools: Tools;
  readonly name: string;
  /** The Helm release, the operator's resource or the cluster. */
  readonly instance: string;
  /** Undefined in a pod, where kubectl needs none. */
  readonly context: string | undefined;

  /** Each call names the context, so that `kubectl config use-context` in another terminal cannot redirect one. */
  constructor(view: View, environment: Environment, context: string | undefined) {
    const milvus = view.workloads.find(({ product }) => product === "milvus");
    const label = textAt(milvus?.node, "metadata", "labels", instanceLabel);
    this.name = view.place.namespace?.text ?? "default";
    this.instance = view.place.release?.text ?? label ?? "";
    this.context = context;
    this.tools = new Tools(
      environment,
      context ? { kubectl: [`--context=${context}`], helm: [`--kube-context=${context}`] } : {},
    );
  }

  get subject(): string {
    const platform = { tool: "kubectl", context: this.context } as const;
    return subjectOf({ platform, place: this.name, files: undefined });
  }

  get doctorOptions(): Readonly<Record<string, string>> {
    const { name, instance, context } = this;
    return { namespace: name, release: instance, ...(context && { context }) };
  }

  kubectl(...words: readonly string[]): Command {
    return ["kubectl", "--namespace", this.name, ...words];
  }

  /** The command for the user to paste, with the context if `--context` has named one. */
  advice([program = "", ...words]: Command): string {
    const { context } = this.tools.environment;
    const option = program === "helm" ? "--kube-context" : "--context";
    return commandText([program, ...(context ? [option, context] : []), ...words]);
  }

  list(kinds: string, ...options: readonly string[]): Promise<readonly KubeObject[]> {
    return this.#objects(this.kubectl("get", kinds, ...options));
  }

  /** The live objects with the kinds and names of these. */
  async find(objects: readonly KubeObject[]): Promise<readonly KubeObject[]> {
    if (objects.length === 0) return [];
    const items = objects.map(({ apiVersion, kind, metadata }) => ({
      apiVersion,
      kind,
      metadata: { name: metadata.name, namespace: metadata.namespace ?? this.name },
    }));
    const input = JSON.stringify({ apiVersion: "v1", kind: "List", items });
    return await this.#objects(["kubectl", "get", "-f", "-", "--ignore-not-found"], input);
  }

  async #objects(start: Command, input?: string): Promise<readonly KubeObject[]> {
    const command = [...start, "--show-managed-fields", "--output=json"];
    const output = await this.tools.read(command, { input });
    if (output.trim() === "" && input !== undefined) return [];

    const answer = jsonOf<KubeObject & { items?: KubeObject[] }>(command, output);
    return answer.items ?? [answer];
  }
}

export async function openNamespace(view: View, environment: Environment): Promise<Namespace> {
  if (environment.context !== undefined)
    return new Namespace(view, environment, environment.context);

  const command = ["kubectl", "config", "view", "--output=json"];
  const config = await new Tools(environment).readJson<{ "current-context"?: string }>(command);
  return new Namespace(view, environment, config["current-context"] || undefined);
}

interface MilvusContainer {
  readonly component: string;
  readonly image: string;
}

/** The container of Milvus in a pod, or in the pods of a workload. */
export function milvusIn({ kind, metadata, spec }: KubeObject): MilvusContainer | undefined {
  const pod = { metadata, spec: kind === "Pod" ? spec : fieldsOf(spec?.template).spec } as Pod;
  return containersOf(pod, 0)
    .map((container) => ({ ...identityOf(container), image: container.image }))
    .find(({ role }) => role === "milvus");
}

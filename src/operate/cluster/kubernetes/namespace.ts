/** The namespace of the cluster, in the context that `apply` has named. */

import { fullName } from "../../../../targets/helm/names.ts";
import { type Fields, fieldsOf } from "../../../base/fields.ts";
import { isLikeMinio } from "../../../catalog/products.ts";
import type { View } from "../../../view/view.ts";
import { printCommand } from "../advice.ts";
import { contextOptions } from "../context.ts";
import { subjectOf } from "../subject.ts";
import { identityOf, type Member } from "../system.ts";
import { type Command, type Environment, Failure, Tools } from "../tools.ts";
import type { Pod } from "./kinds.ts";
import { readOwnLabels } from "./labels.ts";
import { logIn, readKubeContext } from "./login.ts";
import { isOfInstance } from "./members.ts";
import { type KubeObject, kubeObject } from "./objects.ts";
import { instanceLabel, type Owner } from "./ownership.ts";
import { containersOf, instanceNameOf } from "./pods.ts";
import { parseObjects, parseReading, printObjects, type Reading } from "./reader.ts";

export { instanceLabel };

const asJson = ["--show-managed-fields", "--output=json"];
const findCommand = ["kubectl", "get", "-f", "-", "--ignore-not-found", ...asJson];

export class Namespace {
  readonly kind = "namespace";
  readonly tools: Tools;
  readonly name: string;
  /** The Helm release, the operator's resource or the cluster. */
  readonly instance: string;
  /** Undefined in a pod, where kubectl needs none. */
  readonly context: string | undefined;
  readonly owner: Owner;
  readonly #view: View;

  /** Each call names the context, so that `kubectl config use-context` in another terminal cannot redirect one. */
  constructor(view: View, environment: Environment, context: string | undefined) {
    this.name = view.place.namespace?.text ?? "default";
    this.instance = instanceNameOf(view) ?? "";
    this.context = context;
    this.#view = view;
    this.owner = {
      target: view.target,
      namespace: this.name,
      instance: this.instance,
      fullName: readFullName(view, this.instance),
    };
    this.tools = new Tools(environment, {
      kubectl: contextOptions("kubectl", context),
      helm: contextOptions("helm", context),
    });
  }

  /** Returns the namespace of other files, such as those from before a migration, in the same context. */
  withView(view: View): Namespace {
    return new Namespace(view, this.tools.environment, this.context);
  }

  get subject(): string {
    const platform = { tool: "kubectl", context: this.context } as const;
    return subjectOf({ platform, place: this.name });
  }

  /** The Namespace to create if it is missing: that of the files, or else one with the program's labels. */
  get object(): KubeObject {
    const written = this.#view.files
      .flatMap(({ documents }) => documents)
      .find(({ value }) => fieldsOf(value).kind === "Namespace");
    const plain = { apiVersion: "v1", kind: "Namespace", metadata: { name: this.name } };
    return written ? kubeObject.parse(written.value) : this.withLabels(plain);
  }

  /** Returns whether an object has the label of this cluster. */
  isOfCluster(object: Pick<Pod, "metadata">): boolean {
    return isOfInstance(object, this.instance);
  }

  kubectl(...words: readonly string[]): Command {
    return ["kubectl", "--namespace", this.name, ...words];
  }

  /** The command for the user to paste, with the context if `--context` has named one. */
  advice(command: Command): string {
    return printCommand(command, this.tools.environment.context);
  }

  /** Returns an object that is in no file, such as the lock, with the program's labels beside its own. */
  withLabels(object: KubeObject): KubeObject {
    const labels = { ...readOwnLabels(this.#view, object.kind), ...object.metadata.labels };
    return { ...object, metadata: { ...object.metadata, labels } };
  }

  async list(kinds: string, ...options: readonly string[]): Promise<readonly KubeObject[]> {
    const command = this.kubectl("get", kinds, ...options, ...asJson);
    return parseObjects(command, await this.tools.read(command));
  }

  /** Returns the live objects with the kinds and names of these. */
  async find(objects: readonly KubeObject[]): Promise<readonly KubeObject[]> {
    if (objects.length === 0) return [];
    return parseObjects(
      findCommand,
      await this.tools.read(findCommand, { input: this.#printNames(objects) }),
    );
  }

  /** Returns what `list` does, but names what the user may not read instead of failing. */
  async tryList(kinds: string, ...options: readonly string[]): Promise<Reading> {
    const command = this.kubectl("get", kinds, ...options, ...asJson);
    return parseReading(command, await this.tools.attempt(command));
  }

  /** Returns what `find` does, but names missing rights and CRDs instead of failing. */
  async tryFind(objects: readonly KubeObject[]): Promise<Reading> {
    if (objects.length === 0) return { objects: [], forbidden: [], unknownKinds: [] };
    return parseReading(
      findCommand,
      await this.tools.attempt(findCommand, { input: this.#printNames(objects) }),
    );
  }

  lackOfRights(verb: string, resources: readonly string[]): Failure {
    return new Failure(
      `you don't have permission to ${verb} ${resources.join(", ")} in namespace "${this.name}"`,
      ["milvusc needs that permission to make a plan. Ask your Kubernetes administrator for it."],
    );
  }

  #printNames(objects: readonly KubeObject[]): string {
    const names = objects.map(
      ({ apiVersion, kind, metadata: { name, namespace = this.name } }) => ({
        apiVersion,
        kind,
        metadata: { name, namespace },
      }),
    );
    return printObjects(names, this.name);
  }
}

function readFullName({ target, root }: View, instance: string): string {
  return target === "helm"
    ? nameChartObjects(fieldsOf(root.value), instance)
    : `${instance}-milvus`;
}

/** Returns what the names of the chart's objects start with under these values. */
export function nameChartObjects(
  { fullnameOverride, nameOverride }: Fields,
  release: string,
): string {
  return String(
    fullnameOverride || fullName(release, nameOverride ? String(nameOverride) : undefined),
  );
}

export async function openNamespace(view: View, environment: Environment): Promise<Namespace> {
  const { context, needsLogin } = await readKubeContext(environment);
  if (context !== undefined && needsLogin) {
    const { status } = await logIn(environment.machine, context, environment.user.interruption);
    if (status !== 0) throw new Failure(`kubectl couldn't log in to context "${context}"`);
  }
  return new Namespace(view, environment, context);
}

type KnownContainer = Pick<
  Member,
  "product" | "component" | "role" | "image" | "variables" | "pod"
>;

/** Returns what runs in the containers of a pod, or in the pods of a workload. */
export function identifyContainers({
  kind,
  metadata,
  spec,
}: KubeObject): readonly KnownContainer[] {
  const pod = { metadata, spec: kind === "Pod" ? spec : fieldsOf(spec?.template).spec } as Pod;
  return containersOf(pod, 0).map((container) => {
    const { image, variables } = container;
    return { ...identityOf(container), image, variables, pod: container.pod };
  });
}

/** The container of Milvus in a pod, or in the pods of a workload. */
export function milvusIn(object: KubeObject): KnownContainer | undefined {
  return identifyContainers(object).find(({ role }) => role === "milvus");
}

/** The container of MinIO or Silo in a pod. */
export function minioIn(pod: KubeObject): KnownContainer | undefined {
  return identifyContainers(pod).find(({ product }) => isLikeMinio(product));
}

/** What keeps `apply` from changing a namespace, whichever installer it uses. */

import { layOut } from "../../../../targets/shared/kubernetes/layout.ts";
import {
  listFirstSteps,
  listRequiredObjects,
} from "../../../../targets/shared/kubernetes/requirements.ts";
import { withoutGivenLogins } from "../../../../targets/shared/own-values/passwords.ts";
import { printSteps } from "../../../../targets/shared/steps.ts";
import { defineNotices, message } from "../../../base/diagnostics/notice.ts";
import { fieldsOf } from "../../../base/fields.ts";
import { listed } from "../../../base/text/lists.ts";
import { isSameMark, ownerKey } from "../../../ir/owner-mark.ts";
import { listRequiredSecrets, withoutOptional } from "../../../view/kubernetes/objects.ts";
import type { Built } from "../../cluster/built.ts";
import { instanceLabel, milvusIn, type Namespace } from "../../cluster/kubernetes/namespace.ts";
import {
  findSame,
  isWorkload,
  type KubeObject,
  pluralize,
  titleOf,
} from "../../cluster/kubernetes/objects.ts";
import { managerLabel } from "../../cluster/kubernetes/ownership.ts";
import type { Findings, Refusal } from "../installer.ts";

const notice = defineNotices({
  "required-objects": {
    effect: "none",
    text: message`whether the required ${"resource"} exist`,
    why: message`you don't have permission to get ${"resource"}`,
  },
});

/** Returns Argo CD or Flux, if one of them has put its name on the object. */
export function managerOf(object: KubeObject): string | undefined {
  const { labels = {}, managedFields = [] } = object.metadata;
  const kustomization = labels["kustomize.toolkit.fluxcd.io/name"];
  const release = labels["helm.toolkit.fluxcd.io/name"];
  if (kustomization) return `Flux (Kustomization ${kustomization})`;
  if (release) return `Flux (HelmRelease ${release})`;

  const application = readArgoApplication(object);
  if (application) return `Argo CD (application ${application})`;
  return managedFields.some(({ manager }) => manager === "argocd-controller")
    ? "Argo CD"
    : undefined;
}

/** Returns the name of the application in Argo CD's mark on the object, if it has one. */
export function readArgoApplication({ metadata }: KubeObject): string | undefined {
  return (
    metadata.annotations?.["argocd.argoproj.io/tracking-id"]?.replace(/:.*/, "") ??
    metadata.labels?.["argocd.argoproj.io/instance"]
  );
}

/** Returns the object with the marks by which Argo CD or Flux knows its live namesake, so that they are no change. */
export function withManagerMarks(wanted: KubeObject, live: KubeObject | undefined): KubeObject {
  if (live === undefined || managerOf(live) === undefined) return wanted;

  const add = (key: "labels" | "annotations") => {
    const marks = Object.entries(live.metadata[key] ?? {}).filter(([name]) =>
      /^argocd\.argoproj\.io\/|\.toolkit\.fluxcd\.io\//.test(name),
    );
    return marks.length > 0 && { [key]: { ...Object.fromEntries(marks), ...wanted.metadata[key] } };
  };
  return { ...wanted, metadata: { ...wanted.metadata, ...add("labels"), ...add("annotations") } };
}

export function managedRefusals(objects: readonly KubeObject[]): readonly Refusal[] {
  // A platform team may deploy the namespace, and leave what is in it to others.
  const managed = objects.filter((object) => object.kind !== "Namespace" && managerOf(object));
  const [first] = managed;
  if (first === undefined) return [];

  const more = managed.length > 1 ? ` and ${managed.length - 1} more` : "";
  return [
    {
      code: "gitops-owner",
      reason: `${managerOf(first)} manages ${titleOf(first)}${more}, and would revert this change`,
      remedy: [
        "Run `milvusc build` and commit the generated files instead. See `milvusc explain gitops`.",
      ],
    },
  ];
}

/** Returns a refusal if a neighbour in the namespace has taken one of our plain names, such as `minio`. */
export function foreignRefusals(
  wanted: readonly KubeObject[],
  live: readonly KubeObject[],
): readonly Refusal[] {
  const foreign = live.filter((object) => {
    if (["Namespace", "Milvus", "PersistentVolumeClaim"].includes(object.kind)) return false;
    const ours = findSame(wanted, object)?.metadata;
    const { labels, annotations } = object.metadata;

    const [ourMark, theirMark] = [ours?.annotations?.[ownerKey], annotations?.[ownerKey]];
    if (ourMark !== undefined && theirMark !== undefined) return !isSameMark(ourMark, theirMark);
    return [managerLabel, instanceLabel].some(
      (label) => ours?.labels?.[label] !== undefined && labels?.[label] !== ours.labels[label],
    );
  });
  if (foreign.length === 0) return [];

  return [
    {
      code: "foreign-object",
      reason:
        "applying would overwrite objects that don't belong to this Milvus cluster: " +
        `${listed(foreign.map(titleOf))}`,
      remedy: [
        "Install Milvus in its own namespace: set `namespace NEW-NAME` in the cluster file's `target` block.",
      ],
    },
  ];
}

/** The Deployments and StatefulSets that run a Milvus under the name of this cluster. */
export function milvusWorkloads(
  { instance }: Namespace,
  objects: readonly KubeObject[],
): readonly KubeObject[] {
  return objects.filter(
    (object) =>
      isWorkload(object) &&
      object.metadata.labels?.[instanceLabel] === instance &&
      milvusIn(object),
  );
}

/** For a cluster that this installer has not installed. Applying would start a second one, without the data. */
export function otherInstallerRefusals(
  namespace: Namespace,
  objects: readonly KubeObject[],
): readonly Refusal[] {
  const workloads = milvusWorkloads(namespace, objects);
  const managed = managedRefusals(workloads);
  if (workloads.length === 0 || managed.length > 0) return managed;

  const names = listed(workloads.map(titleOf));
  return [
    {
      code: "other-installer",
      reason:
        `a Milvus cluster named "${namespace.instance}" is already running here, but it was ` +
        `installed a different way (${names})`,
      remedy: [
        "Change the `target` in the cluster file to match how it was installed: `helm`, `operator`, or `k8s` " +
          "for plain manifests.",
      ],
    },
  ];
}

interface Requirement {
  readonly kind: string;
  readonly name: string;
  readonly keys: readonly string[];
}

/** The Secrets and ConfigMaps that the pods need, and that the user creates. */
function requirementsOf({ resolved, view }: Built, instance: string): readonly Requirement[] {
  const program = withoutGivenLogins(resolved.deployment, view.target);
  const { deployment } = layOut(program, view.target);
  const ofProgram = [
    ...deployment.secrets.map(({ name, keys }) => ({
      kind: "Secret",
      name,
      keys: keys.filter(({ isGenerated }) => !isGenerated).map(({ key }) => key),
    })),
    ...deployment.components
      .flatMap(({ mounts = [] }) => mounts.flatMap(({ object }) => object ?? []))
      .map(({ kind, name, key }) => ({
        kind: kind === "secret" ? "Secret" : "ConfigMap",
        name,
        keys: key === undefined ? [] : [key],
      })),
  ];

  // Own values and pull secrets add more. A chart creates the Secrets that are named after the release.
  const documents = view.files.flatMap((file) => file.documents);
  const needed = documents.map(({ value }) => fieldsOf(withoutOptional(value)));
  const ofFiles = listRequiredSecrets(needed)
    .filter((name) => view.target === "k8s" || !name.startsWith(`${instance}-`))
    .map((name) => ({ kind: "Secret", name, keys: [] }));

  const generated = deployment.secrets.filter(({ keys }) =>
    keys.every(({ isGenerated }) => isGenerated),
  );
  return [...ofProgram, ...ofFiles].filter(
    ({ kind, name }) => kind !== "Secret" || !generated.some((secret) => secret.name === name),
  );
}

/** Returns a refusal for each Secret or ConfigMap that the user must create first. */
export async function checkSecrets(
  built: Built,
  namespace: Namespace,
  applied: readonly KubeObject[] = [],
): Promise<Findings> {
  const requirements = requirementsOf(built, namespace.instance);
  const objectOf = ({ kind, name }: Requirement): KubeObject => ({
    apiVersion: "v1",
    kind,
    metadata: { name },
  });
  const { objects: live, forbidden } = await namespace.tryFind(requirements.map(objectOf));
  const readable = requirements.filter(({ kind }) => !forbidden.includes(pluralize(kind)));

  const refusals = new Map<string, Refusal>();
  for (const requirement of readable) {
    const title = titleOf(objectOf(requirement));
    const quoted = `${requirement.kind} "${requirement.name}"`;
    const object = findSame([...applied, ...live], objectOf(requirement));
    const { binaryData, stringData } = fieldsOf(object);
    const present = { ...object?.data, ...fieldsOf(binaryData), ...fieldsOf(stringData) };
    const lacking = requirement.keys.filter((key) => !Object.hasOwn(present, key));
    if (object === undefined)
      refusals.set(title, {
        code: "missing-secret",
        reason: `${quoted} doesn't exist in namespace "${namespace.name}"`,
        remedy: creationLines(built, namespace, title),
      });
    else if (lacking.length > 0)
      refusals.set(title, {
        code: "missing-secret-key",
        reason: `${quoted} is missing the key ${listed(lacking.map((key) => `"${key}"`))}`,
        remedy: [`Add that key to ${quoted}.`],
      });
  }

  const unchecked = forbidden.map((resource) => notice("required-objects", { resource }));
  return { refusals: [...refusals.values()], warnings: [], unchecked };
}

function creationLines(
  { resolved, view }: Built,
  namespace: Namespace,
  title: string,
): readonly string[] {
  const layout = layOut(withoutGivenLogins(resolved.deployment, view.target), view.target);
  const { context } = namespace.tools.environment;
  const required = listRequiredObjects({ ...layout, context }).find(
    (object) => object.title === title,
  );

  const unknown = { title, explanation: "(the generated files refer to it).", lines: [] };
  return printSteps(listFirstSteps(layout, [required ?? unknown]), context);
}

/** Installs the resource of the Milvus operator, and the objects beside it. */
import { isSame } from "../../read/fields.ts";
import { changedFields } from "../fields.ts";
import {
  type Built,
  type Installed,
  type Installer,
  nothingInstalled,
  type Progress,
  type Step,
  stepOf,
} from "../installer.ts";
import { withPasswords } from "../passwords.ts";
import { downgradeCodes } from "../plan.ts";
import { commandText, type Environment, Failure } from "../tools.ts";
import { installedFile, objectsOf, readApplied } from "./applied.ts";
import { NamespaceLock } from "./lock.ts";
import { type Namespace, openNamespace } from "./namespace.ts";
import { asWritten, conditionOf, isWorkload, type KubeObject } from "./objects.ts";
import {
  downgradeOf,
  managedRefusals,
  milvusWorkloads,
  otherInstallerRefusals,
  secretRefusals,
} from "./refusals.ts";
import { isObserved, progressOf, runningKinds } from "./rollout.ts";

export async function openOperator(built: Built, environment: Environment): Promise<Installer> {
  const namespace = await openNamespace(built.view, environment);
  const resource = objectsOf(built.view.files)[0] as KubeObject;
  return {
    subject: namespace.subject,
    doctorOptions: namespace.doctorOptions,
    lock: new NamespaceLock(namespace, true),
    read: () => readOperator(built, namespace),
    progress: () => progressOfResource(namespace, resource),
  };
}

async function findResource(
  namespace: Namespace,
  resource: KubeObject,
): Promise<KubeObject | undefined> {
  try {
    return (await namespace.find([resource]))[0];
  } catch (error) {
    const isKindUnknown =
      error instanceof Failure && error.details.some((line) => /no matches for kind/.test(line));
    if (!isKindUnknown) throw error;
    throw new Failure("the Milvus operator is not installed in this context", [
      "Install it first: see `milvusc explain operator`.",
    ]);
  }
}

async function readOperator(built: Built, namespace: Namespace): Promise<Installed> {
  const { main, passwords, sources, refusals: passwordRefusals } = withPasswords(built);
  if (passwordRefusals.length > 0) return { ...nothingInstalled, refusals: passwordRefusals };

  const resource = objectsOf([main])[0] as KubeObject;
  const beside = built.view.files.slice(1);
  const [live, applied, running, secrets] = await Promise.all([
    findResource(namespace, resource),
    readApplied(namespace, objectsOf(beside)),
    namespace.list(runningKinds),
    secretRefusals(built, namespace),
  ]);

  const written = live && asWritten(live, resource);
  const downgrade = downgradeOf(built, milvusWorkloads(namespace, running), running);
  const owners = live ? managedRefusals([live]) : otherInstallerRefusals(namespace, running);
  const applyBeside = ["kubectl", "apply", "-f", built.files[1]?.path ?? ""];

  return {
    before: written && [installedFile([written]), installedFile(applied.before)],
    after: [main, ...beside],
    changes: live ? applied.changes : [],
    fields: [...(written ? changedFields(written, resource, passwords) : []), ...applied.fields],
    notes: [],
    refusals: [
      ...(owners.length > 0 ? owners : applied.refusals),
      ...downgrade.refusals,
      ...secrets,
    ],
    steps: [
      ...(isSame(written, resource) ? [] : [resourceStep(built, namespace)]),
      ...(applied.differs ? [stepOf(namespace.tools, applyBeside, built.folder)] : []),
    ],
    sources,
    isSettled: ({ code }) => downgrade.isHarmless && downgradeCodes.includes(code),
  };
}

function resourceStep({ view, files, folder: cwd }: Built, { tools }: Namespace): Step {
  const file = files[0]?.path ?? "";
  if (view.passwords === undefined) return stepOf(tools, ["kubectl", "apply", "-f", file], cwd);

  const patch = [
    ...["kubectl", "patch", "--local", "-f", file, "--type", "merge"],
    ...["--patch-file", view.passwords.replace(/^-/, "./-"), "-o", "yaml"],
  ];
  const apply = ["kubectl", "apply", "-f", "-"];
  return {
    text: `${commandText(patch)} | ${commandText(apply)}`,
    run: async () => await tools.change(apply, { input: await tools.read(patch, { cwd }) }),
  };
}

/** The operator installs the stores as the releases NAME-etcd and so on. */
async function progressOfResource(namespace: Namespace, resource: KubeObject): Promise<Progress> {
  const [live, running] = await Promise.all([
    findResource(namespace, resource),
    namespace.list(runningKinds),
  ]);
  const releases = ["etcd", "minio", "pulsar", "kafka"].map(
    (store) => `${namespace.instance}-${store}`,
  );
  const stores = running.filter(
    (object) =>
      isWorkload(object) &&
      releases.includes(object.metadata.annotations?.["meta.helm.sh/release-name"] ?? ""),
  );
  const { ready, waiting } = progressOf(namespace, stores, running);

  const isReady =
    live !== undefined &&
    isObserved(live) &&
    ["MilvusReady", "MilvusUpdated"].every((type) => conditionOf(live, type)?.status === "True");
  const name = `milvus/${namespace.instance}`;
  return isReady
    ? { ready: [...ready, name], waiting, steps: [] }
    : { ready, waiting: [...waiting, name], steps: [] };
}

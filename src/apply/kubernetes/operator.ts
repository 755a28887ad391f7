/** Installs the resource of the Milvus operator, and the objects beside it. */
import { isSame } from "../../read/fields.ts";
import { commandText, type Environment } from "../../running/tools.ts";
import { changedFields } from "../fields.ts";
import {
  type Built,
  type Installed,
  type Installer,
  nothingInstalled,
  type Step,
  stepOf,
} from "../installer.ts";
import { withPasswords } from "../passwords.ts";
import { downgradeCodes } from "../plan.ts";
import { installedFile, objectsOf, readApplied } from "./applied.ts";
import { downgradeOf } from "./downgrade.ts";
import { NamespaceLock } from "./lock.ts";
import { type Namespace, openNamespace } from "./namespace.ts";
import { asWritten, type KubeObject } from "./objects.ts";
import { findResource, progressOfResource } from "./operator-rollout.ts";
import {
  managedRefusals,
  milvusWorkloads,
  otherInstallerRefusals,
  secretRefusals,
} from "./refusals.ts";
import { runningKinds } from "./rollout.ts";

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

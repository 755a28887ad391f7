/** Collects the observations of a project or a namespace that ../cluster/ has found, and removes their passwords. */

import type { View } from "../../view/view.ts";
import { type FoundProject, projectOf } from "../cluster/docker/find.ts";
import { type FoundNamespace, openInNamespace } from "../cluster/kubernetes/find.ts";
import { logIn } from "../cluster/kubernetes/login.ts";
import type { Observations } from "../cluster/observations/observations.ts";
import type { Goal } from "../cluster/observations/placement.ts";
import { subject } from "../cluster/observations/skipped-checks.ts";
import type { RootPassword } from "../cluster/root-password.ts";
import { limits, type OpenSession } from "../cluster/session.ts";
import { subjectOf } from "../cluster/subject.ts";
import { readDeletion } from "./collect/deletion.ts";
import { observeEngine } from "./collect/engine.ts";
import { observeHost } from "./collect/host.ts";
import type { Collected } from "./collect/inside/inside.ts";
import { observeKubernetes } from "./collect/kubernetes.ts";
import { observeRelease } from "./collect/release.ts";
import type { LogChoice } from "./diagnosis.ts";
import { redact } from "./redact.ts";

export interface Examination {
  readonly open: OpenSession;
  /** The login of `--token-env`. */
  readonly token: string | undefined;
  readonly logs?: LogChoice | undefined;
  /** Called once, before anything of the cluster is asked. */
  readonly onSubject?: (subject: string) => void;
}

/** What was collected, still with its passwords, and the view of the deployment's files. */
export interface Observed extends Collected {
  readonly view: View | undefined;
}

/** What only the cluster file behind generated files says. */
export interface ProgramFacts {
  /** With these, `milvusc apply` builds and installs the files. Undefined if the files are not on the disk. */
  readonly applyArguments: string[] | undefined;
  readonly goal: Goal | undefined;
  readonly environment: string;
}

export async function observeProject(
  project: FoundProject,
  { open, token, logs, onSubject }: Examination,
): Promise<Observed> {
  const { survey, place, deployment } = project;
  const { files, view } = deployment ?? {};
  onSubject?.(subjectOf({ platform: survey.platform, place, files }));

  const [host, collected] = await Promise.all([
    observeHost(survey, open),
    observeEngine(survey, project, files, view, token, logs),
  ]);
  const isPlaceNamed = (place !== undefined && place !== projectOf(deployment)) || undefined;
  return { ...collected, seen: { ...collected.seen, isPlaceNamed, host }, view };
}

/** `filePassword` is the root password in the file that `passwords` names. */
export async function observeNamespace(
  found: FoundNamespace,
  { open, token, logs, onSubject }: Examination,
  filePassword: RootPassword | undefined,
): Promise<Observed> {
  const { name: namespace, release, context } = found;
  const { files, view } = found.deployment ?? {};
  const platform = {
    tool: "kubectl",
    context,
    isContextNamed: found.isContextNamed || undefined,
  } as const;
  onSubject?.(subjectOf({ platform, place: namespace, files }));

  const session = openInNamespace(open, "kubectl", found);
  if (found.needsLogin && context !== undefined) {
    session.note(subject("login"), await logIn(session.machine, context));
    session.extend(limits.allSeconds);
  }

  const helm = openInNamespace(open, "helm", found);
  const values = files?.target === "helm" ? view : undefined;
  // The release is asked first, if its name is known: the logs of a large cluster may use up the time.
  const early = values && release ? observeRelease(helm, release, values) : undefined;
  const deletion = readDeletion(session, namespace);
  const request = { platform, namespace, release, files, view, token, filePassword, logs };
  const collected = await observeKubernetes(session, request);

  const [onlyRelease, another] = collected.seen.objects?.releases ?? [];
  const isOfHelm =
    values !== undefined || (files === undefined && collected.seen.objects?.isOfHelm);
  const isLate = !early && isOfHelm && onlyRelease !== undefined && another === undefined;
  const seen = {
    ...collected.seen,
    deletion: await deletion,
    release: await (isLate ? observeRelease(helm, onlyRelease, values) : early),
    notLookedAt: [...collected.seen.notLookedAt, ...helm.gaps],
  };
  return { ...collected, seen, view };
}

/** Returns the observations with what the cluster file adds, still with their passwords. */
export function withProgram(
  { seen, session }: Observed,
  program: ProgramFacts | undefined,
): Observations {
  const { applyArguments, environment, goal } = program ?? {};
  const files = seen.files && { ...seen.files, applyArguments, environment };
  return { ...seen, files, goal, ranOutOfTime: session.ranOutOfTime() };
}

/** Returns the observations without the passwords of the cluster, of its files and of `token`. */
export function withoutPasswords(
  seen: Observations,
  { view, secrets }: Observed,
  token: string | undefined,
): Observations {
  // A token is `USER:PASSWORD`, or an API key.
  const login = token === undefined ? [] : [token, token.slice(token.indexOf(":") + 1)];
  return redact(seen, view, [...secrets, ...login]);
}

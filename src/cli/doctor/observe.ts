/** Chooses the deployment, the engine or the context that `doctor` looks at, and collects its observations. */

import type { Machine } from "../../base/host/machine.ts";
import { listed } from "../../base/text/lists.ts";
import type { SourceFile } from "../../base/text/source.ts";
import { readStamp } from "../../compiler/emit/stamp.ts";
import { isWithin } from "../../compiler/read/paths.ts";
import { resolvedOf } from "../../compiler/read/value.ts";
import type { View } from "../../compiler/read/view.ts";
import { chooseProgram, programs } from "../../operate/cluster/docker/choice.ts";
import { hostPath } from "../../operate/cluster/docker/containers.ts";
import { type Inspected, labelOf } from "../../operate/cluster/docker/objects.ts";
import { isFromCheckout } from "../../operate/cluster/docker/origin.ts";
import {
  isMilvus,
  type Picked,
  pick,
  projectOrContainerName,
  type Survey,
  surveyEngine,
} from "../../operate/cluster/docker/survey.ts";
import { currentContext } from "../../operate/cluster/kubernetes/locate.ts";
import { logIn } from "../../operate/cluster/kubernetes/login.ts";
import type { Observations } from "../../operate/cluster/observations/observations.ts";
import { subject } from "../../operate/cluster/observations/skipped-checks.ts";
import { createSessions, limits, type Reach } from "../../operate/cluster/session.ts";
import { subjectOf } from "../../operate/cluster/subject.ts";
import { readDeletion } from "../../operate/doctor/collect/deletion.ts";
import { observeEngine } from "../../operate/doctor/collect/engine.ts";
import { observeHost } from "../../operate/doctor/collect/host.ts";
import type { Collected } from "../../operate/doctor/collect/inside/inside.ts";
import { observeKubernetes } from "../../operate/doctor/collect/kubernetes.ts";
import { observeRelease } from "../../operate/doctor/collect/release.ts";
import type { LogChoice } from "../../operate/doctor/diagnosis.ts";
import { redact } from "../../operate/doctor/redact.ts";
import { gates } from "../../operate/doctor/verdict.ts";
import { contentOf } from "../../review/repository/files/sources.ts";
import { type Call, UsageError } from "../command.ts";
import { readFilePassword, tokenOf, writeIfSafe } from "./client.ts";
import {
  ambiguity,
  type Deployment,
  findDeployments,
  readDeployment,
  withOwner,
} from "./deployment.ts";
import { readProgram } from "./program.ts";

export interface Listener {
  /** Called once, before anything of the cluster is asked. */
  onSubject(subject: string): void;
  onProgress(done: number, all: number): void;
  /** Set by `apply`, which has let the user log in already. */
  readonly isLoggedIn?: boolean;
  readonly logs?: LogChoice;
  /** The doctor's own `--timeout`. That of `apply` has another meaning. */
  readonly seconds?: number | undefined;
  readonly reach?: Reach;
}

/** What was collected, and the view of the deployment's files. */
interface Found extends Collected {
  readonly view: View | undefined;
}

type Open = ReturnType<typeof createSessions>;

/** The observations have no passwords. */
export async function observe(
  call: Call,
  machine: Machine,
  listener: Listener,
): Promise<Observations> {
  const token = tokenOf(call);
  const found = await collect(call, machine, listener);
  const { files } = found.seen;
  const program = files && (await readProgram(call, files));
  if (files) files.applyArguments = program?.applyArguments;
  if (files) files.environment = program?.environment;
  found.seen.goal = program?.goal;
  found.seen.ranOutOfTime = found.session.ranOutOfTime();
  // A token is `USER:PASSWORD`, or an API key.
  const login = token === undefined ? [] : [token, token.slice(token.indexOf(":") + 1)];
  const hide = (seen: Observations): Observations =>
    redact(seen, found.view, [...found.secrets, ...login]);
  const hidden = hide(found.seen);
  if (!call.has("write")) return hidden;
  return hide({ ...found.seen, write: await writeIfSafe({ ...found, seen: hidden }, found.view) });
}

/** Returns what the doctor sees, with its passwords, and a client if Milvus has answered. */
async function collect(call: Call, machine: Machine, listener: Listener): Promise<Found> {
  const token = tokenOf(call);
  const deployments = await findDeployments(call, call.operands);
  const all = await Promise.all(deployments.map((deployment) => withOwner(call, deployment)));
  const open = createSessions(
    machine,
    listener.onProgress,
    listener.seconds,
    listener.reach ?? reachOf(call),
  );
  const onEngine = all.filter(({ files }) => files.target === "compose");
  const isEngineNamed = call.has("engine") || call.has("project");
  const isClusterNamed = call.has("namespace") || call.has("release");
  if (isEngineNamed && isClusterNamed)
    throw new UsageError(
      "can't combine --engine or --project (for Docker and Podman) with --namespace or --release (for Kubernetes)",
    );
  const isKubernetes =
    isClusterNamed ||
    (!isEngineNamed && onEngine.length === 0 && (all.length > 0 || call.has("context")));
  return isKubernetes
    ? await onKubernetes(
        call,
        all.filter((one) => !onEngine.includes(one)),
        open,
        listener,
        token,
      )
    : await onContainers(call, onEngine, open, listener, token);
}

/** A gate asks each collection. Without `--timeout`, it has the time for that. */
function reachOf(call: Call): Reach {
  const asksAll = gates.some((gate) => call.has(gate));
  return { asksAll, isPatient: asksAll && !call.has("timeout") };
}

async function onKubernetes(
  call: Call,
  all: readonly Deployment[],
  open: Open,
  listener: Listener,
  token: string | undefined,
): Promise<Found> {
  const placeIn = ({ view }: Deployment, name: "namespace" | "release"): string | undefined =>
    resolvedOf(view?.place[name]);
  const fitting = all.filter((one) =>
    (["namespace", "release"] as const).every((name) =>
      [undefined, call.value(name) ?? placeIn(one, name)].includes(placeIn(one, name)),
    ),
  );
  if (fitting.length > 1 && !call.has("namespace")) throw ambiguity(fitting);
  const deployment = fitting.length === 1 ? fitting[0] : undefined;
  const named = chooseContext(call, fitting);
  const options = named === undefined ? [] : [`--context=${named}`];
  const current = await currentContext(open("kubectl", options));
  const namespace =
    call.value("namespace") ??
    (deployment && placeIn(deployment, "namespace")) ??
    current.namespace ??
    "default";
  const platform = {
    tool: "kubectl",
    context: named ?? current.context,
    isContextNamed: named === undefined ? undefined : true,
  } as const;
  const files = deployment?.files;
  listener.onSubject(subjectOf({ platform, place: namespace, files }));
  const release = call.value("release") ?? (deployment && placeIn(deployment, "release"));
  const session = open("kubectl", [...options, `--namespace=${namespace}`]);
  if (current.needsLogin && current.context !== undefined && !listener.isLoggedIn) {
    session.note(subject("login"), await logIn(session.machine, current.context));
    session.extend(limits.allSeconds);
  }

  const view = deployment?.view;
  const helm = open("helm", [
    ...(named === undefined ? [] : [`--kube-context=${named}`]),
    `--namespace=${namespace}`,
  ]);
  const values = files?.target === "helm" ? view : undefined;
  // The release is asked first, if its name is known: the logs of a large cluster may use up the time.
  const early = values && release ? observeRelease(helm, release, values) : undefined;
  const deletion = readDeletion(session, namespace);
  const collected = await observeKubernetes(session, {
    platform,
    namespace,
    release,
    files,
    view,
    token,
    filePassword: deployment && readFilePassword(call, deployment),
    logs: listener.logs,
  });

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

function chooseContext(call: Call, deployments: readonly Deployment[]): string | undefined {
  if (call.has("context")) return call.value("context");
  if (new Set(deployments.map(({ context }) => context)).size > 1) throw ambiguity(deployments);
  return deployments[0]?.context;
}

interface Candidate extends Picked {
  readonly survey: Survey;
  readonly deployment: Deployment | undefined;
}

async function onContainers(
  call: Call,
  all: readonly Deployment[],
  open: Open,
  listener: Listener,
  token: string | undefined,
): Promise<Found> {
  const { host } = call;
  const named = call.value("project");
  const projectOf = (one: Deployment | undefined): string | undefined =>
    resolvedOf(one?.view?.place.project);
  const namesakes = all.filter((one) => projectOf(one) === named);
  const deployments = all.length === 0 ? [undefined] : namesakes.length > 0 ? namesakes : all;
  const context = chooseContext(call, namesakes.length > 0 ? namesakes : all);
  const candidates: Candidate[] = [];
  for (const tool of programs.filter((one) => one === (call.value("engine") ?? one))) {
    const options =
      context === undefined
        ? []
        : [`${tool === "docker" ? "--context" : "--connection"}=${context}`];
    const survey = await surveyEngine(open(tool, options), tool, context);
    for (const deployment of deployments) {
      const folder =
        deployment?.files.folder ?? host.paths.resolve(host.cwd, call.operands[0] ?? ".");
      candidates.push({
        survey,
        deployment,
        ...pick(survey, {
          named,
          project: projectOf(deployment),
          ownerProject: deployment?.files.ownerProject,
          folder,
          isSameCluster: (container) => isSameCluster(call, deployment, container),
        }),
      });
    }
    if (candidates.some(({ own }) => own.length > 0)) break;
  }
  const chosen = choose(await keepChosenEngine(candidates));
  const { survey, place, own } = chosen;
  if (chosen.deployment === undefined && own.length === 0 && survey.all !== undefined)
    throw nothingIn(call, candidates);
  const deployment = (await startedFrom(call, chosen)) ?? chosen.deployment;
  // Containers have their folders in the spelling that Compose was started with, which may go through a link.
  const started = own.map((one) => labelOf(one, "project.working_dir")).find(Boolean);
  const { machine } = survey.session;
  const isSameFolder =
    started !== undefined &&
    machine.realPath(started) === machine.realPath(deployment?.files.folder ?? "");
  const files = deployment && {
    ...deployment.files,
    ...(isSameFolder && { folder: hostPath(started) }),
  };
  listener.onSubject(subjectOf({ platform: survey.platform, place, files }));
  const [engineHost, collected] = await Promise.all([
    observeHost(survey, open),
    observeEngine(survey, chosen, files, deployment?.view, token, listener.logs),
  ]);
  const isPlaceNamed = (place !== undefined && place !== projectOf(deployment)) || undefined;
  return {
    ...collected,
    seen: { ...collected.seen, isPlaceNamed, host: engineHost },
    view: deployment?.view,
  };
}

function isSameCluster(
  { host }: Call,
  deployment: Deployment | undefined,
  container: Inspected,
): boolean {
  const main = deployment?.files.main[0];
  const cluster = main && readStamp(main.text)?.cluster;
  if (main === undefined || cluster === undefined) return false;

  const { paths, cwd } = host;
  const isOurs = (text: string): boolean => readStamp(text)?.cluster === cluster;
  return isFromCheckout(
    container,
    paths.resolve(cwd, main.name),
    paths,
    (path) => contentOf(host, path),
    isOurs,
  );
}

/** Returns the candidates on the engine that `apply` would choose, if both are installed and neither has containers. */
async function keepChosenEngine(candidates: readonly Candidate[]): Promise<readonly Candidate[]> {
  const onEngine = (tool: string): readonly Candidate[] =>
    candidates.filter(({ survey }) => survey.platform.tool === tool && !survey.session.isMissing());
  const [docker, podman] = programs.map((program) => onEngine(program)[0]);
  const hasContainers = candidates.some(({ own }) => own.length > 0);
  if (hasContainers || docker?.place === undefined || podman === undefined) return candidates;

  return onEngine(
    await chooseProgram(docker.place, (program, words) =>
      (program === "docker" ? docker : podman).survey.session.run(words),
    ),
  );
}

/** The deployment that has containers. Without any, the first engine that is installed. */
function choose(candidates: readonly Candidate[]): Candidate {
  const started = candidates.filter(({ own }) => own.length > 0);
  const isUsed = ({ own, deployment }: Candidate): boolean =>
    own.some((one) =>
      labelOf(one, "project.config_files")?.includes(
        deployment?.files.main[0]?.name.replace(/^.*\//, "") ?? "",
      ),
    );
  const isInstalled = ({ survey }: Candidate): boolean => !survey.session.isMissing();
  const lists = [started.filter(isUsed), started, candidates.filter(isInstalled), candidates];
  const [first, ...rest] = lists.find((one) => one.length > 0) as [Candidate, ...Candidate[]];
  const rivals = rest.filter(({ survey }) => survey === first.survey);
  if (rivals.length > 0)
    throw ambiguity([first, ...rivals].flatMap(({ deployment }) => deployment ?? []));
  return first;
}

/** The deployment as Compose read it, if `-f` or `--env-file` gave it other files than those that were found. */
async function startedFrom(
  call: Call,
  { own, deployment }: Candidate,
): Promise<Deployment | undefined> {
  const { host } = call;
  const { paths, cwd } = host;
  const milvus = own.find(isMilvus);
  if (milvus === undefined) return undefined;
  const folder = labelOf(milvus, "project.working_dir") ?? "";
  const pathsIn = (label: string): readonly string[] =>
    (labelOf(milvus, `project.${label}`)?.split(",") ?? [])
      .filter(Boolean)
      .map((one) => paths.resolve(folder, one));
  /** Empty unless all can be read. */
  const sourcesAt = (all: readonly string[]): readonly SourceFile[] => {
    const sources = all.flatMap((path) => {
      const text = contentOf(host, path);
      return text === undefined ? [] : { name: paths.relative(cwd, path), text };
    });
    return sources.length === all.length ? sources : [];
  };
  const used = pathsIn("config_files");
  const read = deployment?.view?.files.map(({ source }) => host.realPath(source.name));
  const isHere =
    host.realPath(paths.dirname(used[0] ?? "")) ===
    host.realPath(deployment?.files.folder ?? folder);
  const isNamed = call.operands.some((one) => host.kindFollowingLinks(one) !== "directory");
  const isRead = used.every((one) => read?.includes(host.realPath(one)));
  const sources = isHere && !isNamed && !isRead ? sourcesAt(used) : [];
  const values = pathsIn("environment_file");
  // Only its containers tell that a hand-written file is included. The including project's variables win.
  const inner = deployment?.files.folder ?? folder;
  const isAbove = !isHere && isWithin(inner, folder.replaceAll("\\", "/"));
  const isIncluded = isAbove && deployment?.files.ownerProject === undefined;
  const outer = isIncluded ? sourcesAt([paths.join(folder, ".env")]) : [];
  const usual = outer.length > 0 ? [...sourcesAt([paths.join(inner, ".env")]), ...outer] : [];
  const envFiles = values.every((one) => one === paths.join(folder, ".env"))
    ? usual
    : sourcesAt(values);
  if (sources.length > 0) return await readDeployment(call, sources, envFiles);
  if (deployment === undefined || deployment.files.builtFrom) return undefined;

  const { files } = deployment;
  const ways = used.map((path) => paths.relative(inner, path).replaceAll("\\", "/"));
  const followsContainers = isIncluded || (isAbove && !isNamed);
  const hasOtherFiles =
    followsContainers && sourcesAt(used).length > 0 && ways.some((way) => !files.loaded[way]);
  const includedBy = hasOtherFiles ? ways : files.includedBy;
  if (envFiles.length > 0) return await readDeployment(call, files.main, envFiles, includedBy);
  if (!hasOtherFiles) return undefined;
  return await readDeployment(call, files.main, sourcesAt(files.envFiles ?? []), includedBy);
}

function nothingIn(call: Call, candidates: readonly Candidate[]): UsageError {
  const places = [
    ...new Set(
      candidates.flatMap(({ survey }) =>
        (survey.all ?? []).filter(isMilvus).map(projectOrContainerName),
      ),
    ),
  ];
  const named = call.value("project");
  const hint =
    places.length > 0 ? ` You can also use \`--project\`: Milvus is in ${listed(places)}.` : "";
  return new UsageError(
    named === undefined
      ? `couldn't find a Milvus deployment in ${call.operands[0] ?? "this directory"}`
      : `couldn't find a Compose project or container named "${named}"`,
    `Pass the deployment's file or directory, or use \`--namespace\` for Kubernetes.${hint}`,
  );
}

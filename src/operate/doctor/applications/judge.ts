/** Decides for each application whether it can use Milvus, by its variables, its networks and its log. */

import { entranceAt } from "../../../advice/yaml-rules/applications/address.ts";
import { type Dial, dialsIn } from "../../../advice/yaml-rules/applications/dials.ts";
import {
  applicationFaults,
  type Fault,
  faultMessages,
} from "../../../advice/yaml-rules/applications/faults.ts";
import {
  type Application,
  hostMachine,
  type Milvus,
} from "../../../advice/yaml-rules/applications/settings.ts";
import { fillMessage } from "../../../base/diagnostics/define.ts";
import { once } from "../../../base/text/once.ts";
import { type ClientErrorKind, clientErrors } from "../../../catalog/clients/errors.ts";
import { findClientError } from "../../../catalog/clients/match.ts";
import { isOwnHost } from "../../../ir/hosts.ts";
import { get } from "../../../view/node.ts";
import type { Workload } from "../../../view/view.ts";
import type { Container } from "../../cluster/observations/observations.ts";
import { identityOf, isServing, type System } from "../../cluster/system.ts";
import { type Diagnosis, failed, type Outcome, passed, unknown } from "../diagnosis.ts";
import { ago } from "../evidence/evidence.ts";
import { type Failure, findFailure, findTimeOfReadiness, hasCrashed } from "./failure.ts";
import {
  describeApplication,
  describeMilvus,
  findWorkload,
  isOutsider,
  withJoinSteps,
} from "./sides.ts";
import { isServer, namesMilvus } from "./variables.ts";

/** All that is known of one application. */
export interface Client {
  readonly container: Container;
  readonly application: Application;
  readonly milvus: Milvus;
  readonly workload: Workload | undefined;
  /** The addresses that it may use. Only one, if its log tells which. */
  readonly dials: readonly Dial[];
  readonly failure: Failure | undefined;
}

export interface Judgement extends Outcome {
  readonly client: Client;
  /** Set if there is a finding. Its cause is the first of the `faults`, or without any the client's `failure`. */
  readonly severity?: "error" | "warning";
  readonly faults?: readonly Fault[];
}

const loginFaults: readonly Fault["kind"][] = ["anonymous", "loginless", "password", "storeLogin"];
const rejections: readonly ClientErrorKind[] = ["no-login", "wrong-login", "login"];
/** PyMilvus prints this for a rejected login too. */
const [pyMilvusPhrase] = clientErrors["no-connection"].ownTexts ?? [];

/** Returns one judgement for each service or workload, the worst first. None while no proxy or standalone runs. */
export const judgeApplications = once((system: System): readonly Judgement[] => {
  const milvus = describeMilvus(system);
  if (milvus === undefined) return [];

  const consoles = system.members.filter(({ product }) => product === "attu");
  const judgements = [...system.neighbours, ...consoles, ...(system.outsiders ?? [])]
    .filter(({ state }) => state !== "created")
    .flatMap((container) => {
      // Attu logs what its users type into the browser, so only its variables count.
      const isConsole = consoles.some((console) => console === container);
      const client = describeClient(
        isConsole ? { ...container, log: [] } : container,
        milvus,
        system,
      );
      const judgement = isApplication(client, system) ? judge(client, system) : undefined;
      return judgement && (!isConsole || judgement.severity) ? judgement : [];
    })
    .sort((one, other) => weightOf(other) - weightOf(one));

  const replicas = Map.groupBy(judgements, ({ client }) => client.application.name);
  return [...replicas.values()].flatMap(([worst]) => worst ?? []);
});

function weightOf({ outcome, severity }: Judgement): number {
  return ["passed", "unknown", "failed"].indexOf(outcome) + (severity ? 1 : 0);
}

function describeClient(container: Container, milvus: Milvus, system: System): Client {
  const application = describeApplication(container, system);
  const workload = findWorkload(container, system);
  const failure = findFailure(container, workload, system);

  const written = dialsIn(application.variables);
  const logged = failure?.dial;
  const isLogged = ({ host, port = logged?.port }: Dial): boolean =>
    (host === logged?.host || (isOwnHost(host) && isOwnHost(logged?.host ?? ""))) &&
    port === logged?.port;
  return {
    container,
    application,
    milvus: withJoinSteps(milvus, container, system),
    workload,
    dials: logged ? [written.find(isLogged) ?? logged] : written,
    failure,
  };
}

function isApplication(client: Client, system: System): boolean {
  const { container, application, milvus, dials } = client;
  // The observations lack the command that tells a Milvus from a client in Milvus' image.
  const isStore = isServer(container) && identityOf(container).role !== "milvus";
  const hasErrors =
    !isServer(container) && container.log?.some(({ text }) => findClientError(text));
  if (isStore || !(hasErrors || namesMilvus(application.variables))) return false;
  if (!isOutsider(container, system)) return true;
  return !dialsOtherServer(client) || applicationFaults(application, milvus, dials).length > 0;
}

function dialsOtherServer({ application, milvus, dials }: Client): boolean {
  return dials.length > 0 && !dials.some(({ host }) => entranceAt(application, milvus, host));
}

function judge(client: Client, system: System): Judgement {
  const { application, milvus, dials, failure } = client;
  const faults = applicationFaults(application, milvus, dials);
  const isFailing = failure !== undefined && !failure.isEarly;

  const explaining = faults.filter((fault) =>
    isFailing ? explains(fault, failure) : isCertain(fault, client),
  );
  const [fault] = explaining;
  if (fault) {
    const isDoubted = !isFailing && isPerhapsUnused(fault, client);
    const text = describeFault(fault);
    // So that the edit does not lead to the next failure.
    const all = [fault, ...faults.filter((other) => other !== fault && other.isCertain)];
    return isDoubted
      ? { ...unknown(text), client, severity: "warning", faults: all }
      : { ...failed(text), client, severity: "error", faults: all };
  }

  const judgement = failure && judgeFailure(client, failure, faults, system);
  return { client, ...(judgement ?? judgeSilence(client, faults, system)) };
}

function describeFault({ kind, params }: Fault): string {
  return fillMessage(faultMessages[kind], params);
}

/** An answer of Milvus refutes a wrong address, and most failures to connect refute a wrong login. */
function explains({ kind, isCertain }: Fault, failure: Failure): boolean {
  const { stage } = clientErrors[failure.kind];
  const isPyMilvusLine = failure.phrase === pyMilvusPhrase;
  if (loginFaults.includes(kind)) return isPyMilvusLine;
  if (failure.kind === "unimplemented") return kind === "port";
  if (failure.kind.includes("certificate")) return false;
  return stage === "connection" || (stage === "settings" && (isCertain || kind === "schemeless"));
}

/** Whether the settings alone show the fault. */
function isCertain(fault: Fault, client: Client): boolean {
  const { container, application, milvus, dials, failure } = client;
  const { kind, dial } = fault;
  const hasEndedWell = container.state === "exited" && !hasCrashed(container);
  if (!fault.isCertain || hasEndedWell) return false;

  // Java ignores a proxy, and Docker Desktop opens more of the host than Docker on Linux.
  if (kind === "proxied")
    return application.library !== undefined && failure?.standing !== "overcome";
  if (dial.host === hostMachine || application.placement === "host") return false;
  // The namespace that it names may have a Milvus of its own.
  if (kind === "elsewhere") return application.areHostsComplete && !dial.host.includes(".");

  // An image may set a default that another variable overrides.
  const isRight = (other: Dial): boolean =>
    entranceAt(application, milvus, other.host) !== undefined &&
    applicationFaults(application, milvus, [other]).every((one) => !one.isCertain);
  return !dials.some(isRight);
}

/** Services that share one `.env` have a variable without using it, and DNS may know a short name. */
function isPerhapsUnused({ kind, variable = "" }: Fault, { workload, failure }: Client): boolean {
  // The `env_file` of an including project is not read, so a variable that its YAML lacks comes from there.
  const written = workload?.variables.get(variable);
  const isShared = written
    ? written.isShared === true
    : get(workload?.node, "env_file") !== undefined;
  return failure === undefined && (isShared || kind === "unknown");
}

/** Returns undefined if the failure says nothing about the present. */
function judgeFailure(
  client: Client,
  { kind, entry, standing, isEarly }: Failure,
  faults: readonly Fault[],
  system: System,
): Omit<Judgement, "client"> | undefined {
  const { name } = client.application;
  const { fact, stage } = clientErrors[kind];
  const when = ago(entry.last, system);
  if (standing === "overcome") return undefined;
  if (stage === "connection" && !isServing(system))
    return unknown(`"${name}" failed to connect ${when}, but Milvus isn't ready either`);

  const guess = guessCause(client);
  const cause = guess
    ? `the likely cause is that ${clientErrors[guess].fact}`
    : fact.replace(/\. .*/, "");
  const isLoginConfirmed =
    rejections.includes(kind) && faults.some((fault) => loginFaults.includes(fault.kind));
  const isFailing = (standing !== "undecided" || isLoginConfirmed) && !dialsOtherServer(client);
  if (isFailing) {
    const text = isEarly
      ? `"${name}" gave up connecting before Milvus was ready`
      : `"${name}" can't use Milvus: ${cause}`;
    return { ...failed(text), severity: "error" };
  }

  if (isEarly && system.at < findTimeOfReadiness(system))
    return unknown(
      `"${name}" failed to connect ${when}, perhaps because Milvus was still starting`,
    );
  return { ...unknown(`"${name}" logged a Milvus error ${when}: ${cause}`), severity: "warning" };
}

/** Returns what is left of the causes of an error that has several, once the variables have shown no fault. */
export function guessCause(client: Client): ClientErrorKind | undefined {
  const { application, milvus, dials, failure } = client;
  const [dial] = dials;
  if (failure === undefined || dial === undefined || dialsOtherServer(client)) return undefined;
  if (failure.kind === "unimplemented") return "old-server";

  // Java and Go print the same for each failed handshake, and a plain client sees only that Milvus hangs up.
  const mayBeHandshake = failure.kind === "closed" || failure.kind === "no-connection";
  if (!mayBeHandshake || failure.isEarly || !milvus.hasTls) return undefined;
  if (failure.kind === "closed") return "missing-tls";
  if (dial.scheme !== "https") return undefined;

  const [certified] = milvus.certificateNames ?? [];
  const hasOtherName =
    certified !== undefined &&
    certified !== dial.host &&
    entranceAt(application, milvus, certified);
  return hasOtherName ? "certificate-name" : "untrusted-certificate";
}

function judgeSilence(client: Client, faults: readonly Fault[], system: System): Outcome {
  const { container, application, dials, failure } = client;
  const { name } = application;
  const [doubt] = faults;
  if (doubt) return unknown(`${describeFault(doubt)}. However, its logs don't confirm a problem`);
  if (dialsOtherServer(client))
    return unknown(
      `"${name}" connects to ${dials[0]?.host}, which may be a different Milvus instance`,
    );

  if (container.log === undefined) return unknown(`milvusc didn't read the logs of "${name}"`);
  if (hasCrashed(container))
    return unknown(
      `"${name}" exited ${ago(container.endedAt, system)} with code ${container.exitCode}, but its logs show no ` +
        "Milvus error that milvusc recognizes",
    );

  const remark = failure ? ". It only failed while Milvus was starting" : "";
  const evidence = dials.length > 0 ? "its environment variables, networks or logs" : "its logs";
  return passed(`"${name}": no sign of a problem in ${evidence}${remark}`);
}

/** Returns the lines of the report. */
export function listApplications(system: System): NonNullable<Diagnosis["applications"]> {
  return judgeApplications(system).map(({ client, outcome, text }) => ({
    name: client.application.name,
    outcome,
    text,
  }));
}

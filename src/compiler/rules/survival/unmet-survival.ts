import { groupBy, listed, uniqueBy } from "../../../base/text/lists.ts";
import { counterexamples, domainsOf, type Loss } from "../../survival/failures.ts";
import { topologyOf } from "../../survival/topology.ts";
import { printPath, setStatement } from "../../syntax/edit.ts";
import { edit, write } from "../fixes.ts";
import { mayHaveReplicas } from "../ports/shared-host-port.ts";
import { type DeploymentContext, defineRule, message, type RulePlace } from "../rule.ts";
import { isTied, type Problem, type Remedy, remedyFor, withParts, writing } from "./remedies.ts";
import {
  causeText,
  effectText,
  hasPart,
  judgedTargets,
  lossText,
  type PartFailure,
  pathOfPart,
} from "./wording.ts";

const messages = {
  part: message`${"effect"} if ${"loss"} is lost: ${"cause"}`,
  unspread: message`one ${"unit"} may hold all replicas of ${"roles"}`,
  standalone: message`a standalone is one process, so it cannot survive the loss of a ${"unit"}`,
  host: message`Compose runs on one host, so it cannot survive the loss of a ${"unit"}`,
  balancer: message`on Compose, clients reach the proxies through one balancer, and stop if it is lost`,
};

type Context = DeploymentContext<typeof messages>;

const example = (members: number): string =>
  "distributed < survive zone; workload { vectors 1M; dim 768 }; roles { spread zone }; " +
  "mixcoord x2; proxy x2; streamingnode x2; querynode x2; " +
  "storage kafka(3) { spread zone }, etcd(3) { spread zone }, " +
  `minio(${members}) { spread zone }; target k8s { } >`;

export const unmetSurvival = defineRule({
  code: "unmet-survival",
  severity: "error",
  summary: "the cluster does not survive the loss that `survive` names",
  why: "Clients wait until the lost processes run again.",
  help: "Add replicas or members, and `spread` them. See `milvusc explain high-availability`.",
  source:
    "milvus-io/milvus internal/querycoordv2/meta/replica_manager_helper.go; minio/minio cmd/erasure.go; " +
    "kubernetes.io/docs concepts/scheduling-eviction/topology-spread-constraints",
  messages,
  examples: { wrong: example(4), right: example(6) },
  check(context) {
    const { deployment, targets, report } = context;
    const loss = deployment.survival;
    if (loss === undefined) return;

    if (deployment.mode === "standalone") {
      const help =
        "Write `survive off` in this cluster. To make it distributed, see `milvusc explain moving-data`.";
      report("standalone", { at: ["survival"], params: { unit: loss.unit }, help });
      return;
    }

    const isBeyondCompose = checkCompose(context, loss);
    if (isBeyondCompose) return;

    // The targets differ in few places, so the others would repeat the findings of the first.
    const problem = judgedTargets(targets)
      .map(
        (target): Problem => ({
          deployment,
          target,
          loss,
          topology: topologyOf(deployment, target),
        }),
      )
      .find(({ topology }) => counterexamples(topology, loss).length > 0);
    if (problem) checkCounts(context, checkSpread(context, problem));
  },
  yaml: { via: "never", reason: "It is about the statement `survive`." },
});

/** Reports what no number of replicas can give on Compose. Returns whether that is an error. */
function checkCompose({ deployment, targets, report }: Context, loss: Loss): boolean {
  const isNamed = targets.includes("compose");
  if (!isNamed && targets.length > 0) return false;
  const failure = counterexamples(topologyOf(deployment, "compose"), loss).find(
    ({ part }) => !part,
  );
  if (failure === undefined) return false;

  report(failure.cause === "host" ? "host" : "balancer", {
    at: ["survival"],
    params: { unit: loss.unit },
    help: isNamed
      ? "Write `survive off` in the cluster for Compose, or deploy to Kubernetes."
      : "If the cluster is only for Kubernetes, write `target k8s { }`.",
    severity: isNamed ? "error" : "warning",
  });
  return isNamed;
}

/** Reports the roles that lack the right `spread`, which is one mistake for all. Returns the problem that remains. */
function checkSpread(context: Context, problem: Problem): Problem {
  const { topology, loss } = problem;
  const { unit } = loss;
  const failsInRole = counterexamples(topology, loss).some(
    ({ part }) => part?.product === "milvus",
  );
  if (unit === "process" || !failsInRole) return problem;

  const unspread = topology.parts.filter(
    (part) => part.product === "milvus" && domainsOf(part, loss) === 1 && !isTied(part, loss),
  );
  for (const [setting, parts] of groupBy(unspread, ({ name }) =>
    context.written(["components", name, "spread"]),
  )) {
    const params = { unit, roles: listed(parts.map(({ name }) => name)) };
    const place: RulePlace = setting
      ? {
          at: setting,
          see: goal,
          help: `Write \`spread ${unit}\`.`,
          fixes: [write(`spread ${unit}`)],
        }
      : { at: ["survival"], ...adviceOf(context, writing([[["roles"], ["spread", unit]]])) };
    context.report("unspread", { ...place, params });
  }

  return withParts(
    problem,
    unspread.map((part) => ({ ...part, spread: unit })),
  );
}

const goal: NonNullable<RulePlace["see"]> = [{ at: ["survival"], message: "the goal" }];

function checkCounts(context: Context, problem: Problem): void {
  const { deployment, target, topology, loss } = problem;
  // The processes of Pulsar have one statement.
  const failures = uniqueBy(
    counterexamples(topology, loss).filter(hasPart),
    ({ part }) => part.group,
  );
  const advised = failures.map((failure) => ({
    failure,
    words: context.written(pathOfPart(failure.part, deployment, target)),
    remedy: remedyFor(failure.part, problem),
  }));
  const findings = advised.filter(({ failure }) =>
    advised.every(({ remedy }) => remedy.covers !== failure.part.name),
  );

  const report = (failure: PartFailure, cause: string, place: RulePlace): void =>
    context.report("part", {
      ...place,
      component: failure.part.name,
      params: { effect: effectText(failure), loss: lossText(loss), cause },
    });

  // Roles that the program does not name have no words of their own, so they are reported together, at the goal.
  const unnamed = findings.filter(
    ({ failure, words, remedy }) => !words && remedy.statements && failure.part.count === 1,
  );
  const [first, second] = unnamed;
  if (first && second) {
    const roles = listed(unnamed.map(({ failure }) => failure.part.name));
    const remedy = writing(unnamed.flatMap((finding) => finding.remedy.statements ?? []));
    report(first.failure, `${roles} have one replica each`, {
      at: ["survival"],
      ...adviceOf(context, remedy),
    });
  }

  for (const { failure, words, remedy } of findings.filter(
    (finding) => !(second && unnamed.includes(finding)),
  )) {
    const place: RulePlace = words ? { at: words, see: goal } : { at: ["survival"] };
    report(failure, causeText(failure, topology), { ...place, ...adviceOf(context, remedy) });
  }
}

/** The fix writes into the cluster's own body, so that the other children of its parent stay as they are. */
function adviceOf(
  { deployment, place }: Context,
  { statements = [], ...advice }: Remedy,
): Pick<RulePlace, "help" | "dataWarning" | "fixes"> {
  const mayScale = statements.flat().every(([words]) => mayHaveReplicas(deployment, words));
  const fix = edit(`write \`${statements.map(printPath).join("; ")}\``, ({ source }) =>
    statements.flatMap((statement) => setStatement(source, deployment.name, statement)),
  );
  return { ...advice, fixes: mayScale ? fix(place([])) : [] };
}

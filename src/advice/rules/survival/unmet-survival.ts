import { advising, toWrite } from "../../../base/diagnostics/advice.ts";
import { using } from "../../../base/diagnostics/define.ts";
import { listed, uniqueBy } from "../../../base/text/lists.ts";
import type { Span } from "../../../base/text/source.ts";
import { groupKeys } from "../../../catalog/milvus/groups.ts";
import { mayHaveReplicas } from "../../../compiler/passes/ports/shared-host-port.ts";
import {
  type DeploymentContext,
  defineRule,
  message,
  type RulePlace,
} from "../../../compiler/passes/rule.ts";
import { type Level, printPath } from "../../../compiler/syntax/edit.ts";
import { isWithin, locate } from "../../../compiler/syntax/find.ts";
import { counterexamples, domainsOf, type Loss } from "../../survival/failures.ts";
import { type Part, topologyOf } from "../../survival/topology.ts";
import { isBlockedByTaints } from "./assumed-survival.ts";
import {
  dataSize,
  hasCopiesSetting,
  isTied,
  type Problem,
  printStatements,
  remedyFor,
  type Statement,
  withParts,
  writing,
} from "./remedies.ts";
import {
  describePrice,
  editCluster,
  listRoleFailures,
  patchRoles,
  priceOfForcing,
  withLastValues,
} from "./role-patch.ts";
import { adviseStorage, replaceWoodpecker } from "./storage-line.ts";
import { fixStores } from "./store-patch.ts";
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
  part: message`if ${"loss"} fails, ${"effect"}, because ${"cause"}`,
  several: message`${"parts"} can't survive the loss of ${"loss"}`,
  standalone: message`a standalone instance is a single process, so it can't survive the loss of a ${"unit"}`,
  host: message`Compose runs everything on one host, so the cluster can't survive the loss of a ${"unit"}`,
  balancer: message`on Compose, clients reach the proxies through a single load balancer, so they'll be cut off if it
    fails`,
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
  summary: "the cluster wouldn't survive the failure that `survive` specifies",
  why: "Clients will have to wait until the failed processes are running again.",
  help: "Add replicas, and distribute them with `spread`. See `milvusc explain high-availability`.",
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
      report("standalone", {
        at: ["survival"],
        params: { unit: loss.unit },
        ...advising`Set ${toWrite("survive off")} in this cluster. To switch to a distributed cluster, see
          \`milvusc explain moving-data\`.`,
      });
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
          hasCopiesSetting: hasCopiesSetting(context.written),
        }),
      )
      .find(({ topology }) => counterexamples(topology, loss).length > 0);
    if (problem) reportProblem(context, problem);
  },
  yaml: {
    via: "never",
    reason: "It checks the `survive` statement, which only cluster files have.",
  },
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
      ? "Set `survive off` in the cluster that runs on Compose, or deploy to Kubernetes."
      : "If the cluster is only meant for Kubernetes, add `target k8s { }`.",
    severity: isNamed ? "error" : "warning",
  });
  return isNamed;
}

/** Reports one error for the roles, with a patch, and one for the stores. What neither can solve gets its own. */
function reportProblem(context: Context, problem: Problem): void {
  const { target, topology, loss } = problem;
  const unspread = findUnspreadRoles(problem);
  const spread = withParts(problem, unspread);
  const { statements, after } = patchRoles(spread);
  const hasPatch = unspread.length > 0 || after !== spread;

  // The processes of Pulsar have one statement.
  const failures = counterexamples(after.topology, loss).filter(hasPart);
  const remaining = uniqueBy(failures, ({ part }) => part.group).map((failure) => ({
    failure,
    ...remedyFor(failure.part, after),
  }));
  const changes = remaining.flatMap(({ store }) => store ?? []);

  // `tainted-nodes` would restart the stores that are spread already, which the fix of the roles must not do.
  const skip: Statement = [[`target ${target}`], ["tainted-nodes", "skip"]];
  const needsSkip = changes.some((store) =>
    isBlockedByTaints({ ...store, group: store.product }, problem),
  );
  const hasSpreadStore = topology.parts.some((part) => part.product !== "milvus" && part.spread);
  const patchesSkip = needsSkip && hasPatch && !hasSpreadStore;

  if (hasPatch) {
    const spreads = unspread.map((part) => writeSpread(context, part));
    const block: Statement[] = context.targets.length === 0 ? [[["target k8s", "{ }"]]] : [];
    const patch = withLastValues([...spreads, ...statements, ...(patchesSkip ? [skip] : block)]);
    const ofRoles = listRoleFailures(problem);
    const untied = ofRoles.filter(({ part }) => !isTied(part, loss));
    reportFailures(
      context,
      problem,
      untied.length > 0 ? untied : ofRoles,
      adviseRoles(context, patch, problem, after),
    );
  }

  if (changes.length > 0) {
    const { dataWarning, ...storage } = adviseStorage(context.place([]), changes, problem);
    const further =
      needsSkip && !patchesSkip ? advising` Also add ${toWrite(printPath(skip))}.` : "";
    const ofStores = remaining.flatMap(({ failure, store }) => (store ? failure : []));
    const stores = [...replaceWoodpecker(changes, problem), ...changes];
    const fixes =
      context.environment === "production"
        ? fixStores(context.place([]), context.deployment, stores, further ? [skip] : [])
        : [];
    reportFailures(context, problem, ofStores, {
      ...advising`${storage}${further}`,
      dataWarning,
      fixes,
    });
  }

  for (const { failure, help, advises, dataWarning, store } of remaining)
    if (store === undefined)
      reportFailures(context, after, [failure], { help, advises, dataWarning });
}

/** Returns the roles of which one host or zone may hold all replicas, with the `spread` that they need. */
function findUnspreadRoles(problem: Problem): readonly Part[] {
  const { topology, loss } = problem;
  const { unit } = loss;
  if (unit === "process" || listRoleFailures(problem).length === 0) return [];
  return topology.parts
    .filter(
      (part) => part.product === "milvus" && domainsOf(part, loss) === 1 && !isTied(part, loss),
    )
    .map((part) => ({ ...part, spread: unit }));
}

/** A role's own `spread` would win over that of `roles`. */
function writeSpread({ written }: Context, { name, role, resourceGroup, spread }: Part): Statement {
  const setting: Level = ["spread", String(spread)];
  const words = written(["components", name, "spread"]);
  if (words === undefined || locate(words)?.parent?.entry.name.text === "roles")
    return [["roles"], setting];
  return resourceGroup ? [[`group ${resourceGroup}`], [role], setting] : [[role], setting];
}

type Advice = Pick<RulePlace, "help" | "advises" | "dataWarning" | "fixes">;

function adviseRoles(
  { deployment, place }: Context,
  statements: readonly Statement[],
  before: Problem,
  after: Problem,
): Advice {
  const addsCopies = after.topology.pools !== before.topology.pools && !deployment.workload;
  const note = addsCopies
    ? ` Fewer in-memory replicas may be enough if you first specify ${dataSize}`
    : "";
  const addsTarget = statements.some(
    ([first, second]) => first?.[1] === "{ }" && second === undefined,
  );
  const reason = addsTarget
    ? " The empty `target` block says that the cluster is meant for Kubernetes."
    : "";
  const advice = advising`${writing(statements)}${reason}${note}`;
  const forces = statements
    .flat()
    .some(([key]) => key === "copies" || key === groupKeys.override || key === groupKeys.load);
  const warning = describePrice(before, after) + (forces ? ` ${priceOfForcing}` : "");

  const mayScale = statements.flat().every(([words]) => mayHaveReplicas(deployment, words));
  const edits = mayScale ? editCluster(place([]), deployment.name, statements) : [];
  if (edits.length === 0) return advising`${advice} ${warning}`;
  return {
    ...advice,
    fixes: [{ ...using(printStatements(statements)), safe: false, warning, edits }],
  };
}

function reportFailures(
  context: Context,
  { deployment, target, topology, loss }: Problem,
  all: readonly PartFailure[],
  advice: Advice,
): void {
  const failures = uniqueBy(all, ({ part }) => part.group);
  const [first, second] = failures as [PartFailure, ...PartFailure[]];
  const isAtGoal = second !== undefined && first.part.product === "milvus";
  const words = isAtGoal ? undefined : context.written(pathOfPart(first.part, deployment, target));
  const place = placeInCluster(context, words);

  const cause = failures.map((failure) => causeText(failure, topology)).join("; ");
  if (second === undefined) {
    const params = { effect: effectText(first), loss: lossText(loss), cause };
    context.report("part", { ...place, ...advice, component: first.part.name, params });
    return;
  }
  const params = { parts: listed(failures.map(({ part }) => part.group)), loss: lossText(loss) };
  const together = failures.some(({ part, lost }) => part.count > 1 && lost === part.count)
    ? `All replicas of a component can end up sharing one ${loss.unit}. `
    : "";
  context.report("several", {
    ...place,
    ...advice,
    params,
    why: failures.every(({ part }) => part.count === 1)
      ? "Each of them has only one replica."
      : `${together}In the worst case, ${cause}.`,
  });
}

/** The advice is for the cluster's own body, so a diagnostic never points into a parent that others share. */
function placeInCluster({ place }: Context, words: Span | undefined): RulePlace {
  const [name, goal] = [place([]), place(["survival"])];
  const at = [words, goal].find((span) => span && isWithin(span, name)) ?? name;
  return at === goal ? { at } : { at, see: [{ at: goal, message: "required by this statement" }] };
}

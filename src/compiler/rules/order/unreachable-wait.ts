import { uniqueBy } from "../../../base/text/lists.ts";
import { waitPath } from "../../model/origins.ts";
import type { Deployment, StartDependency } from "../../model/schema.ts";
import { blockedConnections, componentsByName, networksOf, shareNetwork } from "../queries.ts";
import { defineRule, message } from "../rule.ts";

const networks = "attu; expose attu 127.0.0.1:3000; network front { members attu, standalone }";

export const unreachableWait = defineRule({
  code: "unreachable-wait",
  severity: "error",
  summary: "`after` names a component that this one cannot reach",
  why: "The component would be held up by another one that it can never use.",
  help: "Put both on one network, or remove the name from `after`.",
  source: "docs.docker.com/compose/how-tos/networking",
  messages: {
    apart: message`${"waiter"} waits for ${"awaited"}, but shares no network with it`,
    scheduled: message`${"waiter"} waits for ${"awaited"}, which is a job and never becomes ready`,
  },
  examples: {
    wrong: `${networks.replace("attu", "attu { after etcd }")}; network back { members all except attu }`,
    right: `${networks}; network back { members all except attu }`,
  },
  check({ deployment, written, report }) {
    const isScheduled = (wait: StartDependency): boolean =>
      componentsByName(deployment).get(wait.for)?.schedule !== undefined;
    const wrong = deployment.startDependencies.filter(
      (wait) => wait.isWritten && (isScheduled(wait) || isApart(wait, deployment)),
    );

    for (const wait of uniqueBy(wrong, (one) => written(waitPath(one)))) {
      const { component } = wait;
      const place = {
        at: waitPath(wait),
        component,
        params: { waiter: component, awaited: wait.for },
      };
      if (!isScheduled(wait)) report("apart", place);
      else
        report("scheduled", {
          ...place,
          why: "The component would never start.",
          help: "Remove the name from `after`.",
        });
    }
  },
  yaml: { via: "never", reason: "Compose itself waits for `depends_on`, across all networks." },
});

/** `isolated-component` reports a component without a network, and `blocked-connection` one that is misplaced. */
function isApart(wait: StartDependency, deployment: Deployment): boolean {
  const ends = [wait.component, wait.for];
  const isReported =
    ends.some((name) => !networksOf(deployment).has(name)) ||
    blockedConnections(deployment).some(({ from, to }) => ends.includes(from) && ends.includes(to));
  return !isReported && !shareNetwork(deployment, wait.component, wait.for);
}

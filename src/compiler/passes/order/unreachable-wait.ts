import { uniqueBy } from "../../../base/text/lists.ts";
import { waitPath } from "../../../ir/origins.ts";
import { componentsByName } from "../queries.ts";
import { defineRule, message } from "../rule.ts";

const backup = 'backup { to s3 "s3.example.com:443" { bucket copies; credentials secret copies } }';

// A wait needs no common network: Compose asks the engine, and a pod asks DNS.
export const unreachableWait = defineRule({
  code: "unreachable-wait",
  severity: "error",
  summary: "`after` refers to a job, which never becomes ready",
  why: "The waiting component would never start.",
  help: "Remove the job's name from `after`.",
  source: "docs.docker.com/compose/how-tos/startup-order",
  messages: {
    scheduled: message`${"waiter"} waits for ${"awaited"}, which is a job and never becomes ready`,
  },
  examples: {
    wrong: `${backup}; attu { after backup }; expose attu 127.0.0.1:3000`,
    right: `${backup}; attu; expose attu 127.0.0.1:3000`,
  },
  check({ deployment, written, report }) {
    const waits = deployment.startDependencies.filter(
      (wait) =>
        wait.isWritten && componentsByName(deployment).get(wait.for)?.schedule !== undefined,
    );

    for (const wait of uniqueBy(waits, (one) => written(waitPath(one)))) {
      const { component } = wait;
      const params = { waiter: component, awaited: wait.for };
      report("scheduled", { at: waitPath(wait), component, params });
    }
  },
  yaml: { via: "never", reason: "For YAML files, `endless-wait` checks `depends_on`." },
});

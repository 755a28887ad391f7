import {
  clientPortLabels,
  findPublished,
  loginVariantOf,
  type PublishedPort,
  requireCredentials,
} from "../../../compiler/passes/ports/published.ts";
import { publishedComponent } from "../../../compiler/passes/queries.ts";
import { severityOfDefault } from "../../../compiler/passes/required-choice.ts";
import {
  type DeploymentContext,
  defineRule,
  message,
  type RulePlace,
} from "../../../compiler/passes/rule.ts";
import { publicationPath } from "../../../ir/origins.ts";
import { noticeOf } from "../../../ir/queries.ts";

export const exposedConsole = defineRule({
  code: "exposed-console",
  severity: { development: "warning", test: "error", production: "error" },
  summary: "a web UI or administration port is open to other hosts",
  why: "Anyone who gets in through this port has full admin access.",
  help:
    "Publish the port on 127.0.0.1 only and connect through a tunnel, or put " +
    "a reverse proxy with authentication in front of it.",
  source: "milvus-io/milvus deployments/docker/standalone/docker-compose.yml publishes it",
  messages: {
    loginless: message`${"component"}'s ${"endpoint"} port is open to ${"who"} without authentication`,
    known: message`${"component"}'s ${"endpoint"} port is open to ${"who"}, and its password is a default or written
      in plain text`,
    login: message`${"component"}'s ${"endpoint"} port is open to ${"who"}`,
    service: message`"${"name"}" is open to other hosts through a ${"service"}`,
  },
  examples: {
    wrong: "authorization off; attu; expose attu 3000",
    right: "authorization off; attu; expose attu 127.0.0.1:3000",
  },
  check(context) {
    const { deployment, nameOf, report } = context;
    for (const port of findPublished(context, "console")) {
      const { publication, listener, who, isNarrowed, advice } = port;
      const component = publishedComponent(deployment, publication);
      const { endpoint } = publication;
      report(loginVariantOf(listener), {
        at: publicationPath(publication),
        openPort: listener.port,
        see: clientPortLabels(context, publication),
        params: {
          endpoint: endpoint === "admin" ? "administration" : "console",
          component: nameOf(component.group),
          who,
        },
        // No error if the password is secret, because the port may be published on purpose.
        ...(listener.protection === "login" && { severity: isNarrowed ? "note" : "warning" }),
        ...(component.product === "attu" && noticeOf(component) && { why: noticeOf(component) }),
        ...advice,
        ...requireCredentials(context, port, "exposed-console"),
        ...requireAuthorization(context, port),
      });
    }
  },
  yaml: { via: "yaml-rules" },
});

/** Returns the error for an Attu that everybody reaches, if the cluster file has no `authorization`. */
function requireAuthorization(
  context: Omit<DeploymentContext<never>, "report">,
  { listener, isNarrowed, advice }: PublishedPort,
): Pick<RulePlace, "severity" | "help"> | undefined {
  const isUnstated = ["exposed-console", "missing-authorization"].every(
    (code) => severityOfDefault(context, ["authorization"], code) === "error",
  );
  if (listener.component?.product !== "attu" || isNarrowed || !isUnstated) return undefined;

  const close = advice.help ?? "Publish the port on 127.0.0.1 only.";
  const login = `add \`authorization on { root secret "${context.deployment.name}-root" }\``;
  // In the other environments, an open Attu without a login is always an error.
  const open =
    context.environment === "development" ? ", or `authorization off` to let anyone in" : "";
  return { severity: "error", help: `${close} If other hosts need access, ${login}${open}.` };
}

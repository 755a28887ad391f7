import { environmentName } from "../../../catalog/configuration.ts";
import { isTrue } from "../../../catalog/keys/values.ts";
import { metricsPort } from "../../../catalog/milvus/roles.ts";
import { managementSwitchOf } from "../../../catalog/version.ts";
import { entriesAt, get, itemsAt, textAt, type YamlNode } from "../../../view/node.ts";
import { resolvedOf } from "../../../view/value.ts";
import { settingOf } from "../../../view/view.ts";
import {
  openManagementPort,
  own,
  pods,
  published,
  sideEffects,
} from "../../rules/security/open-management-port.ts";
import { objectsAround } from "../pods.ts";
import { defineYamlCheck, type LintContext } from "../rule.ts";
import { isSettled } from "../view-queries.ts";

const authorized = [
  'COMMON_SECURITY_AUTHORIZATION_ENABLED: "true"',
  "COMMON_SECURITY_DEFAULT_ROOT_PASSWORD: $ROOT_PASSWORD",
];

export const openManagementPortInYaml = defineYamlCheck(openManagementPort, {
  via: "view",
  examples: {
    wrong: { standalone: authorized },
    right: { standalone: [...authorized, 'COMMON_SECURITY_MANAGEMENT_METRICS_ONLY: "true"'] },
  },
  check(context) {
    const { view, version, roles, spell, report } = context;
    const guard = version === undefined ? undefined : managementSwitchOf(version);
    const enabled = settingOf(view, "common.security.authorizationEnabled");
    const at = enabled?.at ?? roles[0]?.at;
    if (guard === undefined || at === undefined || !isTrue(resolvedOf(enabled))) return;
    const value = settingOf(view, guard.key);
    if (!isSettled(context, guard.key) || (value && isTrue(resolvedOf(value) ?? "true"))) return;
    const who = view.target === "compose" ? containersThatReach(context) : podsThatReach(context);
    if (who === undefined) return;
    const section = spell("config");
    const key = section
      ? `\`${guard.key}\` in \`${section}\``
      : `the variable ${environmentName(guard.key)} (\`${guard.key}\`) on every Milvus container`;
    report("open", {
      at,
      params: { who },
      help: `Set ${key} to true. ${sideEffects[guard.effect]} Health checks and metrics will keep working.`,
      severity: who === own ? "note" : undefined,
    });
  },
});

/** Docker does not filter connections inside a network. */
function containersThatReach({ view, roles }: LintContext): string {
  if (roles.some(({ ports }) => ports.some(({ target }) => target === metricsPort)))
    return published;
  const theirs = view.neighbours.flatMap(({ networks }) => networks.map(({ key }) => key));
  const shared = roles
    .flatMap(({ networks }) => networks)
    .find(({ key, isExternal }) => isExternal || key === "host" || theirs.includes(key));
  return shared === undefined ? own : `containers on network "${shared.key}"`;
}

/** Undefined if the files have NetworkPolicies, and none of them opens the port to all pods. */
function podsThatReach(context: LintContext): string | undefined {
  const policies = objectsAround(context).filter((one) => textAt(one, "kind") === "NetworkPolicy");
  const isRestricted = policies.some((one) => {
    const types = itemsAt(one, "spec", "policyTypes").map((type) => textAt(type));
    return types.length === 0 || types.includes("Ingress");
  });
  const rules = policies.flatMap((one) => itemsAt(one, "spec", "ingress"));
  return isRestricted && !rules.some(admitsAllToMetrics) ? undefined : pods;
}

function admitsAllToMetrics(rule: YamlNode): boolean {
  const [peers, ports] = [itemsAt(rule, "from"), itemsAt(rule, "ports")];
  const selectsAll = (peer: YamlNode): boolean =>
    !get(peer, "ipBlock") &&
    entriesAt(peer).every(([, selector]) => entriesAt(selector).length === 0);
  const isMetrics = (port: YamlNode): boolean =>
    [String(metricsPort), "metrics", undefined].includes(textAt(port, "port"));
  return (
    (peers.length === 0 || peers.some(selectsAll)) && (ports.length === 0 || ports.some(isMetrics))
  );
}

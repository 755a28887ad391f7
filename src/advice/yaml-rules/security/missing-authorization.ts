import { environmentName } from "../../../catalog/configuration.ts";
import { isTrue } from "../../../catalog/keys/values.ts";
import { clientPort } from "../../../catalog/milvus/roles.ts";
import { resolvedOf } from "../../../view/value.ts";
import { settingOf, type Workload } from "../../../view/view.ts";
import { bypassAdvice, missingAuthorization } from "../../rules/security/missing-authorization.ts";
import { defineYamlCheck } from "../rule.ts";
import { isSettled } from "../view-queries.ts";
import { doorsIn, openClientPorts } from "./open-client-port.ts";

const switchKey = "common.security.authorizationEnabled";

export const missingAuthorizationInYaml = defineYamlCheck(missingAuthorization, {
  via: "program",
  needs: ["settings"],
  help: ({ key, version }) =>
    `Set ${key(switchKey)} to true, and change the root password.${bypassAdvice(version)}`,
  examples: {
    wrong: {},
    right: {
      standalone: [
        'COMMON_SECURITY_AUTHORIZATION_ENABLED: "true"',
        "COMMON_SECURITY_DEFAULT_ROOT_PASSWORD: $ROOT_PASSWORD",
      ],
    },
  },
  check(context) {
    const { view, roles, environment, version, report } = context;
    // In production, the check of the program has reported it.
    if (environment === "production" || !isSettled(context, switchKey)) return;

    const textOf = ({ name }: Workload, key: string, unset: string) => {
      const setting = settingOf({ settings: view.roleSettings?.get(name) ?? view.settings }, key);
      return setting === undefined ? unset : resolvedOf(setting);
    };
    const isGuarded = (role: Workload) =>
      isTrue(textOf(role, switchKey, "false") ?? "true") ||
      textOf(role, "common.security.tlsMode", "0") === "2";
    const unguarded = roles.filter(
      (role) => ["proxy", "standalone"].includes(role.component) && !isGuarded(role),
    );

    for (const role of unguarded) {
      const [port, ...others] = openClientPorts(
        role,
        Number(textOf(role, "proxy.port", `${clientPort}`)),
      );
      if (port === undefined) continue;
      const help =
        `Put \`127.0.0.1:\` before the host port, or turn on authentication by giving "${role.name}" the ` +
        `variable ${environmentName(switchKey)}=true. See \`milvusc explain passwords\`.${bypassAdvice(version)}`;
      const see = others.map(({ at }) => ({ span: at, message: "also published here" }));
      report("open", { at: port.at, see, component: role.component, severity: "warning", help });
    }

    const [wayIn, ...furtherWays] = unguarded.length > 0 ? doorsIn(context) : [];
    if (wayIn === undefined) return;

    const section = context.spell("config");
    const help =
      `Set \`${switchKey}\` to true${section ? ` in \`${section}\`` : ""}, and change the root password. See ` +
      `\`milvusc explain passwords\`.${bypassAdvice(version)}`;
    const see = furtherWays.map(({ at }) => ({ span: at, message: "also exposed here" }));
    report("outside", {
      at: wayIn.at,
      see,
      params: { door: wayIn.door },
      severity: "warning",
      help,
    });
  },
});

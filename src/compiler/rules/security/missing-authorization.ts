import { isTrue } from "../../catalog/keys/values.ts";
import { isKubernetes } from "../../model/queries.ts";
import { waysInOf } from "../../model/target-settings.ts";
import { resolvedOf } from "../../read/value.ts";
import { settingOf } from "../../read/view.ts";
import { standalone, withoutLogin } from "../examples.ts";
import { addStatements, fixAt, write } from "../fixes.ts";
import { isOpen } from "../queries.ts";
import { defineRule, message } from "../rule.ts";
import { isSettled } from "../view-queries.ts";
import { doorsIn } from "./open-client-port.ts";

const switchKey = "common.security.authorizationEnabled";

export const missingAuthorization = defineRule({
  code: "missing-authorization",
  severity: { development: "off", test: "off", production: "warning" },
  hasOwnSeverities: true,
  summary: "authorization is off in production, or anywhere behind a load balancer or an Ingress",
  why: "Anyone who reaches the port can read, change and drop every collection.",
  help: 'Write `authorization on { root secret "NAME" }`. If the cluster runs, see `milvusc explain passwords`.',
  source: "milvus-io/milvus configs/milvus.yaml, common.security.authorizationEnabled",
  messages: {
    open: message`authorization is off, and other hosts can reach the client port`,
    inside: message`authorization is off`,
    outside: message`authorization is off, and ${"door"} lets clients in from outside`,
  },
  examples: {
    wrong: `${withoutLogin}; standalone { memory 8Gi } >`,
    right: `${standalone}; standalone { memory 8Gi } >`,
  },
  check({ deployment, targets, written, place, report }) {
    if (deployment.authorization) return;

    const { publications, name } = deployment;
    const at = written(["authorization"]);
    const statement = `authorization on { root secret "${name}-root" }`;
    const fixes =
      at === undefined ? fixAt(place([]), addStatements(statement)) : fixAt(at, write(statement));

    // The check of YAML below finds the ways in that own values open.
    const [wayIn] = targets.filter(isKubernetes).flatMap((target) => waysInOf(deployment, target));
    if (wayIn !== undefined && deployment.tls !== "mutual") {
      report("outside", { at: wayIn.at, params: { door: wayIn.name }, severity: "warning", fixes });
      return;
    }

    const isReached = publications.some((one) => one.endpoint === "client" && isOpen(one));
    report(isReached ? "open" : "inside", { at: at ?? place([]), fixes });
  },
  yaml: {
    via: "program",
    needs: ["settings"],
    help: ({ key }) => `Set ${key(switchKey)} to true, and change the password of root.`,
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
      const { view, environment, report } = context;
      const textOf = (key: string, unset: string) => {
        const setting = settingOf(view, key);
        return setting === undefined ? unset : resolvedOf(setting);
      };
      const isGuarded =
        isTrue(textOf(switchKey, "false") ?? "true") ||
        textOf("common.security.tlsMode", "0") === "2";
      // In production, the check of the program has reported it.
      if (environment === "production" || isGuarded || !isSettled(context, switchKey)) return;

      const [wayIn] = doorsIn(context);
      if (wayIn === undefined) return;

      const help = `Set \`${switchKey}\` to true, and change the password of root. See \`milvusc explain passwords\`.`;
      report("outside", { at: wayIn.at, params: { door: wayIn.door }, severity: "warning", help });
    },
  },
});

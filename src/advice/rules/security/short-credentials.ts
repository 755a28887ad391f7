import { literalOf, loginIn } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";

export const leastLengths = { user: 3, password: 8 } as const;
const settings = { user: "access-key", password: "secret-key" } as const;

export const shortCredentials = defineRule({
  code: "short-credentials",
  severity: "error",
  summary: "the object store's user or password is too short",
  why: "MinIO will reject the value and exit at startup.",
  help: "Use at least 3 characters for the user and 8 for the password. See `milvusc explain passwords`.",
  source: "minio/minio docs, MINIO_ROOT_USER and MINIO_ROOT_PASSWORD",
  messages: {
    short: message`the ${"what"} for ${"component"} has ${"length"} characters, but needs at least ${"least"}`,
  },
  examples: {
    wrong: 'storage minio { credentials { access-key "abc"; secret-key "1234567" } }',
    right: 'storage minio { credentials { access-key "abc"; secret-key "12345678" } }',
  },
  check({ deployment, nameOf, written, report }) {
    for (const component of deployment.components) {
      const login = loginIn(component, component.login);
      // SeaweedFS takes any length.
      if (login === undefined || component.product === "seaweedfs") continue;
      for (const what of ["user", "password"] as const) {
        const text = literalOf(login[what].value);
        if (text === undefined || text.length >= leastLengths[what]) continue;
        const variable = ["components", component.name, "variables", login[what].name] as const;
        const setting = ["dependencies", "objects", "credentials", settings[what]] as const;
        report("short", {
          at: written(variable) === undefined ? setting : variable,
          component: component.name,
          params: {
            what,
            component: nameOf(component.name),
            length: text.length,
            least: leastLengths[what],
          },
        });
      }
    }
  },
  yaml: { via: "yaml-rules" },
});

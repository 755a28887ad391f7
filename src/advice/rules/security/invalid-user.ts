import { isSame } from "../../../base/fields.ts";
import { isAtLeast, lineOf } from "../../../catalog/version.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import type { Deployment } from "../../../ir/schema.ts";

const user = "user shop { password generated secret shop-login; write shop }";

export const invalidUser = defineRule({
  code: "invalid-user",
  severity: "error",
  summary: "`milvusc apply` can't create a declared user",
  why: "Applications wouldn't get the login or the access that the cluster file describes.",
  help: "Change or remove the `user` statement.",
  source: "milvus-io/milvus internal/proxy/util.go and pkg/util/constant.go @v2.6.11",
  messages: {
    open: message`user "${"name"}" needs \`authorization on\``,
    root: message`"root" is Milvus' administrator, so \`user\` can't declare it`,
    shared: message`user "${"name"}" has the same password as "${"other"}"`,
    version: message`Milvus ${"version"} can't grant access to a whole database`,
    mutual: message`with \`tls mutual\`, milvusc can't connect to Milvus to create user "${"name"}"`,
    standby: message`a standby gets its users from its primary, so it can't declare user "${"name"}"`,
    limit: message`the users need ${"count"} ${"things"}, including Milvus' own, but Milvus allows ${"most"}`,
  },
  examples: {
    wrong: user,
    right: `authorization on { root generated secret milvus-root }; ${user}`,
  },
  check({ deployment, report }) {
    const { users = [], milvusVersion: version, rootPassword, replication } = deployment;
    const [first] = users;
    if (first === undefined) return;
    const about = { at: ["users", first.name], params: { name: first.name } } as const;

    if (!deployment.authorization)
      report("open", {
        ...about,
        help: "Add `authorization on { root generated secret milvus-root }`.",
      });
    // In 2.4.18 and 2.5.0, a user who has only privilege groups can't list any collection.
    if (!isAtLeast(version, "2.4.19") || version === "2.5.0")
      report("version", {
        at: about.at,
        params: { version },
        help: `Upgrade to Milvus ${lineOf(version === "2.5.0" ? version : "2.4.19").newest} or later.`,
      });
    if (deployment.tls === "mutual")
      report("mutual", { ...about, help: "Create your users with a Milvus client instead." });
    if (replication?.standby.name === deployment.name)
      for (const { name } of users)
        report("standby", {
          at: ["users", name],
          params: { name },
          help: `Declare it only in the primary. If the standby inherits it, add \`user ${name} off\`.`,
        });

    const logins = [{ name: "root", password: rootPassword }, ...users];
    for (const { name, password } of users) {
      const other = logins.find((login) => isSame(login.password, password))?.name ?? name;
      if (name === "root")
        report("root", { at: ["users", name], help: "Give this user another name." });
      else if (other !== name)
        report("shared", {
          at: ["users", name, "password"],
          params: { name, other },
          why: "Whoever has this password could log in as both users.",
          help: "Give each user a secret of its own.",
        });
    }

    for (const { things, key, count, most } of countNeeds(deployment))
      if (count > most)
        report("limit", {
          at: ["users", users.at(-1)?.name ?? ""],
          params: { things, count, most },
          help: `Add \`config { ${key} ${count} }\`, which restarts Milvus.`,
        });
  },
  yaml: { via: "never", reason: "YAML files don't declare Milvus users." },
});

/** Each user has a role of its own. Milvus has the roles `admin` and `public`, the user `root`, and one database. */
function countNeeds({ users = [], configuration }: Deployment) {
  const databases = new Set(["default", ...users.flatMap(({ write, read }) => write.concat(read))]);
  return [
    { things: "roles", key: "proxy.maxRoleNum", count: users.length + 2, most: 10 },
    { things: "logins", key: "proxy.maxUserNum", count: users.length + 1, most: 100 },
    { things: "databases", key: "rootCoord.maxDatabaseNum", count: databases.size, most: 64 },
  ].map((need) => {
    const written = configuration.settings.find(({ key }) => key === need.key);
    return { ...need, most: written ? Number(written.value) : need.most };
  });
}

/** Reads the `user` statements. */

import { compareText } from "../../base/text/lists.ts";
import type { User } from "../../ir/schema.ts";
import { entriesOf, hasWord, textArgument, valuesOf } from "../bind/bound.ts";
import { type DeployContext, requireSetting } from "./context.ts";
import { passwordIn } from "./secrets.ts";

/** Returns the users sorted by name, or undefined if there are none. */
export function usersOf(context: DeployContext): User[] | undefined {
  const users = entriesOf(context.cluster.body, "user").flatMap((bound): User[] => {
    if (hasWord(bound, "off")) return [];
    const name = textArgument(bound, "name") ?? "";
    const { settings } = bound;
    const password = settings.get("password");
    const help =
      name === "root"
        ? "Use `authorization on { root generated secret milvus-root }` instead, because Milvus always has root."
        : "Add `password generated secret NAME` to its block.";
    requireSetting(context, bound, "password", "user", help);
    if (password === undefined) return [];

    context.record.written(["users", name], bound.words);
    context.record.written(["users", name, "password"], password.words);
    const databasesOf = (level: "write" | "read"): string[] =>
      [...new Set(valuesOf(settings.get(level), "databases").map(({ text }) => text))].sort();
    const write = databasesOf("write");
    return [
      {
        name,
        password: passwordIn(context, password, `password of Milvus user ${name}`),
        write,
        read: databasesOf("read").filter((database) => !write.includes(database)),
      },
    ];
  });
  return users.length > 0 ? users.sort((a, b) => compareText(a.name, b.name)) : undefined;
}

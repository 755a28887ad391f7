/** The declared users. No format has a field for them, so the header of the main file records them. */

import type { SourceFile } from "../base/text/source.ts";
import type { Deployment, User } from "./schema.ts";

/** What a user may do. */
export type Access = Omit<User, "password">;

/** Returns a phrase such as `write shop, orders; read catalog`. */
export function describeAccess({ write, read }: Access): string {
  const levels = Object.entries({ write, read }).filter(([, databases]) => databases.length > 0);
  return levels.map(([level, names]) => `${level} ${names.join(", ")}`).join("; ") || "no access";
}

export function userLines({ users = [] }: Deployment): readonly string[] {
  return users.map(
    (user) => `User:   ${user.name} (${describeAccess(user)}), created by \`milvusc apply\``,
  );
}

/** Returns the users that the header of an emitted main file records. */
export function readUsers(files: readonly { readonly source: SourceFile }[]): readonly Access[] {
  const line = /^# ?User: +(\w+) \((.*)\), created by `milvusc/gm;
  const lines = files.flatMap(({ source }) => [...source.text.matchAll(line)]);
  return lines.map(([, name = "", access = ""]) => {
    const databasesOf = (level: string): string[] =>
      new RegExp(`(?:^|; )${level} ([^;]+)`).exec(access)?.[1]?.split(", ") ?? [];
    return { name, write: databasesOf("write"), read: databasesOf("read") };
  });
}

/** Returns whether `one` may do something that `other` may not. */
export function exceeds(one: Access | undefined, other: Access | undefined): boolean {
  if (one === undefined || other === undefined) return one !== undefined;
  return (
    one.write.some((database) => !other.write.includes(database)) ||
    one.read.some((database) => ![...other.write, ...other.read].includes(database))
  );
}

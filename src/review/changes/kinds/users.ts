/** Finds the declared users that are added or removed, or whose access changes. */

import { type Access, describeAccess, exceeds, readUsers } from "../../../ir/users.ts";
import { defineChange, type FoundChange } from "../kind.ts";
import { topic } from "../subject.ts";

const cluster = (users: string): string =>
  `standalone < milvus 2.6.27; authorization on { root secret root }${users} >`;

export const changedUser = defineChange({
  code: "changed-user",
  rank: "restart",
  summary: "a declared user is added or removed, or gets other access",
  why: "`milvusc apply` changes this in Milvus without a restart. Other tools leave the users as they are.",
  source: "milvusc explain users",
  example: {
    target: "k8s",
    before: cluster(""),
    after: cluster("; user shop { password secret shop-login; read shop }"),
  },
  find({ before, after }) {
    const [old, now] = [readUsers(before.files), readUsers(after.files)];
    const names = new Set([...old, ...now].map(({ name }) => name));
    return [...names].flatMap((name) => {
      const isIt = (user: Access): boolean => user.name === name;
      return compareAccess(name, old.find(isIt), now.find(isIt)) ?? [];
    });
  },
});

/** Returns undefined if the user may do the same before and after. */
export function compareAccess(
  name: string,
  before: Access | undefined,
  after: Access | undefined,
): FoundChange | undefined {
  const [gains, loses] = [exceeds(after, before), exceeds(before, after)];
  if (!gains && !loses) return undefined;

  const effect = !after
    ? "will be removed, and its databases will be kept"
    : before
      ? `will get other access (${describeAccess(before)} -> ${describeAccess(after)})`
      : `will be created (${describeAccess(after)})`;
  return {
    subjects: topic(`user ${name}`),
    message: `user "${name}" ${effect}`,
    opensAccess: gains,
    ...(loses && { rank: "outage", why: "Requests that need the old access will be refused." }),
    causes: [["users", name]],
  };
}

/** Compares the grants of the declared users with the files. */

import type { Access } from "../../../../ir/users.ts";
import { describeExtras, readAccounts } from "../../../cluster/inside/accounts.ts";
import type { Inside } from "../../../cluster/inside/fetch.ts";
import { skipped, subject } from "../../../cluster/observations/skipped-checks.ts";
import { Failure } from "../../../cluster/tools.ts";
import type { Connection } from "./read-collections.ts";

/** Fills in `extraGrants` of the container's `request`. */
export async function readGrants(
  { session }: Inside,
  { milvus: { request }, client }: Connection,
  users: readonly Access[],
): Promise<void> {
  if (users.length === 0 || request === undefined) return;

  try {
    const { accounts } = await readAccounts(client.send, users);
    const extras = accounts.flatMap((account) => {
      const user = users.find(({ name }) => name === account.name);
      const found = user && account.exists ? describeExtras(account, user) : [];
      return found.length > 0 ? [[account.name, [...found]]] : [];
    });
    request.extraGrants = Object.fromEntries(extras);
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    session.gaps.push(skipped(subject("users"), error.message));
  }
}

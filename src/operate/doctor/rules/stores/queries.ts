/** What several rules ask about the login at the object store. */
import { isLikeMinio, isSameFamily, productOf } from "../../../../catalog/products.ts";
import { currentText } from "../../../../view/value.ts";
import { type Member, type System, storeOf } from "../../../cluster/system.ts";
import { logged, type Sighting } from "../../evidence/evidence.ts";
import { hiddenDefault } from "../../redact.ts";

/** Compares what Milvus logs in with and what its object store was started with. Undefined if one is not known. */
export function loginDifference({
  running,
  members,
}: System): { server: Member; variable: string; isProof: boolean } | "same" | undefined {
  const store = storeOf(running, "objects");
  const server = members.find(
    ({ service, product }) =>
      isSameFamily(product, store?.product) && store?.workloads.includes(service),
  );
  const login = productOf(server?.product ?? "")?.server?.login;
  if (server === undefined || login === undefined || store?.unread.length !== 0) return undefined;
  const { variables } = server;
  if (
    variables.MINIO_CONFIG_ENV_FILE?.startsWith("/") ||
    variables.MINIO_ROOT_PASSWORD_FILE?.startsWith("/")
  )
    return undefined;
  // The first pair that is set counts.
  const index = login.user.findIndex(
    (name, at) => variables[name] && variables[login.password[at] ?? ""],
  );
  // Only MinIO falls back to the credentials that Milvus has by default.
  if (index === -1 && !isLikeMinio(server.product)) return undefined;
  const [user, password] = [
    login.user[index] ?? login.user[0],
    login.password[index] ?? login.password[0],
  ];
  const differs = (ours: Parameters<typeof currentText>[0], name: string): boolean =>
    (currentText(ours) || hiddenDefault) !== (variables[name] || hiddenDefault);
  // MinIO may have further users, so only another password for the same user is proof.
  if (differs(store.login?.user, user)) return { server, variable: user, isProof: false };
  return differs(store.login?.password, password)
    ? { server, variable: password, isProof: true }
    : "same";
}

/** The line in which a MinIO has said, since its start, that it may not write to its own disk. */
export function denialByDisk({ members }: System): Pick<Sighting, "member" | "entry"> | undefined {
  const found = members
    .filter(({ role }) => role === "objects")
    .flatMap((member) => (member.log ?? []).map((entry) => ({ member, entry })));
  return found.findLast(
    ({ member, entry }) =>
      entry.last >= (member.startedAt ?? 0) &&
      /(?:prefix|file|drive|disk) access (?:is )?denied/i.test(entry.text),
  );
}

/**
 * MinIO denies access also if it cannot write to its disk. That is the cause if MinIO says so itself, or if Milvus is
 * its root user, who lacks no right.
 */
export function denialsOfDisk(system: System): readonly Sighting[] {
  if (loginDifference(system) !== "same" && denialByDisk(system) === undefined) return [];
  return logged(system, "refused-store-login").filter(isDenial);
}

export function isDenial({ signature }: Sighting): boolean {
  return signature.text === "Access Denied.";
}

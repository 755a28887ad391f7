/**
 * A member of MinIO or Silo starts to serve only when half of its peers have its release and its `MINIO_` variables
 * (minio/minio cmd/bootstrap-peer-server.go). So the first members of a rollout can wait for the next ones.
 */
import { minioServer } from "../components/minio.ts";
import { releaseOf } from "../images.ts";

export interface Peer {
  readonly image: string;
  readonly variables: Readonly<Record<string, string>>;
}

/** Members with other values of these cannot talk to each other at all. */
export const minioLoginVariables: readonly string[] = [
  ...minioServer.login.user,
  ...minioServer.login.password,
];

/** Returns whether two members have the same release and variables, apart from the login. */
export function areMatchingPeers(first: Peer, second: Peer): boolean {
  const names = Object.keys({ ...first.variables, ...second.variables }).filter(
    (name) => name.startsWith("MINIO_") && !minioLoginVariables.includes(name),
  );
  return (
    releaseOf(first.image) === releaseOf(second.image) &&
    names.every((name) => first.variables[name] === second.variables[name])
  );
}

/** Returns whether too few of the store's `members`, which include this one, match it for a start. */
export function lacksMatchingPeers(member: Peer, members: readonly Peer[]): boolean {
  const matchingPeers = members.filter((peer) => areMatchingPeers(member, peer)).length - 1;
  return matchingPeers < Math.floor((members.length - 1) / 2);
}

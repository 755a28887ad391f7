/** The part of the table of who reaches what that `expose` decides on a Docker host. */

import { once } from "../../base/text/once.ts";
import { publicationPath } from "../model/origins.ts";
import {
  accessRole,
  componentsByName,
  hostPortText,
  isLoopback,
  publishedEndpoint,
} from "../model/queries.ts";
import { anybody, type End, neededRow, own, type ReachTable } from "../model/reach.ts";
import type { Deployment } from "../model/schema.ts";
import { listenersOf } from "./listeners.ts";

export function callersOf(hostAddress = ""): End {
  return isLoopback(hostAddress) ? { kind: "machine" } : anybody;
}

/** Returns a table of only the host ports. Compose adds its networks. Without any target, the rules read it as it is. */
export const hostPortTable = once((deployment: Deployment): ReachTable => {
  const rows = deployment.publications.map((publication) => {
    const why = `host port ${hostPortText(publication)}`;
    const origin = { kind: "expose", why, at: publicationPath(publication) } as const;
    const ports = [publishedEndpoint(deployment, publication)];
    return neededRow(callersOf(publication.address), own(publication.component), ports, origin);
  });
  const listeners = deployment.components.flatMap((component) =>
    listenersOf(component, deployment),
  );

  const name = accessRole(deployment);
  const port = componentsByName(deployment).get(name)?.endpoints[0]?.port ?? 0;
  return {
    target: "compose",
    platform: "docker",
    rows,
    listeners,
    networks: [],
    client: { name, port },
  };
});

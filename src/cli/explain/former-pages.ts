/** Names of pages that a release had. Emitted headers and users' notes still give them. */

export interface Successor {
  readonly page: string;
  /** The `##` heading, if the former page has become one section. */
  readonly heading?: string;
}

export const formerPages: Readonly<Record<string, Successor>> = {
  adopting: { page: "existing-deployments", heading: "Adopt the Milvus of `standalone_embed.sh`" },
  autopilot: { page: "clouds", heading: "GKE Autopilot" },
  lock: { page: "apply", heading: "Unlock a cluster" },
  removing: { page: "stopping", heading: "Remove a cluster" },
};

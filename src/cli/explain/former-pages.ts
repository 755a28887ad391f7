/** Names of pages that a release had. Emitted headers and users' notes still give them. */

export interface Successor {
  readonly page: string;
  /** The `##` heading, if the former page has become one section. */
  readonly heading?: string;
}

export const formerPages: Readonly<Record<string, Successor>> = {
  adopting: { page: "existing-deployments", heading: "Adopt the Milvus of `standalone_embed.sh`" },
  autopilot: { page: "kubernetes", heading: "GKE Autopilot" },
  editors: { page: "install", heading: "Editors" },
  "embedding-functions": { page: "configuration", heading: "Embedding functions" },
  lock: { page: "apply", heading: "Unlock a cluster" },
  podman: { page: "compose", heading: "Podman" },
  removing: { page: "stopping", heading: "Remove a cluster" },
  scaling: { page: "sizes", heading: "Scale a running cluster" },
};

/** Names of pages that a release had. Emitted headers and users' notes still give them. */

export interface Successor {
  readonly page: string;
  /** The `##` heading, if the former page has become one section. */
  readonly heading?: string;
}

export const formerPages: Readonly<Record<string, Successor>> = {
  autopilot: { page: "clouds", heading: "GKE Autopilot" },
  lock: { page: "state", heading: "Unlock a cluster" },
  removing: { page: "stopping", heading: "Remove a cluster" },
};

/** Names of pages that a release had. Emitted headers and users' notes still give them. */

export interface Successor {
  readonly page: string;
  /** The `##` heading, if the former page has become one section. */
  readonly heading?: string;
}

export const formerPages: Readonly<Record<string, Successor>> = {
  adopting: { page: "existing-deployments", heading: "Take over from `standalone_embed.sh`" },
  autopilot: { page: "clouds", heading: "GKE Autopilot" },
  comparing: { page: "sizes", heading: "Compare two clusters" },
  "doctor-checks": { page: "doctor", heading: "What it checks" },
  "fixing-yaml": { page: "checking-yaml", heading: "Fix the findings" },
  "git-hooks": { page: "hooks-and-ci", heading: "Git hooks" },
  "gitops-changes": { page: "impact" },
  "gitops-releases": { page: "gitops", heading: "Use an existing GitOps release" },
  "gitops-upgrades": { page: "gitops", heading: "Upgrade Milvus with GitOps" },
  inheritance: { page: "language", heading: "Inheritance" },
  lock: { page: "teams", heading: "Unlock a cluster" },
  "moving-hosts": { page: "moving-data" },
  "moving-stores": { page: "moving-data" },
  "new-versions": { page: "upgrades", heading: "Prepare for a new Milvus version" },
  passes: { page: "how-it-works", heading: "Validation passes" },
  "queue-disk": { page: "disks", heading: "Manage the queue's disk" },
  refusals: { page: "rules", heading: "Refusals" },
  removing: { page: "stopping", heading: "Remove a cluster" },
  security: { page: "network-policies", heading: "Protect the other ports" },
  state: { page: "teams", heading: "Saved state" },
  tenants: { page: "environments", heading: "Run one cluster per tenant" },
};

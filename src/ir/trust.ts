/** Where a container finds the CAs that it trusts, and how a pod names its cloud identity. */

/** The image's CAs. Each has a file in this folder, and `systemBundle` lists them all. */
export const systemAuthorities = "/etc/ssl/certs";
export const systemBundle = `${systemAuthorities}/ca-certificates.crt`;

/** The annotation of a ServiceAccount that gives its pods a cloud identity. */
export const identityAnnotations = {
  aws: "eks.amazonaws.com/role-arn",
  gcp: "iam.gke.io/gcp-service-account",
  azure: "azure.workload.identity/client-id",
} as const;

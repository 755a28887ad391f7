/** Cloud identities: how a pod gets one, and where it asks for its tokens. */

import { nodeRoleSwitch } from "../../../src/catalog/milvus/corrections.ts";
import type { Component, Deployment, External } from "../../../src/ir/schema.ts";
import { identityAnnotations } from "../../../src/ir/trust.ts";

type Cloud = NonNullable<Component["cloudIdentity"]>[number];

/** An `identity` setting. */
export interface Identity {
  readonly cloud: "aws" | "gcp" | "azure";
  readonly name: string;
}

interface Binding {
  /** The annotation of the ServiceAccount that names the identity. */
  readonly annotation: string;
  /** A label without which the cloud's webhook skips the pod. */
  readonly podLabel?: string;
  readonly pattern: RegExp;
  readonly example: string;
}

export const bindings: Readonly<Record<Identity["cloud"], Binding>> = {
  aws: {
    annotation: identityAnnotations.aws,
    pattern: /^arn:aws[\w-]*:iam::\d+:role\/\S+$/,
    example: "arn:aws:iam::123456789012:role/milvus",
  },
  gcp: {
    annotation: identityAnnotations.gcp,
    pattern: /^[^@\s]+@\S+\.gserviceaccount\.com$/,
    example: "milvus@PROJECT.iam.gserviceaccount.com",
  },
  azure: {
    annotation: identityAnnotations.azure,
    podLabel: "azure.workload.identity/use",
    pattern: /^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/i,
    example: "00000000-0000-0000-0000-000000000000",
  },
};

/** The components that log in to a store of this cloud without credentials. */
export function identityUsers(
  { cloud }: Identity,
  { components }: Deployment,
): readonly Component[] {
  return components.filter(({ cloudIdentity }) => cloudIdentity?.includes(cloud));
}

/** If IRSA failed once, Milvus would otherwise fall back to its node's role, and keep using that. */
export function withoutNodeRole(
  deployment: Deployment,
  identity: Identity | undefined,
): Deployment {
  if (identity?.cloud !== "aws") return deployment;

  const components = deployment.components.map((component) => ({
    ...component,
    variables: component.variables.filter(({ name }) => name !== nodeRoleSwitch),
  }));
  return { ...deployment, components };
}

type Address = External["addresses"][number];

const metadataService: Address = { host: "169.254.169.254", port: 80 };

/** Where a pod gets a token for its own identity, and where for that of its node. */
const tokenServices: Readonly<Record<Cloud, Record<"pod" | "node", readonly Address[]>>> = {
  aws: {
    pod: [
      { host: "sts.amazonaws.com", port: 443 },
      // The agent of EKS Pod Identity.
      { host: "169.254.170.23", port: 80 },
      { host: "fd00:ec2::23", port: 80 },
    ],
    node: [metadataService],
  },
  // Without Dataplane V2, GKE rewrites the first address to the second before it applies policies.
  gcp: { pod: [metadataService, { host: "169.254.169.252", port: 988 }], node: [] },
  azure: { pod: [{ host: "login.microsoftonline.com", port: 443 }], node: [metadataService] },
  aliyun: {
    pod: [{ host: "sts.aliyuncs.com", port: 443 }],
    node: [{ host: "100.100.100.200", port: 80 }],
  },
  tencent: { pod: [{ host: "sts.tencentcloudapi.com", port: 443 }], node: [] },
  huawei: { pod: [{ host: "iam.myhuaweicloud.com", port: 443 }], node: [] },
};

/** The addresses at which a component asks for tokens. A pod with an identity of its own does not get the node's. */
export function tokenAddresses(
  { cloudIdentity = [] }: Component,
  identity: Identity | undefined,
): readonly Address[] {
  return cloudIdentity.flatMap((cloud) => {
    const { pod, node } = tokenServices[cloud];
    return identity?.cloud === cloud ? pod : [...pod, ...node];
  });
}

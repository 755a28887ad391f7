import { nodeRoleSwitch } from "../../../catalog/milvus/corrections.ts";
import { isAmazonHost } from "../../../catalog/stores/clouds.ts";
import { hasFeature } from "../../../catalog/version.ts";
import { dependencyOf, externalOf } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { isKubernetes } from "../../../ir/queries.ts";
import type { Deployment } from "../../../ir/schema.ts";
import { kubernetesSettingsOf } from "../../../ir/target-settings.ts";

export const roleAnnotation = "eks.amazonaws.com/role-arn";

const store = 'external s3 "s3.eu-west-1.amazonaws.com:443" { bucket vectors }';

export const unsupportedIdentity = defineRule({
  code: "unsupported-identity",
  severity: "warning",
  summary: "this Milvus version can't log in to Amazon S3 with some kinds of IAM role",
  why:
    "Milvus 2.6.27, 3.0.6 and later patches can't use EKS Pod Identity or an ECS task role, and only use the role " +
    `of an EC2 instance if ${nodeRoleSwitch} is true. Without a role that can access the bucket, Milvus won't start.`,
  help:
    'Give the pods a role through IRSA, with `identity aws "ARN"` in the `target` block, or add `credentials`. If ' +
    'the role of your nodes can access the bucket, add `allow unsupported-identity "node role"`.',
  source: "milvus-io/milvus#55156, #55155, #55278",
  messages: {
    node: message`Milvus ${"version"} can't use EKS Pod Identity, so it will log in to S3 with the role of its node`,
    none: message`Milvus ${"version"} won't log in to S3 with the role of its EC2 instance, or with an ECS or EKS Pod
      Identity role`,
  },
  examples: {
    wrong: `cluster a standalone < milvus 2.6.28; ${store}; target k8s { namespace a } >`,
    right: `cluster a standalone < milvus 2.6.28; ${store}
  target k8s { identity aws "arn:aws:iam::123456789012:role/milvus" } >`,
  },
  check({ deployment, targets, report }) {
    const { milvusVersion: version } = deployment;
    const [address] = externalOf(deployment, "objects")?.addresses ?? [];
    const hasKeys = dependencyOf(deployment, "objects").login !== undefined;
    if (!hasFeature(version, "fewerAwsLogins") || hasKeys || !isAmazonHost(address?.host)) return;

    if (targets.some((target) => isKubernetes(target) && !hasPodRole(deployment, target)))
      report("node", { at: ["dependencies", "objects"], params: { version } });
  },
  yaml: { via: "yaml-rules" },
});

/** `annotate` and overrides can name the role too. */
function hasPodRole(deployment: Deployment, target: string): boolean {
  const settings = kubernetesSettingsOf(deployment, target).map(({ setting }) => setting);
  const identity = settings.findLast(({ name }) => name === "identity");
  const written = JSON.stringify([
    deployment.targets.k8s,
    settings,
    deployment.ownValues?.[target],
  ]);
  return identity?.arguments.choice === "aws" || written.includes(roleAnnotation);
}

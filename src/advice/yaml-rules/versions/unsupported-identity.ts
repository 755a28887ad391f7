import { isTrue } from "../../../catalog/keys/values.ts";
import { nodeRoleSwitch } from "../../../catalog/milvus/corrections.ts";
import { isAmazonHost } from "../../../catalog/stores/clouds.ts";
import { hasFeature } from "../../../catalog/version.ts";
import { hostOf } from "../../../view/cluster/stores.ts";
import { currentText } from "../../../view/value.ts";
import { settingOf, storeOf, type View, type Workload } from "../../../view/view.ts";
import { roleAnnotation, unsupportedIdentity } from "../../rules/versions/unsupported-identity.ts";
import { defineYamlCheck } from "../rule.ts";

const withRole = [
  "MINIO_ADDRESS: s3.eu-west-1.amazonaws.com",
  'MINIO_PORT: "443"',
  'MINIO_USE_SSL: "true"',
  'MINIO_USE_IAM: "true"',
];

export const unsupportedIdentityInYaml = defineYamlCheck(unsupportedIdentity, {
  via: "view",
  harm: "start",
  help:
    `To use the role of the EC2 instance, set the variable ${nodeRoleSwitch} to "true" for Milvus. ` +
    "Otherwise, use IRSA or access keys.",
  examples: {
    wrong: { standalone: withRole },
    right: { standalone: [...withRole, `${nodeRoleSwitch}: "true"`] },
  },
  check({ view, version, roles, hasSettings, report }) {
    if (version === undefined || !hasSettings || !hasFeature(version, "fewerAwsLogins")) return;

    const identity = settingOf(view, "minio.useIAM");
    const host = hostOf(currentText(storeOf(view, "objects")?.addresses[0]));
    if (!identity?.at || !isTrue(currentText(identity)) || !isAmazonHost(host)) return;
    if (roles.every(hasLoginVariable) || mentions(view, roleAnnotation)) return;

    // A ServiceAccount from other files may have a role.
    const mayHaveRole = mentions(view, "serviceAccount");
    report("none", {
      at: identity.at,
      params: { version },
      ...(mayHaveRole && { severity: "note" }),
    });
  },
});

function hasLoginVariable({ variables }: Workload): boolean {
  const nodeRole = variables.get(nodeRoleSwitch)?.value;
  const mayUseNodeRole =
    nodeRole !== undefined && (nodeRole.kind !== "known" || nodeRole.text.toLowerCase() === "true");
  return (
    mayUseNodeRole ||
    ["AWS_ACCESS_KEY_ID", "AWS_WEB_IDENTITY_TOKEN_FILE"].some((name) => variables.has(name))
  );
}

function mentions({ files }: View, word: string): boolean {
  return files.some(({ source }) => source.text.includes(word));
}

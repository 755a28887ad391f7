/**
 * The operator merges variables and volumes into those of a running Deployment and never removes one
 * (pkg/controllers/deployment_updater.go). So the resource overwrites those that an earlier statement may have left.
 */

import { listRoleSwitches, metadataSwitch } from "../../src/catalog/milvus/corrections.ts";
import { nonEmpty, noted, type Yaml } from "../../src/compiler/artifact.ts";
import { isMilvus } from "../../src/ir/queries.ts";
import type { Component, Dependency, Deployment, Variable } from "../../src/ir/schema.ts";
import type { Installation } from "../shared/charts/installation.ts";
import { secretOf } from "./dependencies.ts";
import { dependencyFields, unsetSource } from "./names.ts";

/** Variables that statements add to any cluster. */
const switches = [
  "COMMON_SECURITY_AUTHORIZATIONENABLED",
  "COMMON_SECURITY_DEFAULTROOTPASSWORD",
  "COMMON_SECURITY_TLSMODE",
  "PROXY_HTTP_PORT",
  "QUERYNODE_ENABLEDISK",
  "LOCAL_STORAGE_SIZE",
];

/** Variables that the settings of `external` add, by field of `spec.dependencies`. */
const externalSwitches: Readonly<Record<string, readonly string[]>> = {
  etcd: ["ETCD_SSL_ENABLED", "ETCD_AUTH_ENABLED", "ETCD_AUTH_USER_NAME", "ETCD_AUTH_PASSWORD"],
  storage: [
    "MINIO_USE_SSL",
    "MINIO_USE_IAM",
    "MINIO_REGION",
    "MINIO_SSL_TLS_CA_CERT",
    "MINIO_ACCESS_KEY_ID",
    "MINIO_SECRET_ACCESS_KEY",
    metadataSwitch,
  ],
  kafka: [
    "KAFKA_SECURITY_PROTOCOL",
    "KAFKA_SSL_ENABLED",
    "KAFKA_SSL_TLS_CA_CERT",
    "KAFKA_SASL_MECHANISMS",
    "KAFKA_SASL_USERNAME",
    "KAFKA_SASL_PASSWORD",
  ],
};

/** The variables that only the operator adds for a `secretRef`. */
const operatorLogins: Readonly<Record<string, readonly string[]>> = {
  storage: ["MINIO_ACCESS_KEY", "MINIO_SECRET_KEY"],
  kafka: ["KAFKA_SASLUSERNAME", "KAFKA_SASLPASSWORD"],
};

/** Kubernetes skips a variable whose optional source is missing. A value such as `false` would override `config`. */
const nowhere = { configMapKeyRef: { name: unsetSource, key: "unset", optional: true } };

/** `spec.components.env`: the variables that are off in all roles. */
export function unsetVariables(layout: Installation): Yaml {
  const { deployment } = layout;
  const roles = deployment.components.filter(isMilvus);
  const used = new Set(roles.flatMap(({ variables }) => variables.map(({ name }) => name)));
  const names = [
    ...switches,
    ...externals(deployment).flatMap(({ kind, product }) => {
      const field = dependencyFields[product] ?? "";
      const login = secretOf(layout, kind) === undefined ? operatorLogins[field] : undefined;
      const ofRole = listRoleSwitches(product, deployment.milvusVersion);
      return [...(externalSwitches[field] ?? []), ...(login ?? []), ...ofRole];
    }),
  ].filter((name) => !used.has(name));
  const configured = roles.flatMap(({ variables }) =>
    variables.filter((one) => repeatsConfig(one, layout)),
  );
  names.push(...new Set(configured.map(({ name }) => name)));
  const before =
    "These refer to a ConfigMap that doesn't exist, which unsets them. Otherwise the operator " +
    "would keep their old values.";
  const entries = nonEmpty(
    names.map((name) => ({ name, valueFrom: noted(nowhere, { flow: true }) })),
  );
  return entries && noted(entries, { before });
}

/** Old versions get `config` as variables. The operator merges `spec.config` for them too, and forgets removed keys. */
export function repeatsConfig({ name, value }: Variable, { deployment }: Installation): boolean {
  const { file, settings } = deployment.configuration;
  return (
    file === undefined &&
    settings.some(
      (one) => one.key.toUpperCase().replaceAll(".", "_") === name && String(one.value) === value,
    )
  );
}

function externals({ dependencies }: Deployment): readonly Dependency[] {
  return dependencies.filter(({ placement }) => placement === "external");
}

/** Empty volumes under the names that certificates may have had. A pod does not start if such a Secret is deleted. */
export function unsetVolumes(
  role: Component,
  used: number,
  { deployment, client }: Installation,
): readonly Yaml[] {
  const possible = externals(deployment).length + (role === client.component ? 1 : 0);
  const volumes = Array.from({ length: possible }, (_, index) => ({
    name: `secrets-${index + 1}`,
    emptyDir: {},
  }));
  const before = "Replaces any certificate that was mounted here before.";
  return volumes
    .slice(used)
    .map((volume, index) => (index === 0 ? noted(volume, { before }) : volume));
}

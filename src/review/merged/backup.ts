/** A backup is planned from the statements. This names the own values that it would need too. */

import { bindings } from "../../../targets/shared/kubernetes/identity.ts";
import { metadataOf, readSettings } from "../../../targets/shared/kubernetes/settings.ts";
import { knownText } from "../../../targets/shared/kubernetes/text.ts";
import { createReport } from "../../base/diagnostics/define.ts";
import { createCollector, type Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import type { Span } from "../../base/text/source.ts";
import { normalizeKey, rootPasswordKey } from "../../catalog/configuration.ts";
import { valuesByKey } from "../../catalog/data-names.ts";
import { ownValueCodes } from "../../compiler/resolve/own-value-codes.ts";
import { givenSettings, passwordsOf } from "../../ir/own-values.ts";
import { dependencyOf } from "../../ir/queries.ts";
import type { Component } from "../../ir/schema.ts";
import { keyText } from "../../ir/value-keys.ts";
import type { Setting, View } from "../../view/view.ts";
import { clientRoleOf } from "./difference.ts";
import { isGiven, type ReadBack } from "./read-back.ts";
import { tlsKey, tlsState } from "./settings.ts";

interface Need {
  readonly what: string;
  readonly at: Span;
  readonly why: string;
  readonly help: string;
}

interface Context extends ReadBack {
  readonly view: View;
  readonly backup: Component;
}

export function checkBackup(output: ReadBack): readonly Diagnostic[] {
  const { resolved, view } = output;
  const backup = resolved.deployment.components.find(({ schedule }) => schedule !== undefined);
  if (backup === undefined || view === undefined) return [];

  const log = createCollector();
  const report = createReport(ownValueCodes, log.add);
  const context = { ...output, view, backup };
  for (const needsOf of [rootPassword, certificate, objectLogin, objectAccess, identity])
    for (const { what, ...place } of needsOf(context))
      report("value-left-behind", "backup", { ...place, params: { what } });
  return log.diagnostics;
}

function passwordsPlace({ resolved, target }: Context): Span {
  return resolved.origins.placeOf(["targets", target.name, "passwords"]);
}

/** A key of Milvus that the own values or the file of passwords set. */
function ownSetting(key: string, context: Context): (Setting & { readonly at: Span }) | undefined {
  const setting = context.view.settings.get(normalizeKey(key));
  if (setting === undefined || setting.value.text === "") return undefined;
  if (isGiven(setting.at)) return { ...setting, at: passwordsPlace(context) };
  return context.isOwn(setting.at) ? { ...setting, at: setting.at } : undefined;
}

function rootPassword(context: Context): readonly Need[] {
  const { deployment } = context.resolved;
  if (!deployment.authorization || deployment.rootPassword !== undefined) return [];
  const why =
    'The backup job logs in as root with the default password "Milvus", so every run will fail.';
  const help = 'Put the password in a Secret, and use `authorization on { root secret "NAME" }`.';

  const setting = ownSetting(rootPasswordKey, context);
  if (setting !== undefined && setting.value.text !== "Milvus")
    return [{ what: "this root password", at: setting.at, why, help }];

  const [given] = givenSettings(deployment, context.target.name);
  if (given === undefined) return [];
  const file = passwordsOf(deployment, context.target.name)?.file;
  const what = `any root password that ${file} sets in ${keyText(given)}`;
  return [{ what, at: passwordsPlace(context), why, help }];
}

function certificate(context: Context): readonly Need[] {
  const setting = ownSetting(tlsKey, context);
  const isEncrypted = setting !== undefined && tlsState(setting.value.text) !== "off";
  if (!isEncrypted || context.resolved.deployment.tls !== "off") return [];

  return [
    {
      what: "the TLS settings that your overrides turn on",
      at: setting.at,
      why: "The backup job connects to Milvus without TLS, so every run will fail.",
      help: 'Use `tls server { certificate secret "NAME" }` instead of these values.',
    },
  ];
}

function objectLogin(context: Context): readonly Need[] {
  const { deployment } = context.resolved;
  const hasIdentity = /^(?:true|t|1)$/i.test(
    context.view.settings.get(normalizeKey("minio.useIAM"))?.value.text ?? "",
  );
  const serverLogin = context.view.workloads.find(({ login }) => login)?.login?.password;
  const setting = ownSetting("minio.secretAccessKey", context);
  const at = context.isOwn(serverLogin?.at) ? serverLogin.at : setting?.at;
  const isWellKnown = (serverLogin ?? setting?.value)?.text === "minioadmin";
  if (at === undefined || isWellKnown || hasIdentity || deployment.stated?.credentials) return [];

  const { product } = dependencyOf(deployment, "objects");
  return [
    {
      what: `these credentials for ${product}`,
      at,
      why:
        "The backup job reads Milvus's files from the object store with " +
        "different credentials, so every run will fail.",
      help: `Add \`credentials secret "NAME"\` or \`credentials given\` in the block of ${product}.`,
    },
  ];
}

/** The keys that say how the object store is reached, and Milvus' defaults. */
const accessKeys = {
  "minio.region": "",
  "minio.cloudProvider": "aws",
  "minio.useVirtualHost": "false",
  "minio.useIAM": "false",
  "minio.iamEndpoint": "",
  "minio.ssl.tlsCACert": "",
  "minio.gcpCredentialJSON": "",
};

function objectAccess(context: Context): readonly Need[] {
  const { deployment } = context.resolved;
  if (dependencyOf(deployment, "objects").placement !== "external") return [];

  return Object.entries(accessKeys).flatMap(([key, usual]) => {
    const setting = ownSetting(key, context);
    const planned = knownText(valuesByKey(deployment).get(normalizeKey(key)) ?? usual);
    if (setting === undefined || [planned, usual].includes(setting.value.text)) return [];
    return {
      what: key,
      at: setting.at,
      why: "The backup job connects to the object store using only the cluster file's statements, so it may fail.",
      help:
        "Move this setting into the `external` block. If backups work " +
        'without it, add `allow value-left-behind "REASON"` to the cluster file instead.',
    };
  });
}

/** The backup has a ServiceAccount of its own, which gets only what `identity` and `annotate` give it. */
function identity({ resolved, target, view, backup, isOwn }: Context): readonly Need[] {
  const options = readSettings(resolved.deployment, target.name);
  const isAnnotated = metadataOf(backup, options, "serviceaccount", "annotations") !== undefined;
  if (!backup.cloudIdentity?.length || options.identity !== undefined || isAnnotated) return [];
  const why =
    "The backup pods have their own ServiceAccount, so the object store will deny them access.";

  const annotated = Object.entries(bindings).flatMap(([cloud, { annotation }]) => {
    const value = view.values?.value("serviceAccount", "annotations", annotation);
    if (!isOwn(value?.at)) return [];
    const help = `Use \`identity ${cloud} "${value.text}"\` in \`target ${target.name}\` instead of this value.`;
    return { what: "this cloud identity", at: value.at, why, help };
  });
  if (annotated.length > 0) return annotated;

  const account = [
    view.values?.value("serviceAccount", "name"),
    view.values?.value("components", clientRoleOf(view)?.name ?? "", "serviceAccountName"),
    view.values?.value("components", "serviceAccountName"),
  ].find((value) => isOwn(value?.at));
  if (account?.at === undefined) return [];
  const help =
    "Give the backup job the same identity by adding `annotate serviceaccount " +
    `${backup.name} KEY VALUE\` to \`target ${target.name}\`.`;
  return [
    { what: `the cloud identity of ServiceAccount "${account.text}"`, at: account.at, why, help },
  ];
}

import { hasOpenSetupForm } from "../../../catalog/components/attu.ts";
import { findPublished } from "../../../compiler/passes/ports/published.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { publicationPath } from "../../../ir/origins.ts";
import type { Component, Deployment } from "../../../ir/schema.ts";
import { findOverriddenWayIn } from "./open-client-port.ts";

const cluster = (attu: string): string =>
  `cluster a standalone < milvus 3.0.6; authorization on { root secret root }; ${attu}; expose attu 3000; ` +
  'allow exposed-console "it has a login" >';
const variables =
  'variables { ATTU_ADMIN_USER admin; ATTU_ADMIN_PASSWORD secret attu-login "password" }';

export const unclaimedAttu = defineRule({
  code: "unclaimed-attu",
  severity: "error",
  summary: "other hosts can reach Attu 3, and the cluster file gives it no administrator",
  why: "The first person to open Attu will become its administrator.",
  help:
    `Add \`attu { ${variables} }\`. Attu ignores these variables once it has an account, so if it already has ` +
    'one, add `allow unclaimed-attu "REASON" not-inherited` instead.',
  source: "zilliztech/attu README.md @3.0, Local Login",
  messages: { open: message`other hosts can reach Attu, but it has no administrator` },
  examples: { wrong: cluster("attu"), right: cluster(`attu { ${variables} }`) },
  check(context) {
    const { deployment, report } = context;
    const attu = deployment.components.find(({ product }) => product === "attu");
    if (
      attu === undefined ||
      !hasOpenSetupForm(attu.image, (name) => textOf(name, attu, deployment))
    )
      return;

    const published = findPublished(context, "console").find(
      ({ listener, isNarrowed }) => listener.component?.product === "attu" && !isNarrowed,
    );
    const at = published
      ? publicationPath(published.publication)
      : findOverriddenWayIn(context, attu.name)?.at;
    if (at === undefined) return;

    // `allow` only suppresses warnings.
    const isAllowed = deployment.allowances.some(({ code }) => code === "unclaimed-attu");
    report("open", { at, component: attu.name, ...(isAllowed && { severity: "warning" }) });
  },
  yaml: { via: "never", reason: "`exposed-console` reports this for YAML files." },
});

/** Returns what a variable is unless `.env` says otherwise. A secret or an override counts as some text. */
function textOf(name: string, { variables: all }: Component, { ownValues }: Deployment): string {
  const value = all.find((variable) => variable.name === name)?.value;
  if (value === undefined) return JSON.stringify(ownValues ?? {}).includes(name) ? "…" : "";
  if (typeof value === "string") return value;

  const [part] = value;
  return typeof part === "object" && part.kind === "environment" ? (part.default ?? "…") : "…";
}

/** Values that all services of a deployment need, computed once. */

import type { Form } from "../../src/compiler/target.ts";
import { type CheckScriptForm, checkScriptFormOf } from "../../src/ir/data-check.ts";
import { componentsByName } from "../../src/ir/queries.ts";
import type { Deployment } from "../../src/ir/schema.ts";
import { serviceOf } from "../../src/ir/service-names.ts";
import { dockerAliasesOf } from "../../src/ir/target-settings.ts";
import { withQuickStart } from "../shared/quick-start.ts";
import { type Attachments, attach } from "./attachment.ts";
import { nameHosts } from "./hosts.ts";
import { nameSecretVariables, type TextContext } from "./text.ts";

export interface Layout extends TextContext {
  readonly attachments: Attachments;
  /** Where the long scripts are. Standard output is one file, so they are inline there. */
  readonly checkScript: CheckScriptForm;
}

export function layOut(given: Deployment, form: Form = "files"): Layout {
  const deployment = withQuickStart(withAliases(given));
  const attachments = attach(deployment);
  const checkScript = checkScriptFormOf(deployment);
  const hasNothingToMount = checkScript === "file" && deployment.dataCheck === "off";
  return {
    deployment,
    attachments,
    hosts: nameHosts(deployment, attachments),
    checkScript: form === "stream" || hasNothingToMount ? "inline" : checkScript,
    componentByName: componentsByName(deployment),
    secretVariables: nameSecretVariables(deployment),
  };
}

/** Adds the aliases of `target compose` to those that the components have on all targets. */
function withAliases(deployment: Deployment): Deployment {
  const all = dockerAliasesOf(deployment);
  if (all.length === 0) return deployment;
  const components = deployment.components.map((one) => {
    const added = all.flatMap(({ name, components: named }) =>
      named.includes(one.name) && name !== serviceOf(one.name, deployment) ? [name] : [],
    );
    return { ...one, aliases: [...new Set([...one.aliases, ...added])] };
  });
  return { ...deployment, components };
}

/** Values that all services of a deployment need, computed once. */
import type { Form } from "../../src/compiler/emit/target.ts";
import { componentsByName } from "../../src/compiler/model/queries.ts";
import type { Deployment } from "../../src/compiler/model/schema.ts";
import { dockerAliasesOf, wantsCheckFile } from "../../src/compiler/model/target-settings.ts";
import { type Attachments, attach } from "./attachment.ts";
import { nameHosts } from "./hosts.ts";
import { nameSecretVariables, type TextContext } from "./text.ts";

export interface Layout extends TextContext {
  readonly deployment: Deployment;
  readonly attachments: Attachments;
  /** Whether the script of the data check is a file of its own. Standard output is one file, so it never is there. */
  readonly hasCheckFile: boolean;
}

export function layOut(given: Deployment, form: Form = "files"): Layout {
  const deployment = withAliases(given);
  const attachments = attach(deployment);
  return {
    deployment,
    attachments,
    hosts: nameHosts(deployment, attachments),
    hasCheckFile: form === "files" && deployment.dataCheck !== "off" && wantsCheckFile(deployment),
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
      named.includes(one.name) && name !== one.name ? [name] : [],
    );
    return { ...one, aliases: [...new Set([...one.aliases, ...added])] };
  });
  return { ...deployment, components };
}

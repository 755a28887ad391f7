/** Values that all services of a deployment need, computed once. */
import { componentsByName } from "../../src/model/queries.ts";
import type { Deployment } from "../../src/model/schema.ts";
import { type Attachments, attach } from "./attachment.ts";
import { type Options, readOptions } from "./options.ts";
import { nameSecretVariables, type TextContext } from "./text.ts";

export interface Layout extends TextContext {
  readonly deployment: Deployment;
  readonly options: Options;
  readonly attachments: Attachments;
}

export function layOut(deployment: Deployment, targetName: string): Layout {
  const options = readOptions(deployment.targets[targetName] ?? [], deployment.components);
  return {
    deployment,
    options,
    attachments: attach(deployment, options),
    componentByName: componentsByName(deployment),
    secretVariables: nameSecretVariables(deployment, options),
  };
}

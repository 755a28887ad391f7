/** Points a tool at a context, which Podman calls a connection. */

import { inContext } from "../../base/text/shell.ts";

/** Returns the option with which each call of `program` reaches the context, such as `--kube-context=prod`. */
export function contextOptions(program: string, context: string | undefined): readonly string[] {
  return context ? [inContext([program], context).slice(1).join("=")] : [];
}

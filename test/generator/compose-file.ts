/** An emitted Compose file with its variables replaced in all values, as Compose does it. */

import { parse } from "yaml";
import type { Resolved } from "../../src/ir/origins.ts";
import { compose } from "../../targets/compose/target.ts";
import { produce } from "../../targets/shared/produce.ts";

export interface ComposeService {
  readonly image?: string;
  readonly environment?: Readonly<Record<string, string>>;
  readonly ports?: readonly (
    | string
    | { readonly published?: string | number; readonly target?: number; readonly host_ip?: string }
  )[];
  readonly volumes?: readonly (string | { readonly source?: string })[];
  readonly deploy?: unknown;
}

export interface ComposeFile {
  readonly services: Readonly<Record<string, ComposeService>>;
  readonly configs?: Readonly<Record<string, { readonly content?: string }>>;
  readonly volumes?: Readonly<Record<string, { readonly name?: string } | null>>;
  readonly networks?: Readonly<Record<string, { readonly name?: string } | null>>;
}

export function composeText(one: Resolved): string {
  return produce(one, compose, { toolVersion: "0.0.0", form: "stream" })[0]?.text ?? "";
}

export function readCompose(text: string, version: "1.1" | "1.2" = "1.2"): ComposeFile {
  return parse(text, { version, merge: true }) as ComposeFile;
}

/** `$$` is one `$`. `${NAME…}` comes from the environment. */
export function interpolated(text: string): string {
  return text.replace(/\$\$|\$\{([A-Za-z_]\w*)(?::?[-?]([^}]*))?\}/g, (whole, name, rest) =>
    whole === "$$" ? "$" : `<${String(name)}|${String(rest ?? "").replaceAll("$$", "$")}>`,
  );
}

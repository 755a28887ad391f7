/** Runs the rules about the form of values on the file of `passwords`, which is merged only at the installation. */

import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import type { SourceFile } from "../../base/text/source.ts";
import type { Resolved } from "../../ir/origins.ts";
import { merged } from "../../view/node.ts";
import { loadYaml } from "../../view/yaml.ts";
import { filesFor } from "../changes/files/snapshot.ts";
import { checkClusters } from "../lint/clusters.ts";
import { canEmit, type Installer } from "./step.ts";

/** The messages of these rules name the key, and never quote its value. */
const wantedCodes = ["malformed-value", "short-credentials"];

/** Returns the findings without their places, because an excerpt would show the password. */
export function lintPasswords(
  resolved: Resolved,
  { target, reader }: Installer,
  source: SourceFile,
): readonly Pick<Diagnostic, "code" | "message" | "why" | "help">[] {
  const passwords = loadYaml(source).value?.documents[0];
  const [main, ...others] = canEmit(resolved, target) ? filesFor(resolved, target) : [];
  if (passwords === undefined || main === undefined) return [];

  const milvus = resolved.deployment.milvusVersion;
  const installed = { ...main, documents: [merged(main.documents[0], passwords)] };
  const view = reader.read([installed, ...others], { milvus }).value;
  const findings = view ? checkClusters(view, reader, { milvus, knownCodes: [], wantedCodes }) : [];
  return findings.filter(
    ({ code, primary }) => wantedCodes.includes(code) && primary.source === source,
  );
}

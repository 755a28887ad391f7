/** Verifies the files with passwords, for `check` and `build`. A checkout without such a file is normal. */

import { createReport, diagnosticOf } from "../../base/diagnostics/define.ts";
import { createCollector, type Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import type { Host } from "../../base/host/host.ts";
import { commonFolder, followLinks, staysInside } from "../../base/host/paths.ts";
import { untrackingCaveat } from "../../base/text/gitignore.ts";
import { uniqueBy } from "../../base/text/lists.ts";
import { pathWord } from "../../base/text/shell.ts";
import type { SourceFile, Span } from "../../base/text/source.ts";
import { passwordFileCodes } from "../../compiler/resolve/own-value-codes.ts";
import type { Resolved } from "../../ir/origins.ts";
import { hasParentChart, passwordsOf } from "../../ir/own-values.ts";
import { targetEntries } from "../targets.ts";
import { destinationsOf, fromHere, realFolder } from "./destinations.ts";
import { exposureOf, hasSecrets, listSecretFiles } from "./secret-files.ts";

/** The folder of the files of one cluster and target. */
export interface OutputFolder {
  readonly resolved: Resolved;
  readonly target: string;
  readonly folder: string;
}

/** The path of the file starts at the output folder, so this needs a program with `out`. */
export function checkPasswordsOf(
  host: Host,
  clusters: readonly Resolved[],
): Promise<readonly Diagnostic[]> {
  const withPasswords = clusters.filter(
    ({ deployment }) =>
      hasSecrets(deployment) ||
      Object.keys(deployment.targets).some((target) => passwordsOf(deployment, target)),
  );
  const outputs = destinationsOf(host, withPasswords).map((destination) => ({
    ...destination,
    target: destination.target.name,
  }));
  return checkPasswordFiles(host, outputs);
}

export async function checkPasswordFiles(
  host: Host,
  outputs: readonly OutputFolder[],
): Promise<readonly Diagnostic[]> {
  const diagnostics: Diagnostic[] = [];
  for (const output of outputs)
    diagnostics.push(
      ...(await checkPasswordFile(host, output)),
      ...(await checkComposeSecrets(host, output)),
    );
  return uniqueBy(diagnostics, ({ message }) => message);
}

async function checkPasswordFile(host: Host, output: OutputFolder): Promise<readonly Diagnostic[]> {
  const { deployment, origins } = output.resolved;
  const passwords = passwordsOf(deployment, output.target);
  if (passwords === undefined) return [];

  // Helm runs in the output folder, so `..` goes up from where that really is.
  const path = host.paths.resolve(realFolder(host, output.folder), passwords.file);
  if (host.kindFollowingLinks(path) !== "file") return [];

  const log = createCollector();
  const report = createReport(passwordFileCodes, log.add);
  const file = fromHere(host, path);
  const at = origins.placeOf(["targets", output.target, "passwords"]);
  const allowed = deployment.allowances.map(({ code }) => code);

  // The file may belong to another user, or git-crypt may have locked it.
  const reading = host.read(path);
  if (reading.kind !== "text") return [];

  const source = { name: path, text: reading.text };
  const { verifyPasswords } = await import("../../view/passwords.ts");
  const verified = verifyPasswords(source, {
    ...passwords,
    hasParent: hasParentChart(deployment, output.target),
    config: deployment.ownValues?.[output.target]?.config ?? {},
  });
  const { problems, placeholders, isConfidential, isOnlyForParent } = verified;
  if (isOnlyForParent)
    report("invalid-passwords", "parent", {
      at,
      severity: "warning",
      params: { file },
      why:
        "The Milvus chart won't receive any of these passwords. Unless other values set them, " +
        "it will use well-known defaults.",
      help:
        "Move the keys under `milvus:`. If the release is already running with other passwords, " +
        "this will change them.",
    });
  else if (problems.length > 0)
    report("invalid-passwords", "keys", {
      at,
      params: { file, problems: problems.join(", and ") },
      help: passwords.settings.length > 0 ? userFileHelp : undefined,
    });
  if (placeholders.length > 0)
    report("invalid-passwords", "placeholder", {
      at,
      severity: "note",
      params: { file, keys: placeholders.join(", ") },
      why: "Helm and kubectl would use the placeholder text as the password.",
      help: "Replace each placeholder with the real password before you install, as you did in your own values.",
    });

  const isFilledIn = isConfidential && problems.length + placeholders.length === 0;
  for (const { code, message, why, help } of isFilledIn ? await lintValues(source, output) : [])
    if (!allowed.includes(code))
      report("invalid-passwords", "value", {
        at,
        severity: "warning",
        params: { file, problem: message },
        why,
        help,
      });

  const isOutside = !staysInside(host, path, host.checkouts ?? [host.cwd]);
  const diagnostics = isOutside ? withoutQuotes(host, path, log.diagnostics) : [...log.diagnostics];
  if (isConfidential) reportExposure(host, path, at, (exposure) => diagnostics.push(exposure));

  return diagnostics.filter(({ code }) => !allowed.includes(code));
}

/** Returns the first finding without its details: a program can name any file of the machine. */
function withoutQuotes(host: Host, path: string, [finding]: readonly Diagnostic[]): Diagnostic[] {
  if (finding === undefined) return [];

  const root = commonFolder(host, host.cwd, followLinks(host, path).real ?? path);
  const option = `--root ${pathWord(fromHere(host, root))}`;
  return [
    diagnosticOf("invalid-passwords", passwordFileCodes["invalid-passwords"], "keys", {
      at: finding.primary,
      severity: finding.severity,
      params: { file: fromHere(host, path), problems: "doesn't match the cluster file" },
      help: `milvusc doesn't show the contents of files outside the checkout. To see what's wrong, add \`${option}\`.`,
    }),
  ];
}

async function checkComposeSecrets(
  host: Host,
  { resolved, target, folder }: OutputFolder,
): Promise<readonly Diagnostic[]> {
  const { deployment, origins } = resolved;
  const isAllowed = deployment.allowances.some(({ code }) => code === "committed-passwords");
  if (target !== "compose" || isAllowed || !hasSecrets(deployment)) return [];

  const log = createCollector();
  const at = origins.placeOf(["targets", target, "out"]);
  for (const path of await listSecretFiles(host, resolved, realFolder(host, folder)))
    reportExposure(host, path, at, log.add);
  return log.diagnostics;
}

function reportExposure(
  host: Host,
  path: string,
  at: Span,
  add: (diagnostic: Diagnostic) => void,
): void {
  const exposure = exposureOf(host, path);
  if (exposure === undefined) return;

  const file = fromHere(host, path);
  const untrack = `Run \`git rm --cached ${pathWord(file)}\`, add the file to .gitignore, and change the passwords.`;
  createReport(passwordFileCodes, add)("committed-passwords", exposure, {
    at,
    params: { file },
    help: exposure === "tracked" ? `${untrack} ${untrackingCaveat}` : undefined,
  });
}

const userFileHelp =
  "The file must contain exactly the keys that `passwords` lists, nested as in Helm values. Its user.yaml must " +
  "match the one in your Helm overrides, plus the passwords. To change any other key in user.yaml, " +
  "remove it from both, and set it in `config`.";

async function lintValues(source: SourceFile, { resolved, target }: OutputFolder) {
  const entry = targetEntries.find(({ name }) => name === target);
  if (entry === undefined) return [];

  const { lintPasswords } = await import("../merged/passwords.ts");
  return lintPasswords(
    resolved,
    { target: await entry.load(), reader: await entry.reader() },
    source,
  );
}

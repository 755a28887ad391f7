/** What the operator decides by itself: which roles it starts, and the security settings of its init container. */
import { isAtLeast } from "../../../catalog/version.ts";
import { entriesAt, get, textAt } from "../../../view/node.ts";
import { currentText } from "../../../view/value.ts";
import { objectNamed } from "../pods.ts";
import type { ViewContext } from "../rule.ts";
import { likelyVersion } from "../view-queries.ts";
import type { Found, messages, Trap } from "./traps.ts";

/** What Go's `semver.ParseTolerant` accepts. Only a version with three numbers may have a suffix. */
const semanticVersion = /^v?(\d+)(?:\.(\d+)(?:\.\d+(?:[-+][\dA-Za-z.+-]+)?)?)?$/;

/** The operator takes what follows the last colon, which may be a digest. */
function versionTextOf({ text, path }: Found): string {
  return path.includes("image") ? text.replace(/^.*:/, "") : text;
}

/** zilliztech/milvus-operator apis/milvus.io/v1beta1/milvus_types.go, `isImageVersionGreaterThan2_6`. */
function startsStreaming(found: Found): boolean {
  const text = versionTextOf(found);
  const [, major = "0", minor = "0"] = semanticVersion.exec(text) ?? [];
  const isNightly = found.path.includes("image") && text.startsWith("master-");
  return isNightly || isAtLeast(`${major}.${minor}.0`, "2.6.0");
}

/** Undefined if neither the files nor the options tell the version of Milvus. */
function needsStreaming(found: Found): boolean | undefined {
  const version = likelyVersion(found);
  if (version !== undefined) return isAtLeast(version, "2.6.0");
  return /milvus(?::latest)?$/.test(found.text) || undefined;
}

function decidesRoles({ view, path, text, above }: Found): boolean {
  const isRead = path.includes("version") ? text !== "" : !above.value("version")?.text;
  return view.mode === "distributed" && isRead && !/[${]/.test(text);
}

function problemOf(found: Found): string {
  if (found.path.includes("version")) return "must match the Milvus version in the image";
  return semanticVersion.test(versionTextOf(found))
    ? 'also needs "version", because the operator will mistake this tag for the Milvus version'
    : 'also needs "version", because the operator can\'t read a Milvus version from this tag';
}

const versionTrap: Omit<Trap, "when"> = {
  in: ["operator"],
  at: /^components\.(?:image|version)$/,
  says: problemOf,
  help: "Set `components.version` to the full Milvus version, with all three numbers.",
};

export const versionTraps: readonly Trap[] = [
  {
    ...versionTrap,
    when: (found) => decidesRoles(found) && needsStreaming(found) && !startsStreaming(found),
    why: "The operator will start the roles for Milvus 2.5: an index node, which will exit, and no streaming node.",
  },
  {
    ...versionTrap,
    when: (found) =>
      decidesRoles(found) && needsStreaming(found) === false && startsStreaming(found),
    why: "The operator will start the roles for Milvus 2.6, without the index node that this version needs.",
  },
];

const securityLabel = "pod-security.kubernetes.io/enforce";

/** zilliztech/milvus-operator pkg/controllers/deployments.go @1.3.12, `updateConfigSecurityContext`. */
export function reportRestrictedNamespace({ view, report }: ViewContext<typeof messages>): void {
  if (view.target !== "operator") return;
  const namespace = objectNamed(view, "Namespace", currentText(view.place.namespace));
  const level = get(namespace, "metadata", "labels", securityLabel);
  if (level === undefined || textAt(level) !== "restricted") return;

  const components = get(view.root, "spec", "components");
  const contexts = [components, ...entriesAt(components).map(([, role]) => role)];
  if (contexts.some((one) => get(one, "securityContext", "capabilities", "drop"))) return;

  report("found", {
    at: level.at,
    params: {
      key: securityLabel,
      problem: "is \"restricted\", a level that the operator's pods don't meet by default",
    },
    why: "Their containers don't drop their capabilities, so Kubernetes won't create any Milvus pods.",
    help:
      "Set `spec.components.securityContext` to meet that level, which works with operator 1.3.12 and later. Or " +
      "run Milvus in a namespace with the level `baseline`.",
  });
}

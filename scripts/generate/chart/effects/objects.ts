/** Compares two outputs of one template. They are compared as text, because a made-up value may break the YAML. */

const immutableFields = ["selector", "serviceName", "podManagementPolicy", "volumeClaimTemplates"];

export const workloadKind = /^kind: "?(?:Deployment|StatefulSet)\b/m;

/** Returns the name of the pods that a template makes, such as `querynode`, `etcd` or `pulsarv3.broker`. */
export function podOf(section: readonly string[], file: string): string {
  const name = file.replace(/^.*\/|-?(?:deployment|statefulset)\.yaml$|\.yaml$/g, "");
  return [...section, name].filter((part) => part !== "").join(".");
}

/**
 * Returns what differs, as the targets of an effect: `pod:etcd`, `fixed:etcd`, `replicas:etcd`, or an object's
 * kind.
 */
export function compareOutputs(before: string, after: string, pod: string): readonly string[] {
  if (before === after) return [];

  const [old, now] = [splitOutput(before, pod), splitOutput(after, pod)];
  const differs = (target: string): boolean => old.get(target) !== now.get(target);
  // A workload with another name is a new one, so none of its fields is refused.
  if (differs("name")) return [`pod:${pod}`];
  return [...new Set([...old.keys(), ...now.keys()])].filter(differs);
}

/** Returns the lines of the output by the target that they belong to. */
function splitOutput(output: string, pod: string): ReadonlyMap<string, string> {
  const texts = new Map<string, string>();
  for (const document of output.split(/^---/m)) {
    const [, kind] = /^kind: "?(\w+)/m.exec(document) ?? [];
    if (kind === undefined) continue;

    const isWorkload = workloadKind.test(document);
    let target = kind;
    for (const line of document.split("\n")) {
      if (/^\s*(?:#|$)/.test(line)) continue;

      const [, field] = isWorkload ? (/^ {0,2}(\w+):/.exec(line) ?? []) : [];
      if (field !== undefined) target = targetOfField(field, pod) ?? kind;
      texts.set(target, `${texts.get(target) ?? ""}${line.trimEnd()}\n`);
    }
  }
  return texts;
}

function targetOfField(field: string, pod: string): string | undefined {
  if (field === "name" || field === "namespace") return "name";
  if (field === "template") return `pod:${pod}`;
  if (field === "replicas") return `replicas:${pod}`;
  return immutableFields.includes(field) ? `fixed:${pod}` : undefined;
}

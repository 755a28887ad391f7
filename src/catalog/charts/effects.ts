/** The words in which the table of effects says what a key of the Milvus chart changes, and under which condition. */

/** A part of a condition: that a value is set and not false, or that it has this text. */
export interface Requirement {
  readonly path: readonly string[];
  readonly equals?: string | undefined;
  /** False for the opposite. */
  readonly holds: boolean;
}

export interface Effect {
  /**
   * `pod:NAME` for a pod template, `fixed:NAME` for an immutable field of its workload, `replicas:NAME` for their
   * number, or the kind of another object. A name is a role such as `querynode`, or a section such as
   * `pulsarv3.broker`.
   */
  readonly targets: readonly string[];
  readonly condition: readonly Requirement[];
}

/** The row of a key that Helm could not render. */
export const unknownEffect = "unknown";

/** Parses a row such as `pod:etcd Service if etcd.metrics.enabled; PodMonitor`. */
export function parseEffects(row: string): readonly Effect[] {
  return (row === "" ? [] : row.split("; ")).map((text) => {
    const [targets = "", condition] = text.split(" if ");
    return {
      targets: targets.split(" "),
      condition: condition?.split(" ").map(parseRequirement) ?? [],
    };
  });
}

function parseRequirement(text: string): Requirement {
  const [key = "", equals] = text.replace(/^!/, "").split("=");
  return { path: key.split("."), equals, holds: !text.startsWith("!") };
}

export function printRequirement({ path, equals, holds }: Requirement): string {
  return `${holds ? "" : "!"}${path.join(".")}${equals === undefined ? "" : `=${equals}`}`;
}

/** Returns whether a value meets the requirement. As in a template, an empty list or map is false. */
export function isMet({ equals, holds }: Requirement, value: unknown): boolean {
  if (equals !== undefined) return (String(value) === equals) === holds;
  const isCollection = typeof value === "object" && value !== null;
  return (isCollection ? Object.keys(value).length > 0 : Boolean(value)) === holds;
}

/** Returns a short hash by which a default list or long text is recognized, so that the table need not copy it. */
export function fingerprint(value: unknown): string {
  const text = JSON.stringify(value, (_, part) =>
    part?.constructor === Object ? Object.fromEntries(Object.entries(part).sort()) : part,
  );
  let hash = 0x811c9dc5;
  for (let index = 0; index < text.length; index += 1)
    hash = Math.imul(hash ^ text.charCodeAt(index), 0x01000193);
  return (hash >>> 0).toString(36);
}

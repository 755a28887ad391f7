/** What a change is about. Code decides on the fields of a subject. Only reports use its label. */

export type ChangeSubject =
  /** A Kubernetes object. */
  | { readonly kind: "object"; readonly objectKind: string; readonly name: string }
  /** Any other part of the files, such as a Compose service, a section of Helm values or a key. */
  | { readonly kind: "part"; readonly name: string }
  /** What the workload of this name has stored. */
  | { readonly kind: "data"; readonly name: string }
  /** Something that no file names, such as "all data" or "collections". */
  | { readonly kind: "topic"; readonly name: string };

export interface HasSubjects {
  /** One subject, or several that change in the same way. */
  readonly subjects: readonly ChangeSubject[];
}

/** Returns the subjects for the names that a view uses, where a Kubernetes object is named like `Deployment proxy`. */
export function partsNamed(...names: readonly string[]): readonly ChangeSubject[] {
  return names.map((title) => {
    const [, objectKind, name] = /^([A-Z][A-Za-z]+) (\S+)$/.exec(title) ?? [];
    return objectKind && name
      ? { kind: "object", objectKind, name }
      : { kind: "part", name: title };
  });
}

export function dataOf(workload: string): readonly ChangeSubject[] {
  return [{ kind: "data", name: workload }];
}

export function topic(name: string): readonly ChangeSubject[] {
  return [{ kind: "topic", name }];
}

export const allData = topic("all data");

/** Returns the name of each subject. For an object or a part, that is the name that a view uses. */
export function titlesOf({ subjects }: HasSubjects): readonly string[] {
  return subjects.map((subject) => {
    if (subject.kind === "object") return `${subject.objectKind} ${subject.name}`;
    return subject.kind === "data" ? `data of ${subject.name}` : subject.name;
  });
}

/** Returns the field `object` of the JSON report. The saved state has it too, with each `allow` that is used up. */
export function labelOf(change: HasSubjects): string {
  return titlesOf(change).join(", ");
}

/** Returns whether the change is about the part that a view calls `name`, and about nothing else. */
export function isOnlyAbout(change: HasSubjects, name: string | undefined): boolean {
  return change.subjects.length === 1 && titlesOf(change)[0] === name;
}

export function haveSameSubjects(one: HasSubjects, other: HasSubjects): boolean {
  return labelOf(one) === labelOf(other);
}

/** Returns the names of the Kubernetes objects of this kind that the change is about. */
export function objectNamesOf({ subjects }: HasSubjects, objectKind: string): readonly string[] {
  return subjects.flatMap((subject) =>
    subject.kind === "object" && subject.objectKind === objectKind ? subject.name : [],
  );
}

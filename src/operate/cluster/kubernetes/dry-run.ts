/** Asks the API server what `kubectl apply` would store. The answer has its defaults and the work of its webhooks. */

import { without } from "../../../base/fields.ts";
import type { Ended } from "../../../base/host/machine.ts";
import { type Command, Failure, failureOf, type Tools } from "../tools.ts";
import { findSame, type KubeObject, lastAppliedKey, titleOf } from "./objects.ts";
import {
  errorLines,
  forbiddenError,
  parseObjects,
  printObjects,
  startsError,
  unknownKindError,
} from "./reader.ts";

export interface DryRun {
  /** After an error, new objects are left out, and so are those with an error. */
  readonly objects: readonly KubeObject[];
  readonly errors: readonly DryRunError[];
}

export interface DryRunError {
  readonly cause: "rejected" | "forbidden" | "unknown-kind" | "no-namespace";
  /** Such as `Job pulsar-init`. For a new object, the server does not always say which it means. */
  readonly title: string | undefined;
  readonly message: string;
  /** The permission that is missing if the cause is `forbidden`, such as `create configmaps`. */
  readonly permission?: string;
}

const longestMessage = 400;

/** Returns `wanted` as the server would store it. `live` are those of the objects that exist. */
export async function dryRunApply(
  tools: Tools,
  namespace: string,
  wanted: readonly KubeObject[],
  live: readonly KubeObject[],
  ...options: readonly string[]
): Promise<DryRun> {
  const command = ["kubectl", "apply", "-f", "-", "--dry-run=server", "--output=json", ...options];
  const ask = async (objects: readonly KubeObject[]): Promise<DryRun> => {
    if (objects.length === 0) return { objects: [], errors: [] };
    const ended = await tools.attempt(command, { input: printObjects(objects, namespace) });
    return ended.status === 0
      ? { objects: parseObjects(command, ended.output), errors: [] }
      : { objects: [], errors: parseErrors(command, ended) };
  };

  const first = await ask(wanted);
  if (first.errors.length === 0) return first;

  // After any error, kubectl prints no object at all.
  const failed = first.errors.map(({ title }) => title);
  const others = wanted.filter(
    (object) => findSame(live, object) && !failed.includes(titleOf(object)),
  );
  return { objects: (await ask(others)).objects, errors: first.errors };
}

/** Returns the server's answers. Throws if a request has failed for another reason, such as the network. */
export function parseErrors(command: Command, ended: Ended): readonly DryRunError[] {
  // kubectl quotes each patch, which may hold a password.
  const lines = errorLines(ended).filter((line) => !line.startsWith("{"));
  const starts = lines.flatMap((line, index) => (index === 0 || startsError(line) ? index : []));
  const texts = starts.map((start, index) => lines.slice(start, starts[index + 1]).join("\n"));

  const errors = texts.flatMap((text) => parseError(text) ?? []);
  if (ended.status === 1 && errors.length > 0 && errors.length === texts.length) return errors;

  const { message, details } = failureOf(command, { ...ended, errors: lines.join("\n") });
  throw new Failure(
    message,
    details.map((line) => line.slice(0, longestMessage)),
  );
}

function parseError(text: string): DryRunError | undefined {
  const [, kind, name] =
    /Kind=(\w+)"\nName: "([^"]+)"/.exec(text) ??
    /\b([A-Z]\w+)[\w.-]* "([^"]+)" is invalid/.exec(text) ??
    [];
  const title = kind && `${kind} ${name}`;

  const [, verb, resource] = forbiddenError.exec(text) ?? [];
  const permission = verb && `${verb} ${resource}`;
  if (permission)
    return {
      cause: "forbidden",
      title,
      message: `you don't have permission to ${permission}`,
      permission,
    };
  const [, unknownKind] = unknownKindError.exec(text) ?? [];
  if (unknownKind)
    return { cause: "unknown-kind", title, message: `the CRD for ${unknownKind} isn't installed` };
  if (/namespaces "[^"]+" not found/.test(text))
    return { cause: "no-namespace", title, message: "the namespace doesn't exist yet" };

  const isRejection =
    /\((?:Invalid|Forbidden|BadRequest)\)| is invalid|denied (?:the )?request|ValidationError/.test(
      text,
    );
  if (!isRejection) return undefined;
  const message = text
    .replace(/^.*"STDIN": /s, "")
    .replace(/^.*?" is invalid: (?:: )?/, "")
    .replace(/Invalid value: "?[\w.]*\{.*\}"?: /g, "")
    .replace(/^error validating data: |; if you choose to ignore.*/g, "")
    .replace(/\s+/g, " ")
    .trim();
  return { cause: "rejected", title, message: message.slice(0, longestMessage) };
}

/** Returns the object without what the server and its controllers write by themselves between two requests. */
export function withoutBookkeeping({ status: _, metadata, ...object }: KubeObject): KubeObject {
  const { name, namespace, labels } = metadata;
  const annotations = without(
    metadata.annotations ?? {},
    lastAppliedKey,
    "deployment.kubernetes.io/revision",
  ) as Readonly<Record<string, string>>;

  return {
    ...object,
    metadata: {
      name,
      ...(namespace && { namespace }),
      ...(labels && { labels }),
      ...(Object.keys(annotations).length > 0 && { annotations }),
    },
  };
}

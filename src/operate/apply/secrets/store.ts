/** Defines `SecretStore`: where a platform keeps the values of a program's secrets. */

import type { Deployment, Template } from "../../../ir/schema.ts";
import type { Refusal } from "../codes/index.ts";
import type { DataRecord } from "../record/format.ts";
import type { Step } from "../steps/step.ts";

export interface SecretKey {
  readonly secret: string;
  readonly key: string;
  /** Takes the place of both for `env NAME`, which only Compose has. */
  readonly variable?: string;
}

export interface Stored {
  /** Such as `the key password of the Secret root`. */
  readonly title: string;
  /** Undefined if it is missing or unreadable. */
  readonly value?: string | undefined;
  /** The user may not read it, so it may exist. */
  readonly isUnreadable?: boolean;
}

export type Lookup = (key: SecretKey) => Stored;

export interface SecretStore {
  /** Returns the present values of the program's secrets. */
  read(): Promise<Lookup>;
  /** Returns where `add` puts these keys of one secret, as a phrase. */
  describe(secret: string, keys: readonly string[]): string;
  /** Returns why nothing may be added. */
  refuseAddition?(): Refusal | undefined;
  /** Stores values by their keys, all or none. Throws a `Failure` if one of the keys has a value by now. */
  add(secret: string, values: Readonly<Record<string, string>>): Promise<void>;
  /** Returns the shell command that prints a value. */
  printReading(key: SecretKey): string;
  /** A sentence on where a lost value may still be. */
  readonly recovery: string;
  /** Returns the step that stores the lost values that the cluster still has. `read` already returns them. */
  planRecovery?(): Step | undefined;
  /** Returns the commands that replace these lost values. With `hasRoot`, Milvus forgets the password of root. */
  printReset?(keys: readonly SecretKey[], hasRoot: boolean): readonly string[];
  /** The password that `apply` has set last, on a platform whose containers do not get a changed secret. */
  readonly lastPassword?: {
    read(): Promise<string | undefined>;
    write(password: string): Promise<void>;
  };
}

/** Returns the keys whose values the program asks `apply` to generate. */
export function listGeneratedKeys({ secrets }: Deployment): readonly SecretKey[] {
  return secrets.flatMap(({ name, keys }) =>
    keys.filter(({ isGenerated }) => isGenerated).map(({ key }) => ({ secret: name, key })),
  );
}

/** Returns the key from which a value of the program comes, if it comes from a secret. */
export function secretKeyOf(value: Template | undefined): SecretKey | undefined {
  const [part] = typeof value === "object" ? value : [];
  return typeof part === "object" && part.kind === "secret" ? part : undefined;
}

export function includesKey(keys: readonly SecretKey[], wanted: SecretKey | undefined): boolean {
  return keys.some(({ secret, key }) => secret === wanted?.secret && key === wanted.key);
}

/** Returns the text that stands for a key in the saved state. */
export function nameKey({ secret, key }: SecretKey): string {
  return `${secret}/${key}`;
}

/** Returns the keys that hold the passwords of the declared users. */
export function listUserKeys({ users = [] }: Deployment): readonly SecretKey[] {
  return users.flatMap(({ password }) => secretKeyOf(password) ?? []);
}

/** Returns whether Milvus may have users of milvusc. A backup can bring back one whose statement is long gone. */
export function hasUsers(
  { users, authorization }: Deployment,
  record: DataRecord | undefined,
): boolean {
  return authorization && (users ?? record?.userSecrets) !== undefined;
}

/** The Secrets of a cluster. They have no owner's mark, so neither pruning nor `destroy` takes them. */

import { fieldsOf } from "../../../base/fields.ts";
import { listed } from "../../../base/text/lists.ts";
import { siloKeys } from "../../../catalog/charts/silo.ts";
import { objectKeys } from "../../../catalog/charts/traps.ts";
import type { Built } from "../../cluster/built.ts";
import type { Namespace } from "../../cluster/kubernetes/namespace.ts";
import { findSame, type KubeObject } from "../../cluster/kubernetes/objects.ts";
import { Failure } from "../../cluster/tools.ts";
import { isPublicPassword } from "../record/passwords.ts";
import { type Lookup, listGeneratedKeys, type SecretKey, type SecretStore } from "./store.ts";

/** The keys of user and password in MinIO's chart, and in Silo's. */
const storeLogins: readonly (readonly string[])[] = [
  siloKeys.map(({ original }) => original),
  siloKeys.map(({ key }) => key),
];

export class NamespaceSecrets implements SecretStore {
  readonly recovery =
    "Recreate the Secret with its previous values. You can find them in the environment of a running pod.";
  readonly lastPassword: NonNullable<SecretStore["lastPassword"]>;
  readonly #built: Built;
  readonly #namespace: Namespace;
  readonly #applied: readonly KubeObject[];

  /** `applied` are the objects that the run installs. An overlay may have Secrets among them. */
  constructor(built: Built, namespace: Namespace, applied: readonly KubeObject[] = []) {
    this.#built = built;
    this.#namespace = namespace;
    this.#applied = applied;

    const holder = `milvusc-root-password-${namespace.instance}`;
    this.lastPassword = {
      read: async () => valueIn(await this.#find(holder), "password"),
      write: async (password) => await this.#write(holder, await this.#find(holder), { password }),
    };
  }

  async read(): Promise<Lookup> {
    const named = this.#built.resolved.deployment.secrets.map(({ name }) => secretNamed(name));
    const { objects, forbidden } = await this.#namespace.tryFind(named);

    return ({ secret, key }) => {
      const object = findSame([...this.#applied, ...objects], secretNamed(secret));
      return {
        title: `key "${key}" of Secret "${secret}"`,
        value: this.#valueIn(object, key),
        isUnreadable: object === undefined && forbidden.length > 0,
      };
    };
  }

  describe(secret: string, keys: readonly string[]): string {
    return `${listed(keys)} in Secret "${secret}"`;
  }

  async add(secret: string, values: Readonly<Record<string, string>>): Promise<void> {
    const live = await this.#find(secret);
    if (Object.keys(values).some((key) => this.#valueIn(live, key) !== undefined))
      throw changedSincePlan(secret);

    await this.#write(secret, live, values);
  }

  /** Gives each `key` the value of its `original`, unless it has one by now. */
  async copyKeys(
    secret: string,
    pairs: readonly { readonly key: string; readonly original: string }[],
  ): Promise<void> {
    const live = await this.#find(secret);
    const copies = pairs.map(({ key, original }) => {
      const value = this.#valueIn(live, key) ?? valueIn(live, original);
      if (value === undefined) throw changedSincePlan(secret);
      return [key, value];
    });
    await this.#write(secret, live, Object.fromEntries(copies));
  }

  printReading({ secret, key }: SecretKey): string {
    const template = `go-template={{index .data "${key}" | base64decode | println}}`;
    return this.#namespace.advice(this.#namespace.kubectl("get", "secret", secret, "-o", template));
  }

  /** The operator's store leaves its public login in a Secret. If that is to be generated, it counts as absent. */
  #valueIn(secret: KubeObject | undefined, key: string): string | undefined {
    if (this.#built.view.target !== "operator") return valueIn(secret, key);

    const login = storeLogins.find((keys) => keys.includes(key));
    const isGenerated = listGeneratedKeys(this.#built.resolved.deployment).some(
      (generated) =>
        generated.secret === secret?.metadata.name && generated.key === objectKeys.password,
    );

    const isOfChart = login?.every((part) => isPublicPassword(valueIn(secret, part)));
    return isGenerated && isOfChart ? undefined : valueIn(secret, key);
  }

  async #find(name: string): Promise<KubeObject | undefined> {
    return (await this.#namespace.tryFind([secretNamed(name)])).objects[0];
  }

  /** The server refuses both verbs if somebody else was faster. `apply` would copy the values into an annotation. */
  async #write(
    name: string,
    live: KubeObject | undefined,
    values: Readonly<Record<string, string>>,
  ): Promise<void> {
    const namespace = this.#namespace;
    const encoded = Object.entries(values).map(([key, value]) => [
      key,
      Buffer.from(value).toString("base64"),
    ]);
    const data = { ...live?.data, ...Object.fromEntries(encoded) };

    const input = JSON.stringify({ ...(live ?? namespace.withLabels(secretNamed(name))), data });
    await namespace.tools.change(namespace.kubectl(live ? "replace" : "create", "-f", "-"), {
      input,
    });
  }
}

function changedSincePlan(secret: string): Failure {
  return new Failure(`Secret "${secret}" changed after the plan was made`, [
    "Run this command again.",
  ]);
}

function secretNamed(name: string): KubeObject {
  return { apiVersion: "v1", kind: "Secret", metadata: { name } };
}

function valueIn(secret: KubeObject | undefined, key: string): string | undefined {
  const plain = fieldsOf(fieldsOf(secret).stringData)[key];
  if (typeof plain === "string") return plain;

  const encoded = secret?.data?.[key];
  return encoded === undefined ? undefined : Buffer.from(encoded, "base64").toString();
}

/** What must exist before the pods can start, with the commands for that: the namespace, Secrets and ConfigMaps. */

import { listed, uniqueBy } from "../../../src/base/text/lists.ts";
import { shellWord } from "../../../src/base/text/shell.ts";
import { siloKeys } from "../../../src/catalog/charts/silo.ts";
import { gitOpsOf } from "../../../src/ir/gitops.ts";
import { passwordsOf } from "../../../src/ir/own-values.ts";
import { loginIn } from "../../../src/ir/queries.ts";
import type { Component, Deployment } from "../../../src/ir/schema.ts";
import { releaseOf } from "../../../src/ir/target-settings.ts";
import { printRandomValues } from "../random-values.ts";
import type { InstallStep } from "../steps.ts";
import { type Layout, printKubectl } from "./layout.ts";
import { metadataOf } from "./settings.ts";
import { onlySecret } from "./text.ts";

export interface RequiredObject {
  /** Such as `Secret root`. */
  readonly title: string;
  /** What follows the title: the purpose, and what to do with the lines. */
  readonly explanation: string;
  /** The command that creates the object, and what the user types into it. */
  readonly lines: readonly string[];
  /** `milvusc apply` creates it. */
  readonly isGenerated?: boolean;
}

/** Returns the steps that create these objects, after their namespace. Both `build` and `apply` print them. */
export function listFirstSteps(
  layout: Layout,
  objects: readonly RequiredObject[] = listRequiredObjects(layout),
): readonly InstallStep[] {
  if (objects.length === 0) return [];

  const creations = objects.map(
    ({ title, explanation, lines, isGenerated }): InstallStep => ({
      label: "Create",
      action: `${title} ${explanation}`,
      notes: lines,
      isManual: !isGenerated,
    }),
  );
  const isManual = creations.some((step) => step.isManual);
  const why = "skip this if it already exists";
  return [...namespaceSteps(layout).map((step) => ({ ...step, why, isManual })), ...creations];
}

/** Returns the step that creates the namespace, or none if it is known to exist. */
export function namespaceSteps({ namespace, options }: Layout): readonly InstallStep[] {
  if (options.choiceOf("namespace") === "existing" || isBuiltInNamespace(namespace)) return [];
  return [{ label: "Before", action: ["kubectl", "create", "namespace", namespace] }];
}

export function isBuiltInNamespace(namespace: string): boolean {
  return /^(?:default|kube-(?:system|public|node-lease))$/.test(namespace);
}

/** Returns the objects that must exist before the pods can start, or clients can reach them. */
export function listRequiredObjects(layout: Layout): readonly RequiredObject[] {
  const { deployment, options } = layout;
  const create = `${printKubectl(layout)} create`;
  const isApplied = gitOpsOf(deployment, layout.target) === undefined;
  return [
    ...options.pullSecrets.map((name) => describePullSecret(name, create)),
    ...deployment.secrets.map((secret) =>
      describeSecret(secret, create, isApplied, listCopiedKeys(secret.name, layout)),
    ),
    ...describeMountedObjects(deployment.components, create),
    ...describeIngressSecret(layout, create),
  ];
}

/** cert-manager creates this Secret itself, if an annotation of the Ingress asks for that. */
function describeIngressSecret(
  { deployment, options, client }: Layout,
  create: string,
): readonly RequiredObject[] {
  if (options.ingress?.tls === undefined) return [];

  const { host, rest = host, tls } = options.ingress;
  const annotations = metadataOf(client.component, options, "ingress", "annotations");
  const isIssued = issuerAnnotations.some((key) => annotations?.has(key));
  if (isIssued || deployment.secrets.some(({ name }) => name === tls)) return [];

  return [
    {
      title: `Secret ${tls}`,
      explanation: `(the Ingress's certificate for ${listed([...new Set([host, rest])])}):`,
      lines: [`${create} secret tls ${tls} --cert=tls.crt --key=tls.key`],
    },
  ];
}

/** cert-manager.io/docs/usage/ingress */
const issuerAnnotations = [
  "cert-manager.io/issuer",
  "cert-manager.io/cluster-issuer",
  "kubernetes.io/tls-acme",
];

/** Returns the Secret from which Flux takes the file of `passwords`, and the command that creates it. */
export function passwordsSecretOf(
  layout: Layout,
): { readonly name: string; readonly command: string } | undefined {
  const { deployment, target } = layout;
  const passwords = passwordsOf(deployment, target);
  if (!passwords || target !== "helm" || gitOpsOf(deployment, target)?.tool !== "flux")
    return undefined;

  const name = `${releaseOf(deployment)}-passwords`;
  const file = shellWord(`--from-file=values.yaml=${passwords.file}`);
  return { name, command: `${printKubectl(layout)} create secret generic ${name} ${file}` };
}

/** It reuses `docker login`, to keep the password out of the command. */
function describePullSecret(name: string, create: string): RequiredObject {
  return {
    title: `Secret ${name}`,
    explanation: "(credentials for the registry). Run `docker login` for the registry, then:",
    lines: [
      `${create} secret generic ${name} ` +
        "--type=kubernetes.io/dockerconfigjson --from-file=.dockerconfigjson=$HOME/.docker/config.json",
    ],
  };
}

type CopiedKeys = readonly (typeof siloKeys)[number][];

/** The operator's object store has MinIO's chart or Silo's, so its Secret gets the keys of both. */
function listCopiedKeys(secret: string, { deployment, target }: Layout): CopiedKeys {
  const readsSecret = (store: Component): boolean =>
    store.product === "minio" &&
    onlySecret(loginIn(store, store.login)?.password.value ?? "")?.secret === secret;
  return target === "operator" && deployment.components.some(readsSecret) ? siloKeys : [];
}

/** Passwords are read from the terminal, because arguments would be saved in the shell history. */
function describeSecret(
  { name, purpose, keys }: Deployment["secrets"][number],
  create: string,
  isApplied: boolean,
  copies: CopiedKeys,
): RequiredObject {
  const title = `Secret ${name}`;
  const command = `${create} secret generic ${name}`;
  // With `=` after a key, plans would take the next word for a password, and hide it.
  const renamings = copies.map(({ key, original }) => `s/^${original}/${key}/p`);
  const copying = copies.length === 0 ? "" : `sed -n 'p; ${renamings.join("; ")}' | `;
  const fromInput = `${copying}${command} --from-env-file=/dev/stdin`;

  if (keys.every(({ isGenerated }) => isGenerated)) {
    const values = printRandomValues(keys.map(({ key }) => key));
    return {
      title,
      isGenerated: true,
      explanation: isApplied
        ? `(${purpose}). \`milvusc apply\` generates it. To create it yourself, run:`
        : `(${purpose}). Before the first sync, run:`,
      lines: [`${values} | ${fromInput}`],
    };
  }
  if (keys.some(({ file }) => file)) {
    const files = [
      ...keys.map(({ key }) => `--from-file=${key}=${key}`),
      ...copies.map(({ key, original }) => `--from-file=${key}=${original}`),
    ];
    return { title, explanation: `(${purpose}):`, lines: [[command, ...files].join(" ")] };
  }

  return {
    title,
    explanation: `(${purpose}). Run this command, type the lines below it with your values, and press Ctrl-D:`,
    lines: [fromInput, ...keys.map(({ key, hint }) => `${key}=<${hint}>`)],
  };
}

function describeMountedObjects(
  components: readonly Component[],
  create: string,
): readonly RequiredObject[] {
  const all = uniqueBy(
    components.flatMap(({ mounts = [] }) => mounts),
    ({ path, object }) => JSON.stringify([path, object]),
  );
  const objects = uniqueBy(
    all.flatMap(({ object }) => object ?? []),
    ({ kind, name }) => `${kind} ${name}`,
  );

  return objects.map(({ kind, name }) => {
    const own = all.filter(({ object }) => object?.kind === kind && object.name === name);
    const files = own.map(({ from, object }) => {
      const key = object?.key;
      return `--from-file=${key === undefined ? "" : `${key}=`}${shellWord(from ?? key ?? "FOLDER")}`;
    });
    const [title, words] = kind === "secret" ? ["Secret", "secret generic"] : ["ConfigMap", kind];
    return {
      title: `${title} ${name}`,
      explanation: `(mounted at ${own.map(({ path }) => path).join(", ")}):`,
      lines: [`${create} ${words} ${name} ${[...new Set(files)].join(" ")}`],
    };
  });
}

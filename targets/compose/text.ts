/** Renders IR templates for Compose: inserts host names, escapes `$`, and refers to secrets in `.env` or files. */

import { invariant } from "../../src/base/diagnostics/diagnostic.ts";
import { nonEmpty, type Yaml } from "../../src/compiler/artifact.ts";
import { repeatedText, takeName } from "../../src/compiler/target.ts";
import { loginHints } from "../../src/ir/login-hints.ts";
import { clientLogin, partsOf, templateParts } from "../../src/ir/queries.ts";
import type {
  Component,
  Deployment,
  Publication,
  Template,
  TemplatePart,
} from "../../src/ir/schema.ts";
import { defaultName, hostNameOf, nameSettingsOf } from "../../src/ir/service-names.ts";
import {
  dataSettingsOf,
  dockerNetworksOf,
  type Place,
  projectOf,
} from "../../src/ir/target-settings.ts";
import { volumeOptionsOf } from "../../src/ir/volume-options.ts";
import { type Hosts, partsInSettings } from "./hosts.ts";
import { ellipsisName, variableName } from "./names.ts";

/** The container that a template is rendered for. */
export interface Member {
  readonly name: string;
  readonly number: number;
  readonly component: string;
}

export interface TextContext {
  readonly deployment: Deployment;
  readonly componentByName: ReadonlyMap<string, Component>;
  readonly secretVariables: SecretVariables;
  readonly hosts: Hosts;
}

/** Escapes `$` as `$$`, because Compose replaces variables in every value. */
export function literal(text: string): string {
  return text.replaceAll("$", "$$$$");
}

/** A variable reference that makes Compose fail if the variable is unset. `.env.example` lists these variables. */
export function required(variable: string): string {
  return `\${${variable}:?set it in .env}`;
}

/** Whether the text can be the default in `${NAME:-default}`. Compose cannot escape braces or line breaks there. */
export function isValidDefault(fallback: string): boolean {
  return !/[{}\r\n]/.test(fallback);
}

export function renderPlace(place: Place): string {
  if (typeof place === "string") return literal(place);

  const { variable, default: fallback, suffix = "" } = place;
  const reference =
    fallback === undefined ? required(variable) : `\${${variable}:-${literal(fallback)}}`;
  return reference + literal(suffix);
}

/** Returns the host port of an entry of `ports`. Docker chooses one if it is empty. */
export function hostPortOf({ port, variable }: Publication): Place {
  const text = port === 0 ? "" : String(port);
  return variable === undefined ? text : { kind: "environment", variable, default: text };
}

export function renderText(text: Template, reader: Member, context: TextContext): string {
  if (typeof text === "string") return literal(text);
  return text
    .map((part, index) => {
      if (typeof part === "string") return literal(part);
      return isAdvertised(part, text[index + 1], context.componentByName.get(reader.component))
        ? literal(context.hosts.advertised(reader.component, reader.name))
        : renderPart(part, reader, context);
    })
    .join("");
}

/** Whether a member names itself to its clients. The port that follows tells that from an address for its peers. */
function isAdvertised(part: TemplatePart, next: unknown, own: Component | undefined): boolean {
  const isForPeers = own?.endpoints.some(({ peers, port }) => peers && next === `:${port}`);
  return part.kind === "self" && part.what === "host" && !isForPeers;
}

function renderPart(part: TemplatePart, reader: Member, context: TextContext): string {
  switch (part.kind) {
    case "self":
      if (part.what === "host") return literal(hostNameOf(reader.name, context.deployment));
      return part.what === "number" ? String(reader.number + part.offset) : literal(reader.name);
    case "host":
      return literal(context.hosts.dialled(reader.component, part.component, part.component));
    case "ellipsis":
      return literal(ellipsisName(find(part.component, context), context.deployment));
    case "each": {
      const component = find(part.component, context);
      const names = Array.from({ length: component.count }, (_, at) => defaultName(component, at));
      const members = names.map((name) => ({
        name,
        host: context.hosts.dialled(reader.component, component.name, name),
      }));
      return literal(repeatedText(part, members));
    }
    case "secret":
      return required(context.secretVariables.nameOf(part.secret, part.key));
    case "environment":
      // The default of this variable only says which service receives the alerts.
      return part.variable === context.deployment.monitoring?.alertVariable
        ? required(part.variable)
        : renderPlace(part);
  }
}

function find(name: string, context: TextContext): Component {
  const component = context.componentByName.get(name);
  invariant(component !== undefined, `reference to unknown component ${name}`);
  return component;
}

/** An environment variable used in the Compose file. */
export interface UserVariable {
  readonly name: string;
  readonly hint: string;
  /** Default value, which makes the variable optional. */
  readonly fallback?: string | undefined;
  /** Whether Compose fails without it. */
  readonly isNeeded: boolean;
  /** Whether `apply` creates its value. */
  readonly isGenerated?: boolean | undefined;
}

export interface SecretVariables {
  nameOf(secret: string, key: string): string;
  /** All variables in the Compose file, in order of first use. */
  readonly used: readonly UserVariable[];
}

/** Assigns an environment variable to each secret key, avoiding names that the program already uses. */
export function nameSecretVariables(deployment: Deployment): SecretVariables {
  const parts = userParts(deployment);
  const taken = new Set(
    parts.flatMap((part) => (part.kind === "environment" ? [part.variable] : [])),
  );
  const names = new Map<string, string>();
  const used = new Map<string, UserVariable>();
  const nameOf = (secretName: string, keyName: string): string => {
    const id = JSON.stringify([secretName, keyName]);
    const known = names.get(id);
    if (known !== undefined) return known;
    const name = takeName(variableName(secretName, keyName), taken, "_");
    names.set(id, name);
    return name;
  };
  for (const part of parts) {
    const variable =
      part.kind === "secret"
        ? {
            name: nameOf(part.secret, part.key),
            ...describeKey(deployment, part),
            fallback: undefined,
          }
        : { name: part.variable, hint: purposeOf(deployment, part), fallback: part.default };
    const isNeeded =
      variable.fallback === undefined || variable.name === deployment.monitoring?.alertVariable;
    const before = used.get(variable.name);
    // A variable is required if any of its uses has no default.
    if (before === undefined || before.fallback !== undefined)
      used.set(variable.name, { ...variable, isNeeded });
  }
  return { nameOf, used: [...used.values()] };
}

/** The Compose name and host path of a secret file. */
export function secretFileSource(secret: string, key: string) {
  const word = (text: string) => text.replace(/[^a-zA-Z0-9._-]/g, "-");
  return { name: `${word(secret)}-${word(key)}`, file: `./secrets/${secret}/${key}` };
}

export function secretMounts({ secretFiles }: Component): Yaml {
  return nonEmpty(
    secretFiles.map(({ secret, key, path }) => ({
      source: secretFileSource(secret, key).name,
      target: literal(path),
    })),
  );
}

/** The top-level `secrets`. */
export function secretDeclarations(deployment: Deployment): Yaml {
  const declared = new Map<string, Yaml>();
  for (const { secretFiles } of deployment.components)
    for (const { secret, key } of secretFiles) {
      const { name, file } = secretFileSource(secret, key);
      declared.set(name, { file: literal(file) });
    }
  return nonEmpty(declared);
}

type EnvironmentPart = Extract<TemplatePart, { kind: "environment" }>;
type UserPart = Extract<TemplatePart, { kind: "secret" | "environment" }>;

/** All references to secrets and environment variables in the deployment, in the order of the file. */
function userParts(deployment: Deployment): readonly UserPart[] {
  return [
    ...[...deployment.components, ...deployment.jobs].flatMap(templateParts),
    ...(deployment.users ?? []).flatMap(({ password }) => partsOf(password)),
    projectOf(deployment),
    ...nameSettingsOf(deployment).map(({ name }) => name),
    ...deployment.publications.map(hostPortOf),
    ...dataSettingsOf(deployment).flatMap(({ sources }) => sources.map(({ base }) => base)),
    ...volumeOptionsOf(deployment).flatMap(({ options, labels }) =>
      [...options, ...labels].map(([, value]) => value),
    ),
    ...dockerNetworksOf(deployment).map(({ name }) => name),
    ...deployment.components.flatMap(({ files }) => partsInSettings(files)),
  ].filter(
    (part): part is UserPart =>
      typeof part === "object" && (part.kind === "secret" || part.kind === "environment"),
  );
}

/** Says what a variable of `env NAME` is for, from its first use. */
function purposeOf(
  deployment: Deployment,
  { variable, default: fallback }: EnvironmentPart,
): string {
  const isIt = (one: Place | TemplatePart | undefined): boolean =>
    typeof one === "object" && one.kind === "environment" && one.variable === variable;
  const isIn = (text: Template | undefined): boolean => partsOf(text ?? "").some(isIt);
  const logins = deployment.dependencies.flatMap(({ kind, product }) => {
    const login = clientLogin(deployment, kind);
    return [
      [isIn(login?.user.value), loginHints(product).user],
      [isIn(login?.password.value), loginHints(product).password],
    ] as const;
  });
  const uses: readonly (readonly [boolean, string])[] = [
    [isIn(deployment.rootPassword), "the Milvus root password, at most 72 characters"],
    ...(deployment.users ?? []).map(
      ({ name, password }) => [isIn(password), `the password of Milvus user ${name}`] as const,
    ),
    ...logins,
    [isIt(projectOf(deployment)), "the name of the Compose project"],
    ...nameSettingsOf(deployment).map(
      ({ subject, name }) => [isIt(name), `the container name for ${subject}`] as const,
    ),
    ...deployment.publications.map(
      (port) =>
        [
          port.variable === variable,
          `the host port for ${port.component}.${port.endpoint}`,
        ] as const,
    ),
    ...dataSettingsOf(deployment).map(({ subject, sources }) => {
      const owner = subject === "all" ? "all components" : subject;
      return [
        sources.some(({ base }) => isIt(base)),
        `where the data of ${owner} is stored`,
      ] as const;
    }),
    [dockerNetworksOf(deployment).some(({ name }) => isIt(name)), "the name of a Docker network"],
    ...deployment.components.flatMap(({ name: owner, variables }) =>
      variables.map(
        ({ name, value }) => [isIn(value), `the value of ${name} in ${owner}`] as const,
      ),
    ),
  ];
  if (variable === deployment.monitoring?.alertVariable)
    return `the full URL that receives alerts, starting with ${fallback}`;
  const purpose = uses.find(([isUse]) => isUse)?.[1] ?? `the value of \`env ${variable}\``;
  return fallback === undefined ? purpose : `optional: ${purpose}`;
}

function describeKey(
  deployment: Deployment,
  part: Extract<TemplatePart, { kind: "secret" }>,
): Pick<UserVariable, "hint" | "isGenerated"> {
  const secret = deployment.secrets.find(({ name }) => name === part.secret);
  const key = secret?.keys.find((one) => one.key === part.key);
  return {
    hint: key?.hint ?? `the key ${part.key} of secret ${part.secret}`,
    isGenerated: key?.isGenerated,
  };
}

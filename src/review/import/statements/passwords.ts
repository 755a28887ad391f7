/** Writes references in place of passwords, and notes where the user must put them. */

import { holdsSecret } from "../../../base/diagnostics/secrets/find.ts";
import { isPublicValue, namesSecret } from "../../../base/diagnostics/secrets/names.ts";
import type { SourceFile } from "../../../base/text/source.ts";
import { productOf } from "../../../catalog/products.ts";
import { isLoopback } from "../../../ir/queries.ts";
import { isUnknownValue } from "../../../view/secrets.ts";
import { currentText, known, resolvedOf, type Value } from "../../../view/value.ts";
import type { Store, View } from "../../../view/view.ts";
import type { Draft } from "../draft.ts";
import { type Maybe, quoted, statement, word } from "../statement.ts";
import { fixedText, reference, secretOf, sharedReference, variableOf } from "./values.ts";

/** Whether a variable or key may hold a password, by its name or by a login in a URL. */
export function isConfidential(name: string, value: Value): boolean {
  if (value.kind === "known") return holdsSecret(name, value.text);
  return (
    namesSecret(name) || [value.text, resolvedOf(value) ?? ""].some((text) => holdsSecret("", text))
  );
}

/** Returns a test of whether Git has a value in one of the deployment's files. Such a value is no secret. */
export function createGitTest(
  view: View,
  readTracked: (source: SourceFile) => string,
): (text: string) => boolean {
  const spans = [
    ...view.workloads.flatMap(({ variables }) => [...variables.values()].map(({ at }) => at)),
    ...[...view.settings.values()].flatMap(({ at }) => at ?? []),
  ];
  const sources = [...new Set([...view.files, ...spans].map(({ source }) => source))];
  const isTracked = (line: string): boolean =>
    sources.some((source) => readTracked(source).includes(line.trim()));
  return (text) => text.split("\n").every(isTracked);
}

/** Returns whether a variable or a key has an unknown value that Git doesn't have. It may be a secret of any name. */
export function isUnknownOutsideGit(
  name: string,
  text: string,
  isInGit: Draft["isInGit"],
): boolean {
  return (
    isInGit !== undefined &&
    isUnknownValue({ name, text }) &&
    !isPublicValue(text, "unknown") &&
    !isInGit(text)
  );
}

/** A reference copies only its default into the cluster file, and any other value is copied as it is today. */
function isPrivateValue({ isInGit }: Draft, name: string, value: Value): boolean {
  const variable = variableOf(value);
  const copied = variable === undefined ? resolvedOf(value) : variable.standard;
  return copied !== undefined && isUnknownOutsideGit(name, copied, isInGit);
}

/** The argument for a variable or a configuration key. References stay references. */
export function argumentFor(
  draft: Draft,
  name: string,
  value: Value,
  isPassword: boolean,
  standard = "",
): string | undefined {
  const isHidden = isPassword || isPrivateValue(draft, name, value);
  const shared = isHidden ? sharedPassword(draft, value, standard) : undefined;
  if (shared !== undefined) return shared;

  if (isHidden && !isPublicLogin(value) && !draft.isCheck && value.kind !== "unknown") {
    const variable = name.toUpperCase().replace(/\W/g, "_");
    if (!draft.isAdoption) return fromVariable(draft, variable, value);
    return reference(value);
  }
  const symbol = sharedReference(draft, value, standard);
  if (symbol !== undefined) return symbol;
  const text = fixedText(draft, value, name);
  return text === undefined ? undefined : word(text);
}

/** Returns the argument with which each checkout keeps its password, unless that would give Git a new one. */
export function sharedPassword(draft: Draft, value: Value, standard: string): string | undefined {
  const { sharing } = draft;
  if (sharing === undefined || value.at === undefined) return undefined;

  const hasText = value.kind === "known" || variableOf(value)?.standard !== undefined;
  if (hasText && !sharing.isInEnvFile(value.at) && !sharing.isTracked(value.at)) return undefined;

  const text = value.kind === "known" && value.text ? quoted(value.text) : undefined;
  return sharedReference(draft, value, standard) ?? text;
}

/** `env NAME`. The value's own variable is kept, but not its default, which is a password too. */
export function fromVariable(draft: Draft, name: string, value: Value): string {
  const variable = variableOf(value);
  const own = variable?.name;
  const what =
    own === undefined
      ? `put this value into .env as ${name}='…'`
      : `if you haven't set ${own} yet, put its default value into .env as ${own}='…'`;
  const text = variable?.standard ?? resolvedOf(value);
  const assignment = text ? { name: own ?? name, text } : undefined;
  if (variable === undefined || variable.standard !== undefined)
    draft.tasks.push({ what, span: value.at, assignment });
  return `env ${own ?? name}`;
}

/** MinIO's documented user and password, which Milvus has as defaults. They are no secret. */
export const publicLogin = String(productOf("minio")?.wellKnownCredentials?.password);

export function isPublicLogin(value: Value): boolean {
  return value.text === publicLogin || variableOf(value)?.standard === publicLogin;
}

export function credentials(draft: Draft, store: Store, login: Store["login"]): Maybe {
  const { user = known(publicLogin), password = known(publicLogin) } = login ?? {};
  const at = password.at ?? user.at;
  const [ofUser, ofPassword] = [secretOf(user), secretOf(password)];
  const isDeployed = store.placement === "deployed";
  if (ofPassword !== undefined && (ofUser?.name === ofPassword.name || draft.isCheck)) {
    const keys = `keys ${quoted(ofUser?.key ?? "accesskey")} ${quoted(ofPassword.key)}`;
    return statement(`credentials secret ${word(ofPassword.name)}`, at, [
      keys !== 'keys "accesskey" "secretkey"' && statement(keys),
    ]);
  }
  const isPublic = user.text === publicLogin && password.text === publicLogin;
  const isOwnChoice = at !== undefined && draft.sharing?.isInEnvFile(at);
  // A cluster file must state the credentials of a store that other hosts reach.
  const isPublished = draft.view.workloads
    .filter(({ name }) => store.workloads.includes(name))
    .flatMap(({ ports }) => ports)
    .some(({ via, address }) => via === "host" && !isLoopback(currentText(address)));
  const isStated = draft.isCheck ? at !== undefined : isPublished;
  if (isPublic && isDeployed && !isOwnChoice && !isStated) return undefined;
  if (draft.isAdoption) return statement("credentials given", at);
  const setting = (keyword: string, value: Value): Maybe => {
    const variable = `MILVUS_${store.product}_${keyword}`.toUpperCase().replaceAll("-", "_");
    const plain = value.kind === "known" && value.text ? quoted(value.text) : reference(value);
    // On Azure, the user is the name of the account, which says where the data is.
    const isAccount = value === user && store.product === "azure";
    const isShown = draft.isCheck || isAccount || isPublicLogin(value);
    const isKept = isShown && plain !== undefined && secretOf(value) === undefined;
    const argument =
      sharedPassword(draft, value, publicLogin) ??
      (isKept ? plain : fromVariable(draft, variable, value));
    return statement(`${keyword} ${argument}`, value.at);
  };
  const isOnlyDefault = isPublic && isDeployed && !isOwnChoice;
  return statement(isOnlyDefault ? "credentials not-inherited" : "credentials", at, [
    setting("access-key", user),
    setting("secret-key", password),
  ]);
}

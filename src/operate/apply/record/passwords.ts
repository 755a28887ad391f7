/** What the record keeps of a password: that there is one, and its Secret. Nothing is derived from its value. */

import { rootPasswordKey } from "../../../catalog/configuration.ts";
import { products } from "../../../catalog/products.ts";
import { currentText } from "../../../view/value.ts";
import { settingOf, type View } from "../../../view/view.ts";

export const storePasswordKey = "minio.secretAccessKey";

/** Returns the source of each password that is not a store's public one: `<secret NAME/KEY>`, or else `own`. */
export function summarizePasswords(view: View): Record<string, string> {
  const entries = [rootPasswordKey, storePasswordKey].flatMap((key) => {
    const value = settingOf(view, key);
    const isPublic = isPublicPassword(currentText(value));
    if (value === undefined || (isPublic && key === storePasswordKey)) return [];

    const isInSecret =
      value.kind === "symbolic" &&
      value.parts.every((part) => typeof part === "object" && part.kind === "secret");
    return [[key, isInSecret ? value.text : "own"]];
  });
  return Object.fromEntries(entries);
}

/** Returns whether the documentation of a store has this password. */
export function isPublicPassword(password: string | undefined): boolean {
  return products.some(
    ({ wellKnownCredentials: known }) => known !== undefined && known.password === password,
  );
}

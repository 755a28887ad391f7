/** Advice to give a store another image, which must be able to read the store's disks. */

import { atRisk } from "../../../base/diagnostics/data-warnings.ts";
import { imageOfRelease, releaseOf } from "../../../catalog/images.ts";
import { productOf } from "../../../catalog/products.ts";
import { riskOfImageChange } from "../../../catalog/stores/store-releases.ts";
import type { FixMaker } from "../../../compiler/passes/fixes.ts";
import type { RulePlace } from "../../../compiler/passes/rule.ts";
import { redirected, withRegistry } from "../../../ir/registry.ts";
import type { Component, Deployment } from "../../../ir/schema.ts";

/** Offers the fix if the image `to` can follow the present one. Otherwise, the help says what to do instead. */
export function adviceForImage(
  { product, count, image }: Component,
  to: string,
  fix: FixMaker,
): Pick<RulePlace, "fixes" | "dataWarning"> {
  const risk = riskOfImageChange({ product, members: count, from: image, to });
  return risk
    ? { dataWarning: atRisk(`change the version with care: ${risk.why} ${risk.help}`) }
    : { fixes: [fix] };
}

/** Returns the setting that gives a product this image: a store's `version` if that selects it, or else `image`. */
export function imageSetting(product: string, image: string, deployment: Deployment): string {
  const release = releaseOf(image);
  const usual = isStore(product) ? imageOfRelease(product, release) : undefined;
  const isUsual = usual && withRegistry(redirected(usual, deployment)) === withRegistry(image);
  return isUsual ? `version ${release}` : `image "${image}"`;
}

/** Whether the product has disks that a later image must read. */
export function isStore(product: string): boolean {
  const { kind = "console" } = productOf(product) ?? {};
  return kind !== "console";
}

/** Keeps the profiles of an imported file, so that an optional Milvus stays optional. */

import type { Deployment } from "../../../ir/schema.ts";
import { get, itemsAt } from "../../../view/node.ts";
import type { View, Workload } from "../../../view/view.ts";
import { type Maybe, quoted, statement } from "../../import/statement.ts";
import { clientRole } from "../../import/statements/values.ts";
import { servicesOf } from "./names.ts";

export function profileNamesOf(service: Workload | undefined): readonly string[] {
  return itemsAt(service?.node, "profiles").map(({ value }) => String(value));
}

/** `all` has the profiles of Milvus, so that a component which is added later gets them too. */
export function profileStatements(view: View, { components }: Deployment): Maybe[] {
  const wordsOf = (service: Workload | undefined): string =>
    profileNamesOf(service).map(quoted).join(", ") || "off";
  const write = (subject: string, service: Workload | undefined): Maybe =>
    statement(`profiles ${subject} ${wordsOf(service)}`, get(service?.node, "profiles")?.at);

  const milvus = view.workloads.find(({ component }) => component === clientRole(view));
  const exceptions = components
    .flatMap((component) => servicesOf(view, component).slice(0, 1))
    .filter((service) => wordsOf(service) !== wordsOf(milvus));
  return [
    wordsOf(milvus) !== "off" && write("all", milvus),
    ...exceptions.map((service) => write(service.component, service)),
  ];
}

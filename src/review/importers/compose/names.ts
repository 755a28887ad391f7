/** Keeps the names of an imported file: those of its services, its containers, and all other host names. */

import { ownHost } from "../../../../targets/compose/names.ts";
import { isMilvus } from "../../../ir/queries.ts";
import type { Component, Deployment } from "../../../ir/schema.ts";
import { defaultNames, isSplit } from "../../../ir/service-names.ts";
import { currentText, resolvedOf, type Value } from "../../../view/value.ts";
import type { View, Workload } from "../../../view/view.ts";
import type { Draft } from "../../import/draft.ts";
import { membersOf } from "../../import/ledger.ts";
import { type Maybe, quoted, statement, word } from "../../import/statement.ts";
import { clientRole, fixedText, nameReference, reference } from "../../import/statements/values.ts";

/** In the order of their numbers, which is that of the drives of an object store. */
export function servicesOf(view: View, { name }: Component): readonly Workload[] {
  return membersOf(view, name).filter(({ product, isTask }) => product && !isTask);
}

/** Returns the service of a component that is one service, both in the file and in the program. */
function onlyServiceOf(view: View, component: Component): Workload | undefined {
  const [service, second] = servicesOf(view, component);
  return second === undefined && !isSplit(component) ? service : undefined;
}

/** Returns the names that the services of a component have after the import. */
export function keptNamesOf(view: View, component: Component): readonly string[] {
  const service = onlyServiceOf(view, component);
  return service ? [service.name] : defaultNames(component);
}

export function nameStatements(draft: Draft, plain: Deployment): Maybe[] {
  const { view } = draft;
  const services = plain.components.flatMap((component) => onlyServiceOf(view, component) ?? []);
  return [
    ...services.map(
      ({ name, component, at }) =>
        name !== component && statement(`service-name ${component} ${word(name)}`, at),
    ),
    ...services.map((service) => containerName(draft, service)),
    ...aliases(view, plain, services),
  ];
}

function containerName(draft: Draft, { name, component, containerName: value }: Workload): Maybe {
  if (value === undefined) return undefined;

  const symbol = nameReference(draft, value);
  const text = symbol ?? fixedText(draft, value, `container_name of ${name}`);
  return !!text && statement(`container-name ${component} ${symbol ?? word(text)}`, value.at);
}

/** `named` are the services that keep their own name and that of their container. */
function aliases(view: View, plain: Deployment, named: readonly Workload[]): Maybe[] {
  const { components } = plain;
  const builtIn = components.flatMap((component) => [
    ...(isSplit(component) ? [component.name] : []),
    `${component.name}-replicas`,
    ...keptNamesOf(view, component),
  ]);
  // The balancer answers for a proxy on the application's network, but not to the name of its container.
  const containers = named
    .filter(({ component }) => component !== "proxy")
    .map((service) => currentText(service.containerName));
  // A build adds these aliases again.
  const emitted = [
    `${view.place.project?.text.replaceAll("_", "-")}-${clientRole(view)}`,
    ...[...builtIn, ...components.map(({ name }) => name)].map((name) => ownHost(name, plain.name)),
  ];
  const taken = new Set([...builtIn, ...containers, ...emitted]);

  return components
    .filter((component) => !isMilvus(component) || component.name === clientRole(view))
    .flatMap((component) =>
      servicesOf(view, component).flatMap(({ hosts, at }) =>
        hosts.map((host) => {
          if (taken.has(host) || !/^(?![\d.]+$)[\w.-]+$/.test(host)) return undefined;
          taken.add(host);
          return statement(`alias ${component.name} ${word(host)}`, at);
        }),
      ),
    );
}

/** Returns the argument for a name that may be one variable. */
export function nameArgument(draft: Draft, value: Value, write = quoted): string | undefined {
  if (draft.isCheck && resolvedOf(value) === undefined) return undefined;
  const symbol = reference(value);
  const text = symbol ?? fixedText(draft, value, `the name ${value.text}`);
  return symbol ?? (text && write(text));
}

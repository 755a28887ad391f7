/** The addresses of Milvus that applications and Attu have in their variables. */

import { once } from "../../../base/text/once.ts";
import type { Span } from "../../../base/text/source.ts";
import { isLoopback } from "../../../ir/queries.ts";
import { itemsAt, textAt } from "../../../view/node.ts";
import { currentText, resolvedOf } from "../../../view/value.ts";
import type { View, Workload } from "../../../view/view.ts";
import { addressName, type Dial, dialsIn, parseAddress } from "../applications/dials.ts";
import type { Variables } from "../applications/settings.ts";

export interface ClientDial extends Dial {
  readonly client: Workload;
  /** The variable's value. */
  readonly at: Span;
}

/** These get the application's env_file for their own passwords. */
export const databaseImage =
  /(^|\/)(postgres(ql)?|pgvector|postgis|mysql|mariadb|mongo(db)?|redis|valkey|memcached|rabbitmq|neo4j)([:@]|$)/;
const toolImage =
  /(?:^|\/)(?:nginx|caddy|traefik|grafana|prometheus|ollama|elasticsearch|qdrant|mc)(?:[:@]|$)/;
const frontEndName = /front|(?:^|[-_])(?:ui|webui|nginx)$/;

export const dialsOf = once((view: View): readonly ClientDial[] => {
  const { workloads, neighbours } = view;
  const clients = [...workloads.filter(({ product }) => product === "attu"), ...neighbours].filter(
    ({ count, product = "attu", isInstalled }) => count > 0 && product === "attu" && !isInstalled,
  );

  return clients.flatMap((client) => {
    const dials = dialsIn(variablesOf(client));
    const own = dials.filter(({ variable = "" }) => !client.variables.get(variable)?.isShared);
    const usesShared = own.length === 0 && dials.length > 0 && usesSharedAddress(client, view);
    return (usesShared ? dials : own).map((dial) => ({
      ...dial,
      client,
      at: spanOfVariable(client, dial.variable),
    }));
  });
});

/** Databases and front ends often get the application's env_file, and do not use Milvus. */
function usesSharedAddress(client: Workload, view: View): boolean {
  if (client.waitsFor === undefined || waitsForMilvus(client, view)) return true;
  if (!mayBeApplication(client)) return false;

  // If another service with this file is known to be the client, the address is there for that one, or for the host.
  const files = envFilesOf(client);
  return !view.neighbours.some(
    (other) =>
      envFilesOf(other).some((file) => files.includes(file)) &&
      (waitsForMilvus(other, view) || hasOwnAddress(other)),
  );
}

function mayBeApplication({ name, image, product }: Workload): boolean {
  const isOtherProgram = [databaseImage, toolImage].some((kind) => kind.test(currentText(image)));
  return product === undefined && !isOtherProgram && !frontEndName.test(name);
}

function waitsForMilvus({ waitsFor = [] }: Workload, { workloads }: View): boolean {
  return waitsFor.some(({ workload }) =>
    workloads.some(({ name, product }) => name === workload && product === "milvus"),
  );
}

function hasOwnAddress(client: Workload): boolean {
  const dials = dialsIn(variablesOf(client));
  return dials.some(({ variable = "" }) => !client.variables.get(variable)?.isShared);
}

function envFilesOf({ node }: Workload): readonly (string | undefined)[] {
  return itemsAt(node, "env_file").map((file) => textAt(file) ?? textAt(file, "path"));
}

export function variablesOf({ variables }: Workload): Variables {
  return new Map([...variables].map(([name, { value }]) => [name, resolvedOf(value)]));
}

export function spanOfVariable({ variables, at }: Workload, name: string | undefined): Span {
  const variable = name === undefined ? undefined : variables.get(name);
  return variable?.value.at ?? variable?.at ?? at;
}

/** Returns the addresses of object stores that applications have in variables of their own, as for a bulk import. */
export function storeDialsOf({ neighbours }: View): readonly ClientDial[] {
  const clients = neighbours.filter(({ count, product }) => count > 0 && product === undefined);
  return clients.flatMap((client) =>
    [...client.variables].flatMap(([variable, { value, at, isShared }]) => {
      const isForStore = /MINIO|S3|AWS|STORAGE/i.test(variable) && addressName.test(variable);
      if (!isForStore || isShared || /PUBLIC|EXTERNAL/i.test(variable)) return [];

      const address = parseAddress(resolvedOf(value) ?? "");
      return address === undefined ? [] : { ...address, client, variable, at: value.at ?? at };
    }),
  );
}

/** On Linux, a port that is published on loopback is closed to containers. */
export function isOpenOnHost({ workloads, neighbours }: View, number: number): boolean {
  return [...workloads, ...neighbours].some(({ ports }) =>
    ports.some(({ published, address }) => {
      const text = resolvedOf(published) ?? String(number);
      return text === String(number) && !isLoopback(currentText(address));
    }),
  );
}

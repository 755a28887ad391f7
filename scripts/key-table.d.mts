import type { ConfigurationKey } from "../src/catalog/configuration.ts";

type KeyTable = Record<
  string,
  { source: string; keys: Record<string, Omit<ConfigurationKey, "name">> }
>;

export const keyTableFile: string;
export function readKeyTable(text?: string): KeyTable;
export function printKeyTable(table: KeyTable): string;

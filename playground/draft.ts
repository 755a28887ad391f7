/**
 * Keeps what the visitor has typed while the tab is open. The tab's session storage can hold passwords, which the
 * address must not, because an address stays in the browser's history.
 */
import type { Shared } from "./link.ts";

export interface Draft extends Shared {
  /** The visitor's earlier texts, which an example, a link or a pasted file has replaced. */
  readonly ownTexts: readonly string[];
}

const key = "milvusc-playground-draft";

export function saveDraft(draft: Draft): void {
  try {
    sessionStorage.setItem(key, JSON.stringify(draft));
  } catch {
    // The browser forbids storage, so a reload keeps only what the address has.
  }
}

export function loadDraft(): Draft | undefined {
  try {
    return JSON.parse(sessionStorage.getItem(key) ?? "null") ?? undefined;
  } catch {
    return undefined;
  }
}

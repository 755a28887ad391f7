/**
 * A notice is a warning or a skipped check that has no position in a file. Code decides by its `code` and its
 * `effect`, and only renderers turn it into text, so rewording a notice never changes a verdict.
 */

import { uniqueBy } from "../text/lists.ts";
import type { Message, Params } from "./define.ts";

export { message } from "./define.ts";

/**
 * What a notice means for the verdict of a command.
 *
 * - `none`: the notice is printed, and the verdict is the same without it.
 * - `blocks`: the notice may hide a problem, so `doctor --strict`, `--before-drain` or `apply --fail-on` fails.
 * - `data-at-risk`: the notice is about losing data, so it is printed above all changes.
 */
export type Effect = "none" | "blocks" | "data-at-risk";

export interface NoticeKind {
  readonly effect: Effect;
  /** A warning's whole text, or the subject of a skipped check. */
  readonly text: Message;
  /** Why a check was skipped. Summaries leave it out. */
  readonly why?: Message;
}

export type NoticeParams = Readonly<Record<string, string | number>>;

export interface Notice<Code extends string = string> extends NoticeKind {
  readonly code: Code;
  readonly params: NoticeParams;
}

type ParamsOf<Kind extends NoticeKind> = Params<Kind["text"]> &
  (Kind extends { readonly why: infer Why } ? Params<Why> : unknown);

/** Creates a notice of a table. A misspelled code, and a missing or misspelled parameter, are type errors. */
export type CreateNotice<Table extends Record<string, NoticeKind>> = <
  Code extends keyof Table & string,
>(
  code: Code,
  ...params: keyof ParamsOf<Table[Code]> extends never ? [] : [ParamsOf<Table[Code]>]
) => Notice<Code>;

/** Returns the function that creates the notices of a table. Keep each table next to the code that uses it. */
export function defineNotices<const Table extends Record<string, NoticeKind>>(
  table: Table,
): CreateNotice<Table> {
  return (code, ...[params = {}]) => ({
    ...(table[code] as NoticeKind),
    code,
    params: params as NoticeParams,
  });
}

/** Returns a key that is equal for two notices if they have the same code and parameters. */
export function noticeKey({ code, params }: Notice): string {
  return JSON.stringify([code, params]);
}

export function uniqueNotices(notices: readonly Notice[]): Notice[] {
  return uniqueBy(notices, noticeKey);
}

/** Returns the notice with `hide` applied to each text in its parameters, which can quote the user's files. */
export function hideInNotice(notice: Notice, hide: (text: string) => string): Notice {
  const params = Object.entries(notice.params).map(([name, value]) => [
    name,
    typeof value === "string" ? hide(value) : value,
  ]);
  return { ...notice, params: Object.fromEntries(params) };
}

/** Returns the whole text of a notice. */
export function renderNotice(notice: Notice): string {
  const subject = renderSubject(notice);
  return notice.why ? `${subject}: ${fill(notice.why, notice.params)}` : subject;
}

/** Returns the text of a notice without the reason, for a summary. */
export function renderSubject({ text, params }: Notice): string {
  return fill(text, params);
}

/** Unlike `fillMessage`, this never shortens a parameter, because one may be a command for the user to run. */
function fill({ parts, keys }: Message, params: NoticeParams): string {
  return String.raw({ raw: parts }, ...keys.map((key) => params[key]));
}

/** Parses cron schedules and calculates the longest gap between runs. */

/** The schedule of a component that runs only when the user starts it. */
export const manual = "manual";

/** The range of each cron field. `names` are aliases for the numbers from `least` up: `jan` is 1, `sun` is 0. */
const fields = [
  { least: 0, most: 59 },
  { least: 0, most: 23 },
  { least: 1, most: 31 },
  { least: 1, most: 12, names: "jan feb mar apr may jun jul aug sep oct nov dec".split(" ") },
  { least: 0, most: 7, names: "sun mon tue wed thu fri sat".split(" ") },
] as const;

type Times = readonly [
  minutes: ReadonlySet<number>,
  hours: ReadonlySet<number>,
  days: ReadonlySet<number>,
  months: ReadonlySet<number>,
  weekdays: ReadonlySet<number>,
];

/** Parses a cron schedule such as `0 2 * * *`. Returns undefined if it is invalid. */
function readTimes(text: string): Times | undefined {
  const parts = text.trim().toLowerCase().split(/\s+/);
  const times = parts.map((part, index) => readField(part, fields[index]));
  return parts.length === fields.length && times.every(Boolean)
    ? (times as unknown as Times)
    : undefined;
}

/** Reads lists, ranges and steps: `1-5`, `0-59/15`, `0,30`, `mon`. */
function readField(text: string, field?: (typeof fields)[number]): Set<number> | undefined {
  if (field === undefined) return undefined;
  const { least, most } = field;
  const names: readonly string[] = "names" in field ? field.names : [];
  const numberOf = (word: string) =>
    names.includes(word) ? names.indexOf(word) + least : /^\d+$/.test(word) ? Number(word) : -1;
  const found = new Set<number>();
  for (const item of text.split(",")) {
    const [, range = "", step] = /^([^/]+)(?:\/([1-9]\d*))?$/.exec(item) ?? [];
    const [from = "", to, surplus] = range === "*" ? [`${least}`, `${most}`] : range.split("-");
    const first = numberOf(from);
    const last = to === undefined ? (step === undefined ? first : most) : numberOf(to);
    if (surplus !== undefined || first < least || last > most || last < first) return undefined;
    for (let value = first; value <= last; value += Number(step ?? 1)) found.add(value);
  }
  return found;
}

const daySeconds = 86_400;

/** The longest time between two runs, in seconds. Undefined for an invalid schedule, and for one that never runs. */
export function longestPause(text: string): number | undefined {
  const times = readTimes(text);
  if (times === undefined) return undefined;
  const [minutes, hours] = times;
  const seconds = [...hours].flatMap((hour) =>
    [...minutes].map((minute) => hour * 3600 + minute * 60),
  );
  seconds.sort((a, b) => a - b);
  const days = daysOf(times);
  if (days.length === 0) return undefined;
  const [first = 0, last = first] = [seconds[0], seconds.at(-1)];
  return Math.max(longestGap(seconds), longestGap(days) * daySeconds - last + first);
}

/** The seconds after which a run has failed: as written, or the longest pause and at least a day. */
export function deadlineOf(schedule: string, written: number | undefined): number {
  return Math.ceil(written ?? Math.max(daySeconds, longestPause(schedule) ?? 0));
}

function longestGap(sorted: readonly number[]): number {
  return Math.max(0, ...sorted.slice(1).map((value, index) => value - (sorted[index] ?? value)));
}

const monthLengths = [31, 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31];

/**
 * The days on which a schedule runs, as offsets from 1 January 2024. Covers up to eight years, so that even a schedule
 * for 29 February runs twice.
 */
function daysOf(times: Times): readonly number[] {
  const [, , inMonth, months] = times;
  const days: number[] = [];
  // If only the weekday counts, two weeks show every gap.
  if (inMonth.size === 31 && months.size === 12)
    return Array.from({ length: 14 }, (_, index) => index).filter((index) =>
      runsOn(1, index + 1, (index + 1) % 7, times),
    );
  let index = 0;
  for (let year = 2024; year < 2032; year++)
    for (const [month, length] of monthLengths.entries()) {
      const isLeap = month === 1 && year % 4 === 0;
      for (let day = 1; day <= length + Number(isLeap); day++, index++)
        // 1 January 2024 was a Monday, and 0 is Sunday.
        if (runsOn(month + 1, day, (index + 1) % 7, times)) days.push(index);
    }
  return days;
}

/** If both day of month and weekday are restricted, cron runs when either matches (man 5 crontab). */
function runsOn(
  month: number,
  day: number,
  weekday: number,
  [, , inMonth, months, weekdays]: Times,
): boolean {
  if (!months.has(month)) return false;
  const isDay = inMonth.has(day);
  const isWeekday = weekdays.has(weekday) || (weekday === 0 && weekdays.has(7));
  const [anyDay, anyWeekday] = [inMonth.size === 31, weekdays.size >= 7];
  return anyDay || anyWeekday ? isDay && isWeekday : isDay || isWeekday;
}

/** In this variable, a target gives the backup job a command that deletes the backups named BACKUPS. */
export const deletionVariable = "COMMAND_TO_DELETE";

/** The emitted script that restores a backup on Kubernetes. */
export const restoreFileName = "restore-backup.sh";

import { expect, test } from "vitest";
import { longestPause } from "../../src/ir/schedule.ts";

const day = 86_400;

test.each([
  ["0 2 * * *", day],
  ["*/15 * * * *", 900],
  ["0,30 8-17 * * *", 14.5 * 3600 + 0],
  ["0 2 * * mon", 7 * day],
  ["0 2 * * 1-5", 3 * day],
  ["0 2 1 jan,jul *", 184 * day],
  // Cron runs a job if either the day of the month or the weekday matches.
  ["0 2 1 * sun", 7 * day],
  ["0 2 29 2 *", 1461 * day],
])("%s pauses for at most %d seconds", (schedule, seconds) => {
  expect(longestPause(schedule)).toBe(seconds);
});

test.each([
  "",
  "0 2 * *",
  "0 2 * * * *",
  "60 * * * *",
  "* 24 * * *",
  "0 2 0 * *",
  "0 2 * * 8",
  "5-1 * * * *",
  "1-2-3 * * * *",
  "*/0 * * * *",
  "@daily",
  "0 2 31 2 *",
])("%s is no schedule", (schedule) => expect(longestPause(schedule)).toBeUndefined());

import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";
import { objectCopy } from "../../src/catalog/stores/object-copy.ts";

const whole = "4 drives online, 0 drives offline, EC:2";
const lacking = "1 node offline, 3 drives online, 1 drive offline, EC:2";

/** Returns after how many seconds the copy begins, if one store gives this report for some seconds. */
function secondsUntilCopy(store, report, seconds) {
  const mocks = `now=0
    sleep() { now=$((now + $1)); }
    mc() {
      case $1 in
        alias) cat >/dev/null ;;
        admin) if [ $3 = ${store} ] && [ $now -lt ${seconds} ]; then echo '${report}'; else echo '${whole}'; fi ;;
        mirror) echo $now; exit ;;
      esac
    }`;
  return Number(execFileSync("sh", ["-c", [mocks, ...objectCopy].join("\n")]));
}

test.each(["old", "new"])("the copy waits for each member of the %s store", (store) => {
  expect(secondsUntilCopy(store, lacking, 6)).toBe(6);
  expect(secondsUntilCopy(store, "6 drives online, 10 drives offline, EC:4", 4)).toBe(4);
});

test("a member that stays away delays the copy by two minutes", () => {
  expect(secondsUntilCopy("old", lacking, 9999)).toBe(120);
});

test("a store without MinIO's report, such as SeaweedFS, does not delay it", () => {
  const error = "mc: <ERROR> Unable to get service info. The specified bucket does not exist.";
  expect(secondsUntilCopy("new", error, 9999)).toBe(0);
});

/** The scripts of upgrades. */
import { expect } from "vitest";
import { milvusc } from "../../support/command-line.ts";

/** Returns what `milvusc upgrade WORDS --script upgrade.sh` writes. */
export async function upgradeScript(files, ...words) {
  const ran = await milvusc(["upgrade", ...words, "--script", "upgrade.sh"], { files });
  expect(ran.exit, ran.errors).toBe(0);
  return ran.files["upgrade.sh"];
}

/**
 * Returns the script without its requests to the cluster. Each of `functions` only adds its name to $VOLUMES/calls, and
 * fails if $REFUSED names it. The run is killed at the call number $KILL_AT. $STAND_INS may define further functions.
 */
export function withoutCluster(script, functions) {
  const standIns = [
    `calls=0 KILL_AT=\${KILL_AT:-} REFUSED=\${REFUSED:-}`,
    'called() { echo "$1" >>"$VOLUMES/calls"; calls=$((calls + 1))',
    '  [ "$calls" != "$KILL_AT" ] || exit 9; [ "$1" != "$REFUSED" ]; }',
    'supervise() { work=$(mktemp -d "$VOLUMES/work.XXXXXX"); "$@"; }',
    'milvusc() { cp -R "$BUILT/." .; }',
    ...["check_access", "read_upgrade", "end_step", "show_step", "fetch_chart", "find_release"].map(
      (name) => `${name}() { :; }`,
    ),
    ...["take_lock", ...functions].map((name) => `${name}() { called ${name}; }`),
    'eval "$STAND_INS"',
  ];
  return script.replace(/^main "\$@"$/m, (main) => [...standIns, main].join("\n"));
}

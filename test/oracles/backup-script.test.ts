/** ShellCheck reads backup.sh, as a POSIX script. */
import { expect, test } from "vitest";
import { build } from "../../src/index.ts";
import { isThere, run, withOracle } from "./support.ts";

withOracle(
  "shellcheck",
  () => (isThere("shellcheck") ? { oracle: undefined } : { reason: "there is no shellcheck" }),
  () => {
    test.each([
      'standalone < backup { to "./backups" } >',
      'standalone < backup { to "~/my backups"; keep 1 }; target compose { data all "./volumes" } >',
      'distributed < storage etcd(3), minio(4), pulsar(3); backup "0 2 * * *" { to "/mnt/dumps" } >',
    ])("backup.sh of %s", async (program) => {
      const { files } = await build([{ name: "a.mvs", text: `cluster a ${program}` }], {
        targets: ["compose"],
      });
      const input = files.find(({ path }) => path === "backup.sh")?.text ?? expect.unreachable();
      const { stdout, stderr } = run("shellcheck", ["--format=gcc", "-"], { input });
      expect(stdout + stderr).toBe("");
    });
  },
);

/** ShellCheck reads the scripts for backups, as POSIX scripts. */
import { expect, test } from "vitest";
import { build } from "../../src/index.ts";
import { jobOf, program } from "../targets/backup-job.ts";
import { isThere, run, withOracle } from "./support.ts";

withOracle(
  "shellcheck",
  () => (isThere("shellcheck") ? { oracle: undefined } : { reason: "there is no shellcheck" }),
  () => {
    test.each([
      'standalone < backup { to "./backups" } >',
      'standalone < backup { to "~/my backups"; keep 1 }; target compose { data all "./volumes" } >',
      'distributed < storage etcd(3), minio(4), pulsar(3); backup "0 2 * * *" { to "/mnt/dumps" }; target compose { scheduler crontab } >',
    ])("backup.sh of %s", async (program) => {
      const { files } = await build([{ name: "a.mvs", text: `cluster a ${program}` }], {
        targets: ["compose"],
      });
      const input = files.find(({ path }) => path === "backup.sh")?.text ?? expect.unreachable();
      const { stdout, stderr } = run("shellcheck", ["--format=gcc", "-"], { input });
      expect(stdout + stderr).toBe("");
    });

    test.each([
      program,
      'cluster a distributed < backup { to s3 "s3.example.com:443" { bucket dumps; credentials identity } } >',
    ])("the job and restore-backup.sh of %s", async (text) => {
      const { files } = await build([{ name: "a.mvs", text }], { targets: ["k8s"] });
      const restore =
        files.find(({ path }) => path === "restore-backup.sh") ?? expect.unreachable();
      for (const input of [jobOf("k8s", text).script, restore.text]) {
        const { stdout, stderr } = run("shellcheck", ["--format=gcc", "--shell=sh", "-"], {
          input,
        });
        expect(stdout + stderr).toBe("");
      }
    });
  },
);

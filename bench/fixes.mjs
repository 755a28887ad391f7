/** Measures the trial of fixes: SARIF against a plain `check`, for a Compose file with 20 override files. */
import { rmSync } from "node:fs";
import { composeOf, describeMachine, program, verdict } from "./lib.mjs";
import { measure, root, row, write } from "./repositories.mjs";

// This has safe fixes, unsafe ones and a security release, which are tried apart.
const base = composeOf(40).replace("milvusdb/minio", "minio/minio").replace("v2.6.27", "v2.6.4");

try {
  write("stack/compose.yaml", base);
  for (let stage = 0; stage < 20; stage += 1)
    write(
      `stack/compose.stage${stage}.yaml`,
      `services:\n  standalone:\n    mem_limit: ${8 + stage}g\n`,
    );

  process.stdout.write(`${describeMachine()}\n`);
  const plain = measure("stack", program, "check", ".");
  if (!plain.last.startsWith("checked 21 deployments"))
    throw new Error(`unexpected result: ${plain.last}`);

  const sarif = measure("stack", program, "check", "--format", "sarif", ".");
  const ratio = sarif.time / plain.time;
  row("check . with 20 override files", plain);
  row("the same as SARIF, with fixes", sarif, `${ratio.toFixed(1)} x, ${verdict(ratio, 3)}`);
} finally {
  rmSync(root, { recursive: true });
}

/** The IR is plain JSON and matches the published schema. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { Workspace } from "../../../src/ir/schema.ts";
import { deployment } from "../../generator/deployment.ts";
import { patience, runs } from "../../generator/runs.ts";

test(
  "an IR that was written and parsed is the same, and matches the schema",
  patience,
  async () => {
    await fc.assert(
      fc.property(deployment, (one) => {
        const workspace: Workspace = { irVersion: 1, deployments: [one] };
        const read: unknown = JSON.parse(JSON.stringify(workspace));
        expect(read).toEqual(workspace);
        expect(Workspace.parse(read)).toEqual(workspace);
      }),
      runs(20),
    );
  },
);

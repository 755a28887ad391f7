/** A procedure on Kubernetes gives Milvus the same time to stop as `destroy` does. */
import { expect, test } from "vitest";
import { secondSignal } from "../../../src/operate/apply/steps/final-stop.ts";
import { finalStopSeconds } from "../../../targets/shared/steps.ts";
import { long, Team } from "./kubernetes/team.ts";

test(
  "a pod that does not stop gets a second signal, and is waited for if that is forbidden",
  long,
  async () => {
    const team = await Team.with();
    const { cluster } = team;
    const { isOwned, ...pod } = structuredClone(cluster.get("pod/standalone-0"));
    pod.metadata = { ...pod.metadata, name: "standalone-1", deletionTimestamp: "now" };
    pod.spec.volumes = [];
    cluster.objects.set("pod/standalone-1", pod);

    const signals = [];
    let polls = 0;
    await team.succeed(await team.upgrade(), "sh copy.sh", (request) => {
      if (cluster.stopped.size > 0 && request.startsWith("get pods --selector")) polls += 1;
      if (request.includes(secondSignal)) signals.push([polls - 1, request.split(" ")[1]]);
      if (polls > finalStopSeconds + 5) cluster.objects.delete("pod/standalone-1");
    });
    expect(signals).toEqual([[finalStopSeconds, "standalone-1"]]);
    expect(polls).toBeGreaterThan(finalStopSeconds + 5);
  },
);

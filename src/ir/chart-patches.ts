/** The fields that the Helm chart has no values for, and that `kubectl patch` sets after the installation. */

/** Returns the patch that gives the pods of a Deployment this time to stop. */
export function graceFields(seconds: number): object {
  return { spec: { template: { spec: { terminationGracePeriodSeconds: seconds } } } };
}

export const drainSeconds = "10";

function sleep(seconds = drainSeconds): object {
  return { preStop: { exec: { command: ["sleep", seconds] } } };
}

/** Returns the patch that delays the stop of a container. With `null`, the patch removes the delay. */
export function drainFields(name: string, lifecycle: object | null = sleep()): object {
  return { spec: { template: { spec: { containers: [{ name, lifecycle }] } } } };
}

/** Returns the patches that the header of values.yaml records. Up to milvusc 0.19, it had their commands. */
export function readPatches(text: string): readonly { deployment: string; json: string }[] {
  const commands = text.matchAll(/^# Then: .* patch deployment ([\w. -]+) -p '([^'\n]+)'/gm);
  const records = text.matchAll(/^# ?milvusc:patch (stop-timeout|stop-delay)=(\d+) ([\w. -]+)/gm);
  const fieldsOf = (setting: string | undefined, seconds: string | undefined): object =>
    setting === "stop-timeout"
      ? graceFields(Number(seconds))
      : drainFields("proxy", sleep(seconds));

  return [
    ...[...commands].map(([, names = "", json = ""]) => ({ names, json })),
    ...[...records].map(([, setting, seconds, names = ""]) => ({
      names,
      json: JSON.stringify(fieldsOf(setting, seconds)),
    })),
  ].flatMap(({ names, json }) => names.split(" ").map((deployment) => ({ deployment, json })));
}

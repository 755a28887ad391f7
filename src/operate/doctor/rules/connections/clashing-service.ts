import { shellWord } from "../../../../base/text/shell.ts";
import { quoteName } from "../../../cluster/system.ts";
import { describe, logged } from "../../evidence/evidence.ts";
import { toolStep } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";

export const clashingService = defineSystemRule({
  code: "clashing-service",
  severity: "error",
  effect: "replaces",
  summary: "a Service's automatic environment variable overrides a Milvus setting",
  symptoms: ["`Endpoint url cannot have fully qualified paths`", "`too many colons in address`"],
  why:
    "Kubernetes gives every pod an environment variable for each Service in the namespace. For example, a " +
    'Service named "minio" sets MINIO_PORT=tcp://…, which Milvus reads as `minio.port`.',
  help:
    "Set `enableServiceLinks: false` on the Milvus pods. Alternatively, set the variable to the port number " +
    "yourself, or rename the Service.",
  source: "zilliztech/milvus-operator#504",
  messages: {
    clash: message`the environment variable for Service "${"name"}" overrides the Milvus setting \`${"name"}.port\``,
  },
  check(system, report) {
    const found = logged(system, "wrong-store-address");
    for (const name of ["minio", "pulsar"].filter((one) =>
      system.objects?.services?.includes(one),
    )) {
      const variable = `${name.toUpperCase()}_PORT`;
      const own = found.filter(
        ({ member, entry }) =>
          !(variable in member.variables) && /tcp:|qualified paths|many colons/.test(entry.text),
      );
      const [first] = own;
      if (first === undefined) continue;
      const { owner = "" } = first.member.pod ?? {};
      const object = `${owner.toLowerCase()}/${shellWord(first.member.service)}`;
      report("clash", {
        at: serviceSpanOf(first.member),
        seen: [
          `${quoteName(first.member)} is given ${variable}=tcp://… because of Service "${name}"`,
          ...describe(own, system),
        ],
        commands: [
          toolStep(
            system,
            `patch ${object} -p '{"spec":{"template":{"spec":{"enableServiceLinks":false}}}}'`,
            "replaces",
          ),
        ],
        params: { name },
      });
      return;
    }
  },
});

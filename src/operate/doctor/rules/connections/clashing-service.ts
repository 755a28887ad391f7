import { shellWord } from "../../../../base/text/shell.ts";
import { describe, logged } from "../../evidence/evidence.ts";
import { toolStep } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";
import { nameOf } from "../../system.ts";

export const clashingService = defineSystemRule({
  code: "clashing-service",
  severity: "error",
  effect: "replaces",
  summary:
    "Kubernetes turns a Service into an environment variable that Milvus takes for a setting",
  symptoms: ["`Endpoint url cannot have fully qualified paths`", "`too many colons in address`"],
  why: "For a Service named minio, each pod gets MINIO_PORT=tcp://…, which Milvus reads as `minio.port`.",
  help:
    "Set `enableServiceLinks: false` in Milvus' pods, set the variable to the port yourself, or " +
    "rename the Service.",
  source: "zilliztech/milvus-operator#504",
  messages: {
    clash: message`the Service ${"name"} overwrites the setting ${"name"}.port of Milvus`,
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
          `${nameOf(first.member)} gets ${variable}=tcp://… from the Service ${name}`,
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

import { adviseAddress } from "../../../../advice/yaml-rules/applications/address.ts";
import { loginIn } from "../../../../advice/yaml-rules/applications/login.ts";
import { type ClientErrorKind, clientErrors } from "../../../../catalog/clients/errors.ts";
import type { System } from "../../../cluster/system.ts";
import type { Failure } from "../../applications/failure.ts";
import { type Client, guessCause, judgeApplications } from "../../applications/judge.ts";
import {
  describeEvidence,
  describeReplacement,
  replaceApplication,
  restartApplication,
  startApplicationAgain,
} from "../../applications/remedy.ts";
import { listFronts } from "../../applications/sides.ts";
import { logs, type RemedyStep } from "../../remedies.ts";
import { defineSystemRule, message } from "../../rule.ts";

interface Remedy {
  readonly help: string;
  readonly commands: readonly RemedyStep[];
}

const privateCaAdvice =
  "If you use a private CA, the client also needs the CA certificate (see `milvusc explain connecting`).";

export const failingClient = defineSystemRule({
  code: "failing-client",
  severity: "error",
  effect: "none",
  summary: "an application's logs show that it can't use Milvus",
  symptoms: ["an application crashes or logs Milvus errors, although it uses the right address"],
  why:
    "Milvus works, but the application will keep failing until you fix its credentials, its TLS settings, its " +
    "requests or its startup order.",
  help: "Follow the advice in the finding, or pass the application's full traceback to `milvusc explain`.",
  source:
    "milvus-io/milvus internal/proxy/authentication_interceptor.go, and the errors of its SDKs",
  messages: { found: message`${"text"}` },
  check(system, report) {
    for (const { client, faults, severity, text } of judgeApplications(system)) {
      const { failure, workload } = client;
      if (failure === undefined || severity === undefined || faults !== undefined) continue;

      report("found", {
        at: workload?.at,
        seen: describeEvidence(client, system),
        severity,
        why:
          severity === "error"
            ? "Milvus itself works, but the application is failing."
            : "The application may have recovered from this error. If so, this warning will go away the next " +
              "time the application starts.",
        ...advise(client, failure, system),
        params: { text },
      });
    }
  },
});

function advise(client: Client, failure: Failure, system: System): Remedy {
  const guess = guessCause(client);
  const kind = guess ?? failure.kind;
  const { help, causes } = clientErrors[kind];
  const restart = restartApplication(client, system);
  if (failure.isEarly && failure.standing === "fatal")
    return {
      help: `Start the application again. ${adviseOnWaiting(client, system)}`,
      commands: restart,
    };

  if (kind === "no-rights")
    return { help: `${help} Then restart the application.`, commands: restart };

  if (kind === "no-database" || kind === "old-server")
    return {
      help: `${help} Then start the application again.`,
      commands: startApplicationAgain(client, system),
    };

  const edit = adviseOnEdit(client, kind) ?? (causes ? undefined : help);
  if (edit === undefined) return adviseOnSearch(client, failure, system);

  const mayLackCa = guess === "certificate-name" || kind === "missing-tls";
  return {
    help: [edit, ...(mayLackCa ? [privateCaAdvice] : []), describeReplacement(client, system)].join(
      " ",
    ),
    commands: replaceApplication(client, system),
  };
}

function adviseOnWaiting({ container, workload }: Client, system: System): string {
  const [front] = listFronts(system);
  const waits = workload?.waitsFor?.some(
    ({ workload: name, until }) => name === front?.service && until === "healthy",
  );
  if (container.pod || workload === undefined || front?.health === undefined || waits)
    return (
      "To keep this from happening the next time Milvus starts, make the application retry, or give it a " +
      "restart policy."
    );
  return (
    `To make it wait for Milvus next time, add \`depends_on: { ${front.service}: { condition: service_healthy ` +
    "} }` to its service."
  );
}

/** Returns the edit with the application's own names, where the doctor knows more than the error says. */
function adviseOnEdit(client: Client, kind: ClientErrorKind): string | undefined {
  const { application, milvus, dials } = client;
  const { help } = clientErrors[kind];
  const [dial] = dials;

  const login = loginIn(application.variables);
  if (kind === "wrong-login" && login) return `Fix the value of ${login.variable}. ${help}`;
  if (kind === "no-login" && login?.isEmpty) return `Set ${login.variable}. ${help}`;

  const advice = adviseAddress(application, milvus, dial);
  const [certified] = milvus.certificateNames ?? [];
  if (
    kind === "certificate-name" &&
    advice &&
    advice.host === certified &&
    dial?.host !== certified
  )
    return `${advice.help} If the client sets a TLS server name, change that to ${certified} too.`;
  if (kind === "certificate-name" && certified)
    return `The certificate was issued for ${certified}. ${help}`;

  const isOfAddress = ["malformed-address", "local-file", "wrong-port", "missing-tls"].includes(
    kind,
  );
  if (!isOfAddress || advice === undefined) return undefined;
  return advice.help || `Change the application's code to connect to ${advice.url}.`;
}

function adviseOnSearch(client: Client, { isEarly }: Failure, system: System): Remedy {
  const { container, application, milvus, dials } = client;
  const { url } = adviseAddress(application, milvus, dials[0]) ?? {};

  const sentences = [
    isEarly &&
      "Milvus may still have been starting at the time, so try restarting the application first.",
    url &&
      `Check that the application connects to ${url}${milvus.requiresLogin ? " with the right credentials" : ""}.`,
    container.pod &&
      "Make sure that a NetworkPolicy allows its pods to reach Milvus (see `clients` in `milvusc explain target k8s`).",
    "The cause may appear earlier in the application's logs. To test each possible cause, run " +
      "`milvusc explain Fail connecting to server`.",
  ];
  const place = container.application?.namespace ?? system.place;
  return {
    help: sentences.filter(Boolean).join(" "),
    commands: [logs({ ...system, place }, container), ...startApplicationAgain(client, system)],
  };
}

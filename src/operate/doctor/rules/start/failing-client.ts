import { type ClientErrorKind, clientErrors } from "../../../../compiler/catalog/clients/errors.ts";
import { adviseAddress } from "../../../../compiler/rules/applications/address.ts";
import { loginIn } from "../../../../compiler/rules/applications/login.ts";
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
import type { System } from "../../system.ts";

interface Remedy {
  readonly help: string;
  readonly commands: readonly RemedyStep[];
}

const privateCaAdvice =
  "With a private CA, the client needs its certificate: see `milvusc explain connecting`.";

export const failingClient = defineSystemRule({
  code: "failing-client",
  severity: "error",
  effect: "none",
  summary: "the log of an application shows that it cannot use Milvus",
  symptoms: ["an application crashes or logs errors about Milvus, although its address is right"],
  why: "Milvus works, but the application fails until its login, its TLS, its requests or its start suit Milvus.",
  help: "Follow the help of the finding, or pass the application's whole traceback to `milvusc explain`.",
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
            ? "The application fails, although Milvus works."
            : "The application may have dealt with this error. If so, this warning ends with its next start.",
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
    return { help: `Start it again. ${adviseOnWaiting(client, system)}`, commands: restart };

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
    return "To outlast Milvus' next start, let it retry, or give it a restart policy.";
  return `For the next start, give it \`depends_on: { ${front.service}: { condition: service_healthy } }\`.`;
}

/** Returns the edit with the application's own names, where the doctor knows more than the error says. */
function adviseOnEdit(client: Client, kind: ClientErrorKind): string | undefined {
  const { application, milvus, dials } = client;
  const { help } = clientErrors[kind];
  const [dial] = dials;

  const login = loginIn(application.variables);
  if (kind === "wrong-login" && login) return `Correct ${login.variable}. ${help}`;
  if (kind === "no-login" && login?.isEmpty) return `Set ${login.variable}. ${help}`;

  const advice = adviseAddress(application, milvus, dial);
  const [certified] = milvus.certificateNames ?? [];
  if (
    kind === "certificate-name" &&
    advice &&
    advice.host === certified &&
    dial?.host !== certified
  )
    return `${advice.help} If the client is given a server name, set that to ${certified} too.`;
  if (kind === "certificate-name" && certified)
    return `The certificate is for ${certified}. ${help}`;

  const isOfAddress = ["malformed-address", "local-file", "wrong-port", "missing-tls"].includes(
    kind,
  );
  if (!isOfAddress || advice === undefined) return undefined;
  return advice.help || `Make its code connect to ${advice.url}.`;
}

function adviseOnSearch(client: Client, { isEarly }: Failure, system: System): Remedy {
  const { container, application, milvus, dials } = client;
  const { url } = adviseAddress(application, milvus, dials[0]) ?? {};

  const sentences = [
    isEarly && "Milvus may have been starting then, so first restart the application.",
    url &&
      `Check that its code connects to ${url}${milvus.requiresLogin ? ", with the right login" : ""}.`,
    container.pod &&
      "A network policy must let its pods reach Milvus: see `clients` in `milvusc explain target k8s`.",
    "Its log may have the cause further up. For a test of each cause, run `milvusc explain Fail connecting to server`.",
  ];
  const place = container.application?.namespace ?? system.place;
  return {
    help: sentences.filter(Boolean).join(" "),
    commands: [logs({ ...system, place }, container), ...startApplicationAgain(client, system)],
  };
}

/** Sends the commands that are due for one container in one `exec`, which costs far more than any of them. */
import type { Ended } from "../../../../base/host/machine.ts";
import { shellWord } from "../../../../base/text/shell.ts";
import { filled, insideCommands } from "../../../cluster/commands.ts";
import type { Exec } from "../../../cluster/inside/fetch.ts";
import type { Container } from "../../../cluster/observations/observations.ts";
import type { RunOptions } from "../../../cluster/session.ts";

interface Question {
  readonly words: readonly string[];
  readonly options: RunOptions | undefined;
  answer(ended: Ended | Promise<Ended>): void;
}

/** Not etcdctl, whose image has no shell, and not a bare df, which hangs on a lost network disk. */
const waitingPrograms: readonly unknown[] = ["curl", "timeout"];
const batchedPrograms: readonly unknown[] = ["cat", "grep", "ls", ...waitingPrograms];

/** The requests of a batch run at once, and each takes some of the container's memory. */
const mostQuestions = 20;

const endMark = "-- end of command";

/**
 * A request may wait for seconds, so each is a stage of one pipeline. The stages run at once, and `cat` keeps their
 * replies in order.
 */
const functions = [
  `look() { "$@"; echo "${endMark} $?"; echo "${endMark}" >&2; }`,
  `request() { reply=$("$@"; echo "${endMark} $?"); cat; printf '%s\\n' "$reply"; }`,
];

/** Returns an `Exec` with the same answers as `exec`, and fewer calls of it. */
export function inBatches(exec: Exec): Exec {
  const openBatches = new Map<Container, Question[]>();

  const openBatch = (container: Container): Question[] => {
    const batch: Question[] = [];
    openBatches.set(container, batch);
    setImmediate(() => {
      openBatches.delete(container);
      sendBatch(exec, container, batch);
    });
    return batch;
  };

  return (container, words, options) => {
    if (options?.input !== undefined || !batchedPrograms.includes(words[0]))
      return exec(container, words, options);

    const open = openBatches.get(container);
    const batch = open !== undefined && open.length < mostQuestions ? open : openBatch(container);
    return new Promise((answer) => batch.push({ words, options, answer }));
  };
}

function sendBatch(exec: Exec, container: Container, batch: readonly Question[]): void {
  const askAlone = ({ words, options }: Question): Promise<Ended> =>
    exec(container, words, { ...options, isUrgent: true });
  if (batch.length === 1) {
    for (const question of batch) question.answer(askAlone(question));
    return;
  }

  const requests = batch.filter(({ words }) => waitingPrograms.includes(words[0]));
  const looks = batch.filter((question) => !requests.includes(question));
  const command = filled(insideCommands.batch, [writeScript(looks, requests)]);
  const answering = exec(container, command, { isUrgent: true }).then((ended) => ({
    ended,
    answers: splitAnswers(ended, looks.length),
  }));

  // Without an answer, the image may lack a shell. But a container that hangs is not asked twice.
  for (const [index, question] of [...looks, ...requests].entries())
    question.answer(
      answering.then(
        ({ ended, answers }) =>
          answers[index] ??
          (ended.status === "late" ? { ...ended, output: "" } : askAlone(question)),
      ),
    );
}

function writeScript(looks: readonly Question[], requests: readonly Question[]): string {
  const quote = ({ words }: Question): string => words.map(shellWord).join(" ");
  const pipeline = ["true", ...requests.map((request) => `request ${quote(request)}`)].join(" | ");

  return [...functions, ...looks.map((look) => `look ${quote(look)}`), pipeline].join("\n");
}

/** The requests share what is left of the errors, because at most `df` and `du` print any. */
function splitAnswers({ output, errors }: Ended, lookCount: number): readonly Ended[] {
  const errorTexts = errors.split(`${endMark}\n`);
  const parts = output.matchAll(new RegExp(`(.*?)${endMark} (\\d+)\\n`, "gsy"));

  return [...parts].map(([, text = "", status], index) => ({
    status: Number(status),
    output: text,
    errors: errorTexts[Math.min(index, lookCount)] ?? "",
  }));
}

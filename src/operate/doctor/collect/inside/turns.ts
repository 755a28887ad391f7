/** Asks Milvus about many collections, in turns that each fit into the time of one command. */

import type { Caller } from "../../../cluster/inside/grpc.ts";
import type { Send } from "../../../cluster/inside/rest.ts";
import { readLimits } from "../../../cluster/inside/rest-api.ts";
import type { ReadSession } from "../../../cluster/session.ts";

type Ask<Question, Answer> = (
  questions: readonly Question[],
  seconds: number,
) => Promise<readonly Answer[]>;

export function sendInTurns(send: Send, session: ReadSession): Send {
  return inTurns(send, readLimits.collections, session, ({ kind, text, isLate }) =>
    kind === "unasked" || isLate ? { kind: "unasked", text } : undefined,
  );
}

/** A collection takes two calls. */
export function callInTurns(call: Caller, session: ReadSession): Caller {
  return inTurns(call, 2 * readLimits.collections, session, (answer) =>
    "error" in answer && answer.code === undefined ? answer : undefined,
  );
}

/**
 * Returns an `Ask` with one request under way at a time, so Milvus has no more to do than for one more client. If the
 * last answer of a turn shows that Milvus is silent, `forTheRest` returns the answer of each question that is left.
 */
function inTurns<Question, Answer>(
  ask: Ask<Question, Answer>,
  size: number,
  session: ReadSession,
  forTheRest: (last: Answer) => Answer | undefined,
): Ask<Question, Answer> {
  return async (questions, seconds) => {
    const answers: Answer[] = [];
    while (answers.length < questions.length) {
      const turn = await ask(questions.slice(answers.length, answers.length + size), seconds);
      answers.push(...turn);

      const silence = forTheRest(turn.at(-1) as Answer);
      if (silence) return questions.map((_, index) => answers[index] ?? silence);
      session.noteProgress();
    }
    return answers;
  };
}

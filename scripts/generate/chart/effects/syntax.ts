/** Parses a Go template, as far as is needed to find the conditions under which it reads a value. */

/** A word such as `.Values.a` or `"text"`, or a call. A pipeline is a call with its input as the last argument. */
export type Expression = string | readonly Expression[];

export type TemplateNode =
  | { readonly kind: "text"; readonly text: string }
  | { readonly kind: "output"; readonly expression: Expression }
  | {
      readonly kind: "assignment";
      readonly variable: string;
      readonly isNew: boolean;
      readonly expression: Expression;
    }
  | Block;

export interface Block {
  readonly kind: "if" | "with" | "range" | "define";
  readonly expression: Expression;
  /** The variable that a loop gives each item. */
  readonly item?: string | undefined;
  readonly body: readonly TemplateNode[];
  readonly otherwise: readonly TemplateNode[];
}

const comment = /\{\{-?\s*\/\*.*?\*\/\s*-?\}\}/gs;
const action = /\{\{-?(.*?)-?\}\}/s;
const token = /"(?:\\.|[^"\\])*"|`[^`]*`|:?=|[(|,]|\)(?:\.\w+)*|[^\s()|,=:"`]+/g;

export function parseTemplate(template: string): readonly TemplateNode[] {
  // Texts and actions alternate.
  const pieces = template.replace(comment, "").split(action);
  let position = 0;

  /** Returns the nodes up to the next `else` or `end`, and the words of that action. */
  function parseNodes(): readonly [nodes: TemplateNode[], closing: string[]] {
    const nodes: TemplateNode[] = [];
    while (position < pieces.length) {
      const isText = position % 2 === 0;
      const piece = pieces[position++] as string;
      const words: string[] = isText ? [] : (piece.match(token) ?? []);
      if (words[0] === "else" || words[0] === "end") return [nodes, words];
      nodes.push(isText ? { kind: "text", text: piece } : parseAction(words));
    }
    return [nodes, []];
  }

  function parseAction(words: readonly string[]): TemplateNode {
    const [first = "", second] = words;
    if (second === ":=" || second === "=") {
      const expression = parsePipeline(words.slice(2));
      return { kind: "assignment", variable: first, isNew: second === ":=", expression };
    }
    if (first !== "if" && first !== "with" && first !== "range" && first !== "define")
      return { kind: "output", expression: parsePipeline([...words]) };

    const expression = parsePipeline(words.slice(Math.max(words.indexOf(":="), 0) + 1));
    const item = words[words.indexOf(":=") - 1];
    const [body, [closing, ...rest]] = parseNodes();
    if (closing !== "else") return { kind: first, expression, item, body, otherwise: [] };
    const otherwise = rest.length > 0 ? [parseAction(rest)] : parseNodes()[0];
    return { kind: first, expression, item, body, otherwise };
  }

  return parseNodes()[0];
}

/** Takes words from the start of the list, up to the parenthesis that closes the pipeline. */
function parsePipeline(words: string[]): Expression {
  let input: Expression[] = [];
  let command: Expression[] = [];
  const finish = (): Expression => {
    const call = [...command, ...input];
    return call.length === 1 ? (call[0] as Expression) : call;
  };

  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    if (word.startsWith(")")) {
      const fields = word.split(".").slice(1);
      return fields.length > 0 ? ["index", finish(), ...fields.map((key) => `"${key}"`)] : finish();
    }
    if (word === "|") [input, command] = [[finish()], []];
    else command.push(word === "(" ? parsePipeline(words) : word);
  }
  return finish();
}

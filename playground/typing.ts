/** Keys, undo, brackets and completion. The first view needs none of them, so editor.ts loads them later. */
import {
  acceptCompletion,
  autocompletion,
  type CompletionContext,
  type CompletionResult,
  closeBrackets,
  closeBracketsKeymap,
  moveCompletionSelection,
  snippet,
} from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap } from "@codemirror/commands";
import { bracketMatching, indentOnInput, indentService } from "@codemirror/language";
import { EditorState, type Extension } from "@codemirror/state";
import { type EditorView, keymap } from "@codemirror/view";
import { ask } from "./compiler.ts";
import { markdown } from "./elements.ts";
import { isPastedYaml } from "./text-kind.ts";

export const extensions: Extension = [
  history(),
  bracketMatching({ brackets: "<>{}()" }),
  indentService.of((context, offset) => {
    const { from, text } = context.lineAt(offset);
    const above =
      from === 0 ? "" : context.lineAt(from === context.simulatedBreak ? from : from - 1, -1).text;
    const depth = Number(/[<{] *$/.test(above)) - Number(/^ *[>}]/.test(text));
    return Math.max(0, above.search(/[^ ]|$/) + 2 * depth);
  }),
  indentOnInput(),
  // A closer that is added for a block would stay behind when somebody types their own on a later line.
  EditorState.languageData.of(() => [
    {
      commentTokens: { line: "//" },
      closeBrackets: { brackets: ["(", '"'] },
      indentOnInput: /^ *[>}]$/,
    },
  ]),
  closeBrackets(),
  // Enter accepts a suggestion only after an arrow key has selected it. Otherwise it starts a new line.
  autocompletion({ override: [completions], icons: false, selectOnOpen: false }),
  // If no completion is open, Tab leaves the editor, so that the keyboard reaches the rest of the page.
  keymap.of([
    { key: "Tab", run: acceptSelectedOrFirst },
    ...closeBracketsKeymap,
    ...defaultKeymap,
    ...historyKeymap,
  ]),
];

function acceptSelectedOrFirst(view: EditorView): boolean {
  return acceptCompletion(view) || (moveCompletionSelection(true)(view) && acceptCompletion(view));
}

async function completions({
  state,
  pos,
  explicit,
}: CompletionContext): Promise<CompletionResult | null> {
  if (isPastedYaml(String(state.doc))) return null;
  const { from, to, suggestions } = await ask("complete", String(state.doc), pos);
  if (from === to && !explicit) return null;
  const options = suggestions.map(({ label, detail, documentation, snippet: template }) => ({
    label,
    ...(detail && { detail }),
    ...(documentation && { info: () => markdown(documentation) }),
    ...(template && { apply: snippet(fieldsOf(template)) }),
  }));
  return { from, to, options, filter: false };
}

/** Converts a snippet to the syntax of CodeMirror: `$1` becomes `#{1}`, and `$0`, the last place, becomes `#{}`. */
function fieldsOf(template: string): string {
  return template.replace("$0", "#{}").replace(/\$(\d)/g, "#{$1}");
}

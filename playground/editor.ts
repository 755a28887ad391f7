/** The editor: colours, problems, completion and explanations come from the compiler. */
import {
  type Diagnostic,
  forEachDiagnostic,
  nextDiagnostic,
  setDiagnostics,
} from "@codemirror/lint";
import { type EditorState, RangeSet, StateEffect, StateField, type Text } from "@codemirror/state";
import {
  Decoration,
  type DecorationSet,
  drawSelection,
  EditorView,
  highlightActiveLine,
  hoverTooltip,
  keymap,
  lineNumbers,
  type Tooltip,
} from "@codemirror/view";
import { ask } from "./compiler.ts";
import { element, inline, markdown } from "./elements.ts";
import { examples } from "./examples.ts";
import { keepOwnText } from "./menu.ts";
import { isClusterFile, isPastedYaml, isYamlFile } from "./text-kind.ts";
import type { Answers, Problem } from "./worker.ts";

type Checked = Awaited<ReturnType<Answers["check"]>>;

const setWords = StateEffect.define<Checked["words"]>();

/** Moves the colours along with the text until the compiler sends new ones. */
const colours = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(shown, { effects, changes }) {
    const words = effects.find((effect) => effect.is(setWords))?.value;
    if (words === undefined) return shown.map(changes);
    return RangeSet.of(
      words.map(({ from, to, meaning }) => Decoration.mark({ class: meaning }).range(from, to)),
    );
  },
  provide: (field) => EditorView.decorations.from(field),
});

interface EditorOptions {
  readonly text: string;
  readonly onChange: () => void;
  /** Called when the visitor pastes a whole cluster file. */
  readonly onPastedFile: (text: string) => void;
}

export function createEditor(
  parent: Element,
  { text, onChange, onPastedFile }: EditorOptions,
): EditorView {
  const extensions = [
    lineNumbers(),
    drawSelection(),
    highlightActiveLine(),
    colours,
    EditorView.domEventObservers({
      keydown: () => {
        isPointing = false;
      },
      mousemove: () => {
        isPointing = true;
      },
    }),
    EditorView.domEventHandlers({
      paste({ clipboardData }, view) {
        const pasted = clipboardData?.getData("text/plain") ?? "";
        const replacesAll = replacesText(pasted, String(view.state.doc));
        if (replacesAll) void replaceText(view, pasted);
        if (isClusterFile(pasted)) onPastedFile(pasted);
        return replacesAll;
      },
    }),
    hoverTooltip(explanation, { hideOnChange: true }),
    EditorView.lineWrapping,
    EditorView.contentAttributes.of({ "aria-label": "Cluster file", spellcheck: "false" }),
    EditorView.updateListener.of(({ docChanged }) => {
      if (docChanged) onChange();
    }),
    keymap.of([
      { key: "F8", run: nextDiagnostic },
      { key: "Mod-.", run: fixHere },
    ]),
  ];
  const view = new EditorView({ parent, doc: text, extensions });
  view.contentDOM.addEventListener("focus", () => addTyping(view));
  return view;
}

let typing: Promise<void> | undefined;

/** The page's own edits wait for this, because it brings undo. */
function addTyping(view: EditorView): Promise<void> {
  typing ??= import("./typing.ts").then(({ extensions }) =>
    view.dispatch({ effects: StateEffect.appendConfig.of(extensions) }),
  );
  return typing;
}

/** Replaces the whole text. If the old one is the visitor's own, it stays in the menu. */
export async function replaceText(view: EditorView, text: string): Promise<void> {
  await addTyping(view);
  keepOwnText(String(view.state.doc));
  view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert: text } });
}

/** A whole file replaces an untouched example, and a YAML file makes no sense inside any program. */
function replacesText(pasted: string, current: string): boolean {
  const isExample = examples.some(({ text }) => text === current);
  if (isYamlFile(pasted)) return isExample || !isPastedYaml(current);
  return isExample && isClusterFile(pasted);
}

export function showChecked(
  view: EditorView,
  { problems, words }: Pick<Checked, "problems" | "words">,
): void {
  const { doc } = view.state;
  const marks = problems.map(({ from, to, severity, message, fixes }) => ({
    ...{ from, to, message },
    severity: severity === "note" ? ("info" as const) : severity,
    renderMessage: () => element("span", {}, ...inline(message)),
    actions: fixes.map((fix) => ({
      name: fix.title.replaceAll("`", ""),
      apply: () => applyFix(view, doc, fix),
    })),
  }));
  view.dispatch(setDiagnostics(view.state, marks), { effects: setWords.of(words) });
}

/** Ignores the fix if the text has changed since `doc`: the compiler will soon suggest a new one. */
export async function applyFix(
  view: EditorView,
  doc: Text,
  { changes }: Problem["fixes"][number],
): Promise<void> {
  await addTyping(view);
  if (view.state.doc === doc) view.dispatch({ changes, scrollIntoView: true });
}

/** Applies the first fix at the cursor. */
function fixHere(view: EditorView): boolean {
  const { head } = view.state.selection.main;
  const [action] = diagnosticsAt(view.state, head).flatMap(({ actions = [] }) => actions);
  action?.apply(view, head, head);
  return action !== undefined;
}

function diagnosticsAt(state: EditorState, offset: number): Diagnostic[] {
  const found: Diagnostic[] = [];
  forEachDiagnostic(state, (diagnostic, from, to) => {
    if (from <= offset && offset <= to) found.push(diagnostic);
  });
  return found;
}

interface Range {
  readonly from: number;
  readonly to: number;
}

export function select(view: EditorView, { from, to }: Range): void {
  view.dispatch({ selection: { anchor: from, head: to }, scrollIntoView: true });
  view.focus();
}

/** Whether the mouse has moved since the last key. A resting mouse must not open explanations while somebody types. */
let isPointing = false;

async function explanation({ state }: EditorView, offset: number): Promise<Tooltip | null> {
  // A problem has its own tooltip.
  if (!isPointing || diagnosticsAt(state, offset).length > 0) return null;
  if (isPastedYaml(String(state.doc))) return null;
  const found = await ask("hover", String(state.doc), offset);
  if (found === undefined) return null;
  const { from, to, text } = found;
  return { pos: from, end: to, create: () => ({ dom: markdown(text) }) };
}

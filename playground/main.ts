/** The page: asks the compiler after each change, and shows its answers. */
import { ask, isFailedDownload } from "./compiler.ts";
import { loadDraft, saveDraft } from "./draft.ts";
import { applyFix, createEditor, replaceText, select, showChecked } from "./editor.ts";
import { afterPause, element, find, latest } from "./elements.ts";
import { examples } from "./examples.ts";
import { decodeLink, type Shared } from "./link.ts";
import { keepOwnText, listOwnTexts, onMenuChoice, showInMenu } from "./menu.ts";
import { copy, copyFile, offerFiles, type ShownFile, showFiles } from "./output.ts";
import { showPicture } from "./picture.ts";
import { countsOf, problemItems } from "./problems.ts";
import { dropLink, prepareLink, requestLink } from "./share.ts";
import { isPastedYaml } from "./text-kind.ts";
import { applyChosenTheme } from "./theme.ts";
import type { Problem } from "./worker.ts";

const status = find("#status");
const targets = find<HTMLFormElement>("#targets");
const facts = find<HTMLFormElement>("#facts");
const fields = [...facts.querySelectorAll("input")];
const clusters = find<HTMLSelectElement>("#clusters");
const output = find("#output");
const hint = find("#hint");
const damage = find("#damage");

// The page's scripts have arrived, so any further failure is reported by the listener below.
find("#stalled").remove();
addEventListener("unhandledrejection", ({ reason }) => {
  status.textContent = isFailedDownload(reason)
    ? "Part of the playground could not be downloaded. Check your connection, and reload the page."
    : `This is a bug in the playground: ${reason}`;
});
applyChosenTheme();

const decoded = await decodeLink(location.hash);
const linked = decoded === "damaged" ? undefined : decoded;
const draft = loadDraft();
const shared = linked ?? (decoded === "damaged" ? undefined : draft);
for (const text of draft?.ownTexts ?? []) keepOwnText(text);
if (draft !== undefined && draft.text !== shared?.text) keepOwnText(draft.text);
for (const field of fields) field.value = shared?.facts?.[field.name] ?? "";
let chosenCluster = shared?.cluster;
damage.hidden = decoded !== "damaged";
const view = createEditor(find("#editor"), {
  text: shared?.text ?? (examples[0]?.text as string),
  onChange: () => {
    damage.hidden = true;
    change();
  },
  onPastedFile: selectOwnTarget,
});
/** Waits for a pause in typing, because screen readers read each new status aloud. */
const say = afterPause();

const targetsShown = ask("targets").then(showTargets);

/** Marks the old output as busy meanwhile: the first use of a target or a reader loads its code. */
const update = latest(async () => {
  output.ariaBusy = "true";
  offerFiles(false);
  dropLink();
  try {
    await showResults();
  } finally {
    output.ariaBusy = "false";
  }
});

/** Shows the results for the current text: first the problems, because the picture and the files take longer. */
async function showResults(): Promise<void> {
  await targetsShown;
  const { doc } = view.state;
  const { text, target } = currentContent();
  const isYaml = isPastedYaml(text);
  [targets.hidden, facts.hidden] = [isYaml, !isYaml];
  if (isYaml) {
    await prepareLink(currentContent(), false);
    return await showYaml();
  }

  const checked = await ask("check", text, target);
  // The text has changed in the meantime, so `latest` will run this function again.
  if (view.state.doc !== doc) return;
  showChecked(view, checked);
  showProblems(checked.problems);
  const cluster = showClusters(checked.clusters);
  await prepareLink(currentContent(), checked.hasSecret);
  const { picture, files } = await ask("preview", text, cluster, target);
  showPicture(picture, async (component) => {
    const found = await ask("statement", String(view.state.doc), cluster, component);
    if (found !== undefined) select(view, found);
  });
  showFiles(files, `${cluster}-${target}`, target);

  const hasErrors =
    checked.clusters.length > 0 || checked.problems.some(({ severity }) => severity === "error");
  hint.textContent = hintFor(files, hasErrors);
  hint.hidden = hint.textContent === "";
}

function hintFor([main, another]: readonly ShownFile[], hasErrors: boolean): string {
  if (main?.copiedText)
    return `Copying ${main.path} gives the whole cluster, so the file works on its own.`;
  if (another !== undefined)
    return "This cluster needs several files, so use Download. Copy only gives the one that is shown.";
  if (main !== undefined) return "";
  return hasErrors
    ? "Fix the errors to update the generated files."
    : "To generate files, add a cluster marked standalone or distributed.";
}

async function showYaml(): Promise<void> {
  const { doc } = view.state;
  const given = fields.filter(({ value, validity }) => value !== "" && validity.valid);
  const shown = await ask(
    "yaml",
    String(doc),
    Object.fromEntries(given.map(({ name, value }) => [name, value])),
  );
  if (view.state.doc !== doc) return;
  for (const field of fields) {
    field.parentElement?.toggleAttribute("hidden", !shown.facts.includes(field.name));
    field.placeholder = shown.assumed[field.name as keyof typeof shown.assumed] ?? "";
  }
  showChecked(view, { problems: shown.problems, words: [] });
  showProblems(shown.problems);
  showClusters([]);
  showPicture(shown.picture);
  showFiles(shown.files, "imported", "import");
  hint.hidden = false;
  hint.textContent =
    "This page only sees the text that you pasted. For a real import, run milvusc import with all of the " +
    "deployment's files.";
}

function currentContent(): Shared {
  const target = (new FormData(targets).get("target") as string | null) ?? shared?.target ?? "";
  const given = fields.filter(({ value }) => value !== "");
  const facts = Object.fromEntries(given.map(({ name, value }) => [name, value]));
  return { text: String(view.state.doc), target, cluster: chosenCluster, facts };
}

/** Follows a change by the visitor. A link in the address no longer matches the page, so it goes. */
function change(): void {
  if (location.hash !== "") history.replaceState(null, "", location.pathname + location.search);

  keepDraft();
  void update();
}

function keepDraft(): void {
  const content = currentContent();
  showInMenu(content.text);
  saveDraft({ ...content, ownTexts: listOwnTexts() });
}

function selectTarget(name: string): void {
  (targets.elements.namedItem("target") as RadioNodeList).value = name;
}

/** Switches to a target of the pasted cluster file, unless the file is also written for the selected one. */
async function selectOwnTarget(text: string): Promise<void> {
  await targetsShown;
  const own = await ask("ownTargets", text);
  const [first] = own;
  if (first === undefined || own.includes(currentContent().target)) return;

  selectTarget(first);
  change();
}

function showTargets(found: readonly { name: string; summary: string }[]): void {
  const chosen = found.find(({ name }) => name === shared?.target) ?? found[0];
  for (const one of found) {
    const [title = "", about = ""] = one.summary.split(": ");
    const properties = { type: "radio", name: "target", value: one.name, checked: one === chosen };
    const button = element("input", properties);
    targets.append(element("label", { title: about }, button, element("span", {}, title)));
  }
}

function showProblems(problems: readonly Problem[]): void {
  const { doc } = view.state;
  say(() => {
    status.textContent = countsOf(problems);
  });
  const items = problemItems(problems, {
    select: (problem) => select(view, problem),
    apply(fix) {
      void applyFix(view, doc, fix);
      // The clicked button disappears, so something else needs the focus.
      status.focus();
    },
  });
  find("#problems").replaceChildren(...items);
}

/** Lists the clusters in the selection box. Returns the name of the selected one. */
function showClusters(found: readonly string[]): string {
  // While a cluster is being renamed, the selection keeps its position.
  const position = Math.max(0, Math.min(clusters.selectedIndex, found.length - 1));
  const index = found.includes(chosenCluster ?? "") ? found.indexOf(chosenCluster ?? "") : position;
  if (found.length > 0) chosenCluster = found.length > 1 ? found[index] : undefined;
  clusters.replaceChildren(...found.map((name) => element("option", {}, name)));
  clusters.selectedIndex = index;
  clusters.parentElement?.toggleAttribute("hidden", found.length < 2);
  return found[index] ?? "";
}

/** Makes the button say "Copied" for a moment. */
function showCopied(button: HTMLElement, label: string): void {
  button.textContent = "Copied";
  setTimeout(() => {
    if (button.textContent === "Copied") button.textContent = label;
  }, 1500);
}

find("#copy").onclick = async () => {
  await copyFile();
  showCopied(find("#copy"), "Copy");
};
find("#link").onclick = async ({ detail: clicks }) => {
  // The second half of a double click must not dismiss the caution.
  const link = clicks > 1 ? undefined : requestLink();
  if (link === undefined) return;
  await copy(link);
  showCopied(find("#link"), "Copy link");
};
targets.onchange = change;
facts.oninput = change;
clusters.onchange = () => {
  chosenCluster = clusters.value;
  change();
};

// A text from a link must also survive a visit to the manual.
keepDraft();
onMenuChoice(({ text, target }) => {
  clusters.selectedIndex = 0;
  chosenCluster = undefined;
  output.ariaBusy = "true";
  offerFiles(false);
  if (target !== undefined) selectTarget(target);
  void replaceText(view, text);
});

// The user pasted a link with another program into the address bar.
addEventListener("hashchange", () => location.reload());
void update();

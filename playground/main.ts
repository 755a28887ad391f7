/** The page: asks the compiler after each change, and shows its answers. */
import { ask } from "./compiler.ts";
import { applyFix, createEditor, replaceText, select, showChecked } from "./editor.ts";
import { afterPause, element, find, latest } from "./elements.ts";
import { examples } from "./examples.ts";
import { decodeLink, encodeLink, type Shared } from "./link.ts";
import { copy, copyFile, offerFiles, type ShownFile, showFiles } from "./output.ts";
import { showPicture } from "./picture.ts";
import { countsOf, problemItems } from "./problems.ts";
import { isLinkable, isPastedYaml } from "./text-kind.ts";
import type { Problem } from "./worker.ts";

const status = find("#status");
const targets = find<HTMLFormElement>("#targets");
const facts = find<HTMLFormElement>("#facts");
const clusters = find<HTMLSelectElement>("#clusters");
const output = find("#output");
const hint = find("#hint");
const choice = find<HTMLSelectElement>("#examples");
const damage = find("#damage");

const decoded = await decodeLink(location.hash);
const shared = decoded === "damaged" ? undefined : decoded;
damage.hidden = decoded !== "damaged";
const view = createEditor(find("#editor"), {
  text: shared?.text ?? (examples[0]?.text as string),
  onChange: () => {
    damage.hidden = true;
    void update();
  },
});
/** Waits for a pause in typing, because screen readers read each new status aloud. */
const say = afterPause();
/** Waits for a pause in typing, because Safari allows only 100 changes of the address in 30 seconds. */
const save = afterPause();
let link = location.href;

const targetsShown = ask("targets").then(showTargets);

/** Marks the old output as busy meanwhile: the first use of a target or a reader loads its code. */
const update = latest(async () => {
  output.ariaBusy = "true";
  offerFiles(false);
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
  const [text, target] = [String(doc), new FormData(targets).get("target") as string];
  void keepLink({ text, target });
  const isYaml = isPastedYaml(text);
  [targets.hidden, facts.hidden] = [isYaml, !isYaml];
  if (isYaml) return await showYaml();
  const checked = await ask("check", text, target);
  // The text has changed in the meantime, so `latest` will run this function again.
  if (view.state.doc !== doc) return;
  showChecked(view, checked);
  showProblems(checked.problems);
  const cluster = showClusters(checked.clusters);
  const { picture, files } = await ask("preview", text, cluster, target);
  showPicture(picture, async (component) => {
    const found = await ask("statement", String(view.state.doc), cluster, component);
    if (found !== undefined) select(view, found);
  });
  showFiles(files, `${cluster}-${target}`);

  const hasErrors =
    checked.clusters.length > 0 || checked.problems.some(({ severity }) => severity === "error");
  hint.textContent = hintFor(files, hasErrors);
  hint.hidden = hint.textContent === "";
}

function hintFor([main]: readonly ShownFile[], hasErrors: boolean): string {
  if (main?.copiedText)
    return `Copy puts the data check into ${main.path}, so that it works alone.`;
  if (main !== undefined) return "";
  return hasErrors
    ? "Fix the errors to get new files."
    : "Write a cluster with the word standalone or distributed to get files.";
}

async function showYaml(): Promise<void> {
  const { doc } = view.state;
  const fields = [...facts.querySelectorAll("input")];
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
  showFiles(shown.files, "imported");
  choice.selectedIndex = examples.findIndex(({ text }) => text === String(doc));
  hint.hidden = false;
  hint.textContent =
    "This page sees only the pasted text. For a real import, run milvusc import with all files of the deployment.";
}

/** Saves the program in the address, so that a reload keeps it, even if it has errors. */
async function keepLink(content: Shared): Promise<void> {
  const isShared = isLinkable(content.text);
  find<HTMLButtonElement>("#link").disabled = !isShared;
  link = new URL(isShared ? await encodeLink(content) : "", location.href).href;
  // A damaged address stays until the first edit, so that the user can compare it with the link that was sent.
  if (damage.hidden) save(() => history.replaceState(null, "", link));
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
  const index = Math.max(0, Math.min(clusters.selectedIndex, found.length - 1));
  clusters.replaceChildren(...found.map((name) => element("option", {}, name)));
  clusters.selectedIndex = index;
  clusters.parentElement?.toggleAttribute("hidden", found.length < 2);
  return found[index] ?? "";
}

/** Makes the button say "Copied" for a moment. */
function onCopy(selector: string, run: () => Promise<void>): void {
  const button = find(selector);
  const { textContent } = button;
  button.onclick = async () => {
    await run();
    button.textContent = "Copied";
    setTimeout(() => {
      button.textContent = textContent;
    }, 1500);
  };
}

onCopy("#copy", copyFile);
onCopy("#link", () => copy(link));
targets.onchange = update;
facts.oninput = update;
clusters.onchange = update;

choice.append(...examples.map(({ title }) => element("option", {}, title)));
choice.selectedIndex = shared === undefined ? 0 : -1;
choice.onchange = () => {
  clusters.selectedIndex = 0;
  output.ariaBusy = "true";
  offerFiles(false);
  const { text = "", target } = examples[choice.selectedIndex] ?? {};
  if (target !== undefined) (targets.elements.namedItem("target") as RadioNodeList).value = target;
  void replaceText(view, text);
};

// The user pasted a link with another program into the address bar.
addEventListener("hashchange", () => location.reload());
addEventListener("unhandledrejection", ({ reason }) => {
  say(() => {
    status.textContent = `This is a bug of the playground: ${reason}`;
  });
});
void update();

/** The menu of examples. It also lists the visitor's own texts, so that choosing an example loses nothing. */
import { element, find } from "./elements.ts";
import { type Example, examples } from "./examples.ts";

const menu = find<HTMLSelectElement>("#examples");
const ownTexts: string[] = [];

export function listOwnTexts(): readonly string[] {
  return ownTexts;
}

/** Adds a text to the menu, unless it is there already. */
export function keepOwnText(text: string): void {
  if (text.trim() !== "" && !listEntries().some((entry) => entry.text === text))
    ownTexts.push(text);
}

/** Selects the entry with this text. A text that is not in the menu yet gets the entry that it would keep. */
export function showInMenu(text: string): void {
  const entries = listEntries();
  const index = entries.findIndex((entry) => entry.text === text);
  const titles = entries.map(({ title }) => title);
  if (index === -1) titles.push(ownTitle(ownTexts.length));

  if (titles.length !== menu.length)
    menu.replaceChildren(...titles.map((title) => element("option", {}, title)));
  menu.selectedIndex = index === -1 ? entries.length : index;
}

export function onMenuChoice(choose: (entry: Example) => void): void {
  menu.onchange = () => {
    const entry = listEntries()[menu.selectedIndex];
    if (entry !== undefined) choose(entry);
  };
}

function listEntries(): readonly Example[] {
  return [...examples, ...ownTexts.map((text, index) => ({ title: ownTitle(index), text }))];
}

function ownTitle(index: number): string {
  return index === 0 ? "Your text" : `Your text (${index + 1})`;
}

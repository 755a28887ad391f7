/** The sidebar follows the README of docs/. */
import type { DefaultTheme } from "vitepress";
import { manualParts, type Page, sitePath } from "../scripts/manual-layout.ts";

export function sidebar(): DefaultTheme.SidebarItem[] {
  return manualParts().map((part) => ({
    text: part.title,
    collapsed: false,
    items: nestedItems(part.pages),
  }));
}

/** Folds each subpage into the main page above it. */
function nestedItems(pages: readonly Page[]): DefaultTheme.SidebarItem[] {
  const items: DefaultTheme.SidebarItem[] = [];

  for (const { title, path, isSubpage } of pages) {
    const item = { text: title, link: `/${sitePath(path)}` };
    const main = items.at(-1);
    if (isSubpage && main) {
      main.collapsed = true;
      main.items = [...(main.items ?? []), item];
    } else items.push(item);
  }

  return items;
}

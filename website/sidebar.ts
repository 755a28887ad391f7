/** The sidebar follows the README of docs/. */
import type { DefaultTheme } from "vitepress";
import { manualParts, sitePath } from "../scripts/manual-layout.ts";

export function sidebar(): DefaultTheme.SidebarItem[] {
  return manualParts().map((part) => ({
    text: part.title,
    collapsed: false,
    items: part.pages.map(({ title, path }) => ({ text: title, link: `/${sitePath(path)}` })),
  }));
}

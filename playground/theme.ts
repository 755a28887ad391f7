/** Gives the playground the theme that the visitor has chosen in the manual. */

/** Overrides the dark rules of the page and of the picture, which otherwise follow the system's setting. */
export function applyChosenTheme(): void {
  const theme = readChosenTheme();
  if (theme !== "dark" && theme !== "light") return;

  document.documentElement.style.colorScheme = theme;
  for (const rule of [...document.styleSheets].flatMap(({ cssRules }) => [...cssRules]))
    if (rule instanceof CSSMediaRule && rule.conditionText.includes("prefers-color-scheme"))
      rule.media.mediaText = theme === "dark" ? "all" : "not all";
}

function readChosenTheme(): string | null {
  try {
    return localStorage.getItem("vitepress-theme-appearance");
  } catch {
    // The browser forbids storage, so the manual could not have saved a choice either.
    return null;
  }
}

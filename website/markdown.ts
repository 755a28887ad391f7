/** The pages are written for GitHub and the terminal. These rules make VitePress read them the same way. */
import type { MarkdownOptions, MarkdownRenderer } from "vitepress";

export function followGitHub(markdown: MarkdownRenderer): void {
  markdown.core.ruler.push("follow-github", ({ tokens }) => {
    for (const token of tokens.flatMap(({ children }) => children ?? [])) {
      const address = token.attrGet("href");
      if (address !== null) token.attrSet("href", address.replace(/README\.md/, "index.md"));
      // Vue would evaluate `{{ … }}` in code, and take <NAME> in a sentence for a component.
      if (token.type === "code_inline") token.attrSet("v-pre", "");
      if (token.type === "html_inline" && /^<[A-Z]/.test(token.content)) token.type = "text";
    }
  });
}

type Transformer = NonNullable<MarkdownOptions["codeTransformers"]>[number];

/** Makes the copy button of a diff copy the text after the change, without the signs in its first column. */
export const copyResultOfDiff: Transformer = {
  name: "copy-result-of-diff",
  line(line) {
    const [first] = line.children;
    const [word] = first?.type === "element" ? first.children : [];
    if (this.options.lang !== "diff" || first?.type !== "element" || word?.type !== "text") return;

    const sign = word.value.charAt(0);
    if (sign === "-") this.addClassToHast(line, "vp-copy-ignore");
    word.value = word.value.slice(1);
    first.children.unshift({
      type: "element",
      tagName: "span",
      properties: { class: "vp-copy-ignore" },
      children: [{ type: "text", value: sign }],
    });
  },
};

/** Gives each cell what style.css needs: the heading of its column, and whether it has a long word. */
export function labelCells(markdown: MarkdownRenderer): void {
  markdown.core.ruler.push("label-cells", ({ tokens }) => {
    const headings: string[] = [];
    let column = 0;
    tokens.forEach((token, index) => {
      const text = (): string =>
        (tokens[index + 1]?.children ?? []).map(({ content }) => content).join("");
      if (token.type === "table_open") headings.length = 0;
      if (token.type === "tr_open") column = 0;
      if (token.type === "th_open") headings[column++] = text();
      if (token.type !== "td_open") return;
      const heading = headings[column++];
      // In a list of links, the same label on each row would only be noise.
      const isLink = /^\[[^\]]+\]\([^)]+\)$/.test(tokens[index + 1]?.content ?? "");
      if (heading && !(isLink && headings.length === 2)) token.attrSet("data-column", heading);
      if (/\S{20}/.test(text())) token.attrJoin("class", "long-word");
    });
  });
}

/** The manual as a site. `npm run site` gathers its pages in pages/, and adds the playground. */
import { slug } from "github-slugger";
import { defineConfig } from "vitepress";
import mvs from "../../grammar/generated/mvs.tmLanguage.json" with { type: "json" };
import milvusc from "../../package.json" with { type: "json" };
import { copyResultOfDiff, followGitHub, labelCells } from "../markdown.ts";
import { writeRedirects } from "../redirects.ts";
import { searchSections, splitIntoTerms, weighResult } from "../search.ts";
import { sidebar } from "../sidebar.ts";

// GitHub Actions sets both, so the site of a fork links to the fork.
const { GITHUB_SERVER_URL: server, GITHUB_REPOSITORY: repository } = process.env;

// biome-ignore lint/style/noDefaultExport: VitePress needs one
export default defineConfig({
  title: "milvusc",
  description: "Deploy Milvus without mistakes.",
  // GitHub Pages serves a project below /REPOSITORY/.
  base: process.env.SITE_BASE ?? "/",
  head: [["link", { rel: "icon", href: "data:," }]],
  srcDir: "pages",
  rewrites: (path) => path.replace(/README\.md$/, "index.md"),
  buildEnd: ({ outDir, site }) => writeRedirects(outDir, site.base),
  metaChunk: true,
  ignoreDeadLinks: "localhostLinks",
  markdown: {
    anchor: { slugify: slug },
    attrs: { disable: true },
    languageAlias: { ebnf: "ini" },
    languages: [{ ...mvs, name: "mvs" }],
    codeTransformers: [copyResultOfDiff],
    config: (markdown) => markdown.use(followGitHub).use(labelCells),
  },
  themeConfig: {
    nav: [
      { text: "Tutorial", link: "/start/tutorial" },
      { text: "How do I…?", link: "/operate/how-to" },
      { text: "Examples", link: "/examples" },
      // With a target, the router leaves the link to the browser.
      { text: "Playground", link: "/playground/index.html", target: "_self" },
      { text: `Changelog (${milvusc.version})`, link: "/changelog" },
    ],
    socialLinks: server && repository ? [{ icon: "github", link: `${server}/${repository}` }] : [],
    sidebar: sidebar(),
    outline: [2, 3],
    search: {
      provider: "local",
      options: {
        miniSearch: {
          _splitIntoSections: searchSections,
          options: { tokenize: splitIntoTerms },
          // As prefixes, words such as "a" and "to" would match nearly every section.
          searchOptions: { boostDocument: weighResult, prefix: (term) => term.length > 2 },
        },
      },
    },
  },
});

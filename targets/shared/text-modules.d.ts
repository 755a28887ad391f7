/** Types of ejs and of templates and pages imported as text (`?raw` works with vite and esbuild). */

declare module "*.ejs?raw" {
  const text: string;
  export = text;
}

declare module "*.sh?raw" {
  const text: string;
  export = text;
}

declare module "*.md?raw" {
  const text: string;
  export = text;
}

declare module "ejs" {
  interface Options {
    readonly strict: boolean;
    readonly _with: boolean;
    readonly localsName: string;
    readonly compileDebug: boolean;
    readonly escape: (value: unknown) => string;
  }
  const ejs: { compile(template: string, options: Options): (view: object) => string };
  export = ejs;
}

/** Builds the extension for VS Code, with the language server inside: dist/milvusc-VERSION.vsix. */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename } from "node:path";
import { build } from "esbuild";
import { strToU8, zipSync } from "fflate";
import { notices, shared } from "./bundle.mjs";

const source = "editors/vscode";
const { version, description, license } = JSON.parse(readFileSync("package.json", "utf8"));
const manifest = JSON.parse(readFileSync(`${source}/package.json`, "utf8"));

const options = { ...shared, write: false, outdir: "." };
const bundles = await Promise.all([
  build({
    ...options,
    entryPoints: [`${source}/extension.ts`, `${source}/server.ts`],
    format: "cjs",
    outExtension: { ".js": ".cjs" },
    platform: "node",
    target: "node24",
    external: ["vscode"],
  }),
  build({
    ...options,
    entryPoints: [`${source}/view.ts`, `${source}/view.css`],
    format: "esm",
    platform: "browser",
    target: "es2025",
  }),
]);
const inputs = bundles.flatMap(({ metafile }) => Object.keys(metafile.inputs));

const texts = {
  "package.json": JSON.stringify({ ...manifest, version, description, license }),
  "language-configuration.json": readFileSync(`${source}/language-configuration.json`),
  "mvs.tmLanguage.json": readFileSync("grammar/generated/mvs.tmLanguage.json"),
  "readme.md": readFileSync(`${source}/README.md`),
  "LICENSE.txt": readFileSync("LICENSE"),
  "THIRD-PARTY-NOTICES.txt": notices(inputs),
};
const built = bundles.flatMap(({ outputFiles }) =>
  outputFiles.map(({ path, contents }) => [basename(path), contents]),
);
const files = Object.entries(texts).map(([name, text]) => [name, Buffer.from(text)]);

const archive = zipSync(
  {
    "[Content_Types].xml": strToU8(contentTypes()),
    "extension.vsixmanifest": strToU8(packageManifest()),
    extension: Object.fromEntries([...built, ...files]),
  },
  // The time is fixed, so that each build writes the same bytes.
  { level: 9, mtime: new Date(2000, 0, 1) },
);
const path = `dist/milvusc-${version}.vsix`;
mkdirSync("dist", { recursive: true });
writeFileSync(path, archive);
process.stdout.write(`${path}\n`);

/** The MIME type of each file extension, as the VSIX format requires. */
function contentTypes() {
  const types = {
    js: "application/javascript",
    cjs: "application/javascript",
    css: "text/css",
    json: "application/json",
    md: "text/markdown",
    txt: "text/plain",
    vsixmanifest: "text/xml",
  };
  const lines = Object.entries(types).map(
    ([extension, type]) => `  <Default Extension=".${extension}" ContentType="${type}"/>`,
  );
  return `<?xml version="1.0" encoding="utf-8"?>
<Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types">
${lines.join("\n")}
</Types>
`;
}

/** The manifest for extension marketplaces. VS Code itself reads package.json. */
function packageManifest() {
  const { name, publisher, displayName, categories, keywords, engines } = manifest;
  return `<?xml version="1.0" encoding="utf-8"?>
<PackageManifest Version="2.0.0" xmlns="http://schemas.microsoft.com/developer/vsx-schema/2011">
  <Metadata>
    <Identity Language="en-US" Id="${name}" Version="${version}" Publisher="${publisher}"/>
    <DisplayName>${displayName}</DisplayName>
    <Description xml:space="preserve">${description}</Description>
    <Tags>${keywords},__ext_mvs</Tags>
    <Categories>${categories}</Categories>
    <Properties>
      <Property Id="Microsoft.VisualStudio.Code.Engine" Value="${engines.vscode}"/>
      <Property Id="Microsoft.VisualStudio.Code.ExtensionKind" Value="workspace"/>
      <Property Id="Microsoft.VisualStudio.Code.ExecutesCode" Value="true"/>
    </Properties>
    <License>extension/LICENSE.txt</License>
  </Metadata>
  <Installation>
    <InstallationTarget Id="Microsoft.VisualStudio.Code"/>
  </Installation>
  <Dependencies/>
  <Assets>
    <Asset Type="Microsoft.VisualStudio.Code.Manifest" Path="extension/package.json" Addressable="true"/>
    <Asset Type="Microsoft.VisualStudio.Services.Content.Details" Path="extension/readme.md" Addressable="true"/>
    <Asset Type="Microsoft.VisualStudio.Services.Content.License" Path="extension/LICENSE.txt" Addressable="true"/>
  </Assets>
</PackageManifest>
`;
}

/**
 * Lists newer releases of what the catalog pins, and checks that each default image exists for amd64 and arm64.
 *
 *     node scripts/catalog-age.mjs [--registry HOST] [--charts URL]
 *
 * Needs `crane`. `--registry` names a mirror of all images, and `--charts` another index of the charts. Exits with 1 if
 * Milvus or its chart has a newer release, if an image is missing, or if a request failed. Newer releases of other
 * products are only listed: a new default would restart the stores of running clusters.
 */
import { execFile } from "node:child_process";
import { parseArgs, promisify } from "node:util";
import { parse } from "yaml";
import "./import-text.mjs";

const { values: options } = parseArgs({
  options: {
    registry: { type: "string" },
    charts: { type: "string", default: "https://zilliztech.github.io/milvus-helm/index.yaml" },
  },
});
const { milvusImages, otherImages, operatorImage, newestChart } = await import(
  "./generate/pins.ts"
);
const architectures = ["amd64", "arm64"];

await attempt("Milvus", reportNewerMilvus);
await attempt("the chart", reportNewerChart);
for (const image of [...otherImages, operatorImage]) await attempt(image, () => reportNewer(image));
for (const image of [...milvusImages, ...otherImages])
  await attempt(image, () => checkArchitectures(image));

async function reportNewerMilvus() {
  const tags = await tagsOf(milvusImages[0]);
  for (const image of milvusImages) {
    const series = tagOf(image).replace(/\d+$/, "");
    const patches = tags.filter((tag) => tag.startsWith(series));
    const newer = newestAfter(tagOf(image), patches);
    if (newer) fail(`newer    ${image}: ${newer}`);
  }

  const last = tagOf(milvusImages.at(-1));
  const ofOtherSeries = tags.filter((tag) => !tag.startsWith(last.replace(/\d+$/, "")));
  const nextSeries = newestAfter(last, ofOtherSeries);
  if (nextSeries) fail(`newer    series of Milvus: ${nextSeries}`);
}

async function reportNewerChart() {
  const response = await fetch(options.charts, { signal: AbortSignal.timeout(60_000) });
  if (!response.ok) throw new Error(`${options.charts} answered ${response.status}`);

  const versions = parse(await response.text()).entries.milvus.map(({ version }) => version);
  const newer = newestAfter(newestChart, versions);
  if (newer) fail(`newer    chart ${newestChart}: ${newer}`);
}

async function reportNewer(image) {
  const newer = newestAfter(tagOf(image), await tagsOf(image));
  if (newer) process.stdout.write(`newer    ${image}: ${newer}\n`);
}

async function checkArchitectures(image) {
  const { manifests } = JSON.parse(await crane("manifest", image));
  // An image for one processor has no list of manifests.
  const platforms = manifests?.map(({ platform }) => platform) ?? [
    JSON.parse(await crane("config", image)),
  ];

  const built = platforms.filter((it) => it?.os === "linux").map((it) => it.architecture);
  const missing = architectures.filter((architecture) => !built.includes(architecture));
  if (missing.length > 0) fail(`missing  ${image} for ${missing.join(" and ")}`);
}

/** The newest tag that differs from the pinned one only in its numbers. That leaves out `-rc1` and `-gpu`. */
function newestAfter(pinned, tags) {
  const formOf = (tag) => tag.replace(/\d+/g, "0");
  const compare = new Intl.Collator("en", { numeric: true }).compare;
  return tags
    .filter((tag) => formOf(tag) === formOf(pinned) && compare(tag, pinned) > 0)
    .sort(compare)
    .at(-1);
}

function tagOf(image) {
  return image.slice(image.lastIndexOf(":") + 1);
}

async function tagsOf(image) {
  return (await crane("ls", image.slice(0, image.lastIndexOf(":")))).split("\n");
}

async function crane(command, image) {
  const path = image.replace(/^[^/]*\.[^/]*\//, "");
  const address = options.registry ? `${options.registry}/${path}` : image;
  const limits = { timeout: 120_000, maxBuffer: 2 ** 26 };
  return (await promisify(execFile)("crane", [command, address], limits)).stdout;
}

/** A failed request must not pass for "nothing new". */
async function attempt(subject, step) {
  try {
    await step();
  } catch (error) {
    const reason = (error.stderr || error.message).trim().split("\n").at(-1);
    fail(`failed   ${subject}: ${reason}`);
  }
}

function fail(line) {
  process.stdout.write(`${line}\n`);
  process.exitCode = 1;
}

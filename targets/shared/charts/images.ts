/** Images as the charts write them: in parts, and for etcd and Kafka with Bitnami's start scripts. */

import { type Chart, chartNamed } from "../../../src/catalog/charts/index.ts";
import { nonEmpty, type Yaml } from "../../../src/compiler/artifact.ts";
import {
  dockerHub,
  redirected,
  registryFor,
  splitRegistry,
  withRegistry,
} from "../../../src/ir/registry.ts";
import type { Component, Deployment } from "../../../src/ir/schema.ts";
import type { Layout } from "../kubernetes/layout.ts";
import type { Path } from "./entries.ts";
import type { Installation } from "./installation.ts";

type Image = { readonly repository: string; readonly tag: string };

/** Splits an image into repository and tag. Without a tag or digest, the tag is `latest`. */
function splitImage(image: string): Image {
  const at = image.indexOf("@");
  const name = at === -1 ? image : image.slice(0, at);
  const colon = /:[^:/]+$/.exec(name);
  if (colon !== null)
    return { repository: name.slice(0, colon.index), tag: image.slice(colon.index + 1) };
  if (at === -1) return { repository: image, tag: "latest" };
  // Split `name@sha256:abc` at the colon. The chart joins the halves again as `repository:tag`.
  const digest = image.lastIndexOf(":");
  return { repository: image.slice(0, digest), tag: image.slice(digest + 1) };
}

/**
 * Picks the image for a Bitnami chart. Uses the component's image if it has Bitnami's start scripts. Falls back to the
 * chart's default (`known`), pulled from the program's `registry`. `supports` reports unsuitable custom images.
 */
function bitnamiImage(
  component: Component | undefined,
  known: { readonly repository: unknown; readonly tag: unknown },
  deployment: Deployment,
) {
  const written =
    component && hasBitnamiScripts(component) ? splitImage(component.image) : undefined;
  const repository = written?.repository ?? String(known.repository ?? "");
  // Bitnami's charts have a separate key for the registry.
  const [upstream = dockerHub, name] = splitRegistry(repository);
  return {
    registry: (written ? undefined : registryFor(upstream, deployment)) ?? upstream,
    repository: name,
    tag: written?.tag ?? String(known.tag ?? ""),
  };
}

/** The `image` values of a component. */
export function imageValues({ image }: Component): Image {
  return splitImage(image);
}

/** The `image` values for Milvus or Attu, including pull secrets. */
export function imageWithLogin(component: Component, { options }: Layout) {
  return { ...imageValues(component), pullSecrets: nonEmpty(options.pullSecrets) };
}

/** Old charts use this image to merge configuration files. */
export function toolsImage({ chart, deployment }: Installation): Yaml {
  const { repository, tag } = defaultImage(chart, ["image", "tools"]);
  return repository && splitImage(withRegistry(redirected(`${repository}:${tag}`, deployment)));
}

function defaultImage(chart: Chart, path: Path) {
  return {
    repository: chart.defaultOf(...path, "repository"),
    tag: chart.defaultOf(...path, "tag"),
  };
}

/** Values that the charts of etcd, MinIO and Kafka have in common. */
export function globalValues({ options }: Layout): Yaml {
  const imagePullSecrets = nonEmpty(options.pullSecrets);
  return imagePullSecrets && { imagePullSecrets };
}

/** Guesses from its name whether an image has Bitnami's start scripts, which the etcd and Kafka charts need. */
export function hasBitnamiScripts({ image }: Pick<Component, "image">): boolean {
  return /(?:^|\/)(?:milvusdb|bitnami\w*)\/[^/]+$/.test(splitImage(image).repository);
}

/** `image` values of the Bitnami subchart at `section`, with the defaults of `chart`. */
export function subchartImage(
  component: Component | undefined,
  section: Path,
  { chart, deployment }: Pick<Installation, "chart" | "deployment">,
): Yaml {
  // Docker Hub lost the images of `bitnami`, and chart 5.0.1 names their new place. A mirror still has the old names.
  const isGone =
    String(chart.defaultOf(...section, "image", "repository")).startsWith("bitnami/") &&
    registryFor(dockerHub, deployment) === undefined;
  const source = isGone ? chartNamed("5.0.1") : chart;
  return bitnamiImage(component, defaultImage(source, [...section, "image"]), deployment);
}

/** The schemas of what Docker and Podman print about containers, images and networks. */
import * as z from "zod/mini";

const text = z.optional(z.string());
const number = z.optional(z.number());
const flag = z.optional(z.boolean());
const texts = z.nullish(z.array(z.string()));
const textMap = z.nullish(z.record(z.string(), z.string()));

const Config = z.object({
  Image: text,
  User: text,
  WorkingDir: text,
  Hostname: text,
  Env: texts,
  Cmd: texts,
  /** Podman 4 prints one text. */
  Entrypoint: z.nullish(z.union([z.array(z.string()), z.string()])),
  Labels: textMap,
});
export type Config = z.infer<typeof Config>;

const Bindings = z.nullish(
  z.record(z.string(), z.nullable(z.array(z.object({ HostIp: text, HostPort: text })))),
);
export type Bindings = z.infer<typeof Bindings>;

const State = z.object({
  Status: text,
  OOMKilled: flag,
  ExitCode: number,
  Error: text,
  StartedAt: text,
  FinishedAt: text,
  /** Only Podman has it. */
  StoppedByUser: flag,
  Health: z.nullish(
    z.object({
      Status: text,
      Log: z.nullish(z.array(z.object({ ExitCode: number, Output: text }))),
    }),
  ),
});

const HostConfig = z.object({
  AutoRemove: flag,
  ExtraHosts: texts,
  Links: texts,
  Memory: number,
  NanoCpus: number,
  NetworkMode: text,
  RestartPolicy: z.nullish(z.object({ Name: text })),
  SecurityOpt: texts,
  Tmpfs: textMap,
  LogConfig: z.nullish(z.object({ Type: text, Config: textMap, Path: text, Size: text })),
  PortBindings: Bindings,
});

const Mount = z.object({ Type: text, Name: text, Source: text, Destination: text, RW: flag });

const NetworkSettings = z.object({
  Ports: Bindings,
  Networks: z.nullish(z.record(z.string(), z.object({ Aliases: texts, IPAddress: text }))),
});

/** A container. */
export const Inspected = z.object({
  Id: z.string(),
  Name: text,
  Created: text,
  Image: text,
  LogPath: text,
  RestartCount: number,
  /** The IDs of the containers that Podman does not remove before this one. */
  Dependencies: texts,
  Config: z.optional(Config),
  State: z.optional(State),
  HostConfig: z.optional(HostConfig),
  Mounts: z.nullish(z.array(Mount)),
  NetworkSettings: z.optional(NetworkSettings),
});
export type Inspected = z.infer<typeof Inspected>;
export const InspectedList = z.array(Inspected);

export const Image = z.object({
  Id: z.string(),
  RepoTags: texts,
  RepoDigests: texts,
  Architecture: text,
  Config: z.nullish(Config),
});
export type Image = z.infer<typeof Image>;
export const ImageList = z.array(Image);

const PodmanNetwork = z.object({
  id: z.string(),
  name: z.string(),
  driver: text,
  internal: flag,
  options: textMap,
  labels: textMap,
});
export type Network = z.infer<typeof PodmanNetwork>;

const DockerNetwork = z.pipe(
  z.object({
    Id: z.string(),
    Name: z.string(),
    Driver: text,
    Internal: flag,
    Options: textMap,
    Labels: textMap,
  }),
  z.transform(
    (network): Network => ({
      id: network.Id,
      name: network.Name,
      driver: network.Driver,
      internal: network.Internal,
      options: network.Options,
      labels: network.Labels,
    }),
  ),
);
export const Network = z.union([DockerNetwork, PodmanNetwork]);

export const projectLabel = "com.docker.compose.project";

/** Returns a label that Compose has set, such as `service`. */
export function labelOf({ Config }: Inspected, name: string): string | undefined {
  return Config?.Labels?.[`com.docker.compose.${name}`];
}

/** Returns whether the container is from `docker compose run`. */
export function isOneOff(container: Inspected): boolean {
  return labelOf(container, "oneoff")?.toLowerCase() === "true";
}

/** Returns the ID of an image as Podman prints it. Docker adds a prefix. */
function plainId(id: string): string {
  return id.replace("sha256:", "");
}

/** Returns whether the image has this tag or digest. */
export function hasName({ RepoTags, RepoDigests }: Image, name: string): boolean {
  const [, digest] = name.split("@");
  if (digest !== undefined) return RepoDigests?.some((entry) => entry.endsWith(digest)) === true;

  const shorten = (tag: string): string =>
    tag.replace(/^(?:docker\.io\/(?:library\/)?|localhost\/)|:latest$/g, "");
  return RepoTags?.some((tag) => shorten(tag) === shorten(name)) === true;
}

/** Returns the container's image, or else the one that has its name now. */
export function findImage(
  { Image: id, Config: config }: Inspected,
  images: readonly Image[],
): Image | undefined {
  return (
    images.find(({ Id }) => id !== undefined && plainId(Id) === plainId(id)) ??
    images.find((image) => config?.Image && hasName(image, config.Image))
  );
}

/**
 * Returns the images of these containers. In containerd's image store, a rebuild drops the image of a container that
 * still runs (docker/compose#14014). The rebuilt image then tells what the container has inherited.
 */
export async function readImages(
  containers: readonly Inspected[],
  inspect: (references: string[]) => Promise<readonly Image[]>,
): Promise<readonly Image[]> {
  const inspectOnce = async (references: readonly string[]): Promise<readonly Image[]> =>
    references.length === 0 ? [] : await inspect([...new Set(references)]);

  const images = await inspectOnce(containers.flatMap(({ Image: id }) => (id ? plainId(id) : [])));
  const lacking = containers.filter(
    (container) => container.Image && !findImage(container, images),
  );
  return [...images, ...(await inspectOnce(lacking.flatMap(({ Config }) => Config?.Image ?? [])))];
}

export const Volume = z.object({
  Name: z.string(),
  Driver: z.optional(z.string()),
  Options: z.nullish(z.record(z.string(), z.string())),
  Labels: z.nullish(z.record(z.string(), z.string())),
});
export type Volume = z.infer<typeof Volume>;

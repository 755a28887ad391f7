/** Settings of roles and dependencies. */
import * as fc from "fast-check";
import { all, type Choice, type Head, maybe } from "./facts.ts";
import { plainText } from "./texts.ts";
import { type Entry, entry, quoted, withBlock } from "./tree.ts";
import { oddsIn, type Turn } from "./turns.ts";

/** The component that the settings are for. */
export interface Owner extends Head {
  /** The name of the component, or of the product that it belongs to. */
  readonly component: string;
  /**
   * Whether the program has a `workload` statement, from which milvusc derives all sizes. Then no sizes are generated,
   * because a rule for production would report those that do not fit the workload.
   */
  readonly isSized: boolean;
}

const one = (name: string, ...values: readonly string[]): Choice<Owner> =>
  fc.constantFrom(...values).map((value) => () => [entry(name, value)]);

const cpu = one("cpu", "2", "500m", "1..2", "0.5..4", "1..", "..2");
const memory = one("memory", "8Gi", "4Gi..8Gi", "4096Mi", "4Gi..", "..8Gi");
const sizeIn = (oneIn: number) =>
  maybe(all(maybe(cpu, oneIn), maybe(memory, oneIn)), oneIn).map(
    (draw) => (owner: Owner) => (owner.isSized ? [] : draw(owner)),
  );
const size = sizeIn(3);

/** `disk off` only in development: in production, a rule reports that data would be lost. */
const disk: Choice<Owner> = fc.constantFrom("200Gi", "20Gi", "off").map(
  (amount) =>
    ({ environment, isSized }: Owner) =>
      isSized
        ? []
        : [entry("disk", amount === "off" && environment !== "development" ? "50Gi" : amount)],
);

const spread = one("spread", "host", "zone");

const alias: Choice<Owner> = fc
  .constantFrom("own", "db.example.com")
  .map((alias) => ({ component, name, onKubernetes }: Owner) => {
    // Kubernetes uses the name for a Service, so it cannot contain dots.
    const words = `${component}-${name}-${alias}`;
    return [entry("alias", quoted(onKubernetes ? words.replaceAll(".", "-") : words))];
  });

const variables: Choice<Owner> = fc
  .dictionary(fc.constantFrom("GOGC", "NO_PROXY", "TZ", "MALLOC_ARENA_MAX"), plainText, {
    minKeys: 1,
    maxKeys: 2,
    noNullPrototype: true,
  })
  .map((texts) => ({ name: cluster, onKubernetes }: Owner) => [
    withBlock(
      "variables",
      [],
      Object.entries(texts).map(([name, text]) => {
        if (name === "TZ" && !onKubernetes) return entry(name, "env", "ZONE", quoted("UTC"));
        return name === "GOGC" && text.length % 2 === 0
          ? entry(name, "secret", quoted(`${cluster}-tuning`), "gc")
          : entry(name, quoted(text));
      }),
    ),
  ]);

const setting = (name: string, ...values: readonly string[]) =>
  fc.option(
    fc.constantFrom(...values).map((value) => entry(name, value)),
    { nil: undefined },
  );

function blockOf(name: string, settings: readonly fc.Arbitrary<Entry | undefined>[]) {
  return fc
    .tuple(...settings)
    .map((entries) => entries.filter((each) => each !== undefined))
    .filter((written) => written.length > 0)
    .map((written) => () => [withBlock(name, [], written)]);
}

export const healthcheck: Choice<unknown> = blockOf("healthcheck", [
  setting("interval", "30s", "1m30s", "10s"),
  setting("timeout", "10s", "5s"),
  setting("retries", "3", "10"),
  setting("start", "90s", "2m"),
]);

export const logging: Choice<unknown> = blockOf("logging", [
  setting("max-size", "100m", "10m", "1g"),
  setting("max-file", "3", "1"),
]);

/** Roles that have GPU images. `gpu` gets a number, or device ids if all targets support them. */
const gpuRoles = ["querynode", "indexnode", "standalone"];
const gpu: Choice<Owner> = fc
  .constantFrom(["1"], ["devices", '"0"'])
  .map((values) => (owner: Owner) => {
    const { component, line, onKubernetes } = owner;
    if (!gpuRoles.includes(component) || line.name === "2.2") return [];
    return [entry("gpu", ...(onKubernetes ? ["1"] : values))];
  });

const milvusImage: Choice<Owner> = fc
  .constantFrom("registry.example.com/milvusdb/milvus", "milvusdb/milvus")
  .map((image) => ({ milvusVersion }: Owner) => [
    entry("image", quoted(`${image}:v${milvusVersion}`)),
  ]);

const stopTimeout: Choice<unknown> = fc
  .constantFrom("45s", "20m")
  .map((time) => () => [entry("stop-timeout", time)]);

const common = (odds = oddsIn({ words: [] })) => [
  maybe(spread, odds("spread", 6)),
  maybe(alias, odds("alias", 4)),
  maybe(variables, odds("variables", 5)),
  maybe(healthcheck, odds("healthcheck", 6)),
  maybe(logging, odds("logging", 6)),
  maybe(stopTimeout, odds("stop-timeout", 6)),
];

const mount: Choice<Owner> = fc
  .constantFrom("configmap", "secret")
  .map((kind) => ({ component }: Owner) => [
    withBlock(
      "mount",
      [quoted(`/own/${component}`)],
      [entry("from", quoted("./own")), entry(kind, "own")],
    ),
  ]);

/** Settings of a role. One with `gpu` gets no `image`, because it needs an image for GPUs. */
export function roleSettings(turn: Turn): Choice<Owner> {
  const odds = oddsIn(turn);
  return fc
    .tuple(
      all(
        sizeIn(odds("memory", 3)),
        maybe(disk, odds("disk", 5)),
        ...common(odds),
        maybe(mount, odds("mount", 6)),
      ),
      maybe(gpu, odds("gpu", 8)),
      maybe(milvusImage, odds("image", 8)),
    )
    .map(([draw, drawGpu, drawImage]) => (owner: Owner) => {
      const processors = turn.words.includes("image") ? [] : drawGpu(owner);
      const settings = draw(owner);
      // test/compiler/passes/order/ draws all other orders. This one starts in each series.
      const isOrdered =
        owner.component === "proxy" && settings.some(({ name }) => name === "stop-timeout");
      return [
        ...settings,
        ...(isOrdered ? [entry("after", "querynode")] : []),
        ...(processors.length > 0 ? processors : drawImage(owner)),
      ];
    });
}

export const sharedSettings: Choice<Owner> = all(size, variables, maybe(logging, 3));

export const dependencySettings: Choice<Owner> = all(size, maybe(disk, 4), ...common()).map(
  (draw) => (owner: Owner) => {
    const settings = draw(owner);
    const hasVersion = owner.component === "etcd" && settings.some(({ name }) => name === "disk");
    return hasVersion ? [...settings, entry("version", "3.5.35")] : settings;
  },
);

export const consoleSettings: Choice<Owner> = all(
  size,
  maybe(alias, 4),
  maybe(variables, 5),
  maybe(logging, 5),
);

/** `credentials`: a Secret, or texts and references if environment and targets allow them. */
export const credentials: Choice<Head> = fc
  .constantFrom("secret", "keys", "text", "env")
  .map((form) => (head: Head) => {
    const secret = ["secret", quoted(`${head.name}-objects`)];
    if (form === "keys")
      return [withBlock("credentials", secret, [entry("keys", '"id"', '"secret.key"')])];
    const isHidden = form === "secret" || head.environment !== "development";
    if (isHidden || (form === "env" && head.onKubernetes)) return [entry("credentials", ...secret)];
    const value = (name: string, text: string) =>
      form === "env"
        ? entry(name, "env", `OBJECTS_${text.toUpperCase()}`)
        : entry(name, quoted(text));
    return [
      withBlock(
        "credentials",
        [],
        [value("access-key", "someuser"), value("secret-key", "somepassword")],
      ),
    ];
  });

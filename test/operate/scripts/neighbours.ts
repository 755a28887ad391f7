import * as fc from "fast-check";

/** The options of the properties about foreign objects. One run has many of them, and takes some seconds. */
const numRuns = Number(process.env.NEIGHBOURS ?? 1);

export const patience = { timeout: numRuns * 900_000 };

/** `NEIGHBOURS=20 SEED=7` makes more runs, with other objects. Shrinking would repeat the scripts for hours. */
export const runsOf = (scenario) => ({
  seed:
    Number(process.env.SEED ?? 0) +
    [...scenario].reduce((sum, letter) => sum + letter.charCodeAt(0), 0),
  numRuns,
  endOnFailure: true,
  plugins: [fc.unbiased()],
});

/** Compose's labels for services of another file and of a project with a similar name, and for one-off containers. */
export const foreignContainers = [
  ...["etcd", "minio", "standalone"].flatMap((name) => [
    ...[`shop-${name}`, `${name}s`, `${name}9-worker`].map((service) => ({
      project: "a",
      service,
      oneoff: "False",
    })),
    { project: "a-shop", service: name, oneoff: "False" },
  ]),
  ...["etcd", "minio"].map((service) => ({ project: "a", service, oneoff: "True" })),
];

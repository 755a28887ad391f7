/** Where two twins truly differ. `marks` matches what only one form has: `-` for the plain one, `+` for its twin. */
export const trueDifferences = [
  {
    twins: /Silo as a product/,
    scenarios: /workload/,
    marks: /^\+\w+\[missing-(?:memory-limit|cpu-request)\]/,
    why: "`workload` does not size `storage silo`. That would change the PVCs of running clusters.",
  },
  {
    twins: /Silo as a product/,
    scenarios: /unsafe-woodpecker-store|missing-store-choice|moved-objects/,
    marks: /^-note\[unsupported-by-compose\]/,
    why: "With an `image`, several members under Woodpecker stay without hardening, since a restart can lose rows.",
  },
  {
    twins: /bound/,
    scenarios: /^check (?:example|case) shared-data-folder/,
    marks: /^-exit 1|^\+exit 0|^-error\[shared-data-folder|^\+warning\[shared-data-folder/,
    why: "Different stores use different file names, so sharing a bound folder is only a warning.",
  },
  {
    twins: /bound/,
    scenarios: /^check/,
    marks: /^-warning\[unwritable-data\]/,
    why: "Docker gives an empty volume the owner of the image's folder, also if the volume is bound.",
  },
  {
    twins: /bound/,
    scenarios: /^diff/,
    marks: /^-outage replaced-together/,
    why: "Another folder changes the service. Another device changes only the volume, so Compose keeps the container.",
  },
  {
    twins: /bound/,
    scenarios: /^build moved-volume/,
    marks: /^-offers a move/,
    why: "Docker cannot change a volume, so the advice is first to take another key.",
  },
  {
    twins: /include/,
    scenarios: /^import/,
    marks: /exit/,
    why: "`import` rewrites the file that has the services, so it prints the command for the included file.",
  },
];

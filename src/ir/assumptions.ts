/** What a met goal can rest on. `allow assumed-survival for NAME` accepts one of them. */
export const assumptions = [
  "external",
  "spread",
  "healing",
  "place",
  "taints",
  "zones",
  "groups",
  "range",
  "copies",
  "variables",
  "keepalive",
  "overrides",
] as const;

export type Assumption = (typeof assumptions)[number];

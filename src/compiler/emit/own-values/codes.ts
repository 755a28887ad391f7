/** What can be wrong between a program and its own values. */
import { defineCodes, message } from "../../../base/diagnostics/define.ts";

const example = (statements: string, settings: string): string => `cluster prod distributed <
  milvus 2.6.27;
  ${statements};
  target helm { ${settings} }
>
`;

const omitted = "defaults chart; omit queryNode.replicas 3";
const level = "set log.level warn";

export const ownValueCodes = defineCodes({
  "own-value-conflict": {
    severity: "error",
    summary: "the program and its overrides both set a key",
    why: "One of the two would hide the other, so an edit of it would have no effect.",
    messages: {
      both: message`${"key"} is set here, but the program sets ${"ours"} to ${"value"}`,
      given: message`${"key"} is set here, but the file of \`passwords\` replaces it`,
      reserved: message`${"key"} cannot be overridden, because milvusc must know the names of the objects`,
      overridden: message`${"key"} is set here, but the program replaces it`,
      replaced: message`${"key"} does not apply to ${"component"}, which has its own in the program`,
    },
    examples: {
      wrong: example("querynode x2", "set queryNode.replicas 3"),
      right: example("querynode x3", "set queryNode.profiling.enabled true"),
    },
  },
  "shadowed-statement": {
    severity: "error",
    summary: "an override or an `omit` makes a statement untrue",
    background:
      "It is an error for authentication, TLS, exposure, the version and the place of the data. " +
      "Other differences between the program and its merged output are warnings.",
    why: "The program would say one thing, and the cluster would do another.",
    messages: {
      merged: message`${"subject"} is ${"stated"} in the program, but ${"deployed"} in the merged values`,
      hidden: message`${"key"} overrides ${"ours"}, which the program sets`,
    },
    examples: {
      wrong: example("querynode x3", omitted),
      right: example("querynode x3", "defaults chart"),
    },
  },
  "unchecked-statement": {
    severity: "note",
    summary: "only the file of `passwords` can tell whether a statement is true",
    background: "That file replaces a whole text or list, which can hold any setting of Milvus.",
    help: "Put the password into a Secret, and move the other settings into the file of `values`.",
    messages: {
      given: message`not checked: ${"subjects"}, because ${"file"} replaces ${"keys"}`,
    },
    examples: {
      wrong: example("proxy x2", 'defaults chart; passwords "passwords.yaml" proxy.extraEnv'),
      right: example("proxy x2", "defaults chart"),
    },
  },
  "value-left-behind": {
    severity: "warning",
    summary: "a backup or another target does not get an override that concerns it",
    background:
      "Overrides go into the output of their target. All else is planned from the statements.",
    messages: {
      backup: message`the backup does not get ${"what"}`,
      target: message`target ${"target"} does not get ${"names"} from your overrides for ${"owner"}`,
    },
    examples: {
      wrong: example("target k8s { }", level),
      right: example("target k8s { }; config { log.level warn }", "defaults chart"),
    },
  },
  "missing-passwords": {
    severity: "warning",
    summary: "nothing gives the login that `credentials given` announces",
    why: "The chart or the operator uses an empty or a well-known password, and reports no error.",
    help: 'Name the file and its keys: `passwords "passwords.yaml" KEY…`.',
    messages: { missing: message`neither \`passwords\` nor your overrides give the ${"purpose"}` },
    examples: {
      wrong: example("storage pulsar, minio(4) { credentials given }", "defaults chart"),
      right: example(
        "storage pulsar, minio(4) { credentials given }",
        'defaults chart; passwords "passwords.yaml" minio.accessKey minio.secretKey',
      ),
    },
  },
  "stale-omit": {
    severity: "error",
    summary: "an `omit` names a value that the program does not give",
    why: "`omit` leaves one exact value out of the output, so that it cannot hide a later edit of the program.",
    messages: {
      other: message`the program now sets ${"key"} to ${"value"}, not to ${"omitted"}`,
      none: message`the program does not set ${"key"}`,
    },
    examples: {
      wrong: example("querynode x3", "omit queryNode.replicas 2"),
      right: example("proxy x2", "defaults chart; omit queryNode.replicas 1"),
    },
  },
});

const withPasswords = (keys: string): string =>
  example(
    "storage pulsar, minio(4) { credentials given }",
    `defaults chart; out "."; passwords ${keys}`,
  );

const bothKeys = "minio.accessKey minio.secretKey";

/** About the file that `passwords` names. Only the command line reads it. */
export const passwordFileCodes = defineCodes({
  "invalid-passwords": {
    severity: "error",
    summary:
      "the file of passwords has other keys than `passwords` names, or a value that does not work",
    why: "A missing key becomes an empty or a well-known password. A further key overrides the program.",
    help: "Give the file the keys that `passwords` names, nested as in values, and no other.",
    messages: {
      keys: message`the file of passwords ${"file"} ${"problems"}`,
      parent: message`the file of passwords ${"file"} has nothing below the key milvus`,
      value: message`in ${"file"}, ${"problem"}`,
      placeholder: message`${"file"} has a placeholder for ${"keys"}`,
    },
    examples: {
      wrong: `// passwords.yaml has both keys.\n${withPasswords('"passwords.yaml" minio.secretKey')}`,
      right: withPasswords(`"passwords.yaml" ${bothKeys}`),
    },
  },
  "committed-passwords": {
    severity: "warning",
    summary: "Git tracks a file with passwords or a private key, or does not ignore it",
    why: "Whoever can read the repository gets the passwords, also from its history.",
    help: "Add the file to .gitignore.",
    messages: {
      tracked: message`Git tracks ${"file"}, which holds passwords`,
      unignored: message`Git does not ignore ${"file"}, which holds passwords`,
    },
    examples: {
      wrong: `// .gitignore has only secrets/.\n${withPasswords(`"passwords.yaml" ${bothKeys}`)}`,
      right: withPasswords(`"secrets/passwords.yaml" ${bothKeys}`),
    },
  },
});

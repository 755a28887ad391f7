/**
 * Diagnostic codes for wrong names, types and references. Checks of the resolved deployment are in src/compiler/rules.
 */
import { defineCodes, message, type Report } from "../../base/diagnostics/define.ts";

export type BindReport = Report<typeof bindCodes>;

export const bindCodes = defineCodes({
  "unknown-statement": {
    severity: "error",
    summary: "a statement, setting or target does not exist",
    background: "An unknown setting would have no effect, and the cluster would run without it.",
    messages: {
      statement: message`unknown statement "${"name"}"`,
      setting: message`"${"owner"}" has no setting "${"name"}"`,
      block: message`"${"owner"}" has no settings`,
      target: message`unknown target "${"name"}"`,
      section: message`configuration keys cannot be nested, write "${"example"}"`,
      replicas: message`write the number of replicas after the name: "${"example"}"`,
    },
    examples: {
      wrong: "cluster a distributed < milvus 2.6.27; queryonde x2 >",
      right: "cluster a distributed < milvus 2.6.27; querynode x2 >",
    },
  },
  "invalid-arguments": {
    severity: "error",
    summary: "a statement has missing, unexpected or wrong arguments",
    background: "A missing argument cannot be guessed, and an extra one would have no effect.",
    messages: {
      missing: message`incomplete "${"name"}": expected ${"usages"}`,
      address: message`"${"name"}" needs an address, because no parent of the cluster gives it one`,
      surplus: message`unexpected argument "${"found"}": expected ${"usages"}`,
      guess: message`unexpected argument "${"found"}" of "${"name"}"`,
      word: message`expected ${"words"}, found "${"found"}"`,
      items: message`missing "," between the items of "${"name"}"`,
      nameless: message`missing "${"name"}" before this list`,
      list: message`"${"name"}" does not take a list`,
      either: message`"${"name"}" takes either "${"first"}" or "${"second"}"`,
      setting: message`"${"name"}" needs the setting "${"setting"}"`,
    },
    examples: {
      wrong: "cluster a standalone < milvus 2.6.27; environment >",
      right: "cluster a standalone < milvus 2.6.27; environment test >",
    },
  },
  "missing-separator": {
    severity: "error",
    summary: "a `;` or a line break is missing between two statements",
    background:
      "A statement ends at a `;` or at the end of its line. It continues on the next line if " +
      "its line ends with `,`, or if the next line starts with `{`, `,` or a string.",
    messages: {
      missing: message`missing ";" before "${"found"}"`,
      comma: message`use ";" instead of "," before "${"found"}"`,
      end: message`remove the "," at the end of this statement`,
    },
    examples: {
      wrong: "cluster a distributed < milvus 2.6.27; proxy x2 querynode x2 >",
      right: "cluster a distributed < milvus 2.6.27; proxy x2; querynode x2 >",
    },
  },
  "invalid-value": {
    severity: "error",
    summary: "a value has the wrong type or format",
    background:
      "Sizes are written as in Kubernetes, durations as in Go. One wrong letter can change a " +
      "size by a factor of a billion: `4096m` is about 4 bytes, `4096Mi` is 4 GiB.",
    messages: {
      wrong: message`expected ${"expected"}, found "${"found"}"`,
      wide: message`use "${"meant"}", not the full-width "${"found"}"`,
      parentheses: message`"${"name"}" takes no number in parentheses`,
      zero: message`"${"name"}" cannot have 0 replicas`,
      count: message`write the number of replicas as x${"count"}`,
      members: message`write the number of replicas as "${"example"}"`,
      unit: message`"${"found"}" means thousandths of a byte, use "${"meant"}" for mebibytes`,
      bytes: message`"${"found"}" means bytes, use "${"meant"}" for gibibytes`,
      inside: message`write only the host port, without the container port in "${"found"}"`,
      range: message`the request in "${"found"}" is larger than the limit`,
      out: message`the output cannot go into this folder: ${"problem"}`,
    },
    examples: {
      wrong: "cluster a standalone < milvus 2.6.27; standalone { memory 4096m } >",
      right: "cluster a standalone < milvus 2.6.27; standalone { memory 4096Mi } >",
    },
  },
  "invalid-name": {
    severity: "error",
    summary: "a name has characters other than lower-case letters, digits and `-`, or is too long",
    why: "The name becomes part of host names and Kubernetes object names.",
    messages: {
      upper: message`the name "${"found"}" has upper-case letters`,
      form: message`invalid name "${"found"}": ${"why"}`,
    },
    examples: {
      wrong: "cluster Prod standalone < milvus 2.6.27 >",
      right: "cluster prod standalone < milvus 2.6.27 >",
    },
  },
  "invalid-version": {
    severity: "error",
    summary: "the Milvus version is not a known release",
    background: "Roles, queues, configuration keys and defaults depend on the version.",
    help: "Write an exact release, as three numbers, and none that is older than the one that runs.",
    messages: {
      prefix: message`write the version without "v"`,
      short: message`"${"found"}" is not a full version`,
      floating: message`"${"found"}" is not a fixed version`,
      prerelease: message`"${"found"}" is a pre-release`,
      image: message`"${"found"}" names an image, not a version`,
      form: message`"${"found"}" is not a version`,
      line: message`Milvus ${"line"} is not supported, only ${"known"}`,
      newer: message`Milvus ${"line"} is newer than ${"known"}, the newest release series that milvusc knows`,
    },
    examples: {
      wrong: "cluster a standalone < milvus v2.6.27 >",
      right: "cluster a standalone < milvus 2.6.27 >",
    },
  },
  "duplicate-cluster": {
    severity: "error",
    summary: "two clusters of a file and its imports have the same name",
    background: "`extends` finds a cluster by name, and its volumes and objects have that name.",
    messages: {
      twice: message`duplicate cluster "${"name"}"`,
      imported: message`an imported file already has a cluster "${"name"}"`,
    },
    examples: {
      wrong: "cluster a standalone < milvus 2.6.27 >\ncluster a standalone < milvus 2.6.26 >",
      right: "cluster a standalone < milvus 2.6.27 >\ncluster b standalone < milvus 2.6.26 >",
    },
  },
  "duplicate-statement": {
    severity: "error",
    summary: "one setting is written twice, with different values",
    background:
      "Repeated blocks are merged, but it is unclear which of two values applies. A cluster with " +
      "`extends` may repeat a statement of its parent to replace it.",
    messages: {
      twice: message`"${"name"}" is written twice, with different values`,
      kind: message`a cluster can have only one ${"kind"}, found ${"first"} and ${"second"}`,
      either: message`"${"first"}" and "${"second"}" set the same value`,
      labels: message`both "clients" are read as one, so a pod needs the labels of both`,
      endpoint: message`"${"name"}" is exposed twice`,
    },
    examples: {
      wrong: "cluster a standalone < milvus 2.6.27; milvus 2.5.27 >",
      right: "cluster a standalone < milvus 2.6.27 >",
    },
  },
  "unknown-parent": {
    severity: "error",
    summary: "`extends` names an unknown cluster or forms a cycle",
    background: "A cluster inherits the statements of its parent and is incomplete without them.",
    messages: {
      unknown: message`unknown cluster "${"name"}"`,
      cycle: message`cluster "${"name"}" extends itself: ${"path"}`,
    },
    examples: {
      wrong: "cluster a standalone extends b < milvus 2.6.27 >",
      right: "cluster b < milvus 2.6.27 >\ncluster a standalone extends b < >",
    },
  },
  "invalid-import": {
    severity: "error",
    summary: "an imported file cannot be read, is outside the root folder or imports itself",
    background:
      "Imports may only read files below the root folder, so that a program from elsewhere " +
      "cannot read other files of this host. `--root` sets another folder.",
    messages: {
      missing: message`cannot read ${"file"}: ${"problem"}`,
      outside: message`${"file"} is outside the root folder "${"root"}"`,
      cycle: message`${"file"} imports itself: ${"path"}`,
      deep: message`${"file"} is imported through more than 64 files`,
    },
    examples: {
      wrong: 'import "nowhere.mvs"\ncluster a standalone < milvus 2.6.27 >',
      right: "cluster a standalone < milvus 2.6.27 >",
    },
  },
  "unknown-product": {
    severity: "error",
    summary: "`storage` or `external` names an unsupported product",
    background: "The compiler must know how a product is started and how Milvus connects to it.",
    messages: {
      unknown: message`"${"statement"}" does not support "${"name"}"`,
      external: message`"${"name"}" cannot be deployed, use "external ${"name"}"`,
      inside: message`"${"name"}" runs inside Milvus, so it takes no number of replicas`,
      elsewhere: message`use \`external s3\` for an existing "${"name"}"`,
    },
    examples: {
      wrong: "cluster a standalone < milvus 2.6.27; storage ectd >",
      right: "cluster a standalone < milvus 2.6.27; storage etcd >",
    },
  },
  "unknown-component": {
    severity: "error",
    summary: "a statement names a component or endpoint that the cluster does not have",
    background: "The statement would have no effect, for example a port would not be published.",
    messages: {
      unknown: message`this cluster has no component "${"name"}"`,
      assumption: message`"survive" has no assumption "${"name"}"`,
      endpoint: message`"${"component"}" has no endpoint "${"name"}", only ${"known"}`,
      none: message`"${"component"}" has no endpoint to expose`,
      rest: message`"${"component"}" has no separate port for REST`,
    },
    examples: {
      wrong: "cluster a standalone < milvus 2.6.27; expose minio.consol 127.0.0.1:9001 >",
      right: "cluster a standalone < milvus 2.6.27; expose minio.console 127.0.0.1:9001 >",
    },
  },
  "invalid-primary": {
    severity: "error",
    summary: "`standby-of` does not name one other cluster of the same file",
    background: "The files of each cluster in a pair depend on the other cluster.",
    messages: {
      unknown: message`this file has no cluster "${"name"}"`,
      itself: message`a cluster cannot be its own standby`,
      template: message`"${"name"}" is neither standalone nor distributed, so it cannot be a primary or a standby`,
      taken: message`"${"name"}" is already part of a pair`,
      address: message`"${"name"}" is not part of this pair`,
    },
    examples: {
      wrong:
        'cluster b standalone < milvus 2.6.27; host "b.example.com"; expose client 19530; standby-of a >',
      right:
        'cluster a standalone < milvus 2.6.27; host "a.example.com"; expose client 19530 >\n' +
        'cluster b standalone < milvus 2.6.27; host "b.example.com"; expose client 19530; standby-of a >',
    },
  },
  "wrong-mode": {
    severity: "error",
    summary: "a statement is only allowed in the other cluster mode",
    background:
      "A standalone cluster runs all roles in one process, a distributed one runs them separately.",
    messages: {
      standalone: message`"${"name"}" exists only in a distributed cluster`,
      distributed: message`"standalone" exists only in a standalone cluster`,
    },
    examples: {
      wrong: "cluster a standalone < milvus 2.6.27; querynode x2 >",
      right: "cluster a distributed < milvus 2.6.27; querynode x2 >",
    },
  },
  "invalid-config": {
    severity: "error",
    summary: "`config` sets an unknown key or an invalid value",
    background: "Milvus ignores unknown keys and invalid values without a warning.",
    messages: {
      key: message`Milvus ${"line"} has no configuration key "${"key"}"`,
      newer: message`"${"key"}" is misspelt, or newer than the keys of Milvus ${"line"} that milvusc knows`,
      former: message`Milvus ${"line"} no longer has the key "${"key"}", which was last in ${"last"}`,
      management: message`"${"key"}" does not protect port 9091 in Milvus ${"line"}`,
      type: message`"${"key"}" must be ${"expected"}, found "${"found"}"`,
      map: message`"${"key"}" is a group of keys and has no value of its own`,
      decided: message`"${"key"}" is ${"written"} here, but milvusc ${"decided"}`,
      data: message`"${"key"}" says where the data is, so it cannot be in the block of \`config file\``,
      file: message`${"file"} is not a Milvus configuration: ${"problem"}`,
    },
    examples: {
      wrong: "cluster a standalone < milvus 2.6.27; config { proxy.maxNameLength long } >",
      right: "cluster a standalone < milvus 2.6.27; config { proxy.maxNameLength 128 } >",
    },
  },
  "invalid-own-values": {
    severity: "error",
    summary: "the file of `values` or the text of `set` cannot be read",
    background: "Overrides are merged into the output, so they must be one plain YAML document.",
    messages: {
      unreadable: message`cannot read the Helm values of "values" or "set": ${"problem"}`,
    },
    examples: {
      wrong: 'cluster a standalone < milvus 2.6.27; target helm { set labels "{team: search" } >',
      right: 'cluster a standalone < milvus 2.6.27; target helm { set labels "{team: search}" } >',
    },
  },
  "unused-setting": {
    severity: "warning",
    summary: "a setting has no effect, because other words of the program decide",
    background: "The setting seems to apply, but the output does not have its value.",
    messages: {
      overridden: message`"${"key"}" has no effect: another \`config\` overrides it`,
      configured: message`"${"name"}" has no effect: "${"key"}" overrides it`,
      groups: message`"copies" has no effect: each group with "default" gets one copy`,
      management: message`"management" has no effect, because authorization is off`,
      stop: message`"stop-timeout" is shorter than ${"key"}, so ${"time"} is used`,
      login: message`"${"name"}" has no effect: user and password come from the Secret "${"secret"}"`,
      claim: message`"${"name"}" has no effect: the PVC "${"claim"}" exists already`,
      rootPath: message`"root-path" has no effect: it applies only to \`external\` stores, and none uses it`,
      removal: message`"${"name"}" removes nothing: no parent has that ${"keyword"}`,
      keys: message`"keys" has no effect: "credentials" names no Secret`,
      reference: message`the variable in "${"name"}" has no effect: text in quotes is used as it is`,
    },
    examples: {
      wrong:
        "cluster a standalone < milvus 2.6.27; storage minio { credentials secret login { access-key ops } } >",
      right: "cluster a standalone < milvus 2.6.27; storage minio { credentials secret login } >",
    },
  },
  "unavailable-setting": {
    severity: "error",
    summary: "this release of Milvus cannot do what a setting asks for",
    background: "The cluster would run without the setting, although the program has it.",
    messages: {
      later: message`"${"name"}" requires Milvus ${"since"} or newer, not ${"version"}`,
      management: message`Milvus ${"version"} cannot protect the management port 9091`,
    },
    examples: {
      wrong:
        "cluster a standalone < milvus 2.5.27; authorization on { root secret r; management closed } >",
      right:
        "cluster a standalone < milvus 2.6.27; authorization on { root secret r; management closed } >",
    },
  },
  "unknown-code": {
    severity: "error",
    summary: "`allow` names an unknown diagnostic code",
    background: "The warning that it should suppress would still be reported.",
    messages: { unknown: message`unknown diagnostic code "${"code"}"` },
    examples: {
      wrong: 'cluster a standalone < allow pinned-version "a trial"; milvus 2.6.27 >',
      right: 'cluster a standalone < allow unpinned-version "a trial" >',
    },
  },
});

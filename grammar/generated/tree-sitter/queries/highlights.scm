; Derived from grammar/vocabulary.ts; `npm run grammar` writes it.
(LineComment) @comment
(BlockComment) @comment
["cluster" "import"] @keyword
["<" ">" "{" "}" "(" ")"] @punctuation.bracket
[";" ","] @punctuation.delimiter

(value (text (Word) @variable))
((value (text (Word) @number)) (#match? @number "^x?[0-9]"))
((value (text (Word) @constant.builtin))
  (#any-of? @constant.builtin "PLAIN" "SCRAM-SHA-256" "SCRAM-SHA-512" "all" "always" "and" "anywhere" "argo-cd" "assigned" "aws" "azure" "below" "bfloat16" "binary" "bridge" "chart" "client" "closed" "cluster-ip" "configmap" "count" "crontab" "dedicated" "development" "devices" "each" "env" "except" "existing" "extends" "external" "file" "fixed" "float16" "float32" "flux" "for" "gcp" "gcs" "generated" "given" "host" "identity" "inline" "int8" "internal" "key" "lines" "load-balancer" "milvusc" "mutual" "name" "namespace" "no" "no-execute" "no-schedule" "node-port" "of" "off" "on" "on-failure" "open" "ordered" "parallel" "prefer-no-schedule" "private" "process" "production" "s3" "secret" "server" "shared" "skip" "small" "suffix" "system" "test" "unless-stopped" "unmanaged" "v2" "v3" "v6" "v8" "zone"))
(members (Word) @number)
(Text) @string

(cluster . "cluster" . (text) @type)
((cluster (text (Word) @keyword))
  (#any-of? @keyword "standalone" "distributed" "extends"))
(cluster (entries (entry . (text) @function)))
(block (entries (entry . (text) @property)))
((entry . (text) @keyword (items . (item . (value) @module)))
  (#eq? @keyword "target") (#any-of? @module "compose" "k8s" "helm" "operator"))

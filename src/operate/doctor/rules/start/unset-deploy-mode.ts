import { loggedByUnready } from "../../evidence/evidence.ts";
import { defineLogRule, message } from "../../rule.ts";

export const unsetDeployMode = defineLogRule({
  code: "unset-deploy-mode",
  severity: "error",
  effect: "replaces",
  look: loggedByUnready,
  summary: "Milvus won't use its embedded etcd, because DEPLOY_MODE isn't set",
  symptoms: [],
  why: "Milvus 2.6 checks this variable before it reads its command line, so running it as `standalone` isn't enough.",
  help: "Add `DEPLOY_MODE: STANDALONE` to the Milvus container's environment.",
  source: "milvus-io/milvus#43760",
  message: message`${"who"} needs DEPLOY_MODE=STANDALONE to use its embedded etcd`,
});

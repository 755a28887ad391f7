import { loggedByUnready } from "../../evidence/evidence.ts";
import { defineLogRule, message } from "../../rule.ts";

export const unsetDeployMode = defineLogRule({
  code: "unset-deploy-mode",
  severity: "error",
  effect: "replaces",
  look: loggedByUnready,
  summary: "Milvus refuses its embedded etcd, because DEPLOY_MODE is not set",
  symptoms: [],
  why: "Milvus 2.6 checks the variable before it has read its command.",
  help: "Add `DEPLOY_MODE: STANDALONE` to the variables of Milvus.",
  source: "milvus-io/milvus#43760",
  message: message`${"who"} lacks DEPLOY_MODE=STANDALONE for its embedded etcd`,
});

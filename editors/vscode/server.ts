/** The language server inside the extension: the same as `milvusc lsp`. */

import { createNodeHost } from "../../src/base/host/node.ts";
import { serve } from "../../src/cli/lsp/server.ts";

void serve(createNodeHost());

/** Each part of two generated gateways goes missing or fails in turn. istiod, Envoy, workerd and Express are real. */

import { breakEachPart } from "./model/broken-parts";

breakEachPart(["edge-team", "plain"], 1);

/** Each part of 12 generated gateways goes missing or fails in turn. istiod, Envoy, workerd and Express are real. */

import { breakEachPart } from "./model/broken-parts";
import { kinds } from "./model/tables";

breakEachPart(kinds, 2);

/** Generated edits of 32 route tables, against a model. istiod, Envoy and Express are real. The test applies the objects in place of Pulumi. */

import { updateStepByStep } from "./model/updates";

updateStepByStep(8);

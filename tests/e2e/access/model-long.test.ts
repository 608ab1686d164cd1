/** 18,000 generated requests to 36 generated route tables, against a model. istiod, Envoy, workerd and Express are real. */

import { compareWithModel } from "./model/comparison";

compareWithModel(6);

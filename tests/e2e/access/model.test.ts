/** 3,000 generated requests to 6 generated route tables, against a model. istiod, Envoy, workerd and Express are real. */

import { compareWithModel } from "./model/comparison";

compareWithModel(1);

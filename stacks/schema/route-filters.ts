import { z } from "zod";
import { PathModifierType, RouteFilterType } from "../../components";
import { argumentsOf, portNumber } from "./common";

const headers = z.array(argumentsOf("HttpHeader", { name: z.string(), value: z.string() }));

const headerModifier = argumentsOf("HeaderModifier", {
  set: headers.exactOptional(),
  add: headers.exactOptional(),
  remove: z.array(z.string()).exactOptional(),
});

const target = {
  hostname: z.string().exactOptional(),
  path: argumentsOf("PathModifier", {
    type: z.enum(PathModifierType),
    replaceFullPath: z.string().exactOptional(),
    replacePrefixMatch: z.string().exactOptional(),
  }).exactOptional(),
};

export const filterSchema = argumentsOf("RouteFilter", {
  type: z.enum(RouteFilterType),
  requestHeaderModifier: headerModifier.exactOptional(),
  responseHeaderModifier: headerModifier.exactOptional(),
  urlRewrite: argumentsOf("UrlRewrite", target).exactOptional(),
  requestRedirect: argumentsOf("RequestRedirect", {
    ...target,
    scheme: z.string().exactOptional(),
    port: portNumber.exactOptional(),
    statusCode: z.int().exactOptional(),
  }).exactOptional(),
});

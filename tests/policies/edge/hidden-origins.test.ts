import { type Stack, tables, unknown } from "../cases";
import { one } from "../defects";

const origins = tables("hidden-origins");

const unproxied = (type: string, content: string): Stack => [
  one("cloudflare:index/dnsRecord:DnsRecord", "www", { name: "www", type, content, proxied: false }),
];

origins.accepts("a CNAME for CloudFront", unproxied("CNAME", "d111111abcdef8.cloudfront.net"));
origins.accepts("a CNAME whose target isn't known yet", unproxied("CNAME", unknown));
origins.finds("a CNAME for a server", unproxied("CNAME", "a.cloudfront.net.example.com"), "DnsRecord/www proxied");
origins.finds("an address that isn't known yet", unproxied("A", unknown), "DnsRecord/www proxied");

// Pulumi's Kubernetes provider. Its own main embeds two files that its module lacks: the schema, which only imports need, and the
// names that Terraform has for its resources.
package main

import (
	"github.com/pulumi/pulumi-kubernetes/provider/v4/pkg/provider"
	"github.com/pulumi/pulumi-kubernetes/provider/v4/pkg/version"
)

func main() {
	provider.Serve("kubernetes", version.Version, []byte("{}"), []byte("{}"))
}

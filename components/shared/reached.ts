/** All that a graph's edges lead to from a node. The node itself is among them only if it is in a cycle. */
export function reachedFrom<Node>(start: Node, edgesOf: (node: Node) => Iterable<Node>): Set<Node> {
  const reached = new Set(edgesOf(start));
  for (const node of reached) {
    for (const next of edgesOf(node)) reached.add(next);
  }
  return reached;
}

/**
 * The groups of two or more nodes that all reach each other. This is Kosaraju's algorithm, without recursion, so that a long chain
 * can't overflow the stack.
 */
export function cyclesIn<Node>(edges: ReadonlyMap<Node, readonly Node[]>): Node[][] {
  const reversed = new Map<Node, Node[]>([...edges.keys()].map((node) => [node, []]));
  for (const [from, targets] of edges) for (const to of targets) reversed.get(to)?.push(from);
  const visited = new Set<Node>();
  const finished = [...edges.keys()].flatMap((node) => postOrder(node, edges, visited));
  const grouped = new Set<Node>();
  return finished
    .reverse()
    .map((node) => postOrder(node, reversed, grouped))
    .filter((group) => group.length > 1);
}

/** The nodes that can be reached and aren't visited yet, each after those that it leads to. */
function postOrder<Node>(start: Node, edges: ReadonlyMap<Node, readonly Node[]>, visited: Set<Node>): Node[] {
  const order: Node[] = [];
  const open = [{ node: start, isLeft: false }];
  for (let next = open.pop(); next !== undefined; next = open.pop()) {
    const { node, isLeft } = next;
    if (isLeft) order.push(node);
    else if (edges.has(node) && !visited.has(node)) {
      visited.add(node);
      open.push({ node, isLeft: true });
      for (const target of edges.get(node) ?? []) open.push({ node: target, isLeft: false });
    }
  }
  return order;
}

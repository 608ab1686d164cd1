// Calls a URL from inside a pod, and prints the status or the failure.
fetch(process.argv[2] ?? "", { signal: AbortSignal.timeout(20_000) }).then(
  ({ status }) => console.log(status),
  () => console.log("no connection"),
);

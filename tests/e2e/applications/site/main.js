const output = document.querySelector("output");

// Each form has the name of a function in api.js, which Vite puts into a file of its own.
document.addEventListener("submit", async (event) => {
  event.preventDefault();
  output.ariaBusy = "true";
  try {
    const api = await import("./api.js");
    output.value = await api[event.target.id](new FormData(event.target));
  } catch (error) {
    output.value = error.message;
  }
  output.ariaBusy = "false";
});

output.value = `Ready at ${location.pathname}`;

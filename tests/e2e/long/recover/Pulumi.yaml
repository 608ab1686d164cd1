name: charts
runtime:
  name: nodejs
  options: { typescript: false }

name: mistakes
runtime: nodejs

name: mistakes
runtime: nodejs
main: index.ts

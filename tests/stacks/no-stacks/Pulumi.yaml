# A project without stack files. In the repository, each plan would read all samples to compare names with them.
name: omega
runtime: nodejs

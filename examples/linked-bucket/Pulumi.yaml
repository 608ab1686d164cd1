name: linked-bucket
description: A bucket of your own program, linked to a service
runtime:
  name: nodejs
  options:
    typescript: true

name: linked-queue
description: A queue of your own program, linked to a service
runtime:
  name: nodejs
  options:
    typescript: true

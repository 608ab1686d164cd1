# Each service has a habit of popular images.
x-small: &small { mem_limit: 64m, image: "habits-base:1" }
services:
  # Starts as root, takes its volume, and drops its rights, like Gitea. Its port stands only in its Dockerfile.
  forge:
    build: ./drops-root
    mem_limit: 64m
    volumes: [repositories:/data]
  # Writes beside its settings as a named user, like Elasticsearch.
  search:
    build: ./own-user
    mem_limit: 64m
    expose: [9200]
  # Checks its health by its own name, with a mounted script, like Supabase's Storage.
  auth_api:
    <<: *small
    command: sh -c "echo healthy > /srv/index.html && httpd -f -p 5000 -h /srv"
    volumes: [./checks:/checks]
    healthcheck: { test: [CMD, /checks/get.sh, "http://auth_api:5000"], interval: 2s }
  # Declares no port, like Immich's machine learning.
  models:
    <<: *small
    command: sh -c "echo predicted > /srv/index.html && httpd -f -p 3003 -h /srv"
  # These three share their uploads, like Mastodon.
  seed:
    <<: *small
    command: sh -c "echo seeded > /uploads/index.html"
    volumes: [uploads:/uploads]
  web:
    <<: *small
    command: httpd -f -p 80 -h /uploads
    ports: ["8080:80"]
    volumes: [uploads:/uploads]
  worker:
    <<: *small
    user: "1000"
    shm_size: 16mb
    command: sh -c "until tr a-z A-Z < /in/photo > /in/thumbnail; do sleep 1; done; sleep 3600"
    volumes: [uploads:/in]
volumes: { repositories: {}, uploads: {} }
